import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { readProblem, readWalkthrough } from '../../../src/course/content/walkthroughs.ts';
import { showWelcome, welcomeLines } from '../../../src/watch/pages/welcome.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { exampleOf, timeOf } from '../../../src/recording/walkthrough.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { fillGaps, starterOf } from '../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { gapsOf } from '../../../src/runner/tests/hint-choice.ts';
import { runOf } from '../recording/step-runs.ts';
import { entry, FAILURE, found, GREEN, openSession, RED, tested } from './fake-session.ts';
import { drawEvent } from '../../../src/terminal-viewer/close-up/event.ts';
import { drawWalkthrough } from '../../../src/terminal-viewer/close-up/walkthrough.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const spread = await runOf(2, { rounds: 2 });

function untouched(number: number) {
  const walkthrough = readWalkthrough(ROOT, ALL_STEPS[number - 1]!)!;
  return { ...openSession({ step: number, files: [], lesson: { walkthrough } }).resize(81, 10), walkthrough };
}

test.each(['x', 'c', 'space', 'down'])('%s skips the welcome, and does nothing else', (key) => {
  const watch = untouched(1);
  showWelcome(watch.session);
  expect(watch.screen()).toContain('This is gossip');
  watch.draw().layout.animate!(15_000);
  expect(watch.screen()).toMatch(/has the rumor: 40[^]*You will build/);
  expect(watch.after(key).screen()).toMatch(/The problem +1\/2[^]*q quit/);
});

