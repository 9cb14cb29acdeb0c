/** Starts, watches and ends the child processes that run step code: jobs, Vitest's workers, and `verify`'s. */
import { fork, type ChildProcess } from 'node:child_process';
import { classifyExit, formatExit, type ProcessFailure } from '../host/failure/failure.ts';
import { seconds } from '../host/watchdog/cpu-limit.ts';
import { hearChild, reporting } from '../host/watchdog/hear-child.ts';
import { enforceExit } from '../host/watchdog/stalled-exit.ts';
import { lowerPriority } from '../platform/process/priority.ts';
import { SPARE } from './jobs/job.ts';

const MAX_PRINTED = 20_000;
/** A step's tests need a tenth of this. Code that leaks memory should fail early. */
const DEFAULT_HEAP_MEGABYTES = 256;

export interface Program {
  readonly entry: string;
  readonly args?: readonly string[];
  readonly nodeFlags?: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
  readonly heapMegabytes?: number;
  /** Whether standard output is collected (the default) or passed through. */
  readonly stdout?: 'pipe' | 'inherit';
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

  constructor(child: ChildProcess) {
    this.#process = child;
    running.add(this);
    this.drained = new Promise((resolve) => child.on('close', resolve));
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.printed += text.slice(0, MAX_PRINTED - this.printed.length);
      });
    }
    child.on('message', (message) => this.#listener?.onMessage(message));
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

  /** Starts the watchdog, and replaces any earlier listener. */
  watch(listener: ChildListener): void {
    this.stopWatchdog();
    this.#listener = listener;
    this.#stopWatchdog = hearChild(this.#process, {
      onBusy: listener.onBusy,
      onJudgement: ({ verdict, patience, printed }) => {
        listener.onStuck?.(
          verdict === 'waits' ? { kind: 'idle' } : { kind: 'timeout', limit: seconds(patience), printed },
        );
        this.kill();
      },
    });
  }

  lowerPriority(): void {
    lowerPriority(this.#process);
  }

  stopWatchdog(): void {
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

/** Hands out the processes of one program. A spare has loaded the program, but no step code. */
export class Supervisor {
  readonly #program: Program;
  #spares: Child[] = [];
  #isClosed = false;

  constructor(program: Program) {
    this.#program = program;
  }

  /** Background work gets a new process with a low priority, and leaves the spare for the next save. */
  take(isBackground = false): Child {
    if (isBackground) return new Child(lowerPriority(this.#fork()));
    this.#dropDeadSpares();
    return this.#spares.pop() ?? new Child(this.#fork());
  }

  /** Starts a spare, unless there is one. */
  prepare(): void {
    this.#dropDeadSpares();
    if (!this.#isClosed && this.#spares.length === 0) this.#spares.push(new Child(this.#fork(SPARE)));
  }

  /** Keeps a used process as a spare. Never use this for a learner's code, whose state could carry over. */
  reuse(child: Child): void {
    if (this.#isClosed) child.kill();
    else this.#spares.push(child);
  }

  close(): void {
    this.#isClosed = true;
    this.discardSpares();
  }

  /** Call this when files that a spare may have loaded have changed. */
  discardSpares(): void {
    for (const spare of this.#spares.splice(0)) spare.kill();
  }

  #dropDeadSpares(): void {
    this.#spares = this.#spares.filter((spare) => spare.isAlive);
  }

  #fork(...extraArgs: string[]): ChildProcess {
    const { entry, args = [], nodeFlags = [], env, stdout = 'pipe', heapMegabytes } = this.#program;
    return fork(entry, [...args, ...extraArgs], {
      execArgv: [...nodeFlags, `--max-old-space-size=${heapMegabytes ?? DEFAULT_HEAP_MEGABYTES}`],
      // No child uses TLS, and Node 20 would spend a tenth of a second on the extra certificates of a company's proxy.
      env: { ...process.env, ...env, ...reporting.env, NODE_EXTRA_CA_CERTS: undefined },
      stdio: reporting.stdio('ignore', stdout, 'pipe'),
      serialization: 'advanced',
    });
  }
}
