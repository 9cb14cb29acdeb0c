import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, inject, onTestFinished, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-saved-'));
const saved = `${pathToFileURL(join(folder, 'home.html')).href}#1`;
const PASSING = styledSolution(ROOT, STEPS[0]!, 'plain')!;
const browser = await launch();
afterAll(async () => {
  await browser.close();
  removeFolder(folder);
});

/** A new browser profile, in which step 01 has this code. */
async function editedTo(source: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  await page.goto(`${inject('lightPage')}#1`);
  await replaceCode(page, source);
  return page;
}

beforeAll(async () => {
  const page = await editedTo(`${PASSING}// from the file`);
  await page.waitForSelector('#tests >> text=Step 1 is done');
  await choose(page, '#theme');
  await page.keyboard.press('Escape');
  await choose(page, '#download');
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('dialog >> text=Save for home')]);
  await download.saveAs(join(folder, 'home.html'));
  await page.close();
});

test.each([
  { here: '', said: 'Imported select-peers.ts', kept: 'file', row: 'Before import', other: 'browser' },
  { here: PASSING, said: 'Kept select-peers.ts', kept: 'browser', row: 'Imported, but not taken', other: 'file' },
])("the $kept's code is used, and Undo restores the $other's", async ({ here, said, kept, row, other }) => {
  const page = await editedTo(`// from the browser\n${here}`);
  onTestFinished(() => page.close());
  const source = () => page.evaluate(() => localStorage['rumor-has-it:steps/01-peer-selection/select-peers.ts']);
  await page.goto(saved);
  await expectText(page, 'dialog', said);
  await page.reload();
  await expectText(page, '#tests', 'Step 1 is done');
  expect(await source()).toContain(`// from the ${kept}`);
  expect([await page.isVisible('dialog'), await page.locator('html.dark').count()]).toEqual([false, 0]);

  await choose(page, '#undo');
  await page.click(`dialog .row:has-text("${row}") button`);
  await expect.poll(source).toContain(`// from the ${other}`);
});
