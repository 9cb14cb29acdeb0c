import { standardScenario, STEPS } from '../../course/content/steps.ts';
import { Refusal } from '../../platform/refusal.ts';
import { runLab } from '../../explore/lab/measure.ts';
import { record } from '../../runner/playback/record.ts';
import type { Recording } from '../../recording/recording.ts';
import { movingSvg } from '../../view/export.ts';

/** The results of running the exported code, for its README. */
export interface ReadmeResults {
  readonly svg: string;
  /** A table in Markdown. */
  readonly figures: string;
}

/** Called when measuring is delayed by a busy machine or by slow code. */
export interface ProgressListeners {
  readonly onBusy: () => void;
  readonly onSlow?: (time: string) => void;
}

export class MeasurementError extends Refusal {}

const PAPER = 'Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, 1987';

/** Records the last step's simulation on the folder `code`, and runs step 04 `trials` times for each figure. */
export async function measureResults(
  code: string,
  trials: number,
  listeners: ProgressListeners,
): Promise<ReadmeResults> {
  const step = STEPS.at(-1)!;
  const request = { step: step.number, code, scenario: standardScenario(step), trace: false };
  const { film, fault } = await record(request, listeners.onBusy);
  if (film === undefined || fault !== undefined)
    throw new MeasurementError(`the simulation of your code failed: ${fault?.sentence}`);
  return { svg: movingSvg(film, { round: eventfulRound(film) }), figures: await figures(code, trials, listeners) };
}

/** The round with the most state changes. */
function eventfulRound({ changes, frames }: Recording): number {
  const counts = frames.map(() => 0);
  for (const round of changes.rounds) counts[round]!++;
  return counts.indexOf(Math.max(...counts));
}

async function figures(code: string, trials: number, { onBusy, onSlow }: ProgressListeners): Promise<string> {
  const request = { code, decays: ['feedback-counter'], trials, seed: 1 } as const;
  const { tables, fault } = await runLab(request, undefined, onBusy, onSlow);
  if (fault !== undefined) throw new MeasurementError(`your code could not be measured: ${fault.sentence}`);
  const rows = tables[0]!.rows.map(({ k, figures: { s, m, t_last: last } }) => {
    const cells = [s, m, last].flatMap((each) => [each!.measured.toPrecision(2), `${each!.paper}`]);
    return `| ${[k, ...cells].join(' | ')} |`;
  });
  return [
    `Measured values are means of ${trials} runs. The "1987" columns are from ${PAPER}.`,
    '',
    '| k | Residue | 1987 | Messages per node | 1987 | Rounds to the last delivery | 1987 |',
    '|---|---|---|---|---|---|---|',
    ...rows,
  ].join('\n');
}
