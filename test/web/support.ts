import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { browserFlags } from '../../src/classroom/deck/browser.ts';
import { replaceFile } from '../../src/platform/fs/replace-file.ts';
import { buildHtml, type BuildOptions } from '../../web/build/build.ts';
import { chromium, testBrowser, type Browser, type Page } from '../slides/driver.ts';
import { withTimeLimits } from '../slides/time-limits.ts';

export function launch(): Promise<Browser> {
  return chromium.launch({ executablePath: testBrowser(), args: browserFlags() }).then(withTimeLimits);
}

/** Returns the page's file URL. */
export async function buildInto(folder: string, options?: BuildOptions): Promise<string> {
  const file = join(folder, 'workshop.html');
  replaceFile(file, await buildHtml(options));
  return pathToFileURL(file).href;
}

export async function replaceCode(page: Page, source: string): Promise<void> {
  await page.focus('.cm-content');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await page.keyboard.press('ControlOrMeta+Enter');
}
