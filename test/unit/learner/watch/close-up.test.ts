import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/steps.ts';
import { readWalkthrough } from '../../../../src/course/content/walkthroughs.ts';
import { showWelcome, welcomeLines } from '../../../../src/learner/watch/pages/welcome.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { textOf } from '../../../../src/terminal/line.ts';
import { fillGaps, starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { gapsOf } from '../../../../src/runner/tests/hint-choice.ts';
import { runOf } from '../../recording/step-runs.ts';
import { FAILURE, found, GREEN, openSession, RED, tested } from './fake-session.ts';
import { drawEvent } from '../../../../src/view/close-up/event.ts';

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
  expect(watch.screen()).toMatch(/hot: 40[^]*You will build/);
  expect(watch.after(key).screen()).toMatch(/How it works, 1\/4[^]*q quit/);
});

test('without a terminal, the welcome is a few rows of the spread', () => {
  expect(welcomeLines().map(textOf).join('\n')).toMatch(/reached 2 of 40[^]*#{40} reached 40 of 40/);
});

test.each(ALL_STEPS.slice(0, 7))('step $number opens with one whole sentence per key, beside its file', (step) => {
  const watch = untouched(step.number);
  for (const { caption, label } of watch.walkthrough.rows) {
    for (const text of [caption.replaceAll(/[“”]/g, '"'), label, `${step.file}:11`, '[node 2]'])
      expect(watch.screen()).toContain(text);
    watch.after('space');
  }
  expect(watch.screen()).not.toContain('How it works');
  expect(watch.after('i', 'right', 'right', 'left').screen()).toContain('How it works, 2/');
  expect(watch.save().screen()).not.toContain('How it works');
});

test.each([
  [81, 10],
  [100, 30],
])('at %ix%i, the gap in askOthers rests on the ping-req', (columns, rows) => {
  const step = ALL_STEPS[4]!;
  const source = fillGaps(starterOf(solutionOf(ROOT, step), 5), (_, index) => (index < 3 ? ['return [];'] : undefined));
  const watch = openSession({
    step: 5,
    source,
    files: ALL_STEPS.map(() => 'own'),
    lesson: { walkthrough: readWalkthrough(ROOT, step) },
  });
  watch.resize(columns, rows).after(tested({ ...GREEN, step: 5, gaps: gapsOf(source) }));
  watch.after(found({ simulation: { recording: { ...spread, usesReference: true } } }));
  expect(watch.screen()).toMatch(/askOthers[^]*ping-req: node 2[^]*reference/);
});

test('a failure comes whole, then its event, and then the spread', () => {
  const failure = { ...FAILURE, input: { printed: [], printedCount: 0, inspect: '{}' } };
  const received = { peer: '3', type: 'ping', fields: 'seq: 2' };
  const failingEvent = { node: 0, title: 'ping from 3', received, details: [] };
  const watch = openSession()
    .resize(81, 10)
    .after(tested({ ...RED, tests: [failure] }), found({ failingEvent, simulation: { recording: spread } }));
  watch.session.play('standard', 1000);
  expect(watch.words()).toMatch(/to need two.*\[node 3\].* ping .*\[your node 0\] sent nothing.*reached 4 of 40/);
  expect(watch.words()).toMatch(/may hide the bug|may not show here/);
  expect(watch.resize(100, 30).words()).toMatch(/sent nothing got seq: 2.*not reached/);
  expect(watch.resize(81, 8).words()).toContain('to need two');
});

test.each([1, 2, 3])('a node that sent nothing shows its change in %i rows', (rows) => {
  const received = { peer: '1', type: 'ack', fields: 'seq: 9' };
  const event = { node: 0, title: 'ack', received, details: [{ kind: 'change' as const, text: 'probe' }] };
  expect(drawEvent(event, { columns: 81, rows }, true).map(textOf).join()).toMatch(/sent nothing.*changed +probe/);
});
