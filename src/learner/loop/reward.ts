import { join, line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { short } from '../lab/render.ts';
import type { LabTable } from '../lab/measure.ts';
import { POPULATION } from '../lab/tables.ts';

/** What g does when a step is done, as the menu says it. */
export const REWARDS: Readonly<Record<number, string>> = {
  4: 'g yours beside 1987',
  8: 'g your cluster, live',
};

const WIDTHS = [3, 12, 10, 14, 10];

/** What the learner's rumors do, beside what the paper says that those of 1987 did. */
export function figureLines({ rows }: LabTable, trials: number, columns = Infinity): Line[] {
  const cells = (texts: readonly string[]): string => texts.map((text, i) => text.padStart(WIDTHS[i]!)).join('');
  const share = (value = 0): string => `${short(value * 100, 2)} %`;
  const about = `Each row is the average of ${trials} runs of your code on ${POPULATION} nodes. ` +
    'The paper is by Demers and others. node rumor lab shows more.';
  return [
    line('  Your figures beside those of 1987', 'bold'),
    [],
    line(`${'never hear it'.padStart(25)}${'messages per node'.padStart(24)}`, 'dim'),
    line(cells(['k', '1987', 'yours', '1987', 'yours']), 'dim'),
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
