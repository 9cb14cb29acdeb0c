import { expect, test } from 'vitest';
import { rumorHere } from '../../support/cli.ts';

test.each([
  ['room --alone 1 --port 6666', 'browsers block'],
  ['room --host ::1', 'an IPv4 address'],
  ['slides --port 6000', 'browsers block'],
])('%s would name a page that nobody can open, and is refused', async (line, why) => {
  expect(await rumorHere(line.split(' '))).toMatchObject({ code: 2, stderr: expect.stringContaining(why) as string });
});
