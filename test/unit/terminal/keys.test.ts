import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import type { Input } from '../../../src/terminal/io.ts';
import { listenToKeys } from '../../../src/terminal/keys.ts';

/** The keys reported when a terminal sends these bytes in one chunk. */
async function keysFor(bytes: string): Promise<string[]> {
  const input = new PassThrough();
  const keys: string[] = [];
  const stop = listenToKeys(input as unknown as Input, (key) => keys.push(key));
  input.write(bytes);
  await new Promise(setImmediate);
  stop();
  return keys;
}

test.each([
  ['a letter after Escape', '\x1bv', ['escape', 'v']],
  ['an arrow', '\x1b[A', ['up']],
  ['a page', '\x1b[6~', ['pagedown']],
  ['a capital', 'L', ['L']],
  ['Ctrl-C', '\x03', ['ctrl-c']],
])('%s', async (_what, bytes, keys) => {
  expect(await keysFor(bytes)).toEqual(keys);
});
