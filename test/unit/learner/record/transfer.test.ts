import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { NO_ACTIVITY } from '../../../../src/learner/model/record/activity.ts';
import { pathOf } from '../../../../src/learner/model/record/record.ts';
import { planTransfer } from '../../../../src/learner/model/record/transfer.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { fakeCourse } from './support.ts';

const STEP = ALL_STEPS[0]!;
const PATH = pathOf(STEP);
const SOLUTION = solutionOf(ROOT, STEP);
const STARTER = starterOf(SOLUTION, 1);
const HELPER = 'steps/lib/help.ts';

const own = (source: string) => ({ source, caughtUp: false });
const caughtUp = (attempt: string, source = SOLUTION) => ({ source, caughtUp: true, attempt });
const plan = (
  code: Parameters<typeof planTransfer>[0]['code'],
  incoming: Parameters<typeof planTransfer>[1],
  activity = NO_ACTIVITY,
) => planTransfer({ code, activity }, incoming, fakeCourse(ROOT));

test.each([
  ['an untouched step', own(STARTER), own('begun'), 'taken'],
  ['an empty file', own(''), own('begun'), 'taken'],
  ['a begun step that passes nothing', own('begun'), own('also begun'), 'declined'],
  ['a step that passes some of its tests', own('PASSES 1'), own('PASSES 1 2'), 'taken'],
  ['a step that passes another test', own('PASSES 3'), own('PASSES 1 2'), 'declined'],
  ['a step in the middle of an edit', own('BROKEN'), own('PASSES 1 2'), 'declined'],
  ['a step that has never passed', own('BROKEN'), own('PASSES 1 2 3'), 'taken'],
  ['another passing version', own('a PASSES 1 2 3'), own('b PASSES 1 2 3'), 'declined'],
  ['a passing step', own('PASSES 1 2 3'), caughtUp('PASSES 1 2 3'), 'declined'],
  ['an attempt that the other copy never saw', own('PASSES 1'), caughtUp(STARTER), 'declined'],
  ['the attempt that it caught up from', own('PASSES 1'), caughtUp('PASSES 1'), 'taken'],
  ['a catch-up, if it passes', caughtUp('begun'), own('PASSES 1 2 3'), 'taken'],
  ['a catch-up, if it fails', caughtUp('begun'), own('PASSES 1 2'), 'declined'],
  ['a catch-up with a worse attempt', caughtUp('PASSES 1'), caughtUp('PASSES 1 2'), 'taken'],
  ['a catch-up with a better attempt', caughtUp('PASSES 1 2'), caughtUp('PASSES 1'), 'declined'],
  ['the same text as own work', own(`${SOLUTION}edit`), caughtUp('begun', `${SOLUTION}edit`), 'taken'],
])('incoming code meets %s', async (_, here, incoming, verdict) => {
  expect(await plan({ [PATH]: here }, { [PATH]: incoming })).toEqual({
    taken: {},
    declined: {},
    [verdict]: { [PATH]: incoming },
  });
});

test.each([
  ['a starter', own('begun'), own(STARTER)],
  ['the same work', own('begun'), own('begun')],
  ['a catch-up that has lost its origin', caughtUp('begun', `${SOLUTION}edit`), own(`${SOLUTION}edit`)],
])('%s is neither taken nor offered', async (_, here, incoming) => {
  expect(await plan({ [PATH]: here }, { [PATH]: incoming })).toEqual({ taken: {}, declined: {} });
});

test('a step that passed, and is broken for an experiment, stays', async () => {
  const activity = { ...NO_ACTIVITY, passes: { 'peer-selection/a': { source: 'new PASSES 1 2 3', time: 1 } } };
  const { declined } = await plan({ [PATH]: own('experiment') }, { [PATH]: own('old PASSES 1 2 3') }, activity);
  expect(Object.keys(declined)).toEqual([PATH]);
});

test.each([
  ['begun', 'declined'],
  [STARTER, 'taken'],
] as const)('a helper that differs is replaced only if no step stays (%#)', async (source, verdict) => {
  const result = await plan({ [PATH]: own(source), [HELPER]: own('a') }, { [PATH]: own('other'), [HELPER]: own('b') });
  expect(Object.keys(result[verdict]).sort()).toEqual([PATH, HELPER]);
});
