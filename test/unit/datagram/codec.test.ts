import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ANYBODY, MAX_DATAGRAM_BYTES, MAX_LOCAL_PAYLOAD_BYTES, sealWith } from '../../../src/datagram/codec.ts';
import { seed } from '../../support/seed.ts';

const OURS = sealWith('any words', 'room 1');
const HEADER = { from: 7, to: ANYBODY, life: 1_700_000_000_000, number: 3, part: 0, parts: 1 };
const HELLO = { ...HEADER, bytes: Buffer.from('hello') };
/** HELLO, encrypted in format version 1, which must stay readable. */
const VERSION_1 =
  '0159149f4d89f4f2a8091b5f65fa644d82369bfa1f1b65ed6b988bd11e0384610a962b' +
  'c304a743d758b195db791cb6b1c759a8d20656433376d2';

test('a datagram of version 1 is read', () => {
  expect(sealWith('any words').open(Buffer.from(VERSION_1, 'hex'))).toEqual(HELLO);
});

test('the same secret and label open any payload', async () => {
  const opens = (bytes: Uint8Array) => {
    const opened = sealWith('any words', 'room 1').open(OURS.seal({ ...HEADER, bytes }));
    expect(opened).toEqual({ ...HEADER, bytes: Buffer.from(bytes) });
  };
  await fc.assert(fc.property(fc.uint8Array({ maxLength: 1_000 }), opens), { seed: seed(1), numRuns: 50 });
});

test('the largest payload fills a datagram, and a larger one is rejected', () => {
  const sealed = (length: number) => OURS.seal({ ...HEADER, bytes: new Uint8Array(length) });
  expect(sealed(MAX_LOCAL_PAYLOAD_BYTES)).toHaveLength(MAX_DATAGRAM_BYTES);
  expect(OURS.open(sealed(MAX_LOCAL_PAYLOAD_BYTES))).toMatchObject(HEADER);
  expect(OURS.open(sealed(MAX_LOCAL_PAYLOAD_BYTES + 1))).toBe('large');
});

test('a secret with an accent is the same however it was typed', () => {
  expect(sealWith('caf\u00e9').open(sealWith('cafe\u0301').seal(HELLO))).toEqual(HELLO);
});

test.each([
  ['another secret', sealWith('any word', 'room 1')],
  ['another label', sealWith('any words', 'room 2')],
])('%s does not open it', (_what, other) => {
  expect(other.open(OURS.seal(HELLO))).toBe('key');
});

test('no bit can be changed, and no byte removed or added', () => {
  const sealed = OURS.seal(HELLO);
  for (let bit = 0; bit < sealed.length * 8; bit++) {
    const altered = Buffer.from(sealed);
    altered[bit >> 3]! ^= 1 << (bit & 7);
    expect(OURS.open(altered), `bit ${bit}`).toBe(bit < 8 ? 'version' : 'key');
  }
  const overhead = sealed.length - HELLO.bytes.length;
  for (let length = 0; length < sealed.length; length++) {
    expect(OURS.open(sealed.subarray(0, length))).toBe(length < overhead ? 'short' : 'key');
  }
  expect(OURS.open(Uint8Array.of(...sealed, 0))).toBe('key');
});

test('nonces increase by one, and message 2^32 can be encrypted', () => {
  const datagram = { ...HELLO, number: 2 ** 32 };
  const [first, second] = [OURS.seal(datagram), OURS.seal(datagram)];
  expect(BigInt.asUintN(64, second.readBigUInt64BE(5) - first.readBigUInt64BE(5))).toBe(1n);
});
