import { join, line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { short } from '../../explore/lab/render.ts';
import type { LabTable } from '../../explore/lab/measure.ts';
import { POPULATION } from '../../explore/lab/tables.ts';
import type { Step } from '../../course/content/steps.ts';
import { isGreen, stepOf, type LoopState } from './state.ts';

/** The menu label for the g key, which finishing a step unlocks. */
const REWARDS: Readonly<Record<NonNullable<Step['reward']>, string>> = {
  paper: 'g compare with the paper',
  incidents: 'g diagnose incidents',
  cluster: 'g run your cluster',
  scorecard: 'g scorecard',
};

/** The menu entry for g, if it does anything now. A scorecard is useful before the tests pass. */
export function rewardOf(state: LoopState): string | undefined {
  const { reward } = stepOf(state);
  if (reward === undefined) return undefined;
  return reward === 'scorecard' || isGreen(state) ? REWARDS[reward] : undefined;
}

const WIDTHS = [3, 12, 10, 14, 10];

/** A table that compares the learner's results with those of Demers et al. (1987). */
export function figureLines({ rows }: LabTable, trials: number, columns = Infinity): Line[] {
  const cells = (texts: readonly string[]): string => texts.map((text, i) => text.padStart(WIDTHS[i]!)).join('');
  const share = (value = 0): string => `${short(value * 100, 2)} %`;
  const about =
    `Each row is the average of ${trials} runs of your code on ${POPULATION} nodes. ` +
    'Run node rumor lab for the full tables.';
  return [
    line('  Your results compared with Demers et al. (1987)', 'bold'),
    [],
    line(`${'residue (missed)'.padStart(25)}${'messages per node'.padStart(24)}`, 'dim'),
    line(cells(['k', 'paper', 'yours', 'paper', 'yours']), 'dim'),
    ...rows.map(({ k, figures: { s, m } }) =>
      join(
        line(cells([String(k), share(s?.paper)])),
        line(share(s?.measured).padStart(WIDTHS[2]!), 'good'),
        line(String(m?.paper ?? '').padStart(WIDTHS[3]!)),
        line(short(m?.measured ?? 0, 2).padStart(WIDTHS[4]!), 'good'),
      ),
    ),
    [],
    ...wrap(`  ${about}`, columns).map((text) => line(text)),
  ];
}
