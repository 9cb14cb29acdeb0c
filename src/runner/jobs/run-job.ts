import { join, relative } from 'node:path';
import { describeEsbuildFailure } from '../../course/source/esbuild.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { fileOf, labelOf, type Step } from '../../course/content/steps.ts';
import { describeConflictError } from '../../platform/fs/merge-conflicts.js';
import type { ProcessFailure } from '../../host/failure/failure.ts';
import { describeJobFailure } from '../../host/failure/describe.ts';
import { beginActivity } from '../../terminal/activity.ts';
import { Supervisor, type Program } from '../supervisor.ts';
import { REUSED, type Job, type JobMessage, type RunFault } from './job.ts';

/** With its parent, a run then fits in 2 GB. */
const HEAP_MEGABYTES = 1400;
/** A job that takes longer may be cut short by the next request, which must find a spare that is ready. */
const LONG_JOB_MS = 1500;
const URGENT_MS = 300;

export interface JobOptions<J extends Job> extends Pick<
  Program,
  'stdout' | 'heapMegabytes' | 'nodeFlags' | 'isUnwatched'
> {
  /** The step that the job runs and its code folder, for failure messages. */
  readonly step: Step;
  readonly code: string;
  readonly onProgress?: (progress: J['progress']) => void;
  /** What to tell a person who is waiting. The default is the step, and the `share` of the job that is done. */
  readonly describe?: (progress: J['progress']) => string | undefined;
  /** Called once if other programs leave the job little CPU time. */
  readonly onBusy?: () => void;
  /** The result is not urgent, so the job gets a low priority. */
  readonly isBackground?: boolean;
  /** Only the job's first reports are urgent. After them, it leaves the processor to the next save's spares. */
  readonly yieldsSoon?: boolean;
  /** Whether only optional work follows this report. That work must not delay the next save's spare. */
  readonly isWindingDown?: (progress: J['progress']) => boolean;
  /** Whether to start the next spare after this report, while the job keeps its priority. */
  readonly wantsSpare?: (progress: J['progress']) => boolean;
  /** Aborting kills the child. */
  readonly signal?: AbortSignal;
}

export type JobOutcome<J extends Job> = { readonly printed: string } & (
  | { readonly ok: true; readonly result: J['result'] }
  | { readonly ok: false; readonly fault: RunFault; readonly exitCode: number | null }
);

/** The programs that get a new spare after each job. */
const withSpares = new Map<string, Supervisor>();

/** The processes that serve one job after another, by program and code folder. */
const reused = new Map<string, { readonly supervisor: Supervisor; queue: Promise<unknown> }>();

/** Supervises a TypeScript program, which is loaded from a cached bundle. */
export function superviseProgram(program: string, settings: Omit<Program, 'entry'> = {}): Supervisor {
  const { args = [], heapMegabytes = HEAP_MEGABYTES, nodeFlags = ['--max-semi-space-size=64'] } = settings;
  const entry = join(import.meta.dirname, 'start-job.js');
  return new Supervisor({ ...settings, entry, args: [program, ...args], heapMegabytes, nodeFlags });
}

/** Keeps a process of `program` loaded and waiting, until `signal` is aborted. */
export function keepSpare(program: string, signal: AbortSignal): void {
  if (withSpares.has(program)) return;
  const supervisor = superviseProgram(program);
  withSpares.set(program, supervisor);
  supervisor.prepare();
  signal.addEventListener('abort', () => {
    supervisor.close();
    withSpares.delete(program);
  });
}

/** Undefined unless `keepSpare` has been called for `program`. */
export function sparesOf(program: string): Pick<Supervisor, 'prepare' | 'discardSpares'> | undefined {
  return withSpares.get(program);
}

/**
 * Runs the jobs of `program` on this code folder in one process, until the returned function is called. The process
 * loads the code once, so never use this for a learner's code, which changes and may keep state.
 */
export function reuseProcess(program: string, code: string): () => void {
  const supervisor = superviseProgram(program, { args: [REUSED] });
  reused.set(`${program} ${code}`, { supervisor, queue: Promise.resolve() });
  return () => {
    supervisor.close();
    reused.delete(`${program} ${code}`);
  };
}

/** Runs one request in a process of `program`, which calls `serveJob`. */
export function runJob<J extends Job>(
  program: string,
  request: J['request'],
  options: JobOptions<J>,
): Promise<JobOutcome<J>> {
  const { stdout, heapMegabytes, nodeFlags, code } = options;
  const isStandard = stdout !== 'inherit' && heapMegabytes === undefined && nodeFlags === undefined;
  const standing = isStandard ? withSpares.get(program) : undefined;
  const shared = isStandard && standing === undefined ? reused.get(`${program} ${code}`) : undefined;
  if (shared === undefined) return runIn(standing ?? superviseProgram(program, options), request, options, standing);
  const outcome = shared.queue.then(() => runIn(shared.supervisor, request, { ...options, isBackground: false }));
  shared.queue = outcome.catch(() => undefined);
  return outcome;
}

/** `standing` is the supervisor again, if it should keep a spare ready. */
function runIn<J extends Job>(
  supervisor: Supervisor,
  request: J['request'],
  options: JobOptions<J>,
  standing?: Supervisor,
): Promise<JobOutcome<J>> {
  const { signal } = options;
  const child = supervisor.take(options.isBackground);
  const kill = (): void => child.kill();
  const replacing = standing && setTimeout(() => standing.prepare(), LONG_JOB_MS);
  const yielding = standing && options.yieldsSoon ? setTimeout(() => child.lowerPriority(), URGENT_MS) : undefined;
  let last: JobMessage<J> | undefined;
  let stuck: ProcessFailure | undefined;
  const running = `Running step ${labelOf(options.step.number)}`;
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
    child.watch({
      onBusy: options.onBusy && reportBusy,
      onStuck: (failure) => (stuck = failure),
      onMessage(message: JobMessage<J>) {
        last = message;
        if (message.type === 'progress') options.onProgress?.(message.progress);
        if (activity && message.type === 'progress') activity.text = describe(message.progress) ?? activity.text;
        if (standing && message.type === 'progress') {
          const isWindingDown = options.isWindingDown?.(message.progress);
          if (isWindingDown) child.lowerPriority();
          if (isWindingDown || options.wantsSpare?.(message.progress)) setImmediate(() => standing.prepare());
        }
        if (message.type !== 'result') return;
        if (message.isReady === true) {
          signal?.removeEventListener('abort', kill);
          supervisor.reuse(child);
        }
        // A spare is kept because the learner is waiting, and exiting takes the child a while.
        if (message.isReady === true || (standing && message.isSilent)) {
          resolve({ ok: true, result: message.result, printed: child.printed });
        }
      },
      async onExit(failure, exitCode) {
        clearTimeout(replacing);
        clearTimeout(yielding);
        signal?.removeEventListener('abort', kill);
        await child.drained;
        resolve(outcomeOf(stuck ?? failure, exitCode));
        // Starting a process blocks for several milliseconds, so the caller shows the result first.
        setImmediate(() => standing?.prepare());
      },
    });
    child.send(request);
    signal?.addEventListener('abort', kill);
    if (signal?.aborted === true) kill();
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
