import { standardScenario, STEPS } from '../../course/content/steps.ts';
import { Refusal } from '../../platform/refusal.ts';
import { runLab } from '../../explore/lab/measure.ts';
import { record } from '../../runner/playback/record.ts';
import type { Film } from '../../view/film/film.ts';
import { movingSvg } from '../../view/export.ts';

/** What somebody's code does, for their README. */
export interface Portrait {
  readonly picture: string;
  /** A table in Markdown. */
  readonly figures: string;
}

/** Who hears that it takes longer: because of other programs, or because the code is slow. */
export interface Waiting {
  readonly onBusy: () => void;
  readonly onSlow?: (time: string) => void;
}

export class PortraitError extends Refusal {}

const PAPER = 'Demers et al., “Epidemic Algorithms for Replicated Database Maintenance”, 1987';

/** Plays the run of the last step with the code in the folder `code`, and `trials` runs of step 04 for each figure. */
export async function portray(code: string, trials: number, waiting: Waiting): Promise<Portrait> {
  const step = STEPS.at(-1)!;
  const request = { step: step.number, code, scenario: standardScenario(step), trace: false };
  const { film, fault } = await record(request, waiting.onBusy);
  if (film === undefined || fault !== undefined)
    throw new PortraitError(`the simulation of your code failed: ${fault?.sentence}`);
  return { picture: movingSvg(film, { round: eventfulRound(film) }), figures: await figures(code, trials, waiting) };
}

/** The round in which most nodes change their minds. */
function eventfulRound({ changes, frames }: Film): number {
  const counts = frames.map(() => 0);
  for (const round of changes.rounds) counts[round]!++;
  return counts.indexOf(Math.max(...counts));
}

async function figures(code: string, trials: number, { onBusy, onSlow }: Waiting): Promise<string> {
  const request = { code, decays: ['feedback-counter'], trials, seed: 1 } as const;
  const { tables, fault } = await runLab(request, undefined, onBusy, onSlow);
  if (fault !== undefined) throw new PortraitError(`your code could not be measured: ${fault.sentence}`);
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
