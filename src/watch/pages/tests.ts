/** Every test of the step, with each failure explained. */
import { firstFailure, isDone, isWaiting, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import { testExplanation, troubleLines } from '../../runner/tests/render-outcome.ts';
import { dimmed, join, line, type Line } from '../../platform/text/line.ts';
import { printedFor } from '../../runner/tests/failed-input.ts';
import { tellPrinted } from '../../platform/text/printable.ts';
import { textBlock } from '../screen/layout.ts';
import type { Entry } from '../session/page.ts';
import { problemsOf, untilSolved } from '../session/state.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';

const STILL_RUNNING = line('  The other tests are still running …', 'dim');

export const testsEntry: Entry = {
  name: ENTRIES.tests,
  run(session) {
    session.show({
      staysOpen: untilSolved(session.state),
      content(state, { columns }) {
        const { outcome, early, isRunning } = state.tests;
        const { advice, errors, harmless, earlier } = problemsOf(state);
        // The header already describes the latest save, and `outcome` is that of the previous one.
        if (early !== undefined) {
          const soFar = { step: state.progress.current, tests: [early], printed: '' };
          return [textBlock([...advice, ...linesOf(early, soFar, columns), STILL_RUNNING])];
        }
        if (outcome === undefined) return [textBlock([line('  The tests have not been run yet.')])];
        const lines = [
          ...advice,
          ...errors,
          ...harmless,
          ...testLines(outcome, columns),
          ...earlier,
          ...tellPrinted(printedFor(outcome), Infinity),
        ];
        return [textBlock(isRunning ? lines.map(dimmed) : lines)];
      },
    });
  },
};

function testLines(outcome: StepOutcome, columns: number): Line[] {
  if (outcome.trouble !== undefined) return troubleLines(outcome.step, outcome.trouble, { width: columns, keys: true });
  const failuresFirst = outcome.tests
    .filter((test) => !test.further)
    .sort((a, b) => Number(a.passed) - Number(b.passed) || Number(a.skipped ?? 0) - Number(b.skipped ?? 0));
  const required = failuresFirst.flatMap((test) => linesOf(test, outcome, columns));
  required.push(...(outcome.skippedExtras ?? []).map(skippedLine));
  const bonus = outcome.tests.filter((test) => test.further);
  if (bonus.length === 0) return required;
  // Code that does nothing passes some bonus tests by luck.
  if (!isDone(outcome)) {
    return [...required, [], line(`  Bonus tasks: ${bonus.length} (shown once the tests above pass)`, 'dim')];
  }
  const heading = line('  Bonus tasks (optional)', 'bold');
  const tasks = [heading, ...bonus.flatMap((test) => linesOf(test, outcome, columns))];
  if (bonus.every((test) => test.passed)) return [...required, [], ...tasks];
  return [...tasks, [], line('  Required tests', 'bold'), ...required];
}

function skippedLine(title: string): Line {
  return line(`  -  ${title} (skipped)`, 'dim');
}

function linesOf(test: TestOutcome, outcome: StepOutcome, columns: number): Line[] {
  const { title, further, passed } = test;
  if (passed) return [join(line('  ok ', 'good'), line(title))];
  if (test.skipped) return [skippedLine(title)];
  if (isWaiting(outcome.gaps, test)) return [line(`  .  ${title}`)];
  // The v key opens the run of the first failure only.
  const telling = { width: columns, keys: test === firstFailure(outcome), step: outcome.step };
  return [join(further ? line('  .  ') : line('  x  ', 'bad'), line(title)), ...testExplanation(test, telling)];
}
