import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { hintsOf } from '../../../../src/course/content/hints.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { CHALLENGE, STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { currentHints } from '../../../../src/watch/pages/hint.ts';
import { openSession } from '../../watch/fake-session.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { gapToHint, locateFault } from '../../../../src/runner/tests/hint-choice.ts';
import type { StepOutcome, TestOutcome } from '../../../../src/runner/tests/outcome.ts';

const DETECTION = STEPS[4]!;

function failing(step: number, failure: Partial<TestOutcome>): StepOutcome {
  return { step, printed: '', tests: [{ title: '', further: false, passed: false, ...failure }] };
}

test('watch mode offers the hint for the failing gap first', () => {
  const outcome = failing(5, { exercises: ['declareDead'] });
  const lesson = { hints: hintsOf(ROOT, DETECTION) };
  const source = solutionOf(ROOT, DETECTION);
  const { state } = openSession({ step: 5, lesson, source }).after({ type: 'tested', outcome }).session;
  expect(currentHints(state)[0]?.title).toMatch(/^declareDead/);
  expect(currentHints(state)).toHaveLength(lesson.hints.length);
});

test.each(['\n', '\r\n'])('the line that threw outranks the declaration (line ending %j)', (ending) => {
  const lines = solutionOf(ROOT, DETECTION).split('\n');
  const place = { file: `steps/${fileOf(DETECTION)}`, line: lines.findIndex((text) => text.includes('.pop()')) + 1 };
  expect(gapToHint(failing(5, { exercises: ['startProbe'], place }), lines.join(ending))).toBe('nextTarget');
});

test.each(STEPS)('no failure of step $number blames an unwritten gap, whichever gaps are written', (step) => {
  const solution = solutionOf(ROOT, step);
  const { gaps, open: all } = parsePartialStep(starterOf(solution, step.number), solution)!;
  for (const declared of gaps) {
    for (let subset = 1; subset < 2 ** gaps.length; subset++) {
      const written = gaps.filter((_, i) => (subset >> i) & 1);
      const open = all.filter(({ name }) => !written.includes(name));
      const outcome = { ...failing(step.number, { exercises: [declared] }), gaps: { gaps, open } };
      expect(written).toContain(gapToHint(outcome, solution));
    }
  }
});

test('the hint follows the failure on screen while the other tests are still running', () => {
  const solution = solutionOf(ROOT, DETECTION);
  const lesson = { hints: hintsOf(ROOT, DETECTION) };
  const test = failing(5, { exercises: ['declareDead'] }).tests[0]!;
  const firstHint = (source: string) =>
    currentHints(openSession({ step: 5, lesson, source }).after({ type: 'failing', test }).session.state)[0];
  expect(firstHint(solution)?.title).toMatch(/^declareDead/);
  expect(firstHint(starterOf(solution, 5))?.title).toMatch(/^startProbe/);
});

test('swapping in reference functions finds a fault outside the declared gap', async () => {
  const solution = solutionOf(ROOT, DETECTION);
  const bury = '    this.bury(peer);\n    this.rumors';
  const source = solution.replace(bury, '    this.rumors').replace("case 'ack':", 'default:');
  const outcome = failing(5, { title: 'buries', exercises: ['answer'] });
  const tryCode = async (code: string) => failing(5, { title: 'buries', passed: code.includes(bury) });
  expect(await locateFault(outcome, source, solution, tryCode)).toBe('declareDead');
  expect(await locateFault(outcome, source, solution, async () => outcome)).toBe('answer');
});

test('step 09 offers no hints for levels that pass', () => {
  const hints = hintsOf(ROOT, CHALLENGE);
  const outcome = failing(9, { exercises: ['Level 4'] });
  const { state } = openSession({ step: 9, lesson: { hints } }).after({ type: 'tested', outcome }).session;
  expect(new Set(currentHints(state).map(({ title }) => title.slice(0, 7)))).toEqual(new Set(['Level 4', 'Level 5']));
});
