import { expect, test } from 'vitest';
import { storyOf } from '../../../src/recording/story/story.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { drawFrame } from '../../../src/terminal-viewer/layout/frame.ts';
import { printedPicture } from '../../../src/terminal-viewer/printed-picture.ts';
import { runOf } from '../recording/step-runs.ts';

const ROW = /^ *(\d+)(?:-(\d+))? {2,}[\d., of]+ {2}(\S+)$/;

test.each([
  [1, 40],
  [2, 1000],
  [3, 40],
  [4, 65],
  [5, 40],
  [6, 40],
  [7, 40],
])('step %i on %i nodes has every round once, with its key moments below it', async (step, nodes) => {
  const recording = await runOf(step, { nodes });
  const lines = printedPicture(recording);
  const below: string[] = [''];
  for (const text of lines) {
    const [, first, last = first, symbols = ''] = ROW.exec(text) ?? [];
    if (first === undefined) below[below.length - 1] += ` ${text.trim()}`;
    else expect(Number(first)).toBe(below.length);
    while (below.length <= Number(last)) below.push('');
    for (const symbol of new Set(symbols)) expect(below[0]).toContain(` ${symbol}  `);
  }
  const { moments, ending } = storyOf(recording);
  expect(below).toHaveLength(recording.frames.length);
  for (const { round, sentence } of moments) expect(below[round]).toContain(sentence);
  expect(below.at(-1)).toContain(ending);
  expect(lines.filter((text) => text.length > 100 && !text.startsWith('end: '))).toEqual([]);
  expect(lines.slice(-2).join('\n')).toMatch(/^end: .*\n.*--plain/);
});

test('a few missed nodes among 1,000 keep a symbol', async () => {
  const lines = printedPicture(await runOf(4, { nodes: 1000, k: 4 }));
  expect(lines.findLast((text) => ROW.test(text))).toMatch(/99\d of 1,000 {2}o+\.$/);
});

test.each([
  [6, { '!': [1, 1], '*': [1, 1] }],
  [7, { '-': [1, 13], '=': [14, 26], '!': [27, 39] }],
])("the symbols of step %i add up to each row's count", async (step, worth: Record<string, number[]>) => {
  const rows = printedPicture(await runOf(step, { seed: 2 })).filter((text) => ROW.test(text));
  expect(rows.length).toBeGreaterThan(20);
  for (const row of rows) {
    const [, count, symbols] = row.trim().replace(',', '').split(/ +/);
    const total = (bound: number) => symbols!.split('').reduce((sum, each) => sum + (worth[each]?.[bound] ?? 0), 0);
    expect(Number(count)).toBeGreaterThanOrEqual(total(0));
    expect(Number(count)).toBeLessThanOrEqual(total(1));
  }
});

test('rounds in which nothing changes share a row', async () => {
  expect(printedPicture(await runOf(5))).toContain(`11-20  39 of 39  ${'D'.repeat(39)}x`);
});

test.each([20, 40, 81])('a preview says whose code it is in a frame of %i columns', async (columns) => {
  const preview = { ...(await runOf(5)), isPreview: true };
  expect(textOf(drawFrame(preview, 3, { columns, rows: 10 }, { unicode: true })[0]!)).toContain('reference');
});

test('a low window shows the first whole sentence of a caption, and a taller one shows both', async () => {
  const recording = await runOf(2);
  const first = 'A client writes "Hi. Bye" on node 0, which pushes it to two of its peers.';
  const caption = { text: `${first} They store it.`, isCurrent: true };
  const screen = (rows: number) =>
    drawFrame(recording, 1, { columns: 81, rows }, { unicode: true, caption }).map(textOf);
  expect(screen(10)).toContain(` ${first}`);
  expect(screen(24).join('')).toContain(caption.text);
});
