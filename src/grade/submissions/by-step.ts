import { NOBODYS } from '../../platform/fs/junk.ts';
import { nearMiss } from '../../course/source/misnamed-steps.ts';
import { ALL_STEPS, fileOf, type Step } from '../../course/content/steps.ts';
import type { Entry } from '../archives/entry.ts';
import { isOfAnExport } from './lms-exports.ts';
import { isArchive, withoutExtension } from '../archives/limits.ts';
import { saysWhat } from './one-person.ts';

const BY_FOLDER: ReadonlyMap<string, Step> = new Map(ALL_STEPS.map((step) => [step.folder, step]));

/** Something in the folder of a step: `02-push/ann/push.ts`, or `02-push/ann.zip`. */
interface Inside {
  readonly entry: Entry;
  readonly above: readonly string[];
  readonly step: Step;
  /** What lies in the folder of the step, and what lies in that. */
  readonly child: string;
  readonly below: readonly string[];
}

/**
 * Where each step was an assignment of its own, the class lies sorted by step, `02-push/ann/push.ts`: here it comes
 * sorted by person, `ann/02-push/push.ts`. Anything else comes as it is.
 */
export function byPersonFirst(entries: readonly Entry[]): readonly Entry[] {
  const inside = new Map(entries.flatMap((entry) => insideStep(entry) ?? []).map((each) => [each.entry, each]));
  if (!isByStep([...inside.values()])) return entries;
  return entries.flatMap((entry) => {
    const place = inside.get(entry);
    if (place !== undefined) return NOBODYS.test(place.child) ? [] : [{ ...entry, name: nameOf(place) }];
    // Nobody is called as a step is.
    return BY_FOLDER.has(partsOf(entry).at(-1) ?? '') ? [] : [entry];
  });
}

function partsOf({ name }: Entry): string[] {
  return name.split(/[\\/]/).filter((part) => part !== '' && part !== '.');
}

function insideStep(entry: Entry): Inside | undefined {
  const parts = partsOf(entry);
  const at = parts.findIndex((part) => BY_FOLDER.has(part));
  const child = at === -1 ? undefined : parts[at + 1];
  if (child === undefined) return undefined;
  return { entry, above: parts.slice(0, at), step: BY_FOLDER.get(parts[at]!)!, child, below: parts.slice(at + 2) };
}

/** Several people have something in the folder of one step, and nobody has the file of a step right there. */
function isByStep(all: readonly Inside[]): boolean {
  const people = new Map<Step, Set<string>>();
  for (const { entry, above, step, child, below } of all) {
    if (above.join('/') !== all[0]!.above.join('/')) return false;
    if (entry.kind !== 'file') continue;
    if (below.length === 0 && nearMiss([child]) !== undefined) return false;
    const name = below.at(-1) ?? child;
    const isWork = isArchive(name) || (below.length === 0 ? /\.ts$/i.test(name) : nearMiss(below) === fileOf(step));
    const who = whose(step, child);
    if (isWork && !saysWhat(who)) people.set(step, (people.get(step) ?? new Set()).add(who));
  }
  return [...people.values()].some(({ size }) => size > 1);
}

/** `ann`, of `ann.zip`, `ann.ts` and `ann-push.ts`. What a learning system calls a file is read later. */
function whose({ file }: Step, child: string): string {
  const bare = withoutExtension(child).replace(/\.ts$/i, '');
  const end = file.replace('.ts', '');
  const [who, dash, rest] = [bare.slice(0, -end.length - 1), bare.at(-end.length - 1) ?? '', bare.slice(-end.length)];
  return rest.toLowerCase() === end && /[ _-]/.test(dash) && !isOfAnExport(child) ? who : bare;
}

function nameOf({ entry, above, step, child, below }: Inside): string {
  const isFolder = below.length > 0 || entry.kind === 'folder';
  const leaf = isFolder ? below : [/\.ts$/i.test(child) ? step.file : child];
  return [...above, isFolder ? child : whose(step, child), step.folder, ...leaf].join('/');
}
