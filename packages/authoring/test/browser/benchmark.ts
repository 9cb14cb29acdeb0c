/** Times edit to result in the page and in `vitest --watch`, and keystroke to frame. Arguments: [step] [edits]. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { copyWorkshop, openVitest, VITEST_FINISHED } from '../../bench/watchers.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { pickStep } from '../../../../src/course/content/pick-step.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { buildInto, choose, launch, replaceCode } from '../../../browser/test/browser/support.ts';

const WARM_UPS = 3;
const PAUSE_MS = 1500;
const step = pickStep(process.argv[2] ?? '2');
const edits = Number(process.argv[3] ?? 15);
const source = solutionOf(ROOT, step);
const folder = join(ROOT, '.workshop', `web-bench-${process.pid}`);
copyWorkshop(folder, join(ROOT, 'solutions'));
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
const vitest = openVitest(folder, step);
await vitest.shows(VITEST_FINISHED);

/** From the end of the typing pause, when the status changes to "Testing…", until the result is in the document. */
async function timePage(): Promise<number> {
  const elapsed = page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const status = document.getElementById('status')!;
        let start = NaN;
        new MutationObserver((_, observer) => {
          if (status.className === 'dim') start = performance.now();
          if (status.className !== 'good') return;
          observer.disconnect();
          resolve(performance.now() - start);
        }).observe(status, { childList: true });
      }),
  );
  await page.keyboard.insertText('// edit\n');
  return elapsed;
}

/** From the last keystroke, through the typing pause, until the first frame of the new run has been painted. */
async function timeFirstFrame(): Promise<number> {
  await page.click('[data-panel=simulation]');
  await page.waitForSelector('#simulation[aria-busy=false]');
  await page.focus('.cm-content');
  await sleep(PAUSE_MS);
  const timing = await page.evaluateHandle(() => ({
    elapsed: new Promise<number>((resolve) => {
      const simulation = document.getElementById('simulation')!;
      let start = NaN;
      addEventListener('keydown', ({ timeStamp }) => (start = timeStamp), { once: true, capture: true });
      new MutationObserver((_, observer) => {
        if (simulation.ariaBusy !== 'false') return;
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start)));
      }).observe(simulation, { attributeFilter: ['aria-busy'] });
    }),
  }));
  await page.keyboard.press('Enter');
  return timing.evaluate(({ elapsed }) => elapsed);
}

async function timeVitest(edit: number): Promise<number> {
  const result = vitest.shows(VITEST_FINISHED);
  const start = performance.now();
  writeFileSync(join(folder, 'steps', fileOf(step)), `${source}// edit ${edit}\n`);
  return (await result) - start;
}

function median(times: readonly number[]): number {
  return times.slice(WARM_UPS).sort((a, b) => a - b)[Math.floor(edits / 2)]!;
}

try {
  await page.goto(`${await buildInto(folder)}#${step.number}`);
  if (step.number > 1) {
    await choose(page, '#catch-up');
    await page.click('text=Use the solutions');
  }
  await replaceCode(page, source);
  await page.waitForSelector('#status.good');
  await page.click('[data-panel=simulation]');
  await page.focus('.cm-content');
  const frameTimes: number[] = [];
  for (let edit = 0; edit < WARM_UPS + edits; edit++) frameTimes.push(await timeFirstFrame());
  // The animation would compete with Vitest for the processor.
  await page.click('[data-panel=lesson]');
  await page.focus('.cm-content');
  const pageTimes: number[] = [];
  const vitestTimes: number[] = [];
  for (let edit = 0; edit < WARM_UPS + edits; edit++) {
    await sleep(PAUSE_MS);
    pageTimes.push(await timePage());
    await sleep(PAUSE_MS);
    vitestTimes.push(await timeVitest(edit));
  }
  const [ours, theirs] = [median(pageTimes), median(vitestTimes)];
  console.log(`Step ${step.number}, median of ${edits} edits:`);
  console.log(`page ${ours.toFixed(0)} ms, vitest --watch ${theirs.toFixed(0)} ms, ${(theirs / ours).toFixed(1)}x`);
  console.log(`last keystroke to first frame ${median(frameTimes).toFixed(0)} ms, including the typing pause`);
} finally {
  await vitest.close();
  await browser.close();
  removeFolder(folder);
}
