/** Takes the README's screenshot of the browser edition, for `npm run regenerate`. Argument: the PNG file to write. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROUND_MS } from '../../../canvas/playground/playground.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { buildInto, launch } from './support.ts';

/** Shorter than in the tests, because a maintainer is waiting. */
const WAIT_MS = 60_000;

/** Two values race through the cluster. The clock is under our control, so that the picture is always the same. */
async function openScene(page: Page, url: string): Promise<void> {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(1000);
  await page.goto(`${url}#home`);
  const network = page.locator('#demo .cluster canvas');
  await network.hover();
  await network.click();
  await page.click('#demo .reset');
  for (const x of [110, 380]) await network.click({ position: { x, y: 240 } });
  await page.clock.runFor(3.5 * ROUND_MS);
  await page.addStyleTag({ content: '#demo .cluster button { display: none }' });
}

const browser = await launch();
const folder = mkdtempSync(join(tmpdir(), 'rumor-screenshot-'));
try {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 650 },
    colorScheme: 'dark',
  });
  page.setDefaultTimeout(WAIT_MS);
  await openScene(page, await buildInto(folder));
  await page.locator('#demo .cluster').screenshot({ path: process.argv[2] });
} finally {
  await browser.close();
  removeFolder(folder);
}
