import { expect, test } from 'vitest';
import { tarEntries } from '../../archives/tar.ts';

test('rejects a tar file that is truncated inside an entry or a header', () => {
  const one = Buffer.alloc(1024);
  one.write('push.ts');
  one.write('100', 124);
  one.write('ustar', 257);
  const two = Buffer.concat([one, one]);
  expect(tarEntries(two, 1e6)).toHaveLength(2);
  for (const length of [1100, 1550]) expect(() => tarEntries(two.subarray(0, length), 1e6)).toThrow('truncated');
});

test('recognizes the v7 tar format by its checksum', () => {
  const tar = Buffer.alloc(1024);
  tar.write('push.ts');
  tar.write('2', 124);
  tar.write(' '.repeat(8), 148);
  tar.write(
    `${tar
      .reduce((sum, byte) => sum + byte)
      .toString(8)
      .padStart(6, '0')}\0`,
    148,
  );
  tar.write('ok', 512);
  expect(tarEntries(tar, 1e6).map(({ name, bytes }) => [name, String(Buffer.from(bytes(9)))])).toEqual([
    ['push.ts', 'ok'],
  ]);
  tar.write('q');
  expect(() => tarEntries(tar, 1e6)).toThrow('corrupted');
});
