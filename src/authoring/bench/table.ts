import { STEPS } from '../../course/content/steps.ts';
import type { MeasuredGroup } from './measure.ts';

const COLUMNS = [16, 10, 12, 10, 14, 14, 8, 12, 9];
/** The names of the columns. */
export const HEADER = line(['', 'nodes', 'contacts', 'time', 'contacts/s', 'bare loop', 'factor', 'bytes/node', 'peak']);
/** What the columns mean, for below the table. */
export const LEGEND = `
time: wall-clock time per run; contacts/s: per second of CPU time, including garbage collection
bare loop: the same rules as a loop over typed arrays; factor: how much faster that loop is
bytes/node: live heap at the end of a run; peak: maximum memory of the process
Medians of 9 runs (5 above 10,000 nodes, 3 above 100,000), alternating simulator and bare loop.
Step 02 runs until every node has the rumor, step 04 (k = 2) until none is infective. Node ${process.version}.`;

/** A result as a line under {@link HEADER}. */
export function renderRow({ step, nodes, ...measured }: MeasuredGroup): string {
  const { folder, title } = STEPS[step - 1]!;
  return line([
    `${folder.slice(0, 2)} ${title}`,
    whole(nodes),
    whole(measured.contacts),
    time(measured.milliseconds),
    whole(measured.perSecond),
    whole(measured.yardstickPerSecond),
    `${measured.factor.toFixed(1)}x`,
    whole(measured.bytesPerNode),
    `${whole(measured.peakBytes / 2 ** 20)} MB`,
  ]);
}

function line([first = '', ...others]: readonly string[]): string {
  return first.padEnd(COLUMNS[0]!) + others.map((cell, i) => cell.padStart(COLUMNS[i + 1]!)).join('');
}

function whole(value: number): string {
  return Math.round(value).toLocaleString('en-US');
}

function time(milliseconds: number): string {
  return milliseconds < 1000 ? `${milliseconds.toFixed(1)} ms` : `${(milliseconds / 1000).toFixed(2)} s`;
}
