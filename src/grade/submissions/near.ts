import { nearMiss } from '../../course/source/misnamed-steps.ts';
import { namedLoosely } from './lms-exports.ts';
import { anyStepFile, isArchive } from '../archives/limits.ts';
import { isBelow, isSeen, type Item, type Near } from './part.ts';

/** A file that is nearly called like that of a step, and which one that is. */
export interface Missed extends Item {
  readonly file: string;
}

/** All such files. One that is called rightly is none of them. */
export function missedIn(items: readonly Item[]): Missed[] {
  const writer = onlyWriterOf(items);
  return items.flatMap(({ parts, entry }) => {
    const file = entry.kind === 'file' && isSeen(parts) ? (meantBy(parts.at(-1)!) ?? signed(parts, writer)) : undefined;
    return file === undefined || anyStepFile(parts.join('/'))?.name === file ? [] : [{ parts, entry, file }];
  });
}

const VERSION = /(?:[-_. ](?:v?\d{1,2}|final|fixed|new|neu|done|latest|solution|ts)){1,3}(?=\.[jt]s(\.txt)?$)/i;

/** The step file that a name nearly is, with a version behind it too: `push-2.ts`, `push_final.ts`. */
export function meantBy(name: string): string | undefined {
  return nearMiss([name]) ?? nearMiss([name.replace(VERSION, '')]);
}

/** The step file that `ann_push.ts` is, where Ann is the only writer, or the folder is called after her. */
function signed(parts: readonly string[], writer: string | undefined): string | undefined {
  const loose = signatureOf(parts.at(-1)!);
  const folder = parts.at(-2)?.toLowerCase() ?? '';
  const isTheirs = loose !== undefined && [writer, folder, ...folder.split(/[-_ ]/)].includes(loose.key);
  return isTheirs ? nearMiss([loose.rest]) : undefined;
}

/** The name in `ann_push.ts`, or in `push_ann.ts`. */
function signatureOf(file: string): ReturnType<typeof namedLoosely> {
  return namedLoosely(file) ?? namedLoosely(file.replace(/^(.+)[-_ ](\p{L}+)\.ts$/u, '$2_$1.ts'));
}

/** The one name that stands in front of step files, where there is nothing else to read. */
function onlyWriterOf(items: readonly Item[]): string | undefined {
  const names = items.flatMap(({ parts, entry }) => (entry.kind === 'file' && isSeen(parts) ? parts.slice(-1) : []));
  if (names.some((name) => isArchive(name) || nearMiss([name]) !== undefined)) return undefined;
  const [writer, another] = new Set(names.flatMap((name) => signatureOf(name)?.key ?? []));
  return another === undefined ? writer : undefined;
}

/**
 * What of it lies below `person`, by the right name. Of several files the one that was changed last counts, and
 * then the last in the alphabet: \`push (1).ts\` is newer than \`push.ts\`.
 */
export function nearTo(
  person: readonly string[],
  missed: readonly Missed[],
  within = person,
): ReadonlyMap<string, Near> {
  const found = new Map<string, Near & { readonly rank: string }>();
  for (const { parts, entry, file } of missed) {
    if (!isBelow(parts, within)) continue;
    const [path, rank] = [
      parts.slice(person.length).join('/'),
      `${entry.time?.() ?? ''} ${parts.at(-1)!.replace(/\.[a-z.]+$/i, '')}`,
    ];
    if ((found.get(file)?.rank ?? '') <= rank) found.set(file, { path, entry, rank });
  }
  return found;
}
