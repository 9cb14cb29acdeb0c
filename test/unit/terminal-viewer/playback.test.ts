import { expect, test } from 'vitest';
import { storyOf } from '../../../src/recording/story/story.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { drawPlayer } from '../../../src/terminal-viewer/layout/frame.ts';
import { FrameClock } from '../../../src/terminal-viewer/playing/clock.ts';
import {
  advance,
  cueOf,
  isAtEnd,
  openPlayer,
  seek,
  step,
  toggle,
  withRecording,
  type Player,
} from '../../../src/playback/player.ts';
import { runOf } from '../recording/step-runs.ts';
import { FakeWorld } from './fakes.ts';

const TICK = 50;
const runs = await Promise.all([1, 2, 3, 4, 5, 6, 7].map((number) => runOf(number)));
const crash = runs[4]!;

function cuesOf(start: Player) {
  const cues = [];
  for (let player = advance(start, 0); player.isPlaying; player = advance(player, TICK)) cues.push(cueOf(player));
  return cues;
}

function stopsOf(start: Player): Player[] {
  const stops = [seek(start, 0)];
  while (!isAtEnd(stops.at(-1)!)) stops.push(step(stops.at(-1)!, 1));
  return stops;
}

test.each(runs)('$title gives each message a second, and each sentence time to be read', (recording) => {
  const cues = cuesOf(openPlayer(recording));
  expect(cues.length * TICK).toBeGreaterThan(13_000);
  expect(cues.length * TICK).toBeLessThan(35_000);
  expect(cues.map(({ position }) => position)).toEqual(cues.map(({ position }) => position).sort((a, b) => a - b));
  for (const moment of storyOf(recording).moments) {
    const shown = cues.filter(({ spotlight }) => spotlight?.moment === moment);
    expect(shown.length * TICK).toBeGreaterThanOrEqual(200 * moment.sentence.split(' ').length);
    expect(shown.filter(({ spotlight }) => spotlight!.flown < moment.legs.length).length * TICK).toBe(
      1000 * moment.legs.length,
    );
  }
  expect(cuesOf(openPlayer(recording, { pace: 'quick' })).length * TICK).toBeLessThan(5200);
});

test.each(runs)('$title shows each sentence whole, and labels the nodes that it names', (recording) => {
  for (const player of stopsOf(openPlayer(recording))) {
    const moment = cueOf(player).spotlight?.moment;
    if (moment === undefined) continue;
    for (const rows of [7, 8, 16, 24]) {
      const lines = drawPlayer(player, { columns: 81, rows }, { unicode: true, isInset: true });
      const labels = lines.flat().filter(({ style, text }) => style === 'marked' && /^\d+$/.test(text));
      const whole = rows > 8 ? moment.sentence : moment.sentence.split(/(?<=\.) /)[0];
      expect(lines.map(textOf).join('')).toContain(` ${whole}`);
      expect(new Set(labels.map(({ text }) => Number(text)))).toEqual(new Set(moment.nodes));
    }
  }
});

test('without motion, the same sentences appear over stills', () => {
  const cues = cuesOf(openPlayer(crash, { hasMotion: false }));
  expect(cues.map(({ caption }) => caption)).toEqual(cuesOf(openPlayer(crash)).map(({ caption }) => caption));
  expect(cues.every(({ spotlight, position }) => Number.isInteger(spotlight?.flown ?? position))).toBe(true);
});

test('stepping visits every moment and every round, in both directions', () => {
  const stops = stopsOf(openPlayer(crash));
  expect(stops).toHaveLength(crash.frames.length + storyOf(crash).moments.length);
  expect(stops.slice(1).map((stop) => step(stop, -1))).toEqual(stops.slice(0, -1));
});

test('replaying a quick run tells its story', () => {
  const ended = advance(openPlayer(crash, { pace: 'quick' }), 60_000);
  expect(cueOf(ended).caption!.text).toBe(storyOf(crash).ending);
  expect(toggle(ended)).toMatchObject({ round: 0, pace: 'story', isPlaying: true });
});

test('a player waits for a growing recording, and then continues', async () => {
  const waiting = advance(openPlayer({ ...(await runOf(5, { rounds: 5 })), isGrowing: true }), 60_000);
  expect(waiting).toMatchObject({ round: 4, isPlaying: true });
  expect(cueOf(advance(withRecording(waiting, crash), TICK)).caption!.text).toContain('Node 17 crashes');
  expect(isAtEnd(withRecording(seek(waiting, Infinity), crash))).toBe(true);
});

test('the clock skips frames on a slow terminal, and leaves half of the time for keys', () => {
  const world = new FakeWorld();
  const clock = new FrameClock(world.io, () => void (world.time += 100));
  clock.setRunning(true);
  expect([world.pass(), world.pass()]).toEqual([40, 100]);
  clock.setRunning(false);
  expect(world.waiting).toEqual([]);
});
