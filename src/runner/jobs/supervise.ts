import { fork, type ChildProcess } from 'node:child_process';
import { relative } from 'node:path';
import { tellNoEsbuild } from '../../course/source/esbuild.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { fileOf, type Step } from '../../course/content/steps.ts';
import { tellTornFile } from '../../platform/fs/merge-conflicts.js';
import { seconds, whyEndless } from '../../host/watchdog/cpu-limit.ts';
import { hearChild, reporting, type Judgement } from '../../host/watchdog/hear-child.ts';
import { classifyExit } from '../../host/failure/failure.ts';

/** Where a child is that runs somebody's code. */
export interface Progress {
  readonly type: string;
  /** The round being played. */
  readonly round?: number;
}

/** How a child ended. */
export interface Ended<Report> {
  /** What it said last. */
  readonly last: Report | undefined;
  /** What the code printed. */
  readonly printed: string;
  readonly exitCode: number | null;
  /** What to say if that was not the end that was meant. */
  readonly epitaph: string;
}

export interface Supervision<Report> {
  /** The step whose code the child runs, and the folder it is in. */
  readonly step: Step;
  readonly code: string;
  /** Where its standard output goes: read here, or passed on. */
  readonly stdout: 'pipe' | 'inherit';
  readonly onReport?: (report: Report) => void;
  /** The machine is so busy that this takes longer. */
  readonly onBusy?: (() => void) | undefined;
  /** Ends the child when nobody waits for it any more. */
  readonly signal?: AbortSignal | undefined;
}

const MOST_PRINTED = 20_000;
const MEGABYTES_OF_HEAP = 4096;

/** Starts `file` as a process of its own. It loads what it needs, and waits for a request. */
export function startChild(file: string, stdout: 'pipe' | 'inherit' = 'pipe'): ChildProcess {
  return fork(file, [], {
    execArgv: ['--import', import.meta.resolve('tsx'), `--max-old-space-size=${MEGABYTES_OF_HEAP}`, '--max-semi-space-size=64'],
    env: { ...process.env, ...reporting.env },
    stdio: reporting.stdio('ignore', stdout, 'pipe'),
    serialization: 'advanced',
  });
}

/** Sends `request` to a process, `file` if it has yet to be started, and stops it when its second thread says that it does not come back. */
export function supervise<Report extends Progress>(file: string | ChildProcess, request: object, options: Supervision<Report>): Promise<Ended<Report>> {
  const child = typeof file === 'string' ? startChild(file, options.stdout) : file;
  // A child that ends before it has read the request is dealt with where it closes.
  child.send(request, () => undefined);
  const kill = (): void => void child.kill('SIGKILL');
  options.signal?.addEventListener('abort', kill);
  return new Promise((resolve) => {
    let printed = '';
    let last: Report | undefined;
    let stopped: Judgement | undefined;
    const onJudgement = (judgement: Judgement): void => {
      stopped = judgement;
      kill();
    };
    const stopHearing = hearChild(child, { onJudgement, onBusy: options.onBusy });
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on('data', (data: Buffer) => {
        if (printed.length < MOST_PRINTED) printed += data.toString().slice(0, MOST_PRINTED - printed.length);
      });
    }
    child.on('message', (report: Report) => {
      last = report;
      options.onReport?.(report);
    });
    child.on('close', (exitCode, signal) => {
      stopHearing();
      options.signal?.removeEventListener('abort', kill);
      // The child could not load one of our own files, so the step is not to blame.
      const ours = last === undefined ? (tellTornFile(printed) ?? tellNoEsbuild(printed)) : undefined;
      if (ours !== undefined) return resolve({ last, printed: '', exitCode, epitaph: ours });
      resolve({ last, printed, exitCode, epitaph: epitaph(options, last, stopped, signal ?? `exit code ${exitCode}`) });
    });
  });
}

/** What to say about a child that ended without having said all. */
function epitaph({ code, step }: Pick<Supervision<never>, 'code' | 'step'>, last: Progress | undefined, stopped: Judgement | undefined, ending: string): string {
  const path = `${slashed(relative(ROOT, code))}/${fileOf(step)}`;
  const when = last?.round === undefined ? `while ${path} was loading` : `in round ${last.round}`;
  if (stopped?.verdict === 'waits') return `${when} the code was stopped: it was waiting for something that never happened`;
  if (stopped !== undefined) {
    return `${when} the code did not return within ${seconds(stopped.patience)} of CPU time and was stopped: ${whyEndless(stopped.printed)}`;
  }
  if (classifyExit(ending).kind === 'out-of-memory') {
    return `${when} the code probably ran out of memory (the limit is ${MEGABYTES_OF_HEAP} MB, or less on a small machine)`;
  }
  return `${when} the code terminated the process (${ending})`;
}
