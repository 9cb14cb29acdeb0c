import { expect, test } from 'vitest';
import { fillGaps, starterOf } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { RUBRICS } from '../../../../src/course/declarations/declared-course.ts';
import { untestedCriteria } from '../../scoring/rubric.ts';
import { mark } from '../../scoring/result.ts';
import type { TestResult } from '../../scoring/result-format.ts';
import { addBaselines, judge, setUp } from '../../scoring/judge.ts';
import { solutionOf, storeInMemory } from '../bench.ts';

const bench = await setUp(ALL_STEPS, storeInMemory());
await addBaselines(bench, ALL_STEPS);

const FULL_STATE_GOSSIP = `
  const store = new Map();
  const peers = setup.members.filter((id) => id !== setup.id);
  function write(update) {
    const known = store.get(update.key);
    if (!known || (update.version - known.version || update.writer - known.writer) > 0) store.set(update.key, update);
  }
  function handle(event) {
    if (event.type === 'message') event.message.forEach(write);
    if (event.type !== 'round') return [];
    return [{ type: 'send', to: peers[setup.random.int(peers.length)], message: [...store.values()] }];
  }
  return { handle, write, read: (key) => store.get(key) };`;

async function pointsFor(number: number, edit: (solution: string) => string): Promise<number | null> {
  const step = ALL_STEPS[number - 1]!;
  const files = new Map([[fileOf(step), edit(solutionOf(step))]]);
  return (await judge({ ...bench, steps: [step] }, { name: 'ann', path: 'ann', files })).total;
}

test.each(ALL_STEPS)('$folder has a rubric, and a test for each criterion', ({ folder }) => {
  expect(RUBRICS).toHaveProperty([folder]);
  expect(untestedCriteria(RUBRICS[folder]!, bench.titles[folder]!)).toEqual([]);
});

// Students have received the scores below. If one changes, fix the step's tests or rubric instead of the number.
test.each([
  { step: 1, points: 2.8, code: 'return members.filter((id) => id !== self).slice(0, fanout);' },
  { step: 3, points: 5, code: 'return current === undefined || update.version > current.version;' },
  { step: 9, points: 6, code: FULL_STATE_GOSSIP },
])('a first attempt at step $step earns $points points', async ({ step, points, code }) => {
  const attempt = (solution: string): string => fillGaps(solution, (_, index) => (index === 0 ? [code] : undefined));
  expect(await pointsFor(step, attempt)).toBe(points);
});

test.each([
  [4, 7.5],
  [6, 8],
  [7, 8],
  [8, 8],
])('step %i without its second gap earns %d points', async (step, points) => {
  expect(await pointsFor(step, (solution) => starterOf(solution, step, 1))).toBe(points);
});

test.each([
  [4, 'return updates.map(', 'return updates.splice(0).map('],
  [7, 'of message.updates)', 'of message.updates.splice(0))'],
])('changing an incoming message in step %i fails one test, and costs no points', async (number, before, after) => {
  const step = ALL_STEPS[number - 1]!;
  const files = new Map([[fileOf(step), solutionOf(step).replace(before, after)]]);
  const { total, steps } = await judge({ ...bench, steps: [step] }, { name: 'ann', path: 'ann', files });
  expect(steps[0]!.reference.tests.filter(({ passed }) => !passed)).toMatchObject([{ unscored: true }]);
  expect(total).toBe(10);
});

test('splitting or adding a test does not move the points', () => {
  const result = (title: string, passed: boolean): TestResult => ({ title, passed, further: false });
  const score = (...tests: TestResult[]): number => mark({ tests }, { scored: ['a', 'b'] }).points;
  expect(score(result('a', true), result('b', false))).toBe(5);
  expect(score(result('a: x', true), result('a: y', true), result('b: x', true), result('b: y', false))).toBe(5);
  expect(score(result('a', true), result('b', false), result('another', false))).toBe(5);
  expect(score(result('a', true))).toBe(5);
});
