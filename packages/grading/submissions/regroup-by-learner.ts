import { JUNK_FILES } from '../../../src/platform/fs/junk.ts';
import { nearMiss } from '../../../src/course/source/misnamed-steps.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { isLmsName } from './lms-exports.ts';
import { isArchive, withoutExtension } from '../archives/limits.ts';
import { isGenericName } from './group-by-name.ts';

const BY_FOLDER: ReadonlyMap<string, Step> = new Map(ALL_STEPS.map((step) => [step.folder, step]));

/** An entry in a step's folder, such as `02-push/ann/push.ts` or `02-push/ann.zip`. */
interface StepEntry {
  readonly entry: Entry;
  readonly above: readonly string[];
  readonly step: Step;
  /** The path segment directly under the step's folder. `below` holds the remaining segments. */
  readonly child: string;
  readonly below: readonly string[];
}

/**
 * If each step was a separate assignment, submissions are grouped by step: `02-push/ann/push.ts`. Regroups them by
 * learner: `ann/02-push/push.ts`. Any other layout is returned unchanged.
 */
export function regroupByLearner(entries: readonly Entry[]): readonly Entry[] {
  const stepEntries = new Map(
    entries.flatMap((entry) => parseStepEntry(entry) ?? []).map((each) => [each.entry, each]),
  );
  if (!isGroupedByStep([...stepEntries.values()])) return entries;
  return entries.flatMap((entry) => {
    const stepEntry = stepEntries.get(entry);
    if (stepEntry !== undefined)
      return JUNK_FILES.test(stepEntry.child) ? [] : [{ ...entry, name: regroupedPath(stepEntry) }];
    // Drop the step folders themselves, so that they are not mistaken for learners.
    return BY_FOLDER.has(partsOf(entry).at(-1) ?? '') ? [] : [entry];
  });
}

function partsOf({ name }: Entry): string[] {
  return name.split(/[\\/]/).filter((part) => part !== '' && part !== '.');
}

function parseStepEntry(entry: Entry): StepEntry | undefined {
  const parts = partsOf(entry);
  const index = parts.findIndex((part) => BY_FOLDER.has(part));
  const child = index === -1 ? undefined : parts[index + 1];
  if (child === undefined) return undefined;
  return {
    entry,
    above: parts.slice(0, index),
    step: BY_FOLDER.get(parts[index]!)!,
    child,
    below: parts.slice(index + 2),
  };
}

/** True if some step's folder has work from several learners, and no step folder directly contains a step file. */
function isGroupedByStep(all: readonly StepEntry[]): boolean {
  const people = new Map<Step, Set<string>>();
  for (const { entry, above, step, child, below } of all) {
    if (above.join('/') !== all[0]!.above.join('/')) return false;
    if (entry.kind !== 'file') continue;
    if (below.length === 0 && nearMiss([child]) !== undefined) return false;
    const name = below.at(-1) ?? child;
    const isWork = isArchive(name) || (below.length === 0 ? /\.ts$/i.test(name) : nearMiss(below) === fileOf(step));
    const owner = ownerOf(step, child);
    if (isWork && !isGenericName(owner)) people.set(step, (people.get(step) ?? new Set()).add(owner));
  }
  return [...people.values()].some(({ size }) => size > 1);
}

/** Extracts `ann` from `ann.zip`, `ann.ts` or `ann-push.ts`. LMS file names are parsed later. */
function ownerOf({ file }: Step, child: string): string {
  const bare = withoutExtension(child).replace(/\.ts$/i, '');
  const end = file.replace('.ts', '');
  const [owner, dash, rest] = [bare.slice(0, -end.length - 1), bare.at(-end.length - 1) ?? '', bare.slice(-end.length)];
  return rest.toLowerCase() === end && /[ _-]/.test(dash) && !isLmsName(child) ? owner : bare;
}

function regroupedPath({ entry, above, step, child, below }: StepEntry): string {
  const isFolder = below.length > 0 || entry.kind === 'folder';
  const leaf = isFolder ? below : [/\.ts$/i.test(child) ? step.file : child];
  return [...above, isFolder ? child : ownerOf(step, child), step.folder, ...leaf].join('/');
}
