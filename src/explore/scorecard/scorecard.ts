import { join } from 'node:path';
import { createLevel } from '../../course/challenge/levels.ts';
import { CHALLENGE } from '../../course/content/steps.ts';
import { runJob } from '../../runner/jobs/run-job.ts';
import { inline, line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { Score, Scorecard, ScorecardJob } from './child.ts';

const LEVEL_NAMES = ['clean', 'unreliable', 'failures', 'bandwidth', 'idle'];

/** Runs every level with the step 09 in `code` and with the baselines. */
export async function measureScorecard(code: string, seed = 1): Promise<Scorecard> {
  const job = await runJob<ScorecardJob>(
    join(import.meta.dirname, 'child.ts'),
    { code, seed },
    { step: CHALLENGE, code },
  );
  return job.ok ? job.result : { designs: [], fault: job.fault };
}

export function scorecardLines({ designs, fault }: Scorecard, columns: number): Line[] {
  const place = fault?.place === undefined ? '' : ` (${fault.place})`;
  const problem = fault ? wrap(`  Your code was not measured: ${inline(fault.sentence)}${place}`, columns) : [];
  const passed = designs.map(({ levels }) => `${levels.filter((score) => score.passed).length} of ${levels.length}`);
  return [
    line(row('Scorecard', ['limit', ...designs.map(({ name }) => name)]), 'bold'),
    ...LEVEL_NAMES.flatMap((_, index) =>
      levelRows(
        index,
        designs.map(({ levels }) => levels[index]!),
      ),
    ),
    line(row('Levels passed', ['', ...passed]), 'bold'),
    [],
    line('  Lower is better. ! is over the limit; stale means it did not converge.', 'dim'),
    ...problem.map((text) => line(text)),
  ];
}

function levelRows(index: number, scores: readonly Score[]): Line[] {
  const { deadline, maxBytes, idle } = createLevel(index + 1, 1);
  const metric = (label: string, limit: number, read: (score: Score) => number | undefined): Line =>
    line(row(label, [String(limit), ...scores.map((score) => cell(read(score), limit))]));
  const rows = [metric(`${index + 1} ${LEVEL_NAMES[index]}: rounds`, deadline, ({ rounds }) => rounds)];
  if (maxBytes) rows.push(metric('  busiest node, kB', maxBytes / 1000, ({ busiestBytes }) => busiestBytes / 1000));
  if (idle) rows.push(metric('  idle bytes/node/round', idle.maxBytes, ({ idleBytes }) => idleBytes));
  return rows;
}

function cell(value: number | undefined, limit: number): string {
  if (value === undefined) return '! stale';
  return `${value > limit ? '! ' : ''}${Math.ceil(value)}`;
}

function row(label: string, cells: readonly string[]): string {
  return `  ${label.padEnd(24)}${cells.map((text) => text.padStart(10)).join('')}`;
}
