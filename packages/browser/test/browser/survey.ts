/** The browser part of `bench survey`. It uses the steps of the workshop in its argument, and prints each timing. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ALL_STEPS, REQUIRED_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, labelOf } from '../../../../src/course/content/step.ts';
import { buildInto, launch, replaceCode, seedStorage } from './support.ts';

/** Long enough for the other steps' tests to end, as they do while a learner watches the run. */
const PAUSE_MS = 3000;

const root = process.argv[2]!;
const pathOf = (number: number): string => `steps/${fileOf(ALL_STEPS[number - 1]!)}`;
const sourceOf = (number: number): string => readFileSync(join(root, pathOf(number)), 'utf8');
const url = await buildInto(root);
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });

async function time(name: string, act: () => Promise<unknown>, selector: string): Promise<void> {
  const start = performance.now();
  await act();
  // waitForSelector looks only every half second.
  await page.waitForFunction((wanted) => document.querySelector(wanted)?.getBoundingClientRect().width, selector);
  console.log(`${(performance.now() - start) / 1000}\t${name}`);
}

async function load(hash: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(url + hash, { waitUntil: 'commit' });
}

try {
  await time('first load', () => load(''), '#demo .cluster canvas');
  const work = REQUIRED_STEPS.map(({ number }) => [pathOf(number), { source: sourceOf(number) }]);
  await seedStorage(page, url, Object.fromEntries(work));
  for (const number of [2, 4, 5, 6, 7, 8]) {
    const step = `step ${labelOf(number)}`;
    await time(`${step}, load and test`, () => load(`#${number}`), '#status.good');
    await replaceCode(page, `${sourceOf(number)}(`);
    await page.waitForSelector('#status.bad');
    await time(`${step}, an edit`, () => page.keyboard.press('Backspace'), '#status.good');
    await sleep(PAUSE_MS);
    await page.click('[data-panel=lesson]');
    const decision = page.locator('#lesson .decision').first();
    const lastMark = '#lesson .decision tr[aria-current] b';
    await time(`${step}, a decision, 20 runs`, () => decision.scrollIntoViewIfNeeded(), lastMark);
  }
  for (const nodes of [400, 4000]) {
    await time(`load and play 4 --nodes ${nodes}`, () => load(`#4?play=4+--nodes+${nodes}`), '#simulation .legend');
  }
  for (const name of ['1-bad-routes', '6-after-the-deploy']) {
    await time(`load incident ${name[0]}`, () => load(`#incidents/${name}`), '#evidence svg');
  }
} finally {
  await browser.close();
}