test('without a terminal, the welcome is a few rows of the spread', () => {
  expect(welcomeLines().map(textOf).join('\n')).toMatch(/reached 2 of 40[^]*#{40} reached 40 of 40/);
});

test.each(
  ALL_STEPS.slice(0, 7).flatMap((step) => [
    { step, columns: 81, rows: 10 },
    { step, columns: 80, rows: 24 },
  ]),
)("at $columns x $rows, step $step.number's walkthrough has whole cards and labels", ({ step, columns, rows }) => {
  const watch = untouched(step.number);
  watch.resize(columns, rows).after(entry(ENTRIES.walkthrough));
  for (const row of watch.walkthrough.rows) {
    const start = watch.screen();
    watch.draw().layout.animate!(10_000);
    expect(watch.screen(), 'the row plays').not.toBe(start);
    const entries = row.cards.flatMap((card) => card.entries.map(({ text }) => text));
    const labels = row.events.map(({ shortLabel }) => shortLabel);
    for (const text of [row.caption.replaceAll(/[“”]/g, '"'), timeOf(row), ...labels, ...entries])
      expect(watch.words()).toContain(text);
    expect(watch.words()).toContain(row.crowd === undefined ? ' node 3' : 'messages a round');
    watch.after('space');
  }
  expect(watch.screen()).not.toMatch(/How it works|The problem/);
  expect(watch.after(entry(ENTRIES.walkthrough), 'right', 'right', 'left').screen()).toMatch(/The problem +2\//);
  expect(watch.save().screen()).not.toContain('The problem');
});

test('a tall window keeps the earlier messages of the same run in view', () => {
  const watch = untouched(5).resize(100, 30).after(entry(ENTRIES.walkthrough));
  for (let i = 0; i < 7; i++) watch.after('space');
  expect(watch.screen()).toMatch(/lost[^]*timer fires[^]*ping-req \{seq: 2, target: 3\}[^]*ping \{seq: 2, origin: 0\}/);
  expect(watch.screen()).not.toContain('push {');
});

test('a push has the color of a card that holds its value', () => {
  const lines = drawWalkthrough(untouched(3).walkthrough, 2, { columns: 81, rows: 7, unicode: true });
  const styleOf = (part: string) => lines.flat().find(({ text }) => text.includes(part))!.style;
  expect(styleOf('▴')).toBe(styleOf('"b" v1'));
  expect(styleOf('push')).toBe(styleOf('"b" v1'));
  expect(styleOf('▴')).not.toBe(styleOf('"a" v1'));
});

test.each(ALL_STEPS.slice(7, 9))('step $number opens with its problem, which fits at 81x10', (step) => {
  const problem = readProblem(ROOT, step)!;
  const watch = openSession({ step: step.number, files: [], lesson: { problem } }).resize(81, 10);
  expect(watch.words()).toContain(`The problem ${problem} ${step.number === 8 ? 'Read the lesson' : 'Edit'}`);
  expect(watch.after('space').screen()).not.toContain('The problem');
});

test.each(ALL_STEPS.slice(0, 8))('step $number reaches its task within three presses', ({ number }) => {
  const watch = untouched(number);
  expect(watch.screen()).toContain('The problem');
  expect(watch.after('space', 'space', 'space').screen()).not.toContain('The problem');
});

const PROBES = starterOf(solutionOf(ROOT, ALL_STEPS[4]!), 5);

test.each([
  [81, 10],
  [120, 30],
])('at %ix%i, the task of answer defines a proxy, and space plays the rest of its example', (columns, rows) => {
  const source = fillGaps(PROBES, (_, index) => (index < 2 ? ['return [];'] : undefined));
  const walkthrough = readWalkthrough(ROOT, ALL_STEPS[4]!);
  const watch = openSession({ step: 5, source, files: ALL_STEPS.map(() => 'own'), lesson: { walkthrough } });
  watch.resize(columns, rows).after(tested({ ...GREEN, step: 5, gaps: gapsOf(source) }));
  watch.after(found({ simulation: { recording: { ...spread, usesReference: true } } }));
  expect(watch.words()).toMatch(/Next: answer.*ping-req \{seq: 2, target: 3\}.*a proxy, to ping.*indirect probe/);
  for (const { caption } of exampleOf(walkthrough, 'answer')!.rows)
    expect(watch.after('space').words()).toContain(caption);
  expect(watch.after('space').words()).toContain('Next: answer');
});

const failingEvent = {
  owner: 'your node 0',
  title: 'ack from 3',
  received: { peer: '3', type: 'ack', fields: '{seq: 2}' },
  details: [],
  card: { node: 0, entries: [{ name: 'probe', text: 'no open probe', was: 'probing 1' }] },
};

const EVENT_FAILURE = { ...FAILURE, place: undefined, input: { printed: [], printedCount: 0, inspect: '{}' } };

function failingIn(step: number, recording = spread) {
  const watch = openSession({ step, files: ALL_STEPS.map(() => 'own') }).resize(81, 10);
  return watch.after(
    tested({ ...RED, step, tests: [EVENT_FAILURE] }),
    found({ failingEvent, simulation: { recording } }),
  );
}

test('a failure comes whole, then its event, and then the nodes', () => {
  const watch = failingIn(5);
  expect(watch.words()).toMatch(/to need two.*no open probe.*ack \{seq: 2\} from node 3.* \S{40} /);
  expect(watch.resize(100, 30).words()).toMatch(
    /your node 0.*node 3.*was probing 1.*◂─+ ack \{seq: 2\} ─+.*whole cluster/,
  );
  expect(watch.resize(81, 8).words()).toContain('to need two');
  expect(failingIn(2).resize(100, 30).words()).not.toContain('no open probe');
});

test.each([
  [81, 10],
  [80, 24],
])('at %ix%i, a run below a failure ends on its harm, and never on success', async (columns, rows) => {
  const harmed = failingIn(2, { ...spread, condition: 'time is short' }).resize(columns, rows);
  expect(harmed.words()).not.toContain('missing');
  harmed.session.play('standard', 10_000);
  expect(harmed.words()).toMatch(/when time is short:.*The rumor is missing on 36 nodes/);
  harmed.after('v');
  await expect.poll(() => harmed.host.record.mock.calls[0]?.[0].scenario).toBe(spread.scenario);

  const unharmed = failingIn(2, await runOf(2)).resize(columns, rows);
  expect(unharmed.words()).toContain('A run like this can hide the bug.');
  unharmed.session.play('standard', 10_000);
  expect(unharmed.words()).toContain('A run like this can hide the bug.');
  expect(unharmed.words()).not.toMatch(/40 of 40|All 40/);
});

test.each([1, 2, 4])('in %i rows, an event shows its change and its input whole', (rows) => {
  const text = drawEvent(failingEvent, { columns: 81, rows }, true).map(textOf).join();
  for (const part of ['no open probe', 'ack {seq: 2} from node 3', 'sent nothing']) expect(text).toContain(part);
});

test('an event that does not fit is left out', () => {
  expect(drawEvent(failingEvent, { columns: 30, rows: 1 }, true)).toEqual([]);
});
