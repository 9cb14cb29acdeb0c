import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import type { PoolOptions, PoolWorker, WorkerRequest } from 'vitest/node';
import type { ProcessFailure } from '../../host/failure/failure.ts';
import { Supervisor, type Child } from '../supervisor.ts';
import { isSign, type EarlyFailure, type EarlyPass } from './heartbeat.ts';

/** Why a child did not finish, and in which test. */
export interface Ending {
  readonly failure: ProcessFailure;
  readonly during: string | undefined;
}

export interface WorkerOptions {
  readonly onBusy?: () => void;
  /** Part of the result is known before all tests have finished. */
  readonly onEarly?: (sign: EarlyFailure | EarlyPass) => void;
}

export function superviseVitest({ distPath, env, execArgv }: PoolOptions, flags: readonly string[] = []): Supervisor {
  return new Supervisor({ entry: join(distPath, 'workers', 'forks.js'), env, nodeFlags: [...execArgv, ...flags] });
}

/** Presents a supervised child to Vitest as a worker. Vitest's own workers cannot recover from an infinite loop. */
export class GuardedWorker extends EventEmitter implements PoolWorker {
  readonly name = 'rumor-has-it';
  readonly cacheFs = true;
  ending: Ending | undefined;
  readonly #takeChild: () => Child;
  readonly #options: WorkerOptions;
  #child: Child | undefined;
  #during: string | undefined;
  /** Requests that wait for the child to start. */
  #queued: WorkerRequest[] | undefined = [];
  #isStopping = false;

  constructor(takeChild: () => Child, options: WorkerOptions = {}) {
    super();
    this.#takeChild = takeChild;
    this.#options = options;
  }

  get printed(): string {
    return this.#child?.printed ?? '';
  }

  async start(): Promise<void> {
    this.#child = this.#takeChild();
    this.#child.watch({
      onBusy: this.#options.onBusy,
      onMessage: (message) => this.#receive(message),
      onStuck: (failure) => this.#end(failure),
      onExit: (failure, exitCode) => {
        this.emit('exit', exitCode);
        this.#end(failure);
      },
    });
    if (this.#isStopping) this.#child.kill();
  }

  send(message: WorkerRequest): void {
    // Vitest waits a minute for these two replies. A killed child never stops, and a busy one may start later.
    if (message.type === 'stop') return this.reply('stopped');
    if ((message.type === 'run' || message.type === 'collect') && this.#queued) this.#queued.push(message);
    else this.#child?.send(message);
    if (message.type === 'start') this.reply('started');
  }

  deserialize(data: unknown): unknown {
    return data;
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#child?.kill();
  }

  /** Ends the run without waiting for the exit, which is slow for a child with a low priority. */
  cancel(): void {
    void this.stop();
    this.reply('testfileFinished', new Error('The run was cancelled.'));
  }

  /** Replies to Vitest on the child's behalf. */
  protected reply(type: 'started' | 'stopped' | 'testfileFinished', error?: Error): void {
    this.emit('message', { __vitest_worker_response__: true, type, error });
  }

  #receive(message: unknown): void {
    if (isSign(message)) {
      if (message.rumorHasIt === 'heartbeat') this.#during = message.test;
      else if (!this.#isStopping) this.#options.onEarly?.(message);
    }
    const { type, error } = message as { readonly type?: string; readonly error?: Error };
    // The result is complete, so whatever the code has left running no longer matters.
    if (type === 'testfileFinished') this.#child!.stopWatchdog();
    if (type !== 'started' || this.#queued === undefined) return void this.emit('message', message);
    if (error !== undefined) return this.reply('testfileFinished', error);
    for (const request of this.#queued) this.#child!.send(request);
    this.#queued = undefined;
  }

  #end(failure: ProcessFailure): void {
    if (this.#isStopping) return;
    this.#isStopping = true;
    this.ending = { failure, during: this.#during };
    this.emit('ending', this.ending);
  }
}
