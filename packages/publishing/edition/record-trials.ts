/** Runs every value of a decision on the reference solution, for the deck and for a student edition. */
import { join } from 'node:path';
import { SEEDS, type Decision, type RecordedTrials } from '../../../src/course/claims/decision.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import { readText } from '../../../src/course/content/material.ts';
import { isUtf16 } from '../../../src/course/source/diagnose.ts';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { readEntry, writeEntry } from '../../../src/platform/loader/cache.js';
import { Refusal } from '../../../src/platform/refusal.ts';
import type { RunToMeasure } from '../../../src/runner/claims/measure.ts';
import { measureRuns, trialRuns } from '../../../src/runner/claims/measure-runs.ts';
import { solutionEntries } from './solution-cache.ts';
import { DAY_READINGS, dayRun, type Cluster } from '../../../src/course/claims/bad-day.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';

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

/** The figures of the course's ending, for each of `clusters`. */
export function recordDays(clusters: readonly Cluster[], signal?: AbortSignal): Promise<RecordedTrials> {
  const runs = clusters.flatMap((cluster) =>
    SEEDS.map((seed) => {
      const { step, scenario } = runForArguments(dayRun(cluster, seed)).request;
      return { step: stepAt(step), scenario, conditions: DAY_READINGS };
    }),
  );
  return recordGroups(runs, signal);
}

/** `runs` has groups with one run for each seed. */
async function recordGroups(runs: readonly RunToMeasure[], signal: AbortSignal | undefined): Promise<RecordedTrials> {
  const findEntry = (): string | undefined => solutionEntries(ENGINE)(runs[0]!.step, runs);
  const entry = findEntry();
  const cached = entry === undefined ? undefined : readEntry(entry);
  if (cached !== undefined) return { figures: JSON.parse(cached) as Figure[][][] };

  const measured = await measureUntilFault(runs, signal);
  if (!Array.isArray(measured)) return measured;
  const figures = Array.from({ length: runs.length / SEEDS.length }, (_, index) =>
    measured.slice(index * SEEDS.length, (index + 1) * SEEDS.length),
  );
  // If a file was saved in the meantime, it is unknown which version ran.
  if (entry !== undefined && entry === findEntry()) writeEntry(entry, JSON.stringify(figures));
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
function runnableSolutions(): string {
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
