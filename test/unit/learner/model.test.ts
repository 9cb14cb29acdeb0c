import { expect, test } from 'vitest';
import { APPLICATIONS } from '../../../src/course/content/applications.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { stepBeyond, stepsKeptByCatchUp } from '../../../src/learner/model/catch-up.ts';
import { applicationOf, awaitedStep, phaseOf } from '../../../src/learner/model/phase.ts';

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

const level = (number: number) => ({ ...failing, tests: [PASS, { ...FAIL, exercises: [`Level ${number}`] }] });

test.each([
  ['a failure in level 3', { outcome: level(3) }, { kind: 'failing' }],
  ['a failure in level 4', { outcome: level(4) }, { kind: 'milestone', nextLevel: 4 }],
  ['that failure, after going on', { outcome: level(4), flow: { isPastMilestone: true } }, { kind: 'failing' }],
])('in step 09, %s is %j', (_, visit, phase) => {
  expect(phaseOf(visit)).toMatchObject(phase);
});

test.each([
  ['nothing is written', ['createCounter', 'createCart', 'createProfile'], undefined, 'writing', 0],
  ['the counter passes', ['createCart', 'createProfile'], undefined, 'milestone', 0],
  ['the learner has gone on to the cart', ['createCart', 'createProfile'], 1, 'writing', 1],
  ['the cart passes too', ['createProfile'], 1, 'milestone', 1],
])('in step 10, the phase follows the applications when %s', (_, names, introduced, kind, application) => {
  const open = names.map((name) => ({ ...GAP, name }));
  const outcome = { ...passing, step: 10, gaps: { gaps: [], open } };
  const phase = phaseOf({ outcome, flow: { introduced: APPLICATIONS[introduced!] } });
  expect([phase.kind, applicationOf(phase)]).toEqual([kind, APPLICATIONS[application]]);
});

test.each([
  ['an untouched step waits for the first untouched one', 'own starter starter', undefined, 2],
  ['an edited step shows its own failure', 'own starter own', undefined, undefined],
  ['an edited step waits if it reaches an earlier TODO', 'own own own', 2, 2],
  ['its own TODO holds up nothing', 'own own own', 3, undefined],
])('%s', (_, states, step, awaited) => {
  const files = states.split(' ').map((file) => ({ file })) as never;
  const failure = step && ({ kind: 'todo', step, text: '' } as const);
  const outcome = { ...failing, tests: [{ ...FAIL, failure: failure || undefined }] };
  expect(awaitedStep(ALL_STEPS[2]!, files, outcome)?.number).toBe(awaited);
});

test('a catch-up also replaces passing steps on which a solution fails', async () => {
  const files = ALL_STEPS.map(() => ({
    fingerprint: '',
    file: 'own' as const,
    allReference: false,
    isCaughtUp: false,
    source: '',
    codeId: () => '',
  }));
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
