import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Step } from '../../course/content/steps.ts';
import { isStepCode, type Problem } from '../../course/language/problem.ts';
import { describeTypeError } from '../../course/language/type-errors.ts';
import { findCompiler } from '../../course/source/compiler.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { runJob, type JobOptions } from '../../runner/jobs/run-job.ts';
import type { LanguageJob } from './child.ts';

const PROGRAM = join(import.meta.dirname, 'child.ts');
/** Only for an API that hangs. A check normally takes less than a second. */
const API_TIMEOUT_MS = 30_000;

/**
 * The language mistakes and type errors in a step and the steps that it imports. If the compiler's API fails, its
 * command line still supplies the type errors. This never rejects: the tests can do without either.
 */
export async function checkLanguage(
  root: string,
  step: Step,
  { signal, isBackground }: Pick<JobOptions<LanguageJob>, 'signal' | 'isBackground'> = {},
): Promise<Problem[]> {
  const code = join(root, 'steps');
  const tsconfig = join(code, step.folder, 'tsconfig.json');
  // Without our settings, the compiler finds errors in correct code.
  if (!isFile(join(code, 'tsconfig.json')) || !isFile(tsconfig)) return [];
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), API_TIMEOUT_MS);
  try {
    const limited = signal === undefined ? timeout.signal : AbortSignal.any([signal, timeout.signal]);
    const options = { step, code, signal: limited, isBackground, loadsStepCode: false };
    const outcome = await runJob<LanguageJob>(PROGRAM, { root, tsconfig }, options);
    signal?.throwIfAborted();
    return outcome.ok ? outcome.result : errorsIn(await runCompiler(root, tsconfig, signal));
  } catch {
    // The check was aborted, or security software blocks the compiler.
    return [];
  } finally {
    clearTimeout(timer);
  }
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
