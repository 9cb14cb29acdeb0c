/** Takes the README's screenshot of the browser edition, for `npm run regenerate`. Argument: the PNG file to write. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeFolder } from '../../src/platform/fs/remove.js';
import type { Page } from '../slides/driver.ts';
import { buildInto, choose, launch } from './support.ts';

/** Shorter than in the tests, because a maintainer is waiting. */
const WAIT_MS = 60_000;

const STEP = 4;
/** The row in which two nodes push to a third. */
const PRESSES = 7;

/** Students get this image too, so the editor shows a starter. */
async function openScene(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#${STEP}`);
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await page.waitForSelector('#status:has-text("Next: write")');
  for (let press = 0; press < PRESSES; press++) await page.click('#guide .primary');
}

const browser = await launch();
const folder = mkdtempSync(join(tmpdir(), 'rumor-screenshot-'));
try {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 650 },
    colorScheme: 'dark',
    reducedMotion: 'reduce',
  });
  page.setDefaultTimeout(WAIT_MS);
  await openScene(page, await buildInto(folder));
  await page.screenshot({ path: process.argv[2] });
} finally {
  await browser.close();
  removeFolder(folder);
}
