import { createLevel } from '../../../src/course/challenge/levels.ts';
import type { Score, Scorecard } from './designs.ts';

const LEVEL_NAMES = ['clean', 'unreliable', 'failures', 'bandwidth', 'idle'];
export const SCORECARD_KEY = 'Lower is better. ! is over the limit; stale means it did not converge.';

/** The scorecard as a table. The first row holds the headings, and the last one the totals. */
export function scorecardRows({ designs }: Scorecard): string[][] {
  const passed = designs.map(({ levels }) => `${levels.filter((score) => score.passed).length} of ${levels.length}`);
  return [
    ['Scorecard', 'limit', ...designs.map(({ name }) => name)],
    ...LEVEL_NAMES.flatMap((_, index) =>
      levelRows(
        index,
        designs.map(({ levels }) => levels[index]!),
      ),
    ),
    ['Levels passed', '', ...passed],
  ];
}

function levelRows(index: number, scores: readonly Score[]): string[][] {
  const { deadline, maxBytes, idle } = createLevel(index + 1, 1);
  const metric = (label: string, limit: number, read: (score: Score) => number | undefined): string[] => [
    label,
    String(limit),
    ...scores.map((score) => cell(read(score), limit)),
  ];
  const rows = [metric(`${index + 1} ${LEVEL_NAMES[index]}: rounds`, deadline, ({ rounds }) => rounds)];
  if (maxBytes) rows.push(metric('  busiest node, kB', maxBytes / 1000, ({ busiestBytes }) => busiestBytes / 1000));
  if (idle) rows.push(metric('  idle bytes/node/round', idle.maxBytes, ({ idleBytes }) => idleBytes));
  return rows;
}

function cell(value: number | undefined, limit: number): string {
  if (value === undefined) return '! stale';
  return `${value > limit ? '! ' : ''}${Math.ceil(value)}`;
}
