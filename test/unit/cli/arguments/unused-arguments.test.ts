import { expect, test } from 'vitest';
import { rumorHere } from '../../support/cli.ts';
import { warningFor } from './command-lines.ts';

test.each([
  ...['list', 'typecheck', 'update'].map((name) => [`${name} 3`, '"3"']),
  ['update old other', '"other"'],
  ['update --from old other', '"other"'],
])('%s names %s as unused', async (commandLine, unused) => {
  expect(await warningFor(commandLine)).toContain(` ignores ${unused};`);
});

test.each(['list --code solutions', 'update old', 'play 5 --kill 1@2 --kill 3@4'])(
  '%s gets no warning',
  async (commandLine) => {
    expect(await warningFor(commandLine)).toBeUndefined();
  },
);

test('the warning goes to standard error, and changes neither the output nor the exit code', async () => {
  const argv = ['play', '2', '--code', 'solutions', '--plain', '--rounds', '2'];
  const plain = await rumorHere([...argv, '--seed', '2']);
  const warned = await rumorHere([...argv, '--seed', '1', '--seed', '2']);
  expect(warned).toEqual({ ...plain, code: 0, stderr: expect.stringContaining('ignores "--seed 1"') });
});
