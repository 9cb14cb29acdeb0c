import { expect, test } from 'vitest';
import { decode, decodeByLine, savedLike } from '../../../../src/platform/text/encoding.ts';

test('decodes Windows-1252 quotes, dashes and the euro sign', () => {
  expect(decode(Uint8Array.of(0x84, 0x93, 0x96, 0x80))).toBe('„“–€');
});

test('one line in a code page spoils neither the byte order mark nor the other lines', () => {
  const bytes = Buffer.concat([Buffer.from('\uFEFFlet zähler;\r\n'), Buffer.from('// geprüft', 'latin1')]);
  expect(decode(bytes)).toMatch(/^let /);
  expect(decodeByLine(bytes)).toBe('let zähler;\n// geprüft');
  expect(Buffer.from(savedLike(bytes, decode(bytes)))).toEqual(bytes);
});
