import { join, relative } from 'node:path';
import { describeEsbuildFailure } from '../../course/source/esbuild.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { fileOf, labelOf, type Step } from '../../course/content/step.ts';
import { describeConflictError } from '../../platform/fs/merge-conflicts.js';
import type { ProcessFailure } from '../../host/failure/failure.ts';
import { describeJobFailure } from '../../host/failure/describe.ts';
import { beginActivity } from '../../terminal/activity.ts';
import { Supervisor, type Child, type Program } from '../supervisor.ts';
import { isSign, type Sign } from '../tests/heartbeat.ts';
import { REUSED, type Job, type JobCommand, type JobMessage, type RunFault } from './job.ts';
import { WAIT_FOR_WARM_MS, WarmProcess } from './warm-process.ts';

/** With its parent, a run then fits in 2 GB. */
const HEAP_MEGABYTES = 1400;

export interface JobOptions<J extends Job> extends Pick<
  Program,
  'stdout' | 'heapMegabytes' | 'nodeFlags' | 'isUnwatched'
> {
  /** The step that the job runs and its code folder, for failure messages. */
  readonly step: Step;
  readonly code: string;
  readonly onProgress?: (progress: J['progress']) => void;
  /** Receives what a step's tests report while they run. */
  readonly onSign?: (sign: Sign) => void;
  /** The job has outgrown a warm process, and starts over in its own. */
  readonly onRestart?: () => void;
  /** What the job does to the step, for a person who is waiting. The default is "Running". */
  readonly verb?: string;
  /** What to tell a person who is waiting. The default is the step, and the `share` of the job that is done. */
  readonly describe?: (progress: J['progress']) => string | undefined;
  /** Called once if other programs leave the job little CPU time. */
  readonly onBusy?: () => void;
  /** The result is not urgent, so the job gets a process of its own, with a low priority. */
  readonly isBackground?: boolean;
  /** The job needs more memory than watch mode's warm process has, or is faster with it. */
  readonly isLarge?: boolean;
  /** The process to use, in place of any that is kept. It has the job's `heapMegabytes`. */
  readonly warm?: WarmProcess | undefined;
  /** Aborting stops the job. */
  readonly signal?: AbortSignal;
}

export type JobOutcome<J extends Job> = { readonly printed: string } & (
  | { readonly ok: true; readonly result: J['result'] }
  | { readonly ok: false; readonly fault: RunFault; readonly exitCode: number | null }
);

interface Kept {
  readonly warm: WarmProcess;
  readonly heapMegabytes: number;
}

/** By the program that a warm process serves, or by that and a code folder. */
const kept = new Map<string, Kept>();

/** Supervises a TypeScript program, which is loaded from a cached bundle. */
export function superviseProgram(program: string, settings: Omit<Program, 'entry'> = {}): Supervisor {
  const { args = [], heapMegabytes = HEAP_MEGABYTES, nodeFlags = ['--max-semi-space-size=64'] } = settings;
  const entry = join(import.meta.dirname, 'start-job.js');
  return new Supervisor({ ...settings, entry, args: [program, ...args], heapMegabytes, nodeFlags });
}

/** A process of `program` for one job after another. See {@link WarmProcess} for `waitMs`. */
export function createWarmProcess(
  program: string,
  settings: Omit<Program, 'entry'> = {},
  waitMs?: number,
): WarmProcess {
  return new WarmProcess(superviseProgram(program, { ...settings, args: [REUSED] }), waitMs);
}

export interface WarmOptions extends Pick<Program, 'heapMegabytes' | 'nodeFlags'> {
  /** The programs whose jobs it runs in place of their own processes. The default is itself. */
  readonly serves?: readonly string[];
  /** Aborting ends the process. Otherwise, it ends with its parent. */
  readonly signal?: AbortSignal;
}

/** Runs the following jobs in one warm process of `program`. An earlier call prevails. */
export function keepWarm(program: string, options: WarmOptions): void {
  const { serves = [program], heapMegabytes = HEAP_MEGABYTES, nodeFlags, signal } = options;
  if (serves.some((each) => kept.has(each))) return;
  const warm = createWarmProcess(program, { heapMegabytes, nodeFlags }, WAIT_FOR_WARM_MS);
  for (const each of serves) kept.set(each, { warm, heapMegabytes });
  warm.start();
  signal?.addEventListener('abort', () => {
    warm.close();
    for (const each of serves) kept.delete(each);
  });
}

/** Call this when files that `program` keeps loaded have changed. */
export function discardWarm(program: string): void {
  kept.get(program)?.warm.discard();
}

/** Runs the jobs of `program` on this code folder one after another in one process, until the result is called. */
export function reuseProcess(program: string, code: string): () => void {
  const warm = createWarmProcess(program);
  kept.set(`${program} ${code}`, { warm, heapMegabytes: HEAP_MEGABYTES });
  return () => {
    warm.close();
    kept.delete(`${program} ${code}`);
  };
}

