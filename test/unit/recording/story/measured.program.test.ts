import { expect, test } from 'vitest';
import { APPLICATIONS, describeCost, runOf } from '../../../../src/course/content/applications.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { featuredArguments } from '../../../../src/course/content/step-runs.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { describeGrowth } from '../../../../src/recording/story/gain.ts';
import { storyOf } from '../../../../src/recording/story/story.ts';
import { record } from '../../../../src/runner/recording/record.ts';

async function play(args: string) {
  return (await record(runForArguments(args.split(' '), 'solutions').request)).film!;
}

test("step 02's featured run also measures larger clusters, and no other run pays for that", async () => {
  const growth = describeGrowth(await play(featuredArguments(ALL_STEPS[1]!)));
  expect(growth).toMatch(/10, 100 and 1,000 nodes in [5-8], 1[1-4] and (1[6-9]|20) rounds/);
  expect(describeGrowth(await play('2'))).toBeUndefined();
});

test.each(APPLICATIONS)("the stated cost of the standard $name is the reference solution's", async (application) => {
  const cost = describeCost(application, await play(runOf(application)));
  expect(cost).toMatch(/^Your \w+ stores (.+)\. The standard design, .+, stores \1\.$/);
});

test('a rumor that never cools ends on that, and not on how many nodes it reached', async () => {
  expect(storyOf(await play('4 --k 100')).ending).toMatch(/^The rumor does not cool/);
});
