import { expect, test } from 'vitest';
import { listenToKeys, PASTE_IGNORED, type KeyOptions } from '../../../src/terminal/keys.ts';
import { line } from '../../../src/platform/text/line.ts';
import { painter } from '../../../src/terminal/paint.ts';
import { ScreenModel } from '../../../src/terminal/screen-model.ts';
import { openScreen } from '../../../src/terminal/screen.ts';
import { FakeWorld } from '../terminal-viewer/fakes.ts';

const PAUSE = '';

/** What is reported when a terminal sends these chunks. Time passes only at a pause, and at the end. */
async function keysFor(chunks: readonly string[], options: KeyOptions = {}): Promise<string[]> {
  const world = new FakeWorld();
  const keys: string[] = [];
  const onKey = (key: string, isTypedAhead: boolean): void => void keys.push(isTypedAhead ? `(${key})` : key);
  const stop = listenToKeys(world.io.stdin, onKey, {
    later: world.io.later,
    onPaste: () => keys.push('PASTE'),
    ...options,
  });
  for (const chunk of [...chunks, PAUSE]) {
    if (chunk === PAUSE) world.pass();
    else world.stdin.write(chunk);
    await new Promise(setImmediate);
  }
  stop();
  return keys;
}

test.each([
  ['a letter after Escape', '\x1bv', ['escape', 'v']],
  ['Escape twice', '\x1b\x1b', ['escape', 'escape']],
  ['an arrow after Escape', '\x1b\x1b[A', ['escape', 'up']],
  ['Ctrl-C after Escape', '\x1b\x03', ['ctrl-c']],
  ['Enter after Escape', '\x1b\r', ['escape', 'return']],
  ['Escape between two keys', 'x\x1bh', ['x', 'escape', 'h']],
  ['Shift-Tab', '\x1b[Z', ['shift-tab']],
  ['an arrow', '\x1b[A', ['up']],
  ['a page', '\x1b[6~', ['pagedown']],
  ['a capital', 'L', ['L']],
  ['Ctrl-C', '\x03', ['ctrl-c']],
  ['a held arrow', '\x1b[B'.repeat(4), ['down', 'down', 'down', 'down']],
  ['a held key', '+++', ['+', '(+)', '(+)']],
  ['two overlapping keys', 'xy', ['x', '(y)']],
  ['a key and a number', 'l10', ['l', '(1)', '(0)']],
  ['a bracketed paste of one letter', '\x1b[200~q\x1b[201~', ['PASTE']],
  ['a paste without brackets', 'proxy\rseq', ['PASTE']],
  ['Ctrl-C in a paste that never ends', '\x1b[200~text\x03', ['PASTE', 'ctrl-c']],
])('%s', async (_what, bytes, keys) => {
  expect(await keysFor([bytes])).toEqual(keys);
});

test.each([
  ['one character at a time', ['q', 'u', 'i', 't', PAUSE]],
  ['with a short last piece', ['// the pro', 'q', PAUSE]],
  ['in brackets, in pieces', ['\x1b[200~x', 'y', '\x1b[201~']],
  ['without its end marker', ['\x1b[200~x', 'y', PAUSE]],
])('a paste that arrives %s is ignored, and the next key acts', async (_how, chunks) => {
  expect(await keysFor([...chunks, 'h'])).toEqual(['PASTE', 'h']);
});

test.each([
  [['\x1b', '[', 'A'], ['up']],
  [['\x1b', 'O', 'B'], ['down']],
  [['\x1b[6', '~'], ['pagedown']],
  [
    ['\x1b', PAUSE, '[', 'C'],
    ['escape', 'right'],
  ],
  [
    ['\x1b', PAUSE, 'h'],
    ['escape', 'h'],
  ],
  [
    ['\x1b', PAUSE, '\x03'],
    ['escape', 'ctrl-c'],
  ],
  [
    ['\x1b', PAUSE, '[', PAUSE],
    ['escape', '['],
  ],
])('the chunks %j are the keys %j', async (chunks, keys) => {
  expect(await keysFor(chunks)).toEqual(keys);
});

test.each('MXjklmnopqrstuvwxy'.split(''))('the keypad sequence ESC O %s is one key', async (letter) => {
  expect(await keysFor([`\x1bO${letter}`])).toEqual([`\x1bO${letter}`]);
  expect(await keysFor(['\x1b', 'O', letter, PAUSE, 'h'])).toEqual([`\x1bO${letter}`, 'h']);
  expect(await keysFor([`\x1bO2${letter}`])).toEqual([`\x1bO2${letter}`]);
});

test('Escape acts within a tenth of a second', async () => {
  const world = new FakeWorld();
  const times: number[] = [];
  const stop = listenToKeys(world.io.stdin, () => times.push(world.time), { later: world.io.later });
  await world.press('\x1b');
  world.pass();
  await new Promise(setImmediate);
  stop();
  expect(times[0]).toBeLessThan(100);
});

test('keys that were typed before the page was ready are discarded', async () => {
  expect(await keysFor(['q', PAUSE, 'h'], { onReady: () => {} })).toEqual(['h']);
});

test('any screen says that a paste was ignored, until the next key', async () => {
  const { io, stdin, stdout } = new FakeWorld();
  const screen = openScreen({ ...io, output: stdout, paint: painter(0), onResize: () => {} });
  const stop = listenToKeys(io.stdin, () => {}, { screen });
  screen.draw([line('picture'), line('menu')]);
  async function rowAfter(chunk: string): Promise<string | undefined> {
    stdin.write(chunk);
    await new Promise(setImmediate);
    await new Promise(setImmediate);
    const model = new ScreenModel(80, 24);
    model.write(stdout.text);
    return model.rows()[1];
  }
  expect([await rowAfter('text'), await rowAfter('k')]).toEqual([` ${PASTE_IGNORED}`, 'menu']);
  stop();
});
