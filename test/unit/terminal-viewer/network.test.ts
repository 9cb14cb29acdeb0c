import { eastAsianWidth } from 'get-east-asian-width';
import { describe, expect, test } from 'vitest';
import type { Recording } from '../../../src/recording/recording.ts';
import { textOf, widthOf } from '../../../src/platform/text/line.ts';
import { ScreenModel } from '../../../src/terminal/screen-model.ts';
import { drawFrame } from '../../../src/terminal-viewer/layout/frame.ts';
import { playFilm } from '../../../src/terminal-viewer/playing/show.ts';
import type { FrameOptions } from '../../../src/terminal-viewer/panels/context.ts';
import { openViewer, update } from '../../../src/terminal-viewer/playing/viewer.ts';
import { halves, runOf } from '../recording/step-runs.ts';
import { FakeWorld } from './fakes.ts';
import { press } from '../../../src/terminal-viewer/playing/viewer-keys.ts';

const runs = await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map((step) => runOf(step)));
const [picks, push, , decay, crash, , partition] = runs as [Recording, ...Recording[]] &
  Record<1 | 3 | 4 | 6, Recording>;
const SIZES = ['81x10', '80x24', '160x45'];
const NODE = /[❍◉∎❖◭✘▫_]/g;

function draw(recording: Recording, position: number, size: string, options: Partial<FrameOptions> = {}): string[] {
  const [columns, rows] = size.split('x').map(Number) as [number, number];
  const lines = drawFrame(recording, position, { columns, rows }, { unicode: true, keys: ['q quit'], ...options });
  expect(lines.length).toBeLessThan(rows);
  expect(Math.max(0, ...lines.map(widthOf))).toBeLessThanOrEqual(columns);
  return lines.map((line) => textOf(line).trimEnd());
}

/** The rows between the header and the words, without the panel beside a ring. */
function networkIn(rows: string[], size: string): string {
  const width = { '80x24': 49, '160x45': 86 }[size];
  const isLegend = (row: string) => /[❍◉∎❖◭✘▫_] [a-z]{3}|no value/.test(row);
  return (
    width === undefined
      ? rows.slice(1, -1).filter((row) => !isLegend(row))
      : rows.slice(1, -3).map((row) => row.slice(0, width))
  ).join('\n');
}

