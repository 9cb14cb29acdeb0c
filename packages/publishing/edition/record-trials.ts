/** Runs every value of a decision on the reference solution, for the deck and for a student edition. */
import { basename, join } from 'node:path';
import { SEEDS, type Decision, type RecordedTrials } from '../../../src/course/claims/decision.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import { readText } from '../../../src/course/content/material.ts';
import { isUtf16 } from '../../../src/course/source/diagnose.ts';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { readEntry, writeEntry } from '../../../src/platform/loader/cache.js';
import { Refusal, UsageError } from '../../../src/platform/refusal.ts';
import type { RunToMeasure } from '../../../src/runner/claims/measure.ts';
import { measureRuns, trialRuns } from '../../../src/runner/claims/measure-runs.ts';
import { solutionEntries } from './solution-cache.ts';
import { DAY_READINGS, dayRun, USUAL_NODES, type Cluster } from '../../../src/course/claims/bad-day.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import { allDecisions } from '../../../src/course/content/experiments.ts';
import { readTuning, UNTUNED } from '../../../src/course/claims/tuning.ts';

export const RELEASED_FIGURES = 'generated/reference-figures.txt';
const ENGINE = ['packages/publishing/edition/record-trials.ts', 'src/runner/claims/measure.ts'];

export async function recordTrials(decision: Decision, signal?: AbortSignal): Promise<RecordedTrials> {
  let runs: RunToMeasure[];
  try {
    runs = decision.options.flatMap(({ value }) => trialRuns(decision, value));
  } catch (error) {
    if (error instanceof Refusal) return { fault: error.message };
    throw error;
  }
  return recordGroups(runs, signal);
}

/** The course's ending compares these two: untuned settings, and each decision's answer. */
export function endingClusters(): Cluster[] {
  const answers = readTuning(allDecisions(ROOT).flatMap(({ flag, answer }) => [flag, ...answer.split(' ')]));
  return [UNTUNED, { ...UNTUNED, ...answers }].map((tuning) => ({ ...tuning, nodes: USUAL_NODES }));
}

/** The figures of the course's ending, for each of `clusters`. */
export function recordDays(clusters: readonly Cluster[], signal?: AbortSignal): Promise<RecordedTrials> {
  return recordGroups(dayRuns(clusters), signal);
}

/** Writes the figures that a release comes with, so that an instructor's first build need not run them. */
export async function writeReleasedFigures(): Promise<void> {
  const decisions = allDecisions(ROOT).map((each) => each.options.flatMap(({ value }) => trialRuns(each, value)));
  const lines = await Promise.all(
    [...decisions, dayRuns(endingClusters())].map(async (runs) => {
      const recorded = await recordGroups(runs, undefined);
      if ('fault' in recorded) throw new UsageError(`cannot record step ${runs[0]!.step.number}: ${recorded.fault}`);
      return `${basename(entryOf(runs)!)} ${JSON.stringify(recorded.figures)}\n`;
    }),
  );
  replaceFile(join(ROOT, RELEASED_FIGURES), lines.join(''));
}

/** An entry's name is a hash of the solution, the simulator and the runs, so after any change there is no match. */
function releasedFigures(entry: string): string | undefined {
  const prefix = `${basename(entry)} `;
  const lines = readIfThere(join(ROOT, RELEASED_FIGURES))?.split('\n') ?? [];
  return lines.find((line) => line.startsWith(prefix))?.slice(prefix.length);
}

function entryOf(runs: readonly RunToMeasure[]): string | undefined {
  return solutionEntries(ENGINE)(runs[0]!.step, runs);
}

function dayRuns(clusters: readonly Cluster[]): RunToMeasure[] {
  return clusters.flatMap((cluster) =>
    SEEDS.map((seed) => {
      const { step, scenario } = runForArguments(dayRun(cluster, seed)).request;
      return { step: stepAt(step), scenario, conditions: DAY_READINGS };
    }),
  );
}

/** `runs` has groups with one run for each seed. */
async function recordGroups(runs: readonly RunToMeasure[], signal: AbortSignal | undefined): Promise<RecordedTrials> {
  const entry = entryOf(runs);
  const cached = entry === undefined ? undefined : (readEntry(entry) ?? releasedFigures(entry));
  if (cached !== undefined) return { figures: JSON.parse(cached) as Figure[][][] };

  const measured = await measureUntilFault(runs, signal);
  if (!Array.isArray(measured)) return measured;
  const figures = Array.from({ length: runs.length / SEEDS.length }, (_, index) =>
    measured.slice(index * SEEDS.length, (index + 1) * SEEDS.length),
  );
  // If a file was saved in the meantime, it is unknown which version ran.
  if (entry !== undefined && entry === entryOf(runs)) writeEntry(entry, JSON.stringify(figures));
  return { figures };
}

/** Stops at the first fault, because an infinite loop would use up the time limit of every run. */
async function measureUntilFault(
  runs: readonly RunToMeasure[],
  signal: AbortSignal | undefined,
): Promise<(readonly Figure[])[] | { readonly fault: string }> {
  const failed = new AbortController();
  const stop = AbortSignal.any(signal === undefined ? [failed.signal] : [failed.signal, signal]);
  const measurements = await measureRuns(runnableSolutions(), runs, stop, (measurement) => {
    if ('fault' in measurement) failed.abort(measurement.fault);
  });
  if (failed.signal.aborted) return { fault: String(failed.signal.reason) };
  const crash = measurements.find((each) => 'fault' in each);
  return crash ?? measurements.flatMap((each) => ('figures' in each ? [each.figures] : []));
}

/** The deck accepts solutions in any encoding, but Node cannot run UTF-16. Those run from a decoded copy. */
export function runnableSolutions(): string {
  const folder = join(ROOT, 'solutions');
  const sources = filesBelow(folder).filter((name) => /\.(ts|js|json)$/.test(name));
  if (!sources.some((name) => isUtf16(join(folder, name)))) return folder;
  const copy = join(ROOT, '.workshop', 'solutions', 'reference');
  for (const name of sources) {
    const text = readText(folder, name);
    // Another decision's process may be reading the copy.
    if (readIfThere(join(copy, name)) !== text) replaceFile(join(copy, name), text);
  }
  return copy;
}
