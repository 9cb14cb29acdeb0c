import { freemem } from 'node:os';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import type { Task, BenchJob } from './child.ts';
import type { Measured, MeasuredGroup, MeasuredStep } from './measure.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { runJob } from '../../../src/runner/jobs/run-job.ts';

const COLUMNS = [16, 10, 12, 10, 14, 14, 8, 12, 9];
/** The names of the columns. */
export const HEADER = line(['', 'nodes', 'contacts', 'time', 'contacts/s', 'bare loop', 'factor', 'bytes/node', 'peak']);
/** What the columns mean, for below the table. */
export const LEGEND = `
time: wall-clock time per run; contacts/s: per second of CPU time, including garbage collection
bare loop: the same rules as a loop over typed arrays; factor: how much faster that loop is
bytes/node: live heap at the end of a run; peak: maximum memory of the process
Medians of 9 runs (3 above 10,000 nodes, 1 above 100,000), alternating simulator and bare loop.
Step 02 runs until every node has the rumor, step 04 (k = 2) until none is infective. Node ${process.version}.`;

/** A result as a line under {@link HEADER}. */
export function renderRow({ step, nodes, ...measured }: MeasuredGroup): string {
  const { folder, title } = stepAt(step);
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

export interface BenchOptions {
  /** The folder that holds the code of the steps, absolute. */
  readonly code: string;
  /** How many nodes; 10^3, 10^4, 10^5 and 10^6 unless told. */
  readonly sizes?: readonly number[];
}

const SIZES = [1_000, 10_000, 100_000, 1_000_000];
const MEASURED: readonly MeasuredStep[] = [2, 4];

/** After so many milliseconds, silence looks like a hang. */
const LONG = 30_000;
const IF_SLOW = 'If selectPeers scans all members, this can take hours: see the bonus task of step 01. Ctrl-C cancels.';

/**
 * A large young generation, for most of what a run allocates is dead at once. The old one may grow
 * to so many megabytes before the collector walks through all nodes, and hardly further: otherwise
 * dead messages among the nodes would double the memory of a million nodes.
 */
const HEAP_FLAGS = [
  '--max-semi-space-size=128',
  '--min-semi-space-size=128',
  '--initial-old-space-size=1000',
];
const HEAP_MEGABYTES = 1600;

/**
 * A virtual machine is slow to hand out memory for the first time: a run that grows would measure
 * that. So somebody else takes as much as the largest run needs, and gives it back, before the first.
 */
function touchMemory(nodes: number): void {
  const bytes = Math.floor(Math.min(1500 * nodes, 1.5e9, freemem() / 2));
  spawnSync(process.execPath, ['-e', `Buffer.alloc(${bytes}, 1)`]);
}

/**
 * Measures the simulator through the code of a folder, against a bare loop with the same rules, and
 * writes a table line by line. Throws an Error with a sentence when the code cannot be measured.
 */
export async function bench({ code, sizes = SIZES }: BenchOptions, write: (text: string) => void): Promise<readonly MeasuredGroup[]> {
  const all: MeasuredGroup[] = [];
  write(`${HEADER}\n`);
  touchMemory(Math.max(...sizes));
  for (const step of MEASURED) {
    for (const nodes of sizes) {
      const measured = await measureApart({ code, step, nodes, repetitions: repetitionsFor(nodes) });
      write(`${renderRow({ step, nodes, ...measured })}\n`);
      all.push({ step, nodes, ...measured });
    }
  }
  write(`${LEGEND}\n`);
  return all;
}

function repetitionsFor(nodes: number): number {
  if (nodes <= 10_000) return 9;
  return nodes <= 100_000 ? 3 : 1;
}

async function measureApart(task: Task): Promise<Measured> {
  const notice = setTimeout(() => process.stderr.write(`${task.nodes} nodes take a while. ${IF_SLOW}\n`), LONG);
  const job = await runJob<BenchJob>(join(import.meta.dirname, 'child.ts'), task, {
    step: stepAt(task.step),
    code: task.code,
    heapMegabytes: HEAP_MEGABYTES,
    nodeFlags: ['--expose-gc', ...HEAP_FLAGS],
    isUnwatched: true,
  }).finally(() => clearTimeout(notice));
  const where = `step ${task.step}, ${task.nodes} nodes`;
  if (job.ok) {
    if ('fault' in job.result) throw new Error(`${where}: ${job.result.fault}`);
    return job.result.measured;
  }
  const { failure, sentence } = job.fault;
  if (failure?.kind === 'out-of-memory') {
    throw new UsageError(`${where}: this size does not fit in memory (the limit is ${HEAP_MEGABYTES} MB, or less on a small machine); choose a smaller one with --nodes`);
  }
  throw new Error(`${where}: ${failure?.kind === 'exited' ? `the benchmark process exited without a result (${failure.exit})` : sentence}`);
}