describe.each(SIZES)('at %s', (size) => {
  test.each(runs.slice(1))('every node of $title is drawn, in flight and at the end', (recording) => {
    for (const position of [0, 4.5, 6, 8.7, Infinity]) {
      expect(networkIn(draw(recording, position, size), size).match(NODE), `at ${position}`).toHaveLength(40);
    }
  });

  test('a message moves, and its receiver changes only when it arrives', () => {
    const [early, late, arrived] = [0.2, 0.7, 1].map((position) => networkIn(draw(push, position, size), size));
    expect(early).not.toBe(late);
    expect([early, late, arrived].map((picture) => picture!.match(/◉/g)!.length)).toEqual([1, 1, 2]);
    for (const picture of [early, late, arrived]) expect(picture!.match(/[▸◂▾▴]/g)).toHaveLength(1);
  });

  test('messages end in crosses on the line of a partition', () => {
    const rows = networkIn(draw(partition, 6, size), size).split('\n');
    const columnsOf = (symbol: string) =>
      rows.flatMap((row) => [...row.matchAll(RegExp(symbol, 'g'))].map(({ index }) => index));
    expect(columnsOf('✕').length).toBeGreaterThan(1);
    expect(new Set([...columnsOf('✕'), ...columnsOf('╏')]).size).toBe(1);
  });

  test('without Unicode, messages and nodes are ASCII', () => {
    for (const recording of runs) {
      for (const position of [4.6, 6, Infinity]) {
        expect(draw(recording, position, size, { unicode: false }).join('')).toMatch(/^[\x20-\x7e]*$/);
      }
    }
    expect(networkIn(draw(push, 1, size, { unicode: false }), size)).toMatch(/^[^?]*[<>v^][^?]*$/);
  });

  test('the timeline is one key away, and the picks of step 01 end as bars', () => {
    expect(draw(decay, 6, size, { timeline: true }).join('\n')).toMatch(/nodes by round[^]*\n +6 [#o@.]{40}/);
    expect(draw(picks, Infinity, size).join('\n')).toContain('fair share');
  });
});

test('no character of the network has an ambiguous width', () => {
  const text = runs
    .slice(1)
    .flatMap((recording) => [5.5, 6, 20, Infinity].flatMap((at) => draw(recording, at, '80x24')));
  const wide = [...new Set(text.join(''))].filter(
    (each) => eastAsianWidth(each.codePointAt(0)!, { ambiguousAsWide: true }) > 1,
  );
  expect(wide).toEqual([]);
});

test('selecting a node does not move the ring', () => {
  const placesIn = (options: Partial<FrameOptions>) =>
    networkIn(draw(push, 0, '80x24', options), '80x24')
      .replaceAll(/[^❍\n]/g, ' ')
      .replaceAll(/ +$/gm, '');
  expect(placesIn({ mark: 7 })).toBe(placesIn({}));
});

test('a low window ends on the nodes in their usual order, below a bar for each state', () => {
  const screen = draw(crash, Infinity, '81x10').join('\n');
  expect(screen).toMatch(/sees 17 dead +39 ⠶+\n/);
  expect(screen).toContain(`\n${' ∎'.repeat(17)} ✘${' ∎'.repeat(22)}\n`);
});

test('the picture follows the latest crash', async () => {
  const faults = [
    { type: 'crash', node: 3, at: 2 },
    { type: 'crash', node: 20, at: 12 },
  ] as const;
  const recording = await runOf(5, { faults });
  expect(draw(recording, 11, '81x10').join('\n')).toContain('sees 3 dead');
  expect(draw(recording, 16, '80x24').join('\n')).toMatch(/sees 20 dead[^]*node 20 is DOWN/);
});

test('a real cluster shows its false positives and every number, whichever node is selected', async () => {
  const faults = [
    { type: 'crash', node: 3, at: 2 },
    { type: 'link', from: [0, 1, 2, 3], to: [4, 5, 6, 7], loss: 1, at: 12 },
  ] as const;
  const live = { ...(await runOf(6, { nodes: 8, faults })), cluster: { paused: [] } };
  const rows = draw(live, 30, '80x24', { mark: 3, brief: true });
  expect(rows.join('\n')).toMatch(/falsely dead +7/);
  expect(
    networkIn(rows, '80x24')
      .match(/(?<!node )\b[0-7]\b/g)!
      .sort()
      .join(''),
  ).toBe('01234567');
});

test('a large window has the timeline and the chart beside the ring', () => {
  expect(draw(decay, 6, '160x45').join('\n')).toMatch(/nodes by round[^]*theory/);
});

test('nodes that do not fit are drawn as a grid', async () => {
  const large = await runOf(2, { nodes: 100 });
  expect(draw(large, 4.5, '81x10').join('')).not.toMatch(NODE);
  expect(draw(large, 4.5, '160x45').join('')).toMatch(NODE);
});

test('it fits every window, with any selection', async () => {
  const odd = [
    await runOf(2, { nodes: 2 }),
    await runOf(3, { nodes: 21, loss: 0.3, latency: [10, 2500], duplicate: 0.2 }),
    await runOf(5, { faults: [{ type: 'link', from: [3], to: 'all', loss: 1, at: 2 }] }),
    await runOf(4, { faults: [halves(1)] }),
  ];
  const all = [...runs, ...odd];
  let turn = 0;
  for (let columns = 1; columns <= 200; columns += 7) {
    for (let rows = 1; rows <= 50; rows += rows < 20 ? 1 : 6) {
      turn++;
      const options = [{}, { mark: 1 }, { isInset: true, brief: true }, { unicode: false }, { timeline: true }][
        turn % 5
      ];
      draw(all[turn % all.length]!, [3.4, 6, Infinity, 0, 8.9, 1, Infinity][turn % 7]!, `${columns}x${rows}`, options);
    }
  }
});

test.each([
  ['push', push, 4.6, '81x10'],
  ['push', push, Infinity, '80x24'],
  ['crash', crash, 5, '80x24'],
] as const)('%s looks as reviewed (%#)', async (name, recording, position, size) => {
  await expect(`${draw(recording, position, size).join('\n')}\n`).toMatchFileSnapshot(
    `golden/network-${name}-${size}.txt`,
  );
});

describe('playing', () => {
  test('a key in mid-flight acts on the round that is on the screen', () => {
    const moving = update(openViewer(push, { canRerun: true, mark: 3 }), { type: 'tick', milliseconds: 1400 });
    expect(press(moving, 'space').player).toMatchObject({ round: 2, elapsed: 400, isPlaying: false });
    expect(press(moving, 'left').player).toMatchObject({ round: 1, elapsed: Infinity });
    expect(press(moving, 'tab').player).toMatchObject({ round: 2, elapsed: 400, isPlaying: true });
    expect(press(moving, 'k').wanted!.scenario.faults).toEqual([{ type: 'crash', node: 3, at: 3 }]);
  });

  test.each([
    [{}, 40],
    [{ RUMOR_MOTION: 'off' }, 200],
  ])('with %o, the viewer draws every %i ms, and has no timer while paused', async (env, interval) => {
    const world = new FakeWorld();
    world.env = { ...world.env, ...env };
    const playing = playFilm(push, world.io, { keys: true });
    world.pass();
    expect(world.pass()).toBe(interval);
    await world.press(' ');
    await expect.poll(() => world.waiting).toEqual([]);
    const screen = new ScreenModel(80, 24);
    screen.feed(world.stdout.text);
    expect(screen.rows()[0]).toContain('round  1/13  PAUSED');
    await world.press('q');
    await playing;
  });
});