/** Runs one request in a process of `program`, which calls `serveJob`. */
export async function runJob<J extends Job>(
  program: string,
  request: J['request'],
  options: JobOptions<J>,
): Promise<JobOutcome<J>> {
  const command: JobCommand<J> = { type: 'run', request };
  const { warm, heapMegabytes = 0 } = keptFor(program, options) ?? {};
  if (warm !== undefined) {
    const child = await warm.take(options.signal);
    if (child === undefined) return CANCELLED;
    const outcome = await runIn(child, command, options, warm);
    const isOutOfMemory = !outcome.ok && outcome.fault.failure?.kind === 'out-of-memory';
    if (!isOutOfMemory || heapMegabytes >= (options.heapMegabytes ?? HEAP_MEGABYTES)) return outcome;
    options.onRestart?.();
  }
  return runIn(superviseProgram(program, options).start(options.isBackground), command, options);
}

const CANCELLED = {
  ok: false,
  fault: { sentence: 'the run was cancelled', round: 0 },
  exitCode: null,
  printed: '',
} as const;

function keptFor<J extends Job>(program: string, options: JobOptions<J>): Kept | undefined {
  const { stdout, nodeFlags, isBackground, isLarge, code, warm, heapMegabytes = HEAP_MEGABYTES } = options;
  if (warm !== undefined) return { warm, heapMegabytes };
  if (stdout === 'inherit' || nodeFlags !== undefined || isBackground === true) return undefined;
  const found = kept.get(program) ?? kept.get(`${program} ${code}`);
  return isLarge === true && found?.heapMegabytes !== HEAP_MEGABYTES ? undefined : found;
}

function runIn<J extends Job>(
  child: Child,
  command: JobCommand<J>,
  options: JobOptions<J>,
  warm?: WarmProcess,
): Promise<JobOutcome<J>> {
  const { signal } = options;
  let last: JobMessage<J> | undefined;
  let stuck: ProcessFailure | undefined;
  const running = `${options.verb ?? 'Running'} step ${labelOf(options.step.number)}`;
  // Output that is passed through would land in the status line.
  const activity = options.isBackground === true || options.stdout === 'inherit' ? undefined : beginActivity(running);
  const describe = (progress: J['progress']): string | undefined =>
    options.describe?.(progress) ??
    (progress.share === undefined ? undefined : `${running}: ${Math.floor(100 * progress.share)}%`);

  const outcomeOf = (failure: ProcessFailure, exitCode: number | null): JobOutcome<J> => {
    const { printed } = child;
    if (last?.type === 'result') return { ok: true, result: last.result, printed };
    // If the child could not load one of our own files, the step is not to blame.
    const sentence =
      last === undefined ? (describeConflictError(printed) ?? describeEsbuildFailure(printed)) : undefined;
    if (sentence !== undefined) return { ok: false, fault: { sentence, round: 0 }, exitCode, printed: '' };
    const round = last?.type === 'progress' ? last.progress.round : undefined;
    return { ok: false, fault: crashFault(failure, round, options), exitCode, printed };
  };
  // On a busy machine, the child can outlive its result by seconds, when the caller is no longer waiting.
  const reportBusy = (): void => {
    if (last?.type !== 'result') options.onBusy?.();
  };
  return new Promise<JobOutcome<J>>((resolve) => {
    const endOfOutput = warm && child.collectOutput();
    let killing: NodeJS.Timeout | undefined;
    function cancel(): void {
      if (warm === undefined) return child.kill();
      child.send({ type: 'cancel' } satisfies JobCommand<J>);
      killing = setTimeout(() => child.kill(), WAIT_FOR_WARM_MS);
      resolve(CANCELLED);
    }
    let isReleased = false;
    function release(isReady: boolean): void {
      if (isReleased) return;
      isReleased = true;
      clearTimeout(killing);
      signal?.removeEventListener('abort', cancel);
      warm?.release(child, isReady);
    }
    async function finish({ result, isReady = false, isSilent }: JobMessage<J> & { type: 'result' }): Promise<void> {
      // Only its exit tells that such a process has no more output.
      if (!isReady && (warm === undefined || !isSilent)) return;
      if (!isSilent) await endOfOutput;
      resolve({ ok: true, result, printed: child.printed });
      release(isReady);
    }
    child.watch({
      onBusy: options.onBusy && reportBusy,
      onStuck: (failure) => (stuck = failure),
      onMessage(message: JobMessage<J> | Sign) {
        if (isSign(message)) return signal?.aborted === true ? undefined : options.onSign?.(message);
        last = message;
        if (message.type === 'result') return void finish(message);
        if (message.type !== 'progress' || signal?.aborted === true) return;
        options.onProgress?.(message.progress);
        if (activity) activity.text = describe(message.progress) ?? activity.text;
      },
      async onExit(failure, exitCode) {
        release(false);
        await child.drained;
        resolve(outcomeOf(stuck ?? failure, exitCode));
      },
    });
    child.send(command);
    signal?.addEventListener('abort', cancel);
    if (signal?.aborted === true) cancel();
  }).finally(() => activity?.end());
}

function crashFault<J extends Job>(
  failure: ProcessFailure,
  round: number | undefined,
  options: JobOptions<J>,
): RunFault {
  const { code, step, heapMegabytes = HEAP_MEGABYTES } = options;
  const file = `${slashed(relative(ROOT, code))}/${fileOf(step)}`;
  return { sentence: describeJobFailure(failure, { file, round, heapMegabytes }), round: round ?? 0, failure };
}
