import { expect, test } from 'vitest';
import { verify } from '../../commands/verify.ts';
import { parse } from '../../../../src/terminal/usage.ts';
import { rumorHere } from '../../../../test/unit/support/cli.ts';

test.each([
  [['--step', '99'], 'there is no step "99"'],
  [['--seeds', 'many'], '--seeds many: expected an integer from 1 to 99999'],
  [['--soak', '0'], '--soak 0: expected an integer from 1 to 99999'],
  [['--code', 'steps'], '--code needs --claims N'],
  [['--claims', '2', '--update'], '--claims cannot be combined'],
  [['--static', '--seeds', '2'], '--static cannot be combined'],
  [['--reference-only', '--static'], '--reference-only cannot be combined'],
  [['--soak', '2', '--update'], '--soak cannot be combined with --update or --seeds'],
])('verify %j is refused with a sentence', async (flags, sentence) => {
  await expect(verify.run(parse(verify, flags), { commands: {}, packages: [] })).rejects.toThrow(sentence);
});

test('verify can say what it found as JSON', async () => {
  const { code, stdout } = await rumorHere(['verify', '--step', '1', '--soak', '2', '--json']);
  expect(JSON.parse(stdout)).toEqual({
    holds: true,
    seconds: expect.any(Number),
    reports: [{ step: 1, holds: true, checked: ['solution passed 2 of 2 runs'], findings: [] }],
  });
  expect(code).toBe(0);
});

test('verify prints a line a step', async () => {
  const { code, stdout } = await rumorHere(['verify', '--step', '1', '--soak', '1']);
  expect(stdout).toMatch(/^01 {2}Peer selection +ok +solution passed 1 of 1 runs\n\nAll checks passed \(\d+(\.\d)? s\)\.\n$/);
  expect(code).toBe(0);
});
