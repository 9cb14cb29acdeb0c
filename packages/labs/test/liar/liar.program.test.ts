import { expect, test } from 'vitest';
import { rumorHere } from '../../../../test/unit/support/cli.ts';

test('compares a liar with the reference in the requested scenario', async () => {
  const { code, stdout } = await rumorHere(['liar', '3', '3', '--nodes', '30']);
  expect(code).toBe(0);
  expect(stdout).toMatch(/reference +liar/);
  expect(stdout).toMatch(/end with "a" +0 +30\n.*end with "b" +30 +0\n/);
  expect(stdout).toContain('node rumor play 3 --code .workshop/liar --nodes 30');
});
