/** Replays the half day of WORKSHOP.md on virtual time, from each learner's saves to the board. */
import { expect, test } from 'vitest';
import { deckOf, SECTIONS } from '../../../../slides/sections.ts';
import { ProgressBoard } from '../../room/board/board.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { statusAt, StatusTracker, type TrackedStatus } from '../../../../src/runner/tests/status-tracker.ts';

const MINUTE = 60_000;
const TESTS = 10;
const texts = Object.fromEntries(SECTIONS.map(({ name }) => [name, readText(ROOT, `slides/content/${name}.md`)]));

/** When each step's coding starts and ends: its row in the timetable, plus the slides before the exercise. */
function exercises(): { from: number; to: number }[] {
  const timetable = readText(ROOT, 'WORKSHOP.md').split('## Half a day')[1]!;
  const starts = [...timetable.matchAll(/^\| (\d):(\d\d) \| \d+ \| step/gm)].map(
    ([, h, m]) => 60 * Number(h) + Number(m),
  );
  const deck = deckOf('half', texts);
  return deck
    .filter(({ classes }) => classes === 'exercise')
    .map((exercise, index) => {
      const before = deck.slice(0, deck.indexOf(exercise)).filter(({ section }) => section === exercise.section);
      const from = before.reduce((sum, { minutes }) => sum + minutes, starts[index]!);
      return { from, to: from + exercise.minutes };
    });
}
const EXERCISES = exercises();

/** A save that passes no test stands for opening the starter. */
type Save = readonly [minute: number, step: number, passed: number];

function savesOf(name: string, random: SeededRandom): Save[] {
  const saves: Save[] = [[4, 1, 0]];
  for (const [index, { from, to }] of EXERCISES.entries()) {
    const step = index + 1;
    // Eager learners code during the lecture. Slow ones leave failing code through it, and catch up afterward.
    let minute = name.startsWith('Eager') ? from - 6 : from;
    const limit = name.startsWith('Slow') ? TESTS - 1 : TESTS;
    saves.push([minute, step, 0]);
    if (name === 'Lost' && step === 1) continue;
    if (name.startsWith('Slow')) minute = to - 9;
    for (let passed = 1; passed <= limit; passed++) {
      minute += 1 + random.int(4) / 2;
      if (minute > to) break;
      saves.push([minute, step, name === 'Retries' && step === 2 ? 1 + (passed % 2) : passed]);
      if (name === 'Stares' && step === 4) break;
    }
  }
  return saves;
}

/** Returns the minutes at which the board showed each learner with each status, as in `Lost: waiting`. */
function replay(learners: ReadonlyMap<string, readonly Save[]>): Map<string, number[]> {
  let minute = 0;
  const board = new ProgressBoard(() => minute * MINUTE);
  const trackers = new Map([...learners.keys()].map((name) => [name, new StatusTracker()]));
  const statuses = new Map<string, TrackedStatus>();
  const shown = new Map<string, number[]>();
  for (; minute <= 240; minute += 0.5) {
    for (const [name, saves] of learners) {
      for (const [, step, passed] of saves.filter(([at]) => at === minute)) {
        const tests = Array.from({ length: TESTS }, (_, i) => ({ title: `${i}`, further: false, passed: i < passed }));
        const revision = passed === 0 ? 'starter' : String(minute);
        const code = { revision, gap: undefined, isStarter: passed === 0, isCaughtUp: false };
        statuses.set(
          name,
          trackers.get(name)!.track({ ...code, outcome: { step, tests, printed: '' } }, minute * MINUTE),
        );
      }
      const tracked = statuses.get(name);
      const status = tracked && statusAt(tracked, minute * MINUTE);
      board.receive({ learner: name, name, help: false, status });
    }
    for (const { name, need } of board.view().rows) {
      const key = `${name}: ${need}`;
      shown.set(key, [...(shown.get(key) ?? []), minute]);
    }
  }
  return shown;
}

test.each([1, 2])('over a half day, only the learners who are stuck are listed as stuck (seed %i)', (seed) => {
  const random = new SeededRandom(seed);
  const several = (name: string, length: number) => Array.from({ length }, (_, i) => `${name} ${i}`);
  const names = ['Retries', 'Stares', 'Lost', ...several('Eager', 3), ...several('Slow', 4), ...several('Steady', 20)];
  const shown = replay(new Map(names.map((name) => [name, savesOf(name, random)])));

  expect([...shown.keys()].filter((key) => key.endsWith('stuck'))).toEqual(['Retries: stuck', 'Stares: stuck']);
  const delay = (key: string, step: number) => shown.get(key)![0]! - EXERCISES[step - 1]!.from;
  for (const minutes of [delay('Retries: stuck', 2), delay('Stares: stuck', 4)]) {
    expect(minutes).toBeGreaterThan(3);
    expect(minutes).toBeLessThan(7);
  }
  expect(delay('Lost: not started', 1)).toBeGreaterThan(0);
  expect(delay('Lost: not started', 1)).toBeLessThan(3);
});

test('a learner who works alone is stuck after three minutes of attempts, not counting a break', () => {
  const attempts = [1, 2, 14, 15, 16].map((minute): Save => [minute, 1, 4]);
  expect(replay(new Map([['Ann', [[0, 1, 0], ...attempts]]])).get('Ann: stuck')![0]).toBe(16);
});
