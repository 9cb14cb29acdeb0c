import { describe, expect, it } from 'vitest';
import { openViewer, statusOf, update, type Viewer } from '../../../src/terminal-viewer/playing/viewer.ts';
import { keyOf } from '../../../src/terminal/keys.ts';
import { drawHelp } from '../../../src/terminal-viewer/panels/help.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { isCutIn, isDownIn, lossIn } from '../../../src/sim/changes.ts';
import { filmOf, replay } from './films.ts';
import { BELIEFS } from '../../../src/view/topics/beliefs.ts';
import { press as pressKey, VIEWER_KEYS } from '../../../src/terminal-viewer/playing/viewer-keys.ts';
import { menuOf } from '../../../src/terminal/bindings.ts';
import { drawViewer } from '../../../src/terminal-viewer/playing/show.ts';

const film = filmOf('push');
const TICK = { type: 'tick', milliseconds: 40 } as const;
const keysOf = (viewer: Viewer) => menuOf(VIEWER_KEYS, viewer);
const last = film.frames.length - 1;

function press(viewer: Viewer, ...keys: string[]): Viewer {
  return keys.reduce((state, key) => pressKey(state, key), viewer);
}

function open(round?: number): Viewer {
  return openViewer(film, { round, canRerun: true });
}

/** What the player does with a run that is wanted. */
function grant(viewer: Viewer): Viewer {
  return update(viewer, { type: 'film', of: viewer.wanted!, film: replay('push', viewer.wanted!.scenario) });
}

describe('the viewer', () => {
  it('plays from the start, and stops at the end', () => {
    let viewer = open();
    expect(statusOf(viewer)).toBe('PLAYING');
    viewer = update(viewer, { ...TICK, milliseconds: 60_000 });
    expect(viewer).toMatchObject({ player: { round: last, isPlaying: false } });
    expect(statusOf(viewer)).toBe('END');
  });

  it('opens paused at a round with a node marked', () => {
    const viewer = openViewer(film, { round: 3, mark: 17, canRerun: false });
    expect(viewer).toMatchObject({ player: { round: 3, isPlaying: false }, mark: 17 });
    expect(update(viewer, TICK)).toBe(viewer);
    expect(openViewer(film, { round: 999, canRerun: false }).player.round).toBe(last);
  });

  it('steps, and stays within the film', () => {
    expect(press(open(3), 'right', 'right', 'left').player.round).toBe(4);
    expect(press(open(0), 'left').player.round).toBe(0);
    expect(press(open(3), 'end', 'right').player.round).toBe(last);
    expect(press(open(3), 'home').player.round).toBe(0);
    expect(press(open(), 'right').player.isPlaying).toBe(false);
  });

  it('pauses and plays with space, from the start when it was at the end', () => {
    expect(press(open(), 'space').player.isPlaying).toBe(false);
    expect(press(open(3), 'space')).toMatchObject({ player: { isPlaying: true, round: 3 } });
    expect(press(open(last), 'space')).toMatchObject({ player: { isPlaying: true, round: 0 } });
  });

  it('goes faster and slower, within limits', () => {
    expect(press(open(), '+', '=').player.speed).toBe(4);
    expect(press(open(), '-', '-', '_').player.speed).toBe(0.5);
    expect(press(open(), ...'++++++++').player.speed).toBe(16);
  });

  it('selects a node with tab, arrows, or its number', () => {
    expect(press(open(3), 'tab', 'tab').mark).toBe(1);
    expect(press(open(3), 'shift-tab').mark).toBe(39);
    expect(press(open(3), 'shift-tab', 'tab').mark).toBe(0);
    expect(press(open(3), 'tab', 'down', 'down', 'up').mark).toBe(10);
    expect(press(open(3), '1', '7').mark).toBe(17);
    expect(press(open(3), '1', '7', '2').mark).toBe(2);
    expect(press(open(3), '1', 'right', '7').mark).toBe(7);
    expect(press(open(3), '9', '9')).toMatchObject({ mark: undefined, typed: '', notice: 'there is no node 99; IDs are 0 to 39' });
    expect(press(open(3), '1', 'escape').mark).toBeUndefined();
  });

  it('lists every message in place of the raster, and back', () => {
    expect(press(open(3), 'm').messages).toBe(true);
    expect(keysOf(press(open(3), 'm'))).toContain('m back');
    expect(press(open(3), 'm', 'm')).toEqual(open(3));
  });

  it('puts the columns of the raster in another order, in a circle that begins with the order of the topic', () => {
    const orders = [[], ['o'], ['o', 'o'], ['o', 'o', 'o']].map((keys) => press(open(3), ...keys).order);
    expect(orders).toEqual(['heard', 'number', 'heard', 'number']);
    expect(openViewer(filmOf('merge'), { canRerun: false }).order).toBe('heard');
    expect(press(open(3), 'm', 'o').messages).toBe(false);
  });

  it('quits', () => {
    expect(press(open(), 'q')).toMatchObject({ over: true, interrupted: false });
    expect(press(open(), 'ctrl-c')).toMatchObject({ over: true, interrupted: true });
  });

  it('ignores keys that mean nothing', () => {
    for (const key of ['', 'x', 'return', 'nk', 'ctrl-k']) expect(press(open(3), key)).toEqual(open(3));
  });
});

