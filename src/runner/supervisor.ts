/** Starts, watches and ends the child processes that run step code: jobs, Vitest's workers, and `verify`'s. */
import { fork, type ChildProcess } from 'node:child_process';
import { classifyExit, formatExit, type ProcessFailure } from '../host/failure/failure.ts';
import { seconds } from '../host/failure/endless.ts';
import { hearChild, reporting } from '../host/watchdog/hear-child.ts';
import { StallTimer } from '../host/watchdog/stall-timer.ts';
import { enforceExit } from '../host/watchdog/stalled-exit.ts';
import { lowerPriority } from '../platform/process/priority.ts';
import { END_OF_OUTPUT } from './jobs/job.ts';

const MAX_PRINTED = 20_000;
/** A step's tests need a tenth of this. Code that leaks memory should fail early. */
export const TEST_HEAP_MEGABYTES = 256;

export interface Program {
  readonly entry: string;
  readonly args?: readonly string[];
  readonly nodeFlags?: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
  readonly heapMegabytes?: number;
  /** Whether standard output is collected (the default) or passed through. */
  readonly stdout?: 'pipe' | 'inherit';
  /** The program has no watchdog thread, so it may work for a long time without any report. */
  readonly isUnwatched?: boolean;
}

export interface ChildListener {
  onMessage(message: unknown): void;
  /** Called once if other programs leave the child little CPU time. */
  readonly onBusy?: () => void;
  /** The watchdog found a loop, or a wait that will never end. The child is killed next. */
  readonly onStuck?: (failure: ProcessFailure) => void;
  /** `failure` is the likely reason, in case the exit was unexpected. */
  onExit(failure: ProcessFailure, exitCode: number | null): void;
}

const running = new Set<Child>();
process.once('exit', () => running.forEach((child) => child.kill()));

export class Child {
  /** The beginning of the child's output. */
  printed = '';
  /** Resolves after the exit, when all output and messages have been read. */
  readonly drained: Promise<unknown>;
  readonly #process: ChildProcess;
  #listener: ChildListener | undefined;
  #stopWatchdog: (() => void) | undefined;
  #stallTimer: StallTimer | undefined;
  #mayPause: boolean;
  #endedStreams = 0;
  #onEndOfOutput: (() => void) | undefined;

  /** @param mayPause whether a long time without progress can be normal for this child */
  constructor(child: ChildProcess, mayPause = false) {
    this.#process = child;
    this.#mayPause = mayPause;
    running.add(this);
    this.drained = new Promise((resolve) => child.on('close', resolve));
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.printed += text.replace(END_OF_OUTPUT, '').slice(0, MAX_PRINTED - this.printed.length);
        if (text.includes(END_OF_OUTPUT) && ++this.#endedStreams === 2) this.#onEndOfOutput?.();
      });
    }
    child.on('message', (message) => {
      this.#stallTimer?.reset();
      this.#listener?.onMessage(message);
    });
    const enforcedCode = enforceExit(child, reporting.descriptor);
    child.on('exit', (ownCode, signal) => {
      const code = enforcedCode() ?? ownCode;
      this.#exited(formatExit(code, code === null ? signal : null), code);
    });
    // A process that could not be started has no exit event.
    child.on('error', (error) => this.#exited(error.message, null));
  }

  get isAlive(): boolean {
    return this.#process.connected && !this.#process.killed;
  }

  /** Call this before each job of a reused process. Resolves when the child has marked the end of that job's output. */
  collectOutput(): Promise<void> {
    this.printed = '';
    this.#endedStreams = 0;
    return new Promise((resolve) => (this.#onEndOfOutput = resolve));
  }

  /** Starts the watchdog, and replaces any earlier listener. */
  watch(listener: ChildListener): void {
    this.stopWatchdog();
    this.#listener = listener;
    const end = (failure: ProcessFailure): void => {
      listener.onStuck?.(failure);
      this.kill();
    };
    if (!this.#mayPause) this.#stallTimer = new StallTimer(() => end({ kind: 'stalled' }));
    this.#stopWatchdog = hearChild(this.#process, {
      onBusy: listener.onBusy,
      onUsage: (used) => this.#stallTimer?.hear(used),
      onJudgement: ({ verdict, patience, printed }) =>
        end(verdict === 'waits' ? { kind: 'idle' } : { kind: 'timeout', limit: seconds(patience), printed }),
    });
  }

  /** On a busy machine, the child may then get almost no CPU time. */
  lowerPriority(): void {
    this.#mayPause = true;
    this.#stallTimer?.stop();
    lowerPriority(this.#process);
  }

  stopWatchdog(): void {
    this.#stallTimer?.stop();
    this.#stopWatchdog?.();
  }

  /** A failed send means that the child has exited, which `onExit` reports. */
  send(message: object): void {
    if (this.isAlive) this.#process.send(message, () => undefined);
  }

  kill(): void {
    this.stopWatchdog();
    this.#process.kill('SIGKILL');
  }

  #exited(exit: string, code: number | null): void {
    this.stopWatchdog();
    if (running.delete(this)) this.#listener?.onExit(classifyExit(exit), code);
  }
}

/** Starts the processes of one program. */
export class Supervisor {
  readonly #program: Program;

  constructor(program: Program) {
    this.#program = program;
  }

  /** Starts a process. Background work gets one with a low priority. */
  start(isBackground = false): Child {
    const child = this.#fork();
    if (isBackground) child.lowerPriority();
    return child;
  }

  #fork(): Child {
    const { entry, args = [], nodeFlags = [], env, stdout = 'pipe', heapMegabytes, isUnwatched } = this.#program;
    const child = fork(entry, args, {
      execArgv: [...nodeFlags, `--max-old-space-size=${heapMegabytes ?? TEST_HEAP_MEGABYTES}`],
      env: { ...process.env, ...env, ...reporting.env },
      stdio: reporting.stdio('ignore', stdout, 'pipe'),
      serialization: 'advanced',
    });
    // Output that is passed through waits for its reader, which may be a pager.
    return new Child(child, isUnwatched === true || stdout === 'inherit');
  }
}
