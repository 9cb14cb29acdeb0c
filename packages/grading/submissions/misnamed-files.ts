import { nearMiss } from '../../../src/course/source/misnamed-steps.ts';
import { parseNamePrefix } from './lms-exports.ts';
import { isArchive } from '../archives/limits.ts';
import { anyStepFile, type Item } from '../../../src/course/source/archived-steps.ts';
import { isBelow, isSeen, type Near } from './part.ts';

/** A file whose name resembles that of a step file. `file` is the correct name. */
export interface MisnamedFile extends Item {
  readonly file: string;
}

export function findMisnamedFiles(items: readonly Item[]): MisnamedFile[] {
  const author = soleAuthorOf(items);
  return items.flatMap(({ parts, entry }) => {
    const file =
      entry.kind === 'file' && isSeen(parts)
        ? (intendedStepFile(parts.at(-1)!) ?? stepFileWithAuthor(parts, author))
        : undefined;
    return file === undefined || anyStepFile(parts.join('/'))?.name === file ? [] : [{ parts, entry, file }];
  });
}

const VERSION_SUFFIX = /(?:[-_. ](?:v?\d{1,2}|final|fixed|new|neu|done|latest|solution|ts)){1,3}(?=\.[jt]s(\.txt)?$)/i;

/** The step file that a name resembles, ignoring version suffixes as in `push-2.ts` or `push_final.ts`. */
export function intendedStepFile(name: string): string | undefined {
  return nearMiss([name]) ?? nearMiss([name.replace(VERSION_SUFFIX, '')]);
}

/** Resolves `ann_push.ts` to its step file, if Ann is the only author or the folder is named after her. */
function stepFileWithAuthor(parts: readonly string[], author: string | undefined): string | undefined {
  const parsed = parseAuthor(parts.at(-1)!);
  const folder = parts.at(-2)?.toLowerCase() ?? '';
  const isByOwner = parsed !== undefined && [author, folder, ...folder.split(/[-_ ]/)].includes(parsed.key);
  return isByOwner ? nearMiss([parsed.rest]) : undefined;
}

/** The name in `ann_push.ts`, or in `push_ann.ts`. */
function parseAuthor(file: string): ReturnType<typeof parseNamePrefix> {
  return parseNamePrefix(file) ?? parseNamePrefix(file.replace(/^(.+)[-_ ](\p{L}+)\.ts$/u, '$2_$1.ts'));
}

/** The author named in the step files, if there is exactly one, and there are no archives or other step files. */
function soleAuthorOf(items: readonly Item[]): string | undefined {
  const names = items.flatMap(({ parts, entry }) => (entry.kind === 'file' && isSeen(parts) ? parts.slice(-1) : []));
  if (names.some((name) => isArchive(name) || nearMiss([name]) !== undefined)) return undefined;
  const [author, another] = new Set(names.flatMap((name) => parseAuthor(name)?.key ?? []));
  return another === undefined ? author : undefined;
}

/**
 * The misnamed files under `person`, keyed by their correct names. The most recently modified file wins, and ties go to
 * the last name alphabetically, so `push (1).ts` beats `push.ts`.
 */
export function latestMisnamedFiles(
  person: readonly string[],
  misnamed: readonly MisnamedFile[],
  within = person,
): ReadonlyMap<string, Near> {
  const found = new Map<string, Near & { readonly rank: string }>();
  for (const { parts, entry, file } of misnamed) {
    if (!isBelow(parts, within)) continue;
    const [path, rank] = [
      parts.slice(person.length).join('/'),
      `${entry.time?.() ?? ''} ${parts.at(-1)!.replace(/\.[a-z.]+$/i, '')}`,
    ];
    if ((found.get(file)?.rank ?? '') <= rank) found.set(file, { path, entry, rank });
  }
  return found;
}
