import { expect, test } from 'vitest';
import { checkHintShare } from '../../../../src/authoring/verify/hint-share.ts';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { hintsOf } from '../../../../src/course/content/hints.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';
import { soFar } from '../../../../src/course/source/partial-step.ts';
import { AT_THE_START } from '../../../../src/learner/progress/store.ts';
import { hintsNow } from '../../../../src/learner/watch/hints-now.ts';
import { firstState, reduce } from '../../../../src/learner/watch/reduce.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { gapToHint } from '../../../../src/runner/tests/hint-choice.ts';
import type { StepOutcome, TestOutcome } from '../../../../src/runner/tests/outcome.ts';

const DETECTION = STEPS[4]!;

function failing(step: number, failure: Partial<TestOutcome>): StepOutcome {
  return { step, printed: '', tests: [{ title: '', further: false, passed: false, ...failure }] };
}

test('watch mode offers the hint for the failing gap first', () => {
  const outcome = failing(5, { title: 'gives a peer until the next round to answer' });
  const state = { ...firstState(AT_THE_START, 'steps'), hints: hintsOf(ROOT, DETECTION), outcome };
  expect(hintsNow(state)[0]?.title).toMatch(/^declareDead/);
  expect(hintsNow(state)).toHaveLength(state.hints.length);
});

test.each(['\n', '\r\n'])('the line that threw outranks the test title (line ending %j)', (ending) => {
  const lines = solutionOf(ROOT, DETECTION).split('\n');
  const place = { file: `steps/${fileOf(DETECTION)}`, line: lines.findIndex((text) => text.includes('.pop()')) + 1 };
  expect(gapToHint(failing(5, { title: 'pings one other node', place }), lines.join(ending))).toBe('nextTarget');
});

test.each(STEPS)('no known failure of step $number blames an unwritten gap, whichever gaps are written', (step) => {
  const solution = solutionOf(ROOT, step);
  const { gaps, open: all } = soFar(starterOf(solution, step.number), solution)!;
  for (const { reads } of mistakesOf(ROOT, step)) {
    const [title, ...message] = reads!.lines;
    for (let subset = 1; subset < 2 ** gaps.length; subset++) {
      const written = gaps.filter((_, i) => (subset >> i) & 1);
      const open = all.filter(({ name }) => !written.includes(name));
      const outcome = { ...failing(step.number, { title, message: message.join('\n') }), gaps: { gaps, open } };
      expect(written).toContain(gapToHint(outcome, solution));
    }
  }
});

test('verify requires 90% of the hints to be for the faulty gap', () => {
  const results = (right: number) => Array.from({ length: 100 }, (_, i) => ({ hinted: i < right }));
  expect(checkHintShare([...results(90), {}])).toEqual([]);
  expect(checkHintShare(results(89))).toHaveLength(1);
});

test('the hint follows the failure on screen while the other tests are still running', () => {
  const solution = solutionOf(ROOT, DETECTION);
  const state = { ...firstState({ ...AT_THE_START, current: 5 }, 'steps'), hints: hintsOf(ROOT, DETECTION) };
  const early = failing(5, { title: 'gives a peer until the next round to answer' }).tests[0]!;
  const firstHint = (source: string) =>
    hintsNow(reduce({ ...state, source }, { type: 'failing', test: early }).state)[0];
  expect(firstHint(solution)?.title).toMatch(/^declareDead/);
  expect(firstHint(starterOf(solution, 5))?.title).toMatch(/^startProbe/);
});

test('an open hint page moves to the first hint when the result points to another gap', () => {
  const state = firstState({ ...AT_THE_START, current: 5, hints: { 5: 2 }, hintGaps: { 5: 'startProbe' } }, 'steps');
  const outcome = failing(5, { title: 'gives a peer until the next round to answer' });
  const { progress } = reduce({ ...state, panel: 'hint' }, { type: 'tested', outcome }).state;
  expect(progress).toMatchObject({ hints: { 5: 1 }, hintGaps: { 5: 'declareDead' } });
});
