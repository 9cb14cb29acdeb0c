import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Step } from '../../course/content/steps.ts';
import { isStepCode, type Problem } from '../../course/language/problem.ts';
import { describeTypeError } from '../../course/language/type-errors.ts';
import { findCompiler } from '../../course/source/compiler.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { superviseProgram } from '../../runner/jobs/run-job.ts';
import type { LanguageRequest } from './child.ts';

const PROGRAM = join(import.meta.dirname, 'child.ts');
/** Only for an API that hangs. A check normally takes less than a second. */
const API_TIMEOUT_MS = 30_000;

/** Reuses one process, because starting it takes longer than a check. That process never runs step code. */
export class LanguageChecker {
  hasStarted = false;
  readonly #root: string;
  readonly #supervisor = superviseProgram(PROGRAM, { args: ['--no-step-code'], nodeFlags: ['--optimize-for-size'] });
  #lastCheck: Promise<Problem[]> = Promise.resolve([]);

  constructor(root: string) {
    this.#root = root;
  }

  /**
   * The language mistakes and type errors in a step and the steps that it imports. If the compiler's API fails, its
   * command line still supplies the type errors. This never rejects: the tests can do without either.
   */
  check(step: Step, signal?: AbortSignal): Promise<Problem[]> {
    this.hasStarted = true;
    // A check fails if it is aborted, or if security software blocks the compiler.
    this.#lastCheck = this.#lastCheck.then(() => this.#run(step, signal)).catch(() => []);
    return this.#lastCheck;
  }

  /** Frees the process's memory. The next check starts another. */
  rest(): void {
    this.#supervisor.discardSpares();
  }

  close(): void {
    this.#supervisor.close();
  }

  async #run(step: Step, signal: AbortSignal | undefined): Promise<Problem[]> {
    signal?.throwIfAborted();
    const root = this.#root;
    const tsconfig = join(root, 'steps', step.folder, 'tsconfig.json');
    // Without our settings, the compiler finds errors in correct code.
    if (!isFile(join(root, 'steps', 'tsconfig.json')) || !isFile(tsconfig)) return [];
    return (await this.#askApi({ root, tsconfig })) ?? errorsIn(await runCompiler(root, tsconfig, signal));
  }

  /** Resolves with undefined if the API fails. An abort does not interrupt it, so that the process stays warm. */
  async #askApi(request: LanguageRequest): Promise<Problem[] | undefined> {
    const child = this.#supervisor.take();
    const timer = setTimeout(() => child.kill(), API_TIMEOUT_MS);
    const problems = await new Promise<Problem[] | undefined>((resolve) => {
      child.watch({ onMessage: (found: Problem[]) => resolve(found), onExit: () => resolve(undefined) });
      child.send(request);
    });
    clearTimeout(timer);
    if (problems !== undefined) this.#supervisor.reuse(child);
    return problems;
  }
}

/** For a command that checks only once. */
export function checkLanguage(root: string, step: Step): Promise<Problem[]> {
  const checker = new LanguageChecker(root);
  return checker.check(step).finally(() => checker.close());
}

async function runCompiler(root: string, tsconfig: string, signal: AbortSignal | undefined): Promise<string> {
  const { command, args } = await findCompiler();
  const flags = ['--noEmit', '--pretty', 'false', '--project', tsconfig];
  const child = spawn(command, [...args, ...flags], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'ignore'],
    signal,
    killSignal: 'SIGKILL',
  });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  await once(child, 'close');
  return output;
}

/** Parses `steps/02-push/push.ts(31,5): error TS2322: Type …`, and the indented details below it. */
export function errorsIn(output: string): Problem[] {
  const errors = output.replaceAll('\r', '').matchAll(/^(\S.*?)\((\d+),\d+\): error TS\d+: (.+(?:\n .+)*)/gm);
  return [...errors]
    .map(([, file, line, text]) => ({
      file: file!.replaceAll('\\', '/'),
      line: Number(line),
      ...describeTypeError(text!),
    }))
    .filter(({ file }) => isStepCode(file));
}
