import { SourceMap, type SourceMapPayload } from 'node:module';
import type { Compiled } from './compile.ts';
import { FURTHER, SKIPPED } from '../../../src/runner/tests/outcome.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import type { CellResult, CellTest } from './run-cell.ts';
import { explanationText, partOf } from '../../../src/runner/tests/explanation.ts';
import type { RunResult, TestResult } from '../scoring/result-format.ts';
import { describeError } from '../../../src/host/failure/describe.ts';
import { classifyTodo } from '../../../src/host/failure/failure.ts';
import { classifySandboxError } from './classify-errors.ts';

const MOST_MESSAGE = 2500;
export const INFINITE_LOOP = explanationText({ did: 'did not return, and was stopped', expected: 'to return immediately', because: 'it contains an infinite loop' });

/** Puts what a cell reported into the learner's words, with lines of the file as it was written. */
export function explain(result: CellResult, modules: ReadonlyMap<string, Compiled>): RunResult {
  const { trouble, refusal, skippedExtras } = result;
  const thrown = trouble && { ...classify(trouble.message), ...placeOf(trouble.frames, modules) };
  const isSyntax = trouble?.name === 'SyntaxError' && thrown?.failure === undefined;
  return {
    tests: result.tests.map((test) => outcomeOf(test, modules)),
    ...(skippedExtras && { skippedExtras }),
    refusal: refusal && clean(refusal),
    trouble: thrown && { ...thrown, ...(isSyntax && { isSyntax }) },
  };
}

function outcomeOf(
  { title, passed, thrown, endless, skipped }: CellTest,
  modules: ReadonlyMap<string, Compiled>,
): TestResult {
  const further = title.startsWith(FURTHER);
  return {
    title: further ? title.slice(FURTHER.length) : title,
    passed,
    further,
    ...(skipped && { skipped, message: SKIPPED }),
    ...(endless === undefined ? {} : { message: INFINITE_LOOP }),
    ...(thrown === undefined ? {} : { ...classify(describeError(thrown)), ...placeOf(thrown.frames, modules) }),
  };
}

/** The innermost place that leads back to a line somebody wrote. */
function placeOf(frames: readonly string[], modules: ReadonlyMap<string, Compiled>): { place?: string } {
  for (const frame of frames) {
    const [, name, line, column] = /^steps\/(.+):(\d+):(\d+)$/.exec(frame) ?? [];
    const module = name === undefined ? undefined : modules.get(name);
    // Such a module consists of one line of ours.
    if (module?.brokenLine !== undefined) return { place: `${name}:${module.brokenLine}` };
    if (module?.map === undefined) continue;
    // Cells put a wrapper in front of the first line only.
    const entry = mapOf(module, module.map).findEntry(Number(line) - 1, Number(column) - 1);
    if ('originalLine' in entry) return { place: `${name}:${entry.originalLine + 1}` };
  }
  return {};
}

const maps = new WeakMap<Compiled, SourceMap>();

/** Each map is read once: an error may name a hundred places that its file does not have. */
function mapOf(module: Compiled, map: string): SourceMap {
  const known = maps.get(module) ?? new SourceMap(JSON.parse(map) as SourceMapPayload);
  maps.set(module, known);
  return known;
}

/** The guest can forge any message, so no classification may earn points by itself. */
function classify(text: string): { message: string } & Pick<TestResult, 'failure'> {
  const message = clean(text);
  return { message, failure: classifyTodo(message) ?? classifySandboxError(message) };
}

/** Text from a stranger, not too long, and without replays that need a file we do not have. */
function clean(text: string): string {
  const kept = text.split('\n').filter((line) => partOf(line) !== 'replay' || !line.includes('--scenario')).join('\n');
  return printableName(kept).slice(0, MOST_MESSAGE);
}
