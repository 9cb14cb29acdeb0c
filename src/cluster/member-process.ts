/** Both ends of a process that runs one member, in a local cluster or in a classroom. */
import { fork, type ChildProcess } from 'node:child_process';
import { onInfiniteLoop, REPORT_FD } from './watchdog.ts';
import { reportsOutOfMemory, formatExit } from '../host/failure/failure.ts';
import type { MemberFailure } from '../host/failure/describe.ts';
import { announceExit, enforceExit } from '../host/watchdog/stalled-exit.ts';

const OUTPUT_TAIL_LENGTH = 2_000;

export interface SpawnOptions<Report> {
  readonly execArgv: readonly string[];
  readonly stdin?: 'pipe' | 'ignore';
  /** Piped output is never displayed; it only helps to explain a crash. */
  readonly output?: 'pipe' | 'ignore';
  readonly onReport: (report: Report) => void;
  /** Called on every exit. Only the caller knows whether it asked for this one. */
  readonly onExit: (failure: MemberFailure, lastLine: string) => void;
}

export interface MemberProcess<Command> {
  readonly child: ChildProcess;
  /** Resolves after `onExit` has been called. */
  readonly exited: Promise<void>;
  /** Does nothing once the process has exited. */
  readonly send: (command: Command) => void;
  readonly kill: () => void;
}

/** Starts a program that calls {@link serveMember}, and kills it if its watchdog reports an infinite loop. */
export function spawnMember<Command extends object, Report>(
  program: string,
  options: SpawnOptions<Report>,
): MemberProcess<Command> {
  const { execArgv, stdin = 'ignore', output = 'ignore', onReport, onExit } = options;
  const child = fork(program, {
    execArgv: [...execArgv],
    stdio: [stdin, output, output, 'ipc', 'pipe'],
    serialization: 'advanced',
  });
  const kill = (): void => void child.kill('SIGKILL');
  let blocked: MemberFailure | undefined;
  let kind: 'exited' | 'out-of-memory' = 'exited';
  let tail = '';

  // A failed write means that the process has exited, which `onExit` reports.
  child.stdin?.on('error', () => {});
  const send = (command: Command): void => {
    if (child.connected) child.send(command, () => {});
  };
  for (const stream of [child.stdout, child.stderr]) {
    stream?.on('data', (data: Buffer) => {
      tail = (tail + data.toString()).slice(-OUTPUT_TAIL_LENGTH);
    });
  }
  child.stderr?.on('data', (data: Buffer) => {
    if (reportsOutOfMemory(data.toString())) kind = 'out-of-memory';
  });
  onInfiniteLoop(child, (stack) => {
    blocked = { kind: 'blocked', stack };
    kill();
  });
  child.on('message', (report) => onReport(report as Report));
  const enforcedCode = enforceExit(child, REPORT_FD);
  const exited = new Promise<void>((resolve) => {
    child.once('close', (ownCode, signal) => {
      const code = enforcedCode() ?? ownCode;
      const exit = formatExit(code, code === null ? signal : null);
      onExit(blocked ?? { kind, exit }, tail.trim().split('\n').at(-1) ?? '');
      resolve();
    });
  });
  return { child, exited, send, kill };
}

/** Handles the parent's commands until the parent disconnects. */
export function serveMember<Command>(onCommand: (command: Command) => void, onError: (error: unknown) => void): void {
  announceExit(REPORT_FD);
  process.on('message', (command) => onCommand(command as Command));
  process.on('disconnect', () => process.exit(0));
  process.on('uncaughtException', onError);
  // A terminal signals all of its processes. The parent decides when a member exits.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => {});
}

export function reportToParent<Report>(report: Report, onSent: () => void = () => {}): void {
  if (process.connected) process.send!(report, undefined, undefined, onSent);
}
