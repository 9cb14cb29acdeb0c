/** The results that `list` can show without running any tests. Losing them only costs time. */
import { join } from 'node:path';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { required, type StepOutcome } from '../../runner/tests/outcome.ts';
import { standingOf, type Tested, type Written } from './standing.ts';

/** Apart from the saved progress, which `list` must not create: its absence marks a first start. */
const RESULTS_FILE = '.workshop/list.json';

export interface ListedResult extends Tested {
  /** Such as `5 of 9 tests pass`. */
  readonly summary: string;
}

/** If the tests could not run, or ran out of time, the cause may be the machine instead of the files. */
export function isRepeatable(outcome: StepOutcome): boolean {
  const hasTimedOut = required(outcome).some(({ message = '' }) => /\bCPU\s+time\b/.test(message));
  return outcome.trouble === undefined && !hasTimedOut;
}

/** The results that still apply to `files`, by step: those of an earlier `list`, and watch mode's passes. */
export function reusableResults(
  root: string,
  files: readonly Written[],
  watched: Readonly<Record<number, Tested>>,
): Map<number, ListedResult> {
  const saved = readResults(root);
  const results = new Map<number, ListedResult>();
  for (const [index, written] of files.entries()) {
    const step = index + 1;
    const listed = saved[step]?.of === written.fingerprint ? saved[step] : undefined;
    const latest = watched[step]?.of === written.fingerprint ? watched[step] : listed;
    if (latest?.passed === true) results.set(step, { ...latest, summary: standingOf(written, latest) });
    else if (listed?.passed === false && typeof listed.summary === 'string') results.set(step, listed);
  }
  return results;
}

export function saveResults(root: string, results: ReadonlyMap<number, ListedResult>): void {
  try {
    replaceFile(join(root, RESULTS_FILE), JSON.stringify(Object.fromEntries(results)));
  } catch (error) {
    if (!(error instanceof FileTrouble)) throw error;
  }
}

function readResults(root: string): Record<number, ListedResult> {
  try {
    return { ...JSON.parse(readIfThere(join(root, RESULTS_FILE)) ?? '') };
  } catch {
    return {};
  }
}
