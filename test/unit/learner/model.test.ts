import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/steps.ts';
import { stepBeyond, stepsKeptByCatchUp } from '../../../src/learner/model/catch-up.ts';
import { phaseOf } from '../../../src/learner/model/phase.ts';

const PASS = { title: 'a', further: false, passed: true };
const FAIL = { title: 'b', further: false, passed: false, message: 'wrong' };
const GAP = { name: 'repair', line: 9, todo: 'TODO step 07: repair', about: '' };
const passing = { step: 7, tests: [PASS], printed: '' };
const failing = { ...passing, tests: [PASS, FAIL] };

test.each([
  [{ isOpening: true, outcome: failing }, { kind: 'opening' }],
  [{}, { kind: 'testing' }],
  [{ outcome: { ...passing, gaps: { gaps: ['repair'], open: [GAP] } } }, { kind: 'writing', gap: GAP }],
  [{ outcome: { ...passing, trouble: { message: 'syntax' } } }, { kind: 'broken' }],
  [
    { outcome: passing, early: FAIL },
    { kind: 'failing', test: FAIL },
  ],
  [{ outcome: passing }, { kind: 'passed' }],
])('phase %#', (visit, phase) => {
  expect(phaseOf(visit)).toMatchObject(phase);
});

test('a catch-up also replaces passing steps on which a solution fails', async () => {
  const files = ALL_STEPS.map(() => ({ fingerprint: '', file: 'own' as const, allReference: false }));
  const replaced = new Set<number>();
  const trial = {
    passes: async ({ number }: { number: number }) => number !== 2 || (replaced.has(1) && replaced.has(2)),
    useSolutions: (steps: readonly { number: number }[]) => steps.forEach(({ number }) => replaced.add(number)),
  };
  expect(await stepsKeptByCatchUp(ALL_STEPS[3]!, files, {}, (use) => use(trial))).toEqual([ALL_STEPS[2]]);
});

test('a learner can move on from every required step', () => {
  expect(ALL_STEPS.map((step) => stepBeyond(step)?.number)).toEqual([2, 3, 4, 5, 6, 7, 8, 9, undefined, undefined]);
});
