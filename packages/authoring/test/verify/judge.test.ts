import { expect, test } from 'vitest';
import type { Mistake } from '../../../../src/course/content/variants.ts';
import { judgeGap, judgeMistake, judgeRight, judgeStarter, messageProblems, seenFailure } from '../../verify/judge.ts';
import type { StepOutcome, TestOutcome } from '../../../../src/runner/tests/outcome.ts';

const EXPLAINED = 'your code  did this\nexpected   that\nbecause    of it';
const explanation = { did: 'did this', expected: 'that', because: 'of it' };

function outcome(...tests: Partial<TestOutcome>[]): StepOutcome {
  return { step: 1, printed: '', tests: tests.map((test, i) => ({ title: `test ${i}`, further: false, passed: true, ...test })) };
}

const failed = (message = EXPLAINED, more: Partial<TestOutcome> = {}): Partial<TestOutcome> => ({ passed: false, message, explanation, ...more });

const TODO = 'TODO step 01: do it';

test('a starter that passes a test, or fails for another reason, is found', () => {
  expect(judgeStarter(outcome(failed(TODO), failed(`node 3 threw: ${TODO}`)), [TODO])).toEqual([]);
  expect(judgeStarter(outcome({}, failed(TODO)), [TODO])).toEqual(['passes the test “test 0” with empty gaps']);
  expect(judgeStarter(outcome(failed('TypeError: no')), [TODO])).toEqual(['fails the test “test 0” with "TypeError: no", not with a TODO of its step']);
  expect(judgeStarter({ ...outcome(), trouble: { message: 'does not load' } }, [TODO])).toEqual(['does not run with the starter: does not load']);
});

test('a gap that no test notices is found', () => {
  expect(judgeGap(outcome({}, failed(TODO)), TODO)).toEqual([]);
  expect(judgeGap(outcome({}), TODO)).toEqual([`passes every test with the gap ${JSON.stringify(TODO)} open`]);
  expect(judgeGap(outcome(failed()), TODO)).toEqual([`with the gap ${JSON.stringify(TODO)} open, fails the test “test 0” without reporting its TODO`]);
});

test('a right solution need not do the further tasks, unless it says that it does', () => {
  const open = outcome({}, failed(EXPLAINED, { further: true }));
  expect(judgeRight(open, false)).toEqual([]);
  expect(judgeRight(open, true)).toEqual(['fails the test “test 1”: your code did this expected that because of it']);
  expect(judgeRight(outcome(), false)).toEqual(['ran no tests']);
  // It would be counted as done before anything was done for it.
  expect(judgeRight(outcome({}, { further: true }), false)).toEqual(['passes the bonus test “test 1” without claiming the bonus tasks']);
  expect(judgeRight(outcome({}, { further: true }), true)).toEqual([]);
});

/** A mistake with which learners are said to read this. */
function mistake(...reads: readonly string[]): Mistake {
  return { where: 'x.md:1', title: 'A', source: '', names: [], tempting: 'b', reads: { language: 'text', line: 3, lines: reads } };
}

test('a mistake must be caught, and told in the words that are kept', () => {
  const caught = outcome({}, failed(), failed());
  const reads = ['test 1', '  your code  did this'];
  expect(judgeMistake(mistake(...reads), caught, reads)).toEqual([]);
  expect(judgeMistake(mistake('test 1', '  your code  did that'), caught, reads)).toEqual([
    'has a different message: it was "your code  did that" and is now "your code  did this"; if that is intended, run npm run regenerate messages 1',
  ]);
  expect(judgeMistake({ ...mistake(), reads: undefined }, caught, reads)).toEqual(['has no recorded message; run npm run regenerate messages 1 and review the result']);
  expect(judgeMistake(mistake(...reads), outcome({}, {}), [])).toEqual(['is not caught: all 2 tests pass']);
});

test('what learners see first is a required test, wherever it stands, and a further one where no other fails', () => {
  const further = failed(EXPLAINED, { further: true });
  expect(seenFailure(outcome(further, failed()))?.title).toBe('test 1');
  expect(seenFailure(outcome(further, {}))?.title).toBe('test 0');
});

test.each([
  ['is explained', EXPLAINED, []],
  ['is too long', `${EXPLAINED}\n${'more\n'.repeat(8)}`, ['is 12 lines long; 10 are allowed']],
  ['dumps a list', `${EXPLAINED} [${'1, '.repeat(1000)}]`, ['has a line of 3019 characters; 240 are allowed']],
  ['has a stack', `${EXPLAINED}\n    at push (src/a.ts:3:4)`, ['has a stack frame in it']],
  ['names a library', `${EXPLAINED} says chai`, ['mentions "chai", an implementation detail of the tests']],
  ['says nothing', 'wrong', ['has neither a "your code / expected / because" explanation nor a source location']],
])('a message that %s', (_what, message, problems) => {
  expect(messageProblems({ title: 't', further: false, passed: false, message, ...(message !== 'wrong' && { explanation }) })).toEqual(problems);
});