it('tells why a node believes what it does, and goes back with any key', () => {
  expect(press(open(3), 'y').notice).toContain('select a node');
  const asked = press(open(3), '1', '7', 'y');
  expect(asked).toMatchObject({ why: { scroll: 0 }, mark: 17 });
  expect(update(press(open(), 'tab', 'y'), TICK).player.round).toBe(0);
  expect(press(asked, 'q')).toMatchObject({ why: undefined, over: false, mark: 17 });
  expect(press(asked, 'ctrl-c').over).toBe(true);
});

describe('the help', () => {
  it.each(['?'])('opens with %s, and goes back with almost any key', (key) => {
    const open3 = open(3);
    expect(press(open3, key).help).toBe(0);
    for (const back of ['?', 'h', 'q', 'escape', 'm', 'o', 's', '7']) expect(press(open3, key, back)).toEqual(open3);
    expect(press(open3, key, 'ctrl-c').over).toBe(true);
  });

  it('has pages, and holds the film', () => {
    const viewer = press(open(), '?', 'right', 'right', 'left');
    expect(viewer).toMatchObject({ player: { isPlaying: true, round: 0 }, help: 1 });
    expect(update(viewer, TICK)).toBe(viewer);
    expect(update(press(viewer, '?'), TICK).player.round).toBe(1);
  });

  const text = (columns: number, rows: number, page = 0, canRerun = true): string =>
    drawViewer({ ...open(3), canRerun, help: page }, { columns, rows }, true).map(textOf).join('\n');

  it('lists every key that does something, and explains the theory', () => {
    const page = text(80, 24).replaceAll(/[\s/]+/g, ' ');
    const named = ['space', 'left', 'right', 'home', 'end', '+', '-', 'tab', 'down', 'up', '0-9', 'esc', 'y', 'm', 'o', 's', 'k', 'r', 'c', 'D', 'd', '?', 'q'];
    for (const key of named) expect(page).toMatch(new RegExp(` ${key.replace(/[?+]/, '\\$&')} `));
    expect(page).toContain('"theory" is the mean-field curve');
    expect(page).toContain('never stop spreading the rumor.');
    expect(page).toContain('press ? to close help');
    expect(text(80, 24, 0, false)).not.toContain('kill');
  });

  it('fits every terminal, in as many pages as it takes', () => {
    for (const [columns, rows] of [[80, 24], [40, 12], [20, 6], [200, 60], [30, 3], [1, 1]] as const) {
      const lines = drawHelp(VIEWER_KEYS, [BELIEFS.note], 1, { columns, rows });
      expect(lines.length).toBeLessThanOrEqual(rows - 1);
      for (const row of lines) expect(textOf(row).length).toBeLessThanOrEqual(columns);
    }
    const pages = [0, 1, 2, 3].map((page) => text(40, 12, page));
    expect(pages[0]).toContain('page 1 of 4');
    expect(pages.join('\n')).toContain('quit');
    expect(text(40, 12, 4)).toBe(pages[0]);
    expect(text(40, 12, -1)).toBe(pages[3]);
  });
});

it('the less and the more of loss are the keys that say so', () => {
  const more = grant(press(open(3), 'tab', 'd', 'right'));
  expect(lossIn(more.player.recording.scenario, 4)).toBe(0.05);
  expect(press(more, 'left', 'D').wanted!.scenario.faults).not.toContainEqual(expect.objectContaining({ loss: 0.05, at: 4 }));
  expect(keysOf(more)).toContain('d/D loss up/down');
});

