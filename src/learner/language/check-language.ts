import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Step } from '../../course/content/step.ts';
import { isStepCode, type Problem } from '../../course/language/problem.ts';
import { describeTypeError } from '../../course/language/type-errors.ts';
import { findCompiler } from '../../course/source/compiler.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { superviseProgram } from '../../runner/jobs/run-job.ts';
import type { LanguageRequest } from './child.ts';

const PROGRAM = join(import.meta.dirname, 'child.ts');
/** Only for an API that hangs. A check normally takes less than a second. */
const API_TIMEOUT_MS = 30_000;

export interface LanguageOptions {
  readonly signal?: AbortSignal | undefined;
  /** The result is not urgent, so the check gets a low priority. */
  readonly isBackground?: boolean;
}

/**
 * The language mistakes and type errors in a step and the steps that it imports. If the compiler's API fails, its
 * command line still supplies the type errors. This never rejects: the tests can do without either.
 */
export function checkLanguage(root: string, step: Step, options: LanguageOptions = {}): Promise<Problem[]> {
  // A check fails if it is aborted, or if security software blocks the compiler.
  return findProblems(root, step, options).catch(() => []);
}

async function findProblems(root: string, step: Step, options: LanguageOptions): Promise<Problem[]> {
  const { signal } = options;
  signal?.throwIfAborted();
  const tsconfig = join(root, 'steps', step.folder, 'tsconfig.json');
  // Without our settings, the compiler finds errors in correct code.
  if (!isFile(join(root, 'steps', 'tsconfig.json')) || !isFile(tsconfig)) return [];
  const problems = await askApi({ root, tsconfig }, options);
  signal?.throwIfAborted();
  return problems ?? errorsIn(await runCompiler(root, tsconfig, signal));
}

/** Resolves with undefined if the API fails. Its process ends with the check, which frees 45 MB between saves. */
async function askApi(
  request: LanguageRequest,
  { signal, isBackground }: LanguageOptions,
): Promise<Problem[] | undefined> {
  const supervisor = superviseProgram(PROGRAM, { args: ['--no-step-code'], nodeFlags: ['--optimize-for-size'] });
  const child = supervisor.start(isBackground);
  const kill = (): void => child.kill();
  const timer = setTimeout(kill, API_TIMEOUT_MS);
  signal?.addEventListener('abort', kill);
  const problems = await new Promise<Problem[] | undefined>((resolve) => {
    child.watch({ onMessage: (found: Problem[]) => resolve(found), onExit: () => resolve(undefined) });
    child.send(request);
  });
  clearTimeout(timer);
  signal?.removeEventListener('abort', kill);
  kill();
  return problems;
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
