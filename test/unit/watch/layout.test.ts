import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { observeRun } from '../../../src/course/claims/claims.ts';
import { hintsOf, whyOf } from '../../../src/course/content/hints.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { questionsOf } from '../../../src/course/content/read-questions.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { planRun } from '../../../src/course/incidents/queries.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { layOut } from '../../../src/watch/screen/layout.ts';
import { line, textOf, widthOf } from '../../../src/platform/text/line.ts';
import { ROOT } from '../support/cli.ts';
import { COMPARE, entry, found, GREEN, openSession, recording, RED, tested, type Move } from './fake-session.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const SIZES = [
  [60, 8],
  [61, 9],
  [81, 10],
  [117, 12],
  [60, 32],
  [80, 24],
  [200, 50],
] as const;

type Watch = ReturnType<typeof openSession>;

const wordsIn = (texts: readonly string[]) => texts.join(' ').split(/\s+/).filter(Boolean);

test('any blocks fit any area, and paging down shows every word', async () => {
  const block = fc.record({
    priority: fc.constantFrom('essential', 'high', 'normal', 'low'),
    minRows: fc.option(fc.integer({ min: 1, max: 3 }), { nil: undefined }),
    lengths: fc.array(fc.nat(15), { maxLength: 8 }),
  });
  const property = fc.property(
    fc.array(block, { maxLength: 6 }),
    fc.record({
      columns: fc.integer({ min: 20, max: 90 }),
      rows: fc.integer({ min: 1, max: 20 }),
      unicode: fc.boolean(),
    }),
    (shapes, area) => {
      let count = 0;
      const sentence = (length: number) => line(Array.from({ length }, () => `word${count++}.`).join(' '));
      const blocks = shapes.map(({ lengths, ...rest }) => ({ ...rest, lines: lengths.map(sentence) }));
      const seen = new Set<string>();
      for (let layout = layOut(blocks, area, 0); ; layout = layOut(blocks, area, layout.nextPosition)) {
        expect(layout.lines.length).toBeLessThanOrEqual(area.rows);
        expect(layout.lines.every((each) => widthOf(each) <= area.columns)).toBe(true);
        for (const word of wordsIn(layout.lines.map(textOf))) if (word.endsWith('.')) seen.add(word);
        if (layout.linesBelow === 0) break;
        expect(layout.nextPosition).toBeGreaterThan(layout.position);
      }
      for (let word = 0; word < count; word++) expect(seen).toContain(`word${word}.`);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

function setupOf(step: Step) {
  const lesson = { hints: hintsOf(ROOT, step), notes: whyOf(ROOT, step), questions: questionsOf(ROOT, step) };
  return { step: step.number, lesson, source: solutionOf(ROOT, step) };
}

/** The words of the open page, or of the notice, that paging down never shows. */
function unreadableWords(watch: Watch, columns: number, rows: number, notice?: string, isFailing = false): string[] {
  const { session } = watch;
  session.notify(notice);
  const viewport = { columns, unicode: true, plain: false, compact: rows < 20 };
  const blocks = (session.page ?? session.view.home).content(session.state, viewport);
  const content = blocks.flatMap((block) => ('lines' in block ? block.lines.map(textOf) : []));
  let screen = watch.screen();
  let seen = screen;
  // Extra lines, such as those below a failure that is shown whole, are not announced.
  const hasExtras = isFailing || blocks.some((block) => block.isExtra === true);
  for (let mustPage = hasExtras; mustPage || /(↓|down:) \d+ more lines?/.test(screen); mustPage = false) {
    screen = watch.after('pagedown').screen();
    seen += `\n${screen}`;
  }
  return wordsIn([...content, notice ?? '']).filter((word) => word.length < 40 && !seen.includes(word));
}

// Between them, these steps have every page that needs no child process.
test.each([1, 5, 7, 8])('every page of step %i can be read in full, beside a notice and a type error', (number) => {
  const step = ALL_STEPS[number - 1]!;
  const setup = setupOf(step);
  const findings = found({
    simulation: { recording: recording() },
    problems: [{ kind: 'type', file: 'a.ts', line: 1, message: 'A long type error. '.repeat(9) }],
  });
  const notices = [undefined, 'A short notice.', `${'A notice that goes on. '.repeat(12)}Finally.`];

  for (const outcome of [RED, GREEN]) {
    const open = () => {
      const watch = openSession({ ...setup, files: ALL_STEPS.map(() => 'own') });
      // The searches and simulations behind some entries need child processes.
      watch.host.request.mockImplementation(() => undefined);
      return watch.after(tested({ ...outcome, step: step.number, printed: 'one\ntwo\n' }), findings);
    };
    const entries = open().entries();
    const single: Move[] = ['return', 'h', 'e', 'v', ...entries.map(entry)];
    for (const [index, sequence] of [[], ...single.map((move) => [move]), [COMPARE, 'y'], ['h', 'h', 'h']].entries()) {
      for (const [sizeIndex, [columns, rows]] of SIZES.entries()) {
        const watch = open()
          .resize(columns, rows)
          .after(...sequence);
        const { session } = watch;
        if (session.prompt !== undefined) {
          expect(watch.words()).toContain(session.prompt.text);
          continue;
        }
        const notice = notices[(index + sizeIndex) % notices.length];
        const missing = unreadableWords(watch, columns, rows, notice, outcome === RED);
        expect(missing, `${JSON.stringify(sequence)} at ${columns}x${rows}`).toEqual([]);
      }
    }
  }
});

test("an incident's briefing, evidence and hints can be read in full", async () => {
  const step = ALL_STEPS[6]!;
  const createNode = await loadCode(join(ROOT, 'solutions'), step);
  const watch = openSession({ ...setupOf(step), files: ALL_STEPS.map(() => 'own') });
  watch.host.observe.mockImplementation(async (query) => {
    const run = planRun(query, runForArguments);
    return { scenario: run.scenario, ...observeRun(run, createNode) };
  });
  watch.after(tested({ ...GREEN, step: step.number }), 'l', 'i', '1', 'return');
  await expect.poll(() => watch.words()).toContain('Incident 1');
  const titles = ['Dashboard', 'Counters', 'Main events', 'Stored keys'].map((title) => ['t', title] as const);
  for (const [columns, rows] of SIZES) {
    for (const [key, title] of [...titles, ['h', 'Hints'], ['q', 'Incident 1']]) {
      expect(watch.resize(columns, rows).after(key).session.page?.title).toContain(title);
      expect(unreadableWords(watch, columns, rows), `${title} at ${columns}x${rows}`).toEqual([]);
    }
  }
});

describe.each(ALL_STEPS)('step $number', (step) => {
  const setup = setupOf(step);
  const { lesson } = setup;

  test.each(SIZES)('its questions have all their options at %ix%i', (columns, rows) => {
    const watch = openSession({ ...setup, files: [] }).resize(columns, rows);
    // Step 10 opens with its replicas.
    if (step.number === 10) watch.after('return');
    if (columns > 80) expect(watch.screen()).toContain('.ts:11');
    // The whole node starts from its screen.
    if (columns > 80 && step.number !== 9) expect(watch.screen()).toContain('README.md');
    for (const question of [lesson.questions.guess, lesson.questions.last ?? []].flat()) {
      watch.after(question === lesson.questions.guess ? entry(ENTRIES.guess) : entry(ENTRIES.review));
      // In the smallest windows, long options are on the second screen. They are never split.
      if (rows < 10 && !watch.words().includes(`a ${question.answers[0]}`)) watch.after('end');
      else if (rows >= 10) expect(watch.words()).toContain(question.text);
      for (const answer of question.answers) expect(watch.words()).toContain(answer);
    }
  });
});
