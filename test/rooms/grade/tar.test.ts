import { expect, test } from 'vitest';
import { tarEntries } from '../../../src/grade/intake/tar.ts';

test('a tar file that ends within a file or a header is refused, and not graded in part', () => {
  const one = Buffer.alloc(1024);
  one.write('push.ts');
  one.write('100', 124);
  one.write('ustar', 257);
  const two = Buffer.concat([one, one]);
  expect(tarEntries(two, 1e6)).toHaveLength(2);
  for (const length of [1100, 1550]) expect(() => tarEntries(two.subarray(0, length), 1e6)).toThrow('cut short');
});
