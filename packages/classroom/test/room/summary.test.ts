import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSummary, Summary, type SummaryOptions } from '../../room/summary.ts';
import type { Dot } from '../../room/view-types.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const timetable = [
  { name: 'push', title: 'step 02', minutes: 33 },
  { name: 'merge', minutes: 28 },
  { name: 'next', minutes: 5 },
];
const poll = {
  id: 'push/2',
  number: 1,
  text: 'Which?',
  answers: ['x', 'y', 'z'],
  counts: [2, 0, 1],
  hands: [0, 0, 3],
  isOpen: false,
};
const member = (id: number, name: string, ...solved: number[]): Dot => ({ id, name, solved, belief: 'alive' });

/** A class that is 40 minutes into its first part. `open` restarts its room. */
function teach() {
  const root = temporaryFolder();
  const clock = { minute: 0 };
  const open = (options: Partial<SummaryOptions> = {}) =>
    new Summary({ root, room: 7, kind: 'class', now: () => clock.minute * 60_000, ...options });
  /** An open room updates its summary every few seconds. */
  const wait = (running: Summary, minutes: number) => {
    for (let tick = 0; tick < 4 * minutes; tick++) {
      clock.minute += 0.25;
      running.recordResults([], []);
    }
  };
  const summary = open();
  summary.recordSlide({ part: 'push', timetable });
  summary.recordResults([{ ...poll, right: 2 }], [member(1, 'Ann', 1, 2), member(2, 'Ben', 1), member(3, 'Ben')]);
  // Ann's laptop has rejoined under a new ID, and one Ben has gone home.
  summary.recordResults([], [member(4, 'Ann', 1, 2), member(3, 'Ben')]);
  wait(summary, 40);
  summary.recordSlide({ part: 'push', timetable });
  summary.save();
  return { root, clock, open, wait, summary };
}

test('the summary survives a crash, and counts the time that the room was down', () => {
  const { root, clock, open, wait } = teach();
  clock.minute = 42;
  const restarted = open();
  restarted.recordSlide({ part: 'merge', timetable });
  restarted.recordResults([poll], [member(4, 'Ann', 1, 2, 3)]);
  wait(restarted, 20);
  restarted.recordSlide({ part: undefined, timetable });
  restarted.save();
  expect(readText(root, restarted.file!)).toMatchInlineSnapshot(`
    "Summary of the class: 3 devices joined.

    Which?
        2  x
        0  y
        4  z (correct)

    Step                           01   02   03
    Finished without catching up    2    1    1

    Minutes  Planned    Taken
    step 02       33       42
    merge         28       20
    next           5        -
    Total         66       62
    "
  `);
});

test('time during which the machine slept, or the room was down for long, is not teaching', () => {
  const { clock, open, wait, summary } = teach();
  clock.minute += 30;
  summary.recordSlide({ part: 'push', timetable });
  wait(summary, 5);
  summary.recordSlide({ part: 'push', timetable });
  summary.save();
  clock.minute += 30;
  const restarted = open();
  restarted.recordSlide({ part: 'push', timetable });
  expect(restarted.text).toMatch(/step 02 +33 +45\n/);
});

test('a poll that is asked again keeps both tallies', () => {
  const { summary } = teach();
  summary.recordResults([{ ...poll, number: 2, counts: [0, 1, 0], hands: [0, 0, 0] }], []);
  expect(summary.text).toContain('4  z (correct)\nWhich? (asked again)\n    0  x\n    1  y\n    0  z\n');
});

test.each([
  ['a revealed poll after a crash', { isOpen: false, quits: false, choice: undefined }, 2],
  ['an open poll after a quit', { isOpen: true, quits: true, choice: undefined }, 2],
  ['an open poll after a crash', { isOpen: true, quits: false, choice: undefined }, 1],
  ['a poll of what the instructor calls the same class', { isOpen: false, quits: true, choice: 'same' }, 1],
] as const)('further votes on %s', (_, { isOpen, quits, choice }, tallies) => {
  const { open, summary } = teach();
  summary.recordResults([{ ...poll, isOpen }], []);
  if (quits) summary.end();
  summary.save();
  const resumed = open({ choice });
  resumed.recordResults([{ ...poll, isOpen }], []);
  resumed.recordResults([{ ...poll, hands: [0, 11, 0] }], []);
  expect(resumed.text).toContain('11  y');
  expect(resumed.text.match(/Which\?/g)).toHaveLength(tallies);
});

test('a class has ended only from its quit to its next start', () => {
  const { root, open, summary } = teach();
  const hasEnded = () => loadSummary({ root, room: 7, kind: 'class' })!.hasEnded === true;
  expect(hasEnded()).toBe(false);
  summary.end();
  summary.save();
  expect(hasEnded()).toBe(true);
  open().save();
  expect(hasEnded()).toBe(false);
});

test("the instructor's answer outranks the length of the pause", () => {
  const { clock, open } = teach();
  expect(open({ choice: 'new' }).text).toBe('');
  clock.minute += 20 * 60;
  expect(open({ choice: 'same' }).text).toContain('Which?');
});

test('no file holds a name', () => {
  const { root } = teach();
  const files = readdirSync(join(root, '.workshop/summaries'));
  expect(files).toHaveLength(2);
  for (const file of files) expect(readText(root, `.workshop/summaries/${file}`)).not.toMatch(/Ann|Ben/);
});

test('a rehearsal, another room, a damaged file and the next morning start afresh, and keep the old text', () => {
  const { root, clock, open, summary } = teach();
  expect([open({ kind: 'rehearsal' }).text, open({ room: 8 }).text]).toEqual(['', '']);
  clock.minute += 10 * 60;
  const next = open();
  next.recordResults([], [member(1, 'Cy', 1)]);
  next.save();
  expect(next.text).toMatch(/^Summary of the class: 1 device joined.\n\nStep/);
  expect(readText(root, summary.file!)).toContain('Which?');
  const file = '.workshop/summaries/class.json';
  writeFileSync(join(root, file), JSON.stringify({ ...JSON.parse(readText(root, file)), tallies: [null] }));
  expect(open().text).toBe('');
});

test('the summary counts who made each decision, also after they have left and the room has restarted', () => {
  const { summary, open } = teach();
  summary.recordDecisions([{ title: '04 When to stop', decided: ['Ann'], undecided: ['Ben'] }]);
  summary.recordDecisions([{ title: '02 The fanout', decided: ['Ann', 'Ben'], undecided: [] }]);
  summary.save();
  const resumed = open();
  resumed.recordDecisions([{ title: '02 The fanout', decided: ['Ben'], undecided: [] }]);
  expect(resumed.text).toMatch(/ 2 {2}02 The fanout\n +1 {2}04 When to stop\n/);
  expect(resumed.text).not.toMatch(/Ann|Ben/);
});
