import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Summary, type SummaryOptions } from '../../../../src/classroom/live/summary.ts';
import type { Dot } from '../../../../src/classroom/live/view-types.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const timetable = [
  { name: 'push', minutes: 33 },
  { name: 'merge', minutes: 28 },
  { name: 'next', minutes: 5 },
];
const poll = {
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
  const summary = open();
  summary.recordSlide({ part: 'push', timetable });
  summary.recordResults([{ ...poll, right: 2 }], [member(1, 'Ann', 1, 2), member(2, 'Ben', 1), member(3, 'Ben')]);
  // Ann's laptop has rejoined under a new ID, and one Ben has gone home.
  summary.recordResults([], [member(4, 'Ann', 1, 2), member(3, 'Ben')]);
  clock.minute = 40;
  summary.recordSlide({ part: 'push', timetable });
  summary.save();
  return { root, clock, open, summary };
}

test('the summary survives a crash, and counts the time that the room was down', () => {
  const { root, clock, open } = teach();
  clock.minute = 42;
  const restarted = open();
  restarted.recordSlide({ part: 'merge', timetable });
  restarted.recordResults([{ ...poll, number: 2, counts: [0, 0, 0] }], [member(4, 'Ann', 1, 2, 3)]);
  clock.minute = 62;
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
    push          33       42
    merge         28       20
    next           5        -
    Total         66       62
    "
  `);
});

test('a poll that the instructor repeats replaces its tally, even with fewer votes', () => {
  const { summary } = teach();
  summary.recordResults([{ ...poll, number: 2, counts: [0, 1, 0], hands: [0, 0, 0], isRepeat: true }], []);
  expect(summary.text).toContain('0  x\n    1  y\n    0  z\n');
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
