import { join } from 'node:path';
import { CHALLENGE } from '../../../src/course/content/course-steps.ts';
import { runJob } from '../../../src/runner/jobs/run-job.ts';
import { inline, line, type Line } from '../../../src/platform/text/line.ts';
import { wrap } from '../../../src/platform/text/wrap.ts';
import type { Scorecard, ScorecardJob } from './child.ts';
import type { ScorecardOptions } from './designs.ts';
import { SCORECARD_KEY, scorecardRows } from './rows.ts';

/** Runs every level with the step 09 in `code` and with the baselines. */
export async function measureScorecard(
  code: string,
  options: ScorecardOptions,
  signal?: AbortSignal,
): Promise<Scorecard> {
  const job = await runJob<ScorecardJob>(
    join(import.meta.dirname, 'child.ts'),
    { code, ...options },
    { step: CHALLENGE, code, signal },
  );
  return job.ok ? job.result : { designs: [], fault: job.fault };
}

export function scorecardLines(card: Scorecard, columns: number): Line[] {
  const { fault } = card;
  const place = fault?.place === undefined ? '' : ` (${fault.place})`;
  const problem = fault ? wrap(`  Your code was not measured: ${inline(fault.sentence)}${place}`, columns) : [];
  const rows = scorecardRows(card).map(row);
  return [
    ...rows.map((text, index) => (index === 0 || index === rows.length - 1 ? line(text, 'bold') : line(text))),
    [],
    line(`  ${SCORECARD_KEY}`, 'dim'),
    ...problem.map((text) => line(text)),
  ];
}

function row([label = '', ...cells]: readonly string[]): string {
  return `  ${label.padEnd(24)}${cells.map((text) => text.padStart(10)).join('')}`;
}
