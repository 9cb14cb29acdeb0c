import { expect, test } from 'vitest';
import { decode } from '../../../src/course/decode.ts';

test('the quotes, dash and euro of Windows are read as such', () => {
  expect(decode(Uint8Array.of(0x84, 0x93, 0x96, 0x80))).toBe('„“–€');
});
