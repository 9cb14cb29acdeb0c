/** The parts of an export's README that come from running its code. */
import { join } from 'node:path';
import { CLUSTER_STEP } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { runLab, type LabTable } from '../../labs/measure.ts';
import type { LabProgress } from '../../labs/runs.ts';
import { record } from '../../../src/runner/recording/record.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { movingSvg } from '../../../src/terminal-viewer/export.ts';

export class MeasurementError extends Refusal {}

const PAPER = 'Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, 1987';

/** An animation of the last step's simulation on the folder `code`. It also shows that the steps work together. */
export async function recordAnimation(code: string, onBusy: () => void): Promise<string> {
  const step = CLUSTER_STEP;
  const request = { step: step.number, code, scenario: standardScenario(step), trace: false };
  const { film, fault } = await record(request, onBusy);
  if (film === undefined || fault !== undefined)
    throw new MeasurementError(`the simulation of your code failed: ${fault?.sentence}`);
  return movingSvg(film, { round: eventfulRound(film) });
}

/** The round with the most state changes. */
function eventfulRound({ changes, frames }: Recording): number {
  const counts = frames.map(() => 0);
  for (const round of changes.rounds) counts[round]!++;
  return counts.indexOf(Math.max(...counts));
}

export interface MeasureOptions {
  /** The number of runs behind each mean. */
  readonly trials: number;
  /** Receives the completed fraction, from 0 to 1. */
  readonly onProgress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/** Measures step 04 of the exported repository in `folder`, and appends the results to its README. */
export async function appendResults(folder: string, { trials, onProgress, signal }: MeasureOptions): Promise<void> {
  const request = { code: join(folder, 'steps'), decays: ['feedback-counter'], trials, seed: 1 } as const;
  const onReport = (report: LabProgress): void => {
    if (report.type !== 'column') onProgress?.(report.share);
  };
  const { tables, fault } = await runLab(request, undefined, undefined, onReport, signal);
  if (fault !== undefined) throw new MeasurementError(`your code could not be measured: ${fault.sentence}`);
  // The learner may have started to edit the file, or have removed it.
  const file = join(folder, 'README.md');
  const readme = readIfThere(file);
  if (readme === undefined) throw new MeasurementError(`${file} was moved or deleted`);
  replaceFile(file, `${readme}\n${resultsSection(tables[0]!, trials)}\n`);
}

function resultsSection(table: LabTable, trials: number): string {
  const rows = table.rows.map(({ k, figures: { s, m, t_last: last } }) => {
    const cells = [s, m, last].flatMap((each) => [each!.measured.toPrecision(2), `${each!.paper}`]);
    return `| ${[k, ...cells].join(' | ')} |`;
  });
  return [
    '## Measured results',
    '',
    'One rumor spreads among 1,000 nodes, and each node stops after `k` redundant pushes in a row.',
    `Measured values are means of ${trials} runs. The "1987" columns are from ${PAPER}.`,
    '',
    '| k | Residue | 1987 | Messages per node | 1987 | Rounds to the last delivery | 1987 |',
    '|---|---|---|---|---|---|---|',
    ...rows,
  ].join('\n');
}
