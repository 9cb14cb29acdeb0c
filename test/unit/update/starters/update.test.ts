// One case for `npm test`. The others are in update-merging.program.test.ts and renamed-tasks.program.test.ts.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps, gapsIn } from '../../../../src/course/content/gaps.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { update } from '../../../../src/update/starters/update.ts';
import { ROOT } from '../../support/cli.ts';
import { learnersRepository } from '../../learner/progress/repository.ts';

test("an update keeps what is in the gaps, and replaces an old version's code and markers around them", async () => {
  const { root, read, write, solution } = learnersRepository();
  const step = STEPS[3]!;
  cpSync(join(ROOT, 'test', 'earlier', step.folder), join(root, 'test', 'earlier', step.folder), { recursive: true });
  cpSync(join(ROOT, 'test', 'earlier', fileOf(step)), join(root, 'steps', fileOf(step)));
  const mine = fillGaps(read(4), ({ lines }) => ['    // mine', ...lines]);
  write(4, mine);
  await update(root, [step], new Date(0), async () => Infinity);
  expect(gapsIn(read(4)).map(({ lines }) => lines)).toEqual(gapsIn(mine).map(({ lines }) => lines));
  expect(fillGaps(read(4), () => [])).toBe(fillGaps(solution(4), () => []));
});
