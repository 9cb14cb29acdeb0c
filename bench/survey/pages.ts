/** Times watch mode's start, and each page from its key until its result is on the screen. */
import { setTimeout as sleep } from 'node:timers/promises';
import { ALL_STEPS, labelOf } from '../../src/course/content/steps.ts';
import { openWatchMode, PLAYING } from '../watchers.ts';
import { timingOf, type Report } from './timing.ts';

type Page = readonly [name: string, key: string, isShown: RegExp];

/** Long enough for the spare processes to load. */
const PAUSE_MS = 3000;
const CLOSE_MS = 700;
const ESCAPE = '\x1b';
const DECISION: Page = ['a decision, 20 runs', 'b', /> .*[◉✘ox]{20}/];
const PAGES: readonly Page[] = [
  ['the notes', 'h', /Notes on the solution/],
  ['the walkthrough', 'i', /The problem/],
  ['the quiz', 'p', /q back/],
  ['the tests', 't', /Bonus tasks|\n +ok /],
  ['own tests', 'm', /Example tests: \d+ passing/],
  ['the search', 'w', /No bug found/],
  ['the solution', 'd', /solution:|identical to the solution/],
  ['the steps', 'l', /you are here/],
  ['the keys', '?', /rerun the tests/],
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
    const program = openWatchMode(root, ALL_STEPS[Number(number) - 1]!, { columns: 120, rows: 40 });
    try {
      report(timingOf(`${prefix}start`, opened, program.outputTimes, await program.shows(PLAYING)));
      for (const [name, key, isShown] of pages) {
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
