import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, inject, onTestFinished, test } from 'vitest';
import { removeFolder } from '../../src/platform/fs/remove.js';
import type { Page } from '../slides/driver.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-saved-'));
const file = join(folder, 'home.html');
const browser = await launch();
afterAll(async () => {
  await browser.close();
  removeFolder(folder);
});

/** A new browser profile, in which step 01 was edited on this day of March. */
async function editedOn(day: number, source: string): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 650 },
    locale: 'en-US',
    timezoneId: 'UTC',
    reducedMotion: 'reduce',
  });
  await page.clock.setFixedTime(Date.UTC(2026, 2, day, 12));
  await page.goto(`${inject('lightPage')}#1`);
  await replaceCode(page, source);
  return page;
}

beforeAll(async () => {
  const page = await editedOn(10, '// from the file');
  // Saving the page later does not make its work newer.
  await page.clock.setFixedTime(Date.UTC(2026, 2, 20));
  await choose(page, '#download');
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('dialog >> text=Save for home')]);
  await download.saveAs(file);
  await page.close();
});

test.each([
  { day: 5, dates: /Mar 10, [^\t]*\(newer\)\tMar 5, [^(]*$/, kept: '// from the file' },
  { day: 15, dates: /Mar 10, [^(]*\tMar 15, .*\(newer\)$/, kept: '// from the browser' },
])('after an edit on March $day, both dates are shown and Enter keeps "$kept"', async ({ day, dates, kept }) => {
  const page = await editedOn(day, '// from the browser');
  onTestFinished(() => page.close());
  await page.goto(`${pathToFileURL(file).href}#1`);
  expect(await page.innerText('dialog tr:has-text("select-peers.ts")')).toMatch(dates);
  await page.keyboard.press('Enter');
  await page.waitForSelector('dialog', { state: 'hidden' });
  await expectText(page, '.cm-content', kept);
  await page.reload();
  await expectText(page, '.cm-content', kept);
  expect(await page.isVisible('dialog')).toBe(false);
});

test.each([
  { day: 5, row: 'Before import', other: '// from the browser' },
  { day: 15, row: 'Not taken from the saved page', other: '// from the file' },
])('after an edit on March $day, Undo restores the version that was not chosen', async ({ day, row, other }) => {
  const page = await editedOn(day, '// from the browser');
  onTestFinished(() => page.close());
  await page.goto(`${pathToFileURL(file).href}#1`);
  await page.click('dialog .primary');
  await page.reload();
  await choose(page, '#undo');
  await page.click(`dialog p:has-text("${row}") button`);
  await expectText(page, '.cm-content', other);
});
