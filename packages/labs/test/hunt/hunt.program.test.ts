import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rumorHere } from '../../../../test/unit/support/cli.ts';
import { solutionsWith, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const DETECTOR = '05-failure-detection/failure-detection.ts';
const ACK_HANDLER = 'if (message.seq === this.probe?.seq) this.probe = undefined;';

test('stops an infinite loop, and draws the events that led to it', async () => {
  const code = solutionsWith(DETECTOR, (text) => text.replace(ACK_HANDLER, `while (message.seq > 1);\n${ACK_HANDLER}`));
  const svg = join(temporaryFolder(), 'loop.svg');
  const { code: exit, stdout } = await rumorHere(['hunt', '5', '--code', code, '--svg', svg]);
  expect(exit).toBe(1);
  expect(stdout).toMatch(/round 2 .*\n(.*\n)* +!! this is wrong/);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain('did not return within 2 s of CPU time');
  expect(readFileSync(svg, 'utf8')).toContain('this is wrong');
});

test('reports how much was searched when no bug is found', async () => {
  const { code, stdout } = await rumorHere(['hunt', '3', '--code', 'solutions', '--states', '500']);
  expect(code).toBe(0);
  expect(stdout).toContain('No bug found in 500 states.\nThe search has 6 small scenarios for this step, with 2 to 3');
});

test('a step 05 written before readAll() existed is not a false positive', async () => {
  const code = solutionsWith(DETECTOR, (text) => text.replace('  readAll()', '  everything()'));
  expect((await rumorHere(['hunt', '5', '--code', code, '--states', '2000'])).stdout).toContain('No bug found');
});
