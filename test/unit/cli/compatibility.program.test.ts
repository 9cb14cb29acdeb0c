/**
 * Checks backward compatibility. `promised.json` is the output of `public-interface.ts` at 640c0a9. Releases may add
 * entries, but never remove them.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, rumor } from '../support/cli.ts';
import { keysIn, publicInterfaceOf } from './public-interface.ts';

const promised = JSON.parse(readFileSync(join(import.meta.dirname, 'promised.json'), 'utf8')) as {
  readonly offered: readonly string[];
  readonly keys: Readonly<Record<string, readonly string[]>>;
};

test('released commands, flags, scripts, exports and attributes still exist', async () => {
  expect(await publicInterfaceOf(ROOT)).toEqual(expect.arrayContaining([...promised.offered]));
});

/** One run that covers the trace's event types, with a write, a crash and message loss. */
const EVENTFUL = 'play 7 --write 0=a@1 --kill 17@2 --loss 0.3 --rounds 12';

/** The keys by command, and those of all traces together. */
const wanted = Object.entries(promised.keys).reduce((all, [command, keys]) => {
  const asked = command.startsWith('play') ? EVENTFUL : command;
  return all.set(asked, [...(all.get(asked) ?? []), ...keys]);
}, new Map<string, string[]>());

test.each([...wanted])('%s --json has its keys', async (command, keys) => {
  const args = command.split(' ');
  const { stdout } = await rumor([...args, ...(args[0] === 'verify' ? [] : ['--code', 'solutions']), '--json']);
  const texts = args[0] === 'play' ? stdout.trim().split('\n') : [stdout];
  const values = texts.map((text) => JSON.parse(text) as object);
  const now = new Set(values.flatMap((value) => keysIn(value, 'type' in value ? String(value.type) : '')));
  expect(keys.filter((key) => !now.has(key))).toEqual([]);
});
