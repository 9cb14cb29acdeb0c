import { spawn } from 'node:child_process';
import { join, resolve } from 'node:path';
import { expect, TestRunner, vi } from 'vitest';
import { importPackages } from '../../../src/cli/bootstrap/package-list.js';
import { contextOf, run, runPolitely } from '../../../src/cli/cli.ts';
import { BUSY_TOLD } from '../../../src/terminal/progress.ts';
import { killTree, withTimeout } from './processes.ts';
import { Refusal } from '../../../src/platform/refusal.ts';

export const ROOT = resolve(import.meta.dirname, '..', '..', '..');
const CONTEXT = contextOf(await importPackages(ROOT));
/** Those of the workshop, and of the packages that this copy has. */
export const COMMANDS = CONTEXT.commands;

/** These may have to record every solution's runs first, which takes over three minutes on a busy machine. */
const RECORDING_COMMANDS = ['publish', 'kit', 'web', 'slides'];
const RECORDING_MINUTES = 10;

export interface Finished {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Whether a command says so depends on what else the machine does, and on nothing that is tested. */
export function withoutBusy(stderr: string): string {
  return stderr.replace(BUSY_TOLD, '');
}

/** Runs the command line as a pipe sees it: no terminal, no colours unless `env` asks for them. */
export function rumor(args: readonly string[], env: NodeJS.ProcessEnv = {}, root = ROOT): Promise<Finished> {
  const { FORCE_COLOR: _forced, NO_COLOR: _none, ...inherited } = process.env;
  const child = spawn(process.execPath, [join(root, 'rumor.js'), ...args], {
    cwd: root,
    env: { ...inherited, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let stdout = '';
  let stderr = '';
  child.stdout.on('data', (data: Buffer) => (stdout += data.toString()));
  child.stderr.on('data', (data: Buffer) => (stderr += data.toString()));
  // There is no current test in `beforeAll`.
  TestRunner.getCurrentTest()?.context.onTestFailed(() => {
    if (child.stdout.closed) return;
    console.error(`node rumor ${args.join(' ')} was still running. It printed:\n${stdout}${stderr}`);
    killTree(child);
  });
  const minutes = RECORDING_COMMANDS.includes(args[0] ?? '') ? RECORDING_MINUTES : undefined;
  const finished = new Promise<Finished>((done) => child.on('close', (code) => done({ code, stdout, stderr: withoutBusy(stderr) })));
  return withTimeout(finished, () => `node rumor ${args.join(' ')} to exit. It printed:\n${stdout}${stderr}`, minutes);
}

/**
 * The same without a process of its own, which is most of what a command costs. One at a time; and
 * not for what leaves standard output to a child.
 */
export async function rumorHere(args: readonly string[]): Promise<Finished> {
  const printed = { stdout: '', stderr: '' };
  const spies = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((text) => {
      printed[name] += text.toString();
      return true;
    }),
  );
  try {
    const code = await runPolitely(args, CONTEXT);
    return { code, ...printed, stderr: withoutBusy(printed.stderr) };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/** Expects that a command line is refused with one line, which contains `sentence`. */
export async function expectRefusal(args: readonly string[], sentence: string): Promise<void> {
  const error = await run(args, CONTEXT).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(Refusal);
  expect((error as Error).message).toContain(sentence);
  expect((error as Error).message).not.toContain('\n');
}
