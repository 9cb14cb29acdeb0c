/** Takes the README's screenshot of the browser edition, for `npm run regenerate`. Argument: the PNG file to write. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { solutionOf } from '../../src/course/content/material.ts';
import { STEPS } from '../../src/course/content/steps.ts';
import { removeFolder } from '../../src/platform/fs/remove.js';
import { ROOT } from '../../src/platform/fs/root.ts';
import type { Page } from '../slides/driver.ts';
import { buildInto, launch, replaceCode } from './support.ts';

/** Shorter than in the tests, because a maintainer is waiting. */
const WAIT_MS = 60_000;

/** Solves steps 01 and 02, and opens the event in which a node hears the rumor. */
async function openEvent(page: Page, url: string): Promise<void> {
  for (const step of STEPS.slice(0, 2)) {
    await page.goto(`${url}#${step.number}`);
    await page.waitForSelector(`text=steps/${step.folder}/`);
    // An exact copy of the solution would count as caught up.
    await replaceCode(page, `// Solved.\n${solutionOf(ROOT, step)}`);
    await page.waitForSelector(`#tests :text("Step ${step.number} is done")`);
  }
  // Round 5 has a caption of its own, so the caption and the legend count the same nodes.
  await page.goto(`${url}#2?play=2 --node 32 --round 5`);
  await page.waitForSelector('#inspector li[aria-current]:has-text("push from")');
  await page.waitForSelector('#simulation[aria-busy=false]');
  await page.waitForSelector('.cm-executed');
}

/** Students get this image too, so it may show only the provided code below the last gap. */
async function scrollPastGaps(page: Page): Promise<void> {
  // This moves the cursor's highlight out of the picture.
  await page.press('.cm-content', 'ControlOrMeta+Home');
  await page.waitForFunction(() => document.querySelector('#editor .cm-scroller')!.scrollTop < 20);
  const showsGap = await page.locator('#editor .cm-scroller').evaluate(async (scroller) => {
    (document.activeElement as HTMLElement).blur();
    scroller.scrollTop = scroller.scrollHeight;
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const { top } = scroller.getBoundingClientRect();
    return [...scroller.querySelectorAll('.cm-line')].some(
      (line) => line.textContent.includes('your code ends here') && line.getBoundingClientRect().top > top,
    );
  });
  if (showsGap) throw new Error('the screenshot would show a solution; make the window lower');
}

const browser = await launch();
const folder = mkdtempSync(join(tmpdir(), 'rumor-screenshot-'));
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 742 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(WAIT_MS);
  await openEvent(page, await buildInto(folder));
  await scrollPastGaps(page);
  await page.screenshot({ path: process.argv[2] });
} finally {
  await browser.close();
  removeFolder(folder);
}
