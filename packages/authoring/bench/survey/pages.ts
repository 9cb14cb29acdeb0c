/** Times watch mode's start, and each page from its key until its result is on the screen. */
import { setTimeout as sleep } from 'node:timers/promises';
import { stepAt } from '../../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../../src/course/content/step.ts';
import { openWatchMode, PLAYING, type TerminalProgram } from '../watchers.ts';
import { timingOf, type Report } from './timing.ts';
import { ENTRIES } from '../../../../src/course/content/menu-entries.ts';

/** `opener` is a key, or the start of an entry in the menu. */
type Page = readonly [name: string, opener: string, isShown: RegExp];

/** Long enough for the background work to end. */
const PAUSE_MS = 3000;
const CLOSE_MS = 700;
const ESCAPE = '\x1b';
const DECISION: Page = ['a decision, 20 runs', 'Decide', /> .*[◉✘ox]{20}/];
const PAGES: readonly Page[] = [
  ['the notes', 'h', /Notes on the solution/],
  ['the walkthrough', ENTRIES.walkthrough, /The problem/],
  ['the quiz', ENTRIES.answer, /The answer is/],
  ['the tests', ENTRIES.tests, /Bonus tasks|\n +ok /],
  ['own tests', ENTRIES.ownTests, /(Example|Your) tests: \d+ passing/],
  ['the search', ENTRIES.counterexample, /No bug found/],
  ['the solution', ENTRIES.compare, /solution:|identical to the solution/],
  ['the steps', 'l', /you are here/],
  ['the keys', ENTRIES.keys, /do the next thing/],
];
const VIEWER: Page = ['the viewer', 'v', /k kill/];

/** Step 04 has a usual run, and step 07 the largest. */
const PAGES_BY_STEP: Readonly<Record<number, readonly Page[]>> = {
  2: [DECISION],
  4: [...PAGES, DECISION, VIEWER],
  5: [DECISION],
  6: [DECISION],
  7: [...PAGES, DECISION, VIEWER],
  8: [DECISION],
};

export async function timePages(root: string, isWanted: (name: string) => boolean, report: Report): Promise<void> {
  for (const [number, all] of Object.entries(PAGES_BY_STEP)) {
    const prefix = `watch mode, step ${labelOf(Number(number))}: `;
    const pages = all.filter(([name]) => isWanted(prefix + name));
    if (pages.length === 0) continue;
    const opened = performance.now();
    const program = openWatchMode(root, stepAt(Number(number)), { columns: 120, rows: 40 });
    try {
      report(timingOf(`${prefix}start`, opened, program.outputTimes, await program.shows(PLAYING)));
      for (const [name, opener, isShown] of pages) {
        const key = opener.length === 1 ? opener : await select(program, opener);
        await sleep(PAUSE_MS);
        const [start, shown] = [performance.now(), program.shows(isShown)];
        program.type(key);
        report(timingOf(prefix + name, start, program.outputTimes, await shown));
        program.type(ESCAPE);
        await sleep(CLOSE_MS);
      }
    } finally {
      await program.close();
    }
  }
}

/** Selects an entry of the menu, and returns the key that runs it. */
async function select(program: TerminalProgram, entry: string): Promise<string> {
  const opened = program.shows(/enter open/);
  program.type('?');
  await opened;
  program.type(new RegExp(`(\\d+)  ${entry}`).exec(program.text())![1]!);
  return '\r';
}
