import { existsSync } from 'node:fs';
import { findBrowser } from '../../deck/browser.ts';

/** Lets the browser edition's tests use the browser driver that is installed in this folder. */
export { chromium, type Browser, type Page } from 'playwright-core';

/** Chromium's headless shell has no browser window to draw, which makes each new page much cheaper. */
export function testBrowser(): string | undefined {
  const shell = '/usr/bin/chromium-headless-shell';
  return process.env['RUMOR_BROWSER'] === undefined && existsSync(shell) ? shell : findBrowser();
}
