import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { passesOnReference } from '../export/on-reference.ts';
import { ROOT, rumor } from '../../../test/unit/support/cli.ts';
import { temporaryFolder, keepSteps } from '../../../test/unit/support/code-folder.ts';
import { workshopCopy } from '../../../test/unit/support/terminal.ts';

test('a correct step waits for an unstarted dependency, but qualifies for take-home', async () => {
  const root = workshopCopy();
  keepSteps(root, 2);
  const push = readFileSync(join(ROOT, 'solutions/02-push/push.ts'), 'utf8');
  writeFileSync(join(root, 'steps/02-push/push.ts'), `${push}export const mine = 1;\n`);
  expect((await rumor(['list'], {}, root)).stdout).toMatch(/Push +waits for step 01/);
  expect(await passesOnReference(root, STEPS[1]!, new Set())).toBe(true);
  writeFileSync(join(root, 'steps/02-push/push.ts'), push.replaceAll('setup.fanout', '0'));
  expect(await passesOnReference(root, STEPS[1]!, new Set())).toBe(false);
});

test('take-home suggests update if a step is too old for the later ones', async () => {
  const root = workshopCopy();
  for (const name of ['LICENSE', 'test/earlier']) {
    cpSync(join(ROOT, name), join(root, name), { recursive: true });
  }
  const file = '05-failure-detection/failure-detection.ts';
  const old = readFileSync(join(ROOT, 'test/earlier', file), 'utf8');
  writeFileSync(join(root, 'steps', file), `${old}export const mine = 1;\n`);
  const { code, stderr } = await rumor(['take-home', join(temporaryFolder(), 'mine')], {}, root);
  expect([code, stderr]).toEqual([2, 'your step 5 is from an older version: run node rumor update\n']);
});
