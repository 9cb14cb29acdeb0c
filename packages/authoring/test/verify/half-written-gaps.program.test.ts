import { afterAll, expect, test } from 'vitest';
import { Runners } from '../../verify/pooled-test-runner.ts';
import { fillGaps, gapsIn, starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { gapsOf, gapToHint } from '../../../../src/runner/tests/hint-choice.ts';
import { firstFailure, FAILING_EVENT_VARIABLE } from '../../../../src/runner/tests/outcome.ts';
import { judgeFile } from '../../../../src/runner/tests/verdict.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';

const runner = await TestRunner.open({ root: ROOT, code: 'solutions' });
const pool = new Runners(ROOT, 1);
afterAll(() => Promise.all([runner.close(), pool.close()]));

/** Each of these fails first in a test that also needs another gap. */
const HALF_WRITTEN: [step: number, gap: string, state: string, code: string][] = [
  [4, 'judge', 'never drops a rumor', 'this.losesInterest(this.rumorAbout(feedback));'],
  [
    5,
    'startProbe',
    'sets no timer',
    `const target = this.nextTarget();
    if (target === undefined) return [];
    this.probe = { target, seq: ++this.seq };
    return [{ type: 'send', to: target, message: { type: 'ping', seq: this.seq, origin: this.id } }];`,
  ],
  [5, 'nextTarget', 'never starts a pass', 'return this.turns.pop();'],
  [
    5,
    'answer',
    'handles only pings',
    "return message.type === 'ping' ? [{ type: 'send', to: from, message: { ...message, type: 'ack' } }] : [];",
  ],
  [5, 'answer', 'returns nothing for an ack', "if (message.type !== 'ack') return [];"],
  [5, 'askOthers', 'returns nothing', 'if (this.probe === undefined) return;'],
  [6, 'alongWith', 'returns only the key', 'return keyOf(to);'],
  [7, 'offered', 'drops every tombstone', 'return this.node.readAll().filter(({ value }) => value !== DELETED);'],
  [7, 'compare', 'returns nothing', 'const updates = [];'],
  [
    7,
    'answer',
    'handles only digests',
    'const { updates, wanted } = this.compare(message.versions); return this.delta(from, updates, wanted);',
  ],
  [7, 'delta', 'sends nothing', 'return [];'],
  [8, 'happen', 'has only its guard', 'if (this.left) return;'],
];

test.each(HALF_WRITTEN)('step %i names %s when it %s', async (number, gap, _state, code) => {
  const step = ALL_STEPS[number - 1]!;
  const solution = solutionOf(ROOT, step);
  const todos = gapsIn(starterOf(solution, number));
  const at = gapsOf(solution)!.gaps.indexOf(gap);
  const written = fillGaps(styledSolution(ROOT, step, 'unusual')!, (_, i) => (i === at ? [code] : undefined));
  const laterOpen = fillGaps(written, (_, i) => (i > at ? todos[i]!.lines : undefined));
  for (const source of new Set([written, laterOpen])) {
    const partial = parsePartialStep(source, solution)!;
    const file = {
      step: number,
      path: `solutions/${step.folder}/${step.file}`,
      source,
      given: solution,
      exports: [],
      partial,
    };
    const outcome = await judgeFile(file, async (filled) => {
      return (await pool.runQuickly(step, { source: filled ?? source, untilFailure: true, env: {} }))!;
    });
    expect(firstFailure(outcome)!.message).toMatch(new RegExp(`^because .*\\b${gap}\\b`, 'm'));
    expect(gapToHint(outcome, source)).toBe(gap);
  }
});

test('a failure that names another gap keeps its event, and its repeats print nothing', async () => {
  const step = ALL_STEPS[4]!;
  const source = fillGaps(solutionOf(ROOT, step), (_, i) => (i === 1 ? ["console.log('picking');"] : undefined));
  const outcome = await runner.run(step, {
    source,
    untilFailure: true,
    env: { [FAILING_EVENT_VARIABLE]: '["update"]' },
  });
  const { message, input } = firstFailure(outcome)!;
  expect(message).toContain('check `nextTarget` first');
  expect(input!.event!.title).toMatch(/round/);
  expect(outcome.printed.trim()).toBe('picking');
});
