import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import { browserFlags } from '../../../classroom/deck/browser.ts';
import { Handout } from '../../../publishing/handout/handout.ts';
import { limitsOf } from '../../../publishing/handout/limits.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { buildHtml, buildRunner } from '../../build/build.ts';
import { LATE_WORKERS } from '../../shared/late-workers.ts';
import type { PageRecording, Reply, RunnerApi } from '../../shared/protocol.ts';
import { chromium, testBrowser, type Browser, type Page } from '../../../classroom/test/browser/driver.ts';
import { withTimeLimits } from '../../../classroom/test/browser/time-limits.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';
import { withErrorsCollected } from '../../../classroom/test/browser/uncaught-errors.ts';

/** The page's text, with its compressed parts unpacked. */
export function contentsOf(page: string): string {
  const html = readFileSync(new URL(page), 'utf8');
  return html.replace(/H4sI[\w+/]{100}[\w+/]*=*/g, (packed) => gunzipSync(Buffer.from(packed, 'base64')).toString());
}

export function launch(): Promise<Browser> {
  return chromium
    .launch({ executablePath: testBrowser(), args: browserFlags() })
    .then(withTimeLimits)
    .then(withErrorsCollected);
}

export function releasedThrough(last: number): Handout {
  return new Handout(ROOT, { ...limitsOf(ROOT), released: releasedUpTo(last) });
}

/** Returns the page's file URL. */
export async function buildInto(folder: string, handout = new Handout(ROOT)): Promise<string> {
  const file = join(folder, 'workshop.html');
  replaceFile(file, await buildHtml(handout));
  return pathToFileURL(file).href;
}

const SILENT_LANGUAGE_SERVICE = `onmessage = ({ data: { kind, method } }) => {
  const value = ['problems', 'completions'].includes(method) ? [] : undefined;
  if (kind === 'call') postMessage({ kind: 'result', value });
};`;

/** Writes a copy of a page whose language service reports nothing, and returns its URL. */
export function withoutLanguageService(page: string): string {
  const copy = new URL('light.html', page);
  const worker = new RegExp(`(?<=id="${LATE_WORKERS.language}">)[^<]+`);
  const html = readFileSync(new URL(page), 'utf8');
  writeFileSync(copy, html.replace(worker, gzipSync(SILENT_LANGUAGE_SERVICE).toString('base64')));
  return copy.href;
}

/**
 * Fills the storage that all files share, before the page at `url` is opened. With an init script that uses
 * `localStorage`, Chromium sometimes loses a file's storage on a reload.
 */
export async function seedStorage(page: Page, url: string, stored: Record<string, unknown>): Promise<void> {
  const blank = new URL('blank.html', url);
  writeFileSync(blank, '', { flag: 'a' });
  await page.goto(blank.href);
  await page.evaluate((items) => {
    for (const [key, value] of Object.entries(items)) {
      localStorage[`rumor-has-it:${key}`] = JSON.stringify({ version: 1, value });
    }
  }, stored);
}

/** Clicks an item of one of the header's menus, such as `#catch-up`, or a step's link. */
export async function choose(page: Page, item: string): Promise<void> {
  if (!(await page.isVisible(item))) {
    const isAction = !/^(nav|#steps)/.test(item) && (await page.isVisible('#actions-menu'));
    await page.click(isAction ? '#actions-menu' : '#menu');
  }
  await page.click(item);
}

export async function replaceCode(page: Page, source: string): Promise<void> {
  await page.focus('.cm-content');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await page.keyboard.press('ControlOrMeta+Enter');
}

/** Returns a function that calls the page's worker. It leaves out a recording's animation, which is slow to copy. */
export async function startRunner(browser: Browser) {
  const page = await browser.newPage();
  const worker = await page.evaluateHandle(
    (code) => new Worker(URL.createObjectURL(new Blob([code]))),
    await buildRunner(new Handout(ROOT)),
  );
  return <T>(method: keyof RunnerApi, ...args: unknown[]): Promise<T> =>
    worker.evaluate(
      (target, request) =>
        new Promise<T>((resolve, reject) => {
          target.onmessage = ({ data }: MessageEvent<Reply>) => {
            if (data.kind === 'result') {
              const frames = (data.value as Partial<PageRecording>).frames?.map((frame) => ({
                ...frame,
                motion: undefined,
              }));
              resolve({ ...(data.value as T), frames });
            }
            if (data.kind === 'error') reject(new Error(data.message));
          };
          target.postMessage(request);
        }),
      { kind: 'call', method, args },
    );
}
