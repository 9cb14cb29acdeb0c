import { expect, test } from 'vitest';
import { rumorHere } from '../../../test/unit/support/cli.ts';

test.each([
  ['room --alone 1 --port 6666', 'browsers block'],
  ['room --host ::1', 'an IPv4 address'],
  ['slides --port 6000', 'browsers block'],
])('rejects %s, because browsers could not open the page', async (line, why) => {
  expect(await rumorHere(line.split(' '))).toMatchObject({ code: 2, stderr: expect.stringContaining(why) as string });
});
