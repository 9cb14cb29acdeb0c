/** Works in a release's browser edition, and returns what it stores and downloads. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { strToU8 } from 'fflate';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { choose, launch, replaceCode } from '../../../browser/test/browser/support.ts';
import type { Files } from '../../../../test/stored/archives.ts';
import {
  ANSWER,
  ATTEMPT,
  FIRST_STEP,
  HALF_DONE,
  RUN_FLAGS,
  SECOND_STEP,
  THIRD_STEP,
} from '../../../../test/stored/work.ts';
import type { ReleaseCopy } from './release-copy.ts';

const SETTLE_MS = 3000;

export async function recordBrowser(copy: ReleaseCopy): Promise<{ files: Files; download: Uint8Array }> {
  copy.run('web', 'build');
  const url = pathToFileURL(join(copy.root, 'dist', 'workshop.html')).href;
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 1600, height: 1000 }, reducedMotion: 'reduce' });
    page.setDefaultTimeout(20_000);
    async function write(step: number, file: string, code: string): Promise<void> {
      await page.goto(`${url}#${step}`);
      await page.waitForTimeout(1000);
      await replaceCode(page, copy.answer(file, code));
      await page.waitForTimeout(SETTLE_MS);
    }
    await write(1, FIRST_STEP, ANSWER);
    await write(2, SECOND_STEP, ATTEMPT);
    await write(3, THIRD_STEP, HALF_DONE);
    await choose(page, '#catch-up');
    await page.waitForTimeout(SETTLE_MS);
    await clickAny(page, /^(Catch up|Replace|Use the|Keep)/);
    await write(1, FIRST_STEP, ANSWER);
    await choose(page, '#theme');
    await page.keyboard.press('Escape');

    const link = await linkToRun(page, url);
    const download = await downloadWith(page, /^(Download|Save the zip|Save zip)/);
    const savedPage = await downloadWith(page, /^Save for home/);
    const savedWork = /<script[^>]* id="saved-work">(\{.*?)<\/script>/.exec(savedPage.toString())![1]!;
    const storage = await page.evaluate(() => JSON.stringify(localStorage));
    const files = {
      'storage.json': strToU8(storage),
      'link.txt': strToU8(link),
      'saved-work.json': strToU8(savedWork),
    };
    return { files, download };
  } finally {
    await browser.close();
  }
}

async function clickAny(page: Page, label: RegExp): Promise<void> {
  const button = page.locator('dialog[open] button').filter({ hasText: label }).first();
  if (await button.isVisible()) await button.click();
}

/** The fragment that the page shows for a run with other flags. */
async function linkToRun(page: Page, url: string): Promise<string> {
  await page.goto(`${url}#1`);
  await page.evaluate((flags) => {
    const field = document.querySelector<HTMLInputElement>('#flags')!;
    field.value = flags;
    field.form!.requestSubmit();
  }, RUN_FLAGS);
  await page.waitForTimeout(SETTLE_MS);
  await page.evaluate(() => document.querySelector<HTMLElement>('#share')!.click());
  const link = await page.inputValue('dialog[open] input');
  await page.keyboard.press('Escape');
  return new URL(link).hash;
}

async function downloadWith(page: Page, label: RegExp): Promise<Buffer> {
  const downloaded = page.waitForEvent('download');
  await choose(page, '#download');
  await page.waitForTimeout(SETTLE_MS);
  const name = page.locator('dialog[open] input');
  if ((await name.count()) > 0) await name.first().fill('zoe');
  await clickAny(page, label);
  const bytes = readFileSync(await (await downloaded).path());
  await page.keyboard.press('Escape');
  return bytes;
}
