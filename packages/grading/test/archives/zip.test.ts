import { crc32, gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { tarEntries } from '../../archives/tar.ts';
import { zipEntries } from '../../../../src/platform/archives/zip.ts';
import { zip } from '../../../../src/platform/fs/zip-writer.ts';

/** An entry named `stored`, with a Unicode path that was written for the name `original`. */
function withUnicodePath(stored: string, original: string, name: string) {
  const field = Buffer.concat([Buffer.alloc(5, 1), Buffer.from(name)]);
  field.writeUInt32LE(crc32(original), 1);
  return zipSync({ [stored]: [Buffer.from('code'), { extra: { 0x7075: field } }] });
}

test("an entry's Unicode name counts, unless the entry was renamed since", () => {
  const nameIn = (archive: Uint8Array) => zipEntries(archive)[0]!.name;
  expect(nameIn(withUnicodePath('____/a.ts', '____/a.ts', 'Иван/a.ts'))).toBe('Иван/a.ts');
  expect(nameIn(withUnicodePath('ivan/a.ts', '____/a.ts', 'Иван/a.ts'))).toBe('ivan/a.ts');
  expect(() => nameIn(withUnicodePath('a.ts', 'a.ts', '../a.ts'))).toThrow('points outside it');
});

test('the same files give the same zip, which reads back whole', () => {
  const files = [
    { name: 'Zoë/a.ts', bytes: Buffer.from('code'.repeat(99)) },
    { name: 'empty', bytes: Buffer.alloc(0) },
    { name: 'a.gz', bytes: gzipSync('packed') },
  ];
  const archive = Buffer.concat([...zip(files)]);
  expect(archive).toEqual(Buffer.concat([...zip(files)]));
  expect(zipEntries(archive).map(({ name, bytes, time }) => [name, Buffer.from(bytes(999)), time!()])).toEqual(
    files.map(({ name, bytes }) => [name, bytes, undefined]),
  );
});

test('a tar.gz file may be padded, but its checksum must match', () => {
  const archive = gzipSync(Buffer.alloc(1024));
  expect(tarEntries(Buffer.concat([archive, Buffer.alloc(99)]), 1e6)).toEqual([]);
  archive[archive.length - 6]! ^= 1;
  expect(() => tarEntries(archive, 1e6)).toThrow('corrupted');
});
