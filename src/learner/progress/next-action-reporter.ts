import type { Reporter, TestCase } from 'vitest/node';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { fileOf, testFileOf } from '../../course/content/step.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { withoutReason } from '../../runner/tests/explanation.ts';
import { FURTHER, type StepTestMeta } from '../../runner/tests/outcome.ts';
import { textOf } from '../../platform/text/line.ts';
import { checkLanguage } from '../language/check-language.ts';
import { problemLines } from '../language/problem-lines.ts';

let runsStarted = 0;

/** Vitest ends on its last failure, and only counts bonus tasks as skipped. This adds what to do next. */
export const nextActionReporter: Reporter = {
  onTestRunStart() {
    runsStarted++;
  },
  async onTestRunEnd(modules, _errors, reason) {
    if (reason === 'interrupted') return;
    // The steps' tests come in their order, and the learner's own tests last.
    const inOrder = [
      ...ALL_STEPS.map(testFileOf).flatMap((file) => modules.filter((each) => each.relativeModuleId === file)),
      ...modules,
    ];
    const tests = [...new Set(inOrder)].flatMap((module) => [...module.children.allTests()]);
    const failed = tests.find((test) => test.result().state === 'failed');
    if (failed === undefined) return print(reason === 'passed' ? describeBonusTasks(tests) : []);
    const run = runsStarted;
    const printed = describeFailure(failed).then((lines) => print(run === runsStarted ? lines : []));
    // The language check takes longer than the tests, so Vitest's watch mode must not wait for it.
    if (!failed.project.vitest.config.watch) await printed;
  },
};

function print(lines: readonly string[]): void {
  if (lines.length > 0) process.stdout.write(`${lines.join('\n')}\n\n`);
}

async function describeFailure(test: TestCase): Promise<string[]> {
  const file = test.module.relativeModuleId;
  const step = ALL_STEPS.find((each) => testFileOf(each) === file);
  const problems =
    step &&
    problemLines(await checkLanguage(ROOT, step), { file: `steps/${fileOf(step)}`, source: '', gap: undefined });
  const message = String(test.result().errors?.[0]?.message ?? '').trim();
  const failure = { ...(test.meta() as StepTestMeta).failure, message };
  return [
    ` Start with the first failure, in ${file}:`,
    ...(problems?.advice.map(textOf) ?? []),
    `  x ${test.name}`,
    ...(problems?.cause?.replacesReason ? withoutReason(failure) : failure).message
      .split('\n')
      .map((text) => `    ${text}`),
  ];
}

function describeBonusTasks(tests: readonly TestCase[]): string[] {
  const open = tests
    .filter((test) => {
      const result = test.result();
      // A test that a filter excluded has no note.
      return test.name.startsWith(FURTHER) && result.state === 'skipped' && result.note !== undefined;
    })
    .map(({ module, name }) => `   ${module.relativeModuleId}: ${name.slice(FURTHER.length)}`);
  const heading = ' Open bonus tasks (optional; --reporter=verbose explains those that you have begun):';
  return open.length === 0 ? [] : [heading, ...open];
}
