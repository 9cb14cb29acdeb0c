/** The residue and traffic of the learner's rumor mongering, beside the figures of Demers et al. (1987). */
import { resolve } from 'node:path';
import { runLab, type LabTable } from '../lab/measure.ts';
import { createTimeEstimator } from '../lab/time-estimate.ts';
import { short } from '../lab/render.ts';
import { POPULATION } from '../lab/tables.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { join, line, type Line } from '../../../src/platform/text/line.ts';
import { BUSY } from '../../../src/terminal/progress.ts';
import { textBlock } from '../../../src/watch/screen/layout.ts';
import type { Entry, Session } from '../../../src/watch/session/page.ts';
import { isPassing, stepOf } from '../../../src/watch/session/state.ts';
import { percent } from '../../../src/platform/text/brief.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const TRIALS = 50;
const WIDTHS = [3, 12, 10, 14, 10];

export const paperEntry: Entry = {
  name: ENTRIES.paper,
  isAvailable: (state) => stepOf(state).reward === 'paper' && isPassing(state),
  run: (session) => session.afterPass(() => measure(session)),
};

function measure(session: Session): void {
  const describe = (time: string): string => `Running ${5 * TRIALS} simulations of your code, which takes ${time} …`;
  const request = {
    code: resolve(ROOT, session.state.code),
    trials: TRIALS,
    seed: 1,
    decays: ['feedback-counter'] as const,
  };
  session.request({
    wait: { name: 'The comparison', text: describe('a few seconds') },
    run(signal, report) {
      const onBusy = (): void => report(describe(`longer: ${BUSY}`));
      const onSlow = (time: string): void => report(describe(`${time}. The bonus task in step 01 speeds this up`));
      return runLab(request, undefined, onBusy, createTimeEstimator(onSlow), signal);
    },
    onDone({ tables: [table], fault }) {
      if (fault !== undefined || table === undefined)
        return session.notify(fault?.sentence ?? 'There was nothing to measure.');
      session.show({ content: (_state, { compact }) => [textBlock(figureLines(table, compact))] });
    },
  });
}

function figureLines({ rows }: LabTable, compact: boolean): Line[] {
  const cell = (text: string, column: number): string => text.padStart(WIDTHS[column]!);
  const blank = compact ? [] : [[]];
  return [
    line('  Your results compared with Demers et al. (1987)', 'bold'),
    ...blank,
    line(`${'residue (missed)'.padStart(25)}${'messages per node'.padStart(24)}`, 'dim'),
    line(['k', 'paper', 'yours', 'paper', 'yours'].map(cell).join(''), 'dim'),
    ...rows.map(({ k, figures: { s, m } }) =>
      join(
        line(cell(String(k), 0) + cell(percent(s?.paper ?? 0, 2), 1)),
        line(cell(percent(s?.measured ?? 0, 2), 2), 'good'),
        line(cell(String(m?.paper ?? ''), 3)),
        line(cell(short(m?.measured ?? 0, 2), 4), 'good'),
      ),
    ),
    ...blank,
    line(
      `  Each row is the average of ${TRIALS} runs of your code on ${POPULATION} nodes. ` +
        'Run node rumor lab for the full tables.',
    ),
  ];
}
