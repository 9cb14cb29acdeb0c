import { afterAll, expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { hasEvents, historiesIn, printedFor } from '../../../../src/runner/tests/failed-input.ts';
import { firstFailure, FAILING_EVENT_VARIABLE, INSPECT_VARIABLE } from '../../../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';

const runner = await TestRunner.open({ root: ROOT, code: 'solutions' });
afterAll(() => runner.close());

function runWith(number: number, original: string, replacement: string, env = {}) {
  const step = ALL_STEPS[number - 1]!;
  const source = solutionOf(ROOT, step);
  expect(source).toContain(original);
  return runner.run(step, { source: source.replace(original, replacement), env, untilFailure: true });
}

test("a function's failure shows only what its reported input printed", async () => {
  const outcome = await runWith(2, 'if (updates.length === 0) return [];', "console.log('updates:', updates.length);");
  expect(firstFailure(outcome)!.title).toContain('no updates');
  expect(outcome.printed).toContain('updates: 1');
  expect(printedFor(outcome)).toBe('updates: 0');
});

test('a failure of push opens that call, although a node would have passed the same test', async () => {
  const step = ALL_STEPS[1]!;
  const source = solutionOf(ROOT, step)
    .replace('if (updates.length === 0) return [];', "console.log('updates:', updates.length);")
    .replace('return push(this.setup,', 'return this.known.size === 0 ? [] : push(this.setup,');
  const outcome = await runner.run(step, { source, untilFailure: true });
  expect(printedFor(outcome)).toBe('updates: 0');
  const env = { [INSPECT_VARIABLE]: firstFailure(outcome)!.input!.inspect! };
  const [history] = historiesIn(await runner.run(step, { source, env, untilFailure: true }));
  expect(history!.events.map(({ title }) => title)).toEqual([expect.stringMatching(/^push\(/)]);
});

test('a call of merge is one event', async () => {
  const edit = ['news.push(update)', 'void 0'] as const;
  const failure = firstFailure(await runWith(3, ...edit))!;
  expect(hasEvents(failure)).toBe(true);
  const [history] = historiesIn(await runWith(3, ...edit, { [INSPECT_VARIABLE]: failure.input!.inspect }));
  expect(history!.events).toMatchObject([
    { title: expect.stringMatching(/^merge\(/), details: [{ path: 'known[color]' }, { text: 'returned []' }] },
  ]);
});

test("a node's failure shows its own output, and a repeat records its events", async () => {
  const edit = [
    'if (feedback.news) rumor.unnecessary = 0;',
    'console.log(feedback.news); if (feedback.news) return;',
  ] as const;
  const outcome = await runWith(4, ...edit);
  const { message, input } = firstFailure(outcome)!;
  expect(message).toMatch(/false\} \(2 times\)\n.*true\}\n.*false\}\n/);
  expect(printedFor(outcome)).toBe('false\nfalse\ntrue\nfalse');
  expect(printedFor(outcome, 2)).toBe('(2 earlier lines) true\nfalse');
  expect(historiesIn(outcome)).toEqual([]);

  const repeat = await runWith(4, ...edit, { [INSPECT_VARIABLE]: input!.inspect });
  expect(firstFailure(repeat)!.message).toBe(message);
  const texts = historiesIn(repeat)[0]!.events.map(({ details }) => details.map(({ text }) => text));
  expect(texts.slice(-3)).toEqual([
    ['hot[color].unnecessary 1 → 2', 'no effects', 'false'],
    ['no fields changed', 'no effects', 'true'],
    ['hot[color] removed', 'no effects', 'false'],
  ]);
});

test.each([
  [5, 'if (message.seq === this.probe?.seq) this.probe', 'this.probe', /^ack from 1 \{seq: 1/],
  [6, 'if (this.versionOf(peer) !== version) return [];', '', /^timer 'suspect 3 2'/],
])('a failure of step %i is about the event in which the bug acted', async (step, original, replacement, title) => {
  const env = { [INSPECT_VARIABLE]: firstFailure(await runWith(step, original, replacement))!.input!.inspect! };
  const { events, focus } = historiesIn(await runWith(step, original, replacement, env)).at(-1)!;
  expect(events[focus!]!.title).toMatch(title);
});

test('on request, the first failure brings its event, and prints nothing twice', async () => {
  const edit = ['if (updates.length === 0) return [];', "console.log('updates:', updates.length);"] as const;
  const outcome = await runWith(2, ...edit, { [FAILING_EVENT_VARIABLE]: '["update"]' });
  expect(firstFailure(outcome)!.input!.event!.details.flatMap(({ sent = [] }) => sent)[0]).toMatchObject({
    type: 'push',
    fields: '{updates: []}',
  });
  expect(outcome.printed).toBe((await runWith(2, ...edit)).printed);
});

test('that event comes from the same random choices as the event view', async () => {
  const step = ALL_STEPS[1]!;
  const { source } = mistakesOf(ROOT, step).find(({ title }) => title.startsWith('Selects one extra peer'))!;
  const run = (env: Record<string, string>) => runner.run(step, { source: source!, env, untilFailure: true });
  const failure = firstFailure(await run({ [FAILING_EVENT_VARIABLE]: '["update"]' }))!;
  const { events, focus } = historiesIn(await run({ [INSPECT_VARIABLE]: failure.input!.inspect! })).at(-1)!;
  expect(failure.input!.event!.details).toEqual(events.at(focus ?? -1)!.details);
});