describe('a change of the world', () => {
  it('is played again from the next round on, and keeps the position', () => {
    const asked = press(open(3), '1', '7', 'k');
    expect(asked.wanted!.scenario.faults).toEqual([{ type: 'crash', node: 17, at: 4 }]);
    expect(statusOf(asked)).toBe('RECORDING');
    const viewer = grant(asked);
    expect(viewer).toMatchObject({ player: { round: 3, isPlaying: false }, wanted: undefined, notice: 'node 17 goes down in round 4 (space to resume)' });
    expect(viewer.player.recording.frames[4]!.crashed).toBe(1);
    expect(viewer.player.recording.frames.slice(0, 4)).toEqual(film.frames.slice(0, 4));
    expect(keysOf(viewer)).toContain('r restart');
    expect(press(viewer, 'k')).toMatchObject({ wanted: undefined, notice: 'node 17 is down; r restarts it' });
    expect(isDownIn(press(viewer, 'r').wanted!.scenario, 17, 9)).toBe(false);
  });

  it('goes on playing if it was', () => {
    const viewer = grant(press(update(open(), TICK), 'c'));
    expect(viewer).toMatchObject({ player: { round: 1, isPlaying: true } });
    expect(keysOf(viewer)).toContain('c heal');
  });

  it('needs a node to kill', () => {
    expect(press(open(3), 'k')).toMatchObject({ wanted: undefined, notice: 'select a node with tab or type its ID, then press k' });
  });

  it('raises and lowers the loss', () => {
    expect(press(open(3), 'd').wanted!.scenario.faults).toEqual([{ type: 'link', from: 'all', to: 'all', loss: 0.05, at: 4 }]);
    expect(press(open(3), 'D')).toMatchObject({ wanted: undefined, notice: 'loss stays at 0%' });
  });

  it('to the next seed starts anew, if this run was playing or is over', () => {
    for (const before of [update(open(), TICK), open(last)]) {
      const viewer = grant(press(before, 's'));
      expect(viewer).toMatchObject({ player: { round: 0, isPlaying: true } });
      expect(viewer.player.recording.scenario.seed).toBe(film.scenario.seed + 1);
    }
  });

  it('that partitions a finished run plays it again, with the rumor on one side', () => {
    const { player } = grant(press(open(last), 'c'));
    expect(player).toMatchObject({ round: 0, isPlaying: true });
    expect(player.recording.frames.at(-1)!.knowing).toBe(film.scenario.nodes / 2);
  });

  it('to the next seed stays paused in the same round', () => {
    const viewer = grant(press(open(3), 's'));
    expect(viewer).toMatchObject({ player: { round: 3, isPlaying: false }, notice: 'seed 8 (space to resume)' });
    expect(viewer.player.recording.scenario.seed).toBe(film.scenario.seed + 1);
  });

  it('comes on top of the one that is being recorded', () => {
    const asked = press(open(3), 'd', 'd', 'd');
    expect(lossIn(asked.wanted!.scenario, 4)).toBe(0.2);
    expect(press(asked, 'c', 's').wanted).toMatchObject({ restart: true, scenario: { seed: film.scenario.seed + 1 } });
    expect(isCutIn(press(asked, 'c', 's').wanted!.scenario, 4)).toBe(true);
    expect(press(asked, 'right').player.round).toBe(4);
  });

  it('is not taken for another one that was wanted meanwhile', () => {
    const first = press(open(3), 'd');
    const second = press(first, 'd');
    expect(update(second, { type: 'film', of: first.wanted!, film: replay('push', first.wanted!.scenario) })).toBe(second);
    expect(update(second, { type: 'refused', of: first.wanted!, sentence: 'no' })).toBe(second);
    expect(lossIn(grant(second).player.recording.scenario, 4)).toBe(0.1);
  });

  it('holds the film until it is there', () => {
    const asked = press(update(open(), TICK), 'c');
    expect(update(asked, TICK).player.round).toBe(1);
    expect(update(grant(asked), TICK).player.round).toBe(2);
  });

  it('that fails leaves the film as it is, and says why', () => {
    const asked = press(open(3), 'c');
    const viewer = update(asked, { type: 'refused', of: asked.wanted!, sentence: 'this is probably an infinite loop' });
    expect(viewer).toMatchObject({ player: { recording: film, round: 3 }, wanted: undefined, notice: 'this is probably an infinite loop' });
    expect(press(viewer, 'right').notice).toBeUndefined();
  });

  it('is not offered where the run cannot be played again', () => {
    const viewer = openViewer(film, { round: 3, canRerun: false });
    expect(keysOf(viewer)).not.toContain('n next seed');
    expect(press(viewer, 's')).toEqual(viewer);
  });
});

it.each([
  ['L', { name: 'l', shift: true }, 'L'],
  ['l', { name: 'l' }, 'l'],
  [' ', { name: 'space' }, 'space'],
  ['+', { sequence: '+' }, '+'],
  ['\t', { name: 'tab' }, 'tab'],
  [undefined, { name: 'tab', shift: true, sequence: '\x1b[Z' }, 'shift-tab'],
  [undefined, { name: 'left', sequence: '\x1b[D' }, 'left'],
  ['\x03', { name: 'c', ctrl: true }, 'ctrl-c'],
  [undefined, { sequence: '\x1b[99~' }, '\x1b[99~'],
])('the key %j %j is %s', (text, pressed, key) => {
  expect(keyOf(text, pressed)).toBe(key);
});
