import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { rumor } from '../support/cli.ts';
import { solutionsWith } from '../support/code-folder.ts';

test('step 06 passes on a step 05 that takes every ack but the late ones', async () => {
  const code = solutionsWith('05-failure-detection/failure-detection.ts', (text) =>
    text.replace('message.seq === this.probe?.seq', 'message.seq >= this.seq'),
  );
  const tested = await rumor(['step', '6', '--code', code]);
  expect(tested.code, tested.stdout).toBe(0);
});

test.each([2, 5, 7, 8])('step %i is told to keep its own id in the list if step 01 counts on that', async (number) => {
  const code = solutionsWith(fileOf(STEPS[0]!), (text) =>
    text.replace('fanout, others)', 'fanout, members.length - 1)'),
  );
  const file = join(code, fileOf(STEPS[number - 1]!));
  const call = /selectPeers\(([a-z.]*id), (setup.members|others|this.everybody\(\)|this.living\(\)),/;
  writeFileSync(file, readFileSync(file, 'utf8').replace(call, 'selectPeers($1, $2.filter((id) => id !== $1),'));
  expect((await rumor(['step', `${number}`, '--code', code])).stdout).toMatch(/(expects|keep) your own ID/);
});
