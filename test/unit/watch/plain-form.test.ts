import { expect, test } from 'vitest';
import { ALL_STEPS, REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { describeChanges } from '../../../src/watch/screen/plain-form.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { found, GREEN, KEYS, openSession, RED, RESET, tested, type Move, type Setup } from './fake-session.ts';
import type { WatchEvent } from '../../../src/watch/session/reduce.ts';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { gapsOf } from '../../../src/runner/tests/hint-choice.ts';
import { readWalkthrough } from '../../../src/course/content/walkthroughs.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

/** What is printed at the start, and after each action. */
function printed(setup: Setup, ...actions: Move[]) {
  const watch = openSession({ ...setup, plain: true });
  const changesSince = (before?: typeof watch.session.view) =>
    describeChanges(before, watch.session.view).map(textOf).join('\n');
  const start = changesSince();
  const later = actions.map((action) => {
    const before = watch.session.view;
    watch.after(action);
    return changesSince(before);
  });
  return [start, ...later];
}

const NEXT_FRAME = found({ players: {} });

test('the start names the step, the lesson and the keys', () => {
  expect(printed({})[0]).toMatch(
    /Step 1 of \d+: Peer selection\nLesson: steps\/01-peer-selection\/README\.md\nEdit: .*peers\.ts:11\n.*h hint/,
  );
});

test('a result is printed once, with the output of the code', () => {
  const [, result, frame] = printed({}, tested({ ...RED, printed: 'hello\n' }), NEXT_FRAME);
  expect(result).toMatch(/x never returns self\n {4}your code[^]*\| hello/);
  expect(frame).toBe('');
});

test('a broken earlier step is reported once it is known', () => {
  const survey: WatchEvent = { type: 'surveyed', fingerprint: 'step 1', outcome: RED };
  const [, result, ...later] = printed(
    { step: 2, files: ['own', 'own'] },
    tested({ ...RED, step: 2 }),
    survey,
    NEXT_FRAME,
  );
  expect(result).not.toContain('Fix that first');
  expect(later).toEqual(['  This step depends on step 1, which is failing. Fix that first.', '']);
});

test('a page is printed each time that its key is pressed', () => {
  const [, first, second, list, typed, , again] = printed({}, 'h', 'h', 'l', '3', 'q', 'l');
  expect(first).toContain('Hint 1 of 2: First');
  expect(second).toContain('Hint 2 of 2: Second');
  expect(list).toContain('d1    Decide the fanout');
  expect([typed, again]).toEqual(['', list]);
});

test('an untouched step prints its problem once, and its task prints an example', () => {
  const walkthrough = readWalkthrough(ROOT, ALL_STEPS[0]!);
  const source = starterOf(solutionOf(ROOT, ALL_STEPS[0]!), 1);
  const task = tested({ step: 1, printed: '', tests: [], gaps: gapsOf(source) });
  const [start, result] = printed({ files: [], source, lesson: { walkthrough } }, task);
  expect(start).toMatch(/The problem:\n {2}1\. A node is/);
  expect(start).not.toContain('How it works:');
  expect(result).toMatch(/Implement selectPeers[^]*How it works:\n {2}1\. This cluster has four/);
});

test('help describes only keys that work in plain mode', () => {
  const help = printed({}, KEYS)[1];
  expect(help).toContain('v  print the failing run');
  expect(help).not.toMatch(/screen|close a page|scroll/i);
});

test('the last step does not offer another one', () => {
  const step = REQUIRED_STEPS.at(-1)!.number;
  const text = printed({ step }, tested({ ...GREEN, step }), found({ simulation: {} })).join('\n');
  expect(text).toContain('Press enter to finish');
  expect(text).not.toMatch(/next step|for the next/);
});

test('long lines are wrapped between words', () => {
  const { session } = openSession({ plain: true });
  const before = session.view;
  const notice = 'several words and '.repeat(10).trim();
  session.notify(notice);
  const lines = describeChanges(before, session.view, 40).map(textOf);
  expect(Math.max(...lines.map((each) => each.length))).toBeLessThanOrEqual(40);
  expect(lines.join(' ')).toBe(notice);
});

test('a confirmation and its answer are printed', () => {
  const [, question, answer] = printed({}, RESET, 'n');
  expect(question).toContain('to the starter?');
  expect(answer).toBe('Nothing was changed.');
});
