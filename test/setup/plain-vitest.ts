/** Loaded only when a learner starts Vitest directly. It leaves out of a report what watch mode would not show. */
import { join } from 'node:path';
import { afterEach, type TestError } from 'vitest';
import { gapsWithBonusCode } from '../../src/course/content/gap-functions.ts';
import { fileOf } from '../../src/course/content/step.ts';
import { classifyTodo } from '../../src/host/failure/failure.ts';
import { readIfThere } from '../../src/platform/fs/files.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import type { StepTestMeta } from '../../src/runner/tests/outcome.ts';
import { specifiedStep } from '../support/simulation/running-test.ts';

const FRAME = /^ +at /;
/** A file in a step's folder, a helper beside those folders, or a step's test file. */
const LEARNER_FRAME = /[\\/](?:steps[\\/](?!.*(?:node_modules|src|test)[\\/]).+|\d\d-[^\\/]+\.test\.ts):\d+:\d+\)?$/;

afterEach(({ task: { result, meta } }) => {
  if (result?.errors !== undefined)
    result.errors = result.errors.map((error) => todoIn(error) ?? withoutHarness(error));
  const { failure } = meta as StepTestMeta;
  // Only a bonus test is skipped after it has failed.
  if (result?.state === 'skip' && failure !== undefined && !isBegun(failure.exercises)) {
    Object.assign(result, { note: 'open bonus task' });
  }
});

/** Vitest prints errors with the same stack once, so a TODO keeps only its own line. */
function todoIn({ message, stack = '', cause }: TestError): TestError | undefined {
  const inner = cause && todoIn(cause);
  if (inner || classifyTodo(String(message)) === undefined) return inner;
  const frame = stack.split('\n').find((line) => LEARNER_FRAME.test(line)) ?? '';
  // The name of the function depends on how it was called.
  return { name: 'Error', message, stack: `Error: ${message}\n${frame.replace(/at .*? \((.*)\)$/, 'at $1')}` };
}

function withoutHarness(error: TestError): TestError {
  if (typeof error?.stack !== 'string') return error;
  const lines = error.stack.split('\n');
  // An endless recursion repeats its frames.
  const kept = lines.filter(
    (line, index) => !FRAME.test(line) || (LEARNER_FRAME.test(line) && lines.indexOf(line) === index),
  );
  // Below the error's name, the columns of an explanation line up.
  const message = error.name === 'Explained' ? `\n${error.message}` : error.message;
  return { ...error, message, stack: kept.join('\n'), ...(error.cause && { cause: withoutHarness(error.cause) }) };
}

function isBegun(gaps: readonly string[] = []): boolean {
  const step = specifiedStep();
  const begun = gapsWithBonusCode((step && readIfThere(join(ROOT, 'steps', fileOf(step)))) ?? '');
  return gaps.some((gap) => begun.includes(gap));
}
