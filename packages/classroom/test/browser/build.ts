import { pathToFileURL } from 'node:url';
import type { TestProject } from 'vitest/node';
import { chromium, type BrowserServer } from 'playwright-core';
import { browserFlags } from '../../deck/browser.ts';
import { buildDeck } from '../../deck/build.ts';
import { Handout } from '../../../publishing/handout/handout.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { testBrowser } from './driver.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** Where the built deck is, as an address. */
    deck: string;
    /** Where the one browser listens that all tests share; empty if there is none. */
    browser: string;
  }
}

/** Builds the deck once and starts the browser once, for all tests. */
export default async function build(project: TestProject): Promise<() => Promise<void>> {
  const [deck, browser] = await Promise.all([buildDeck(new Handout(ROOT)), startBrowser()]);
  project.provide('deck', pathToFileURL(deck).href);
  project.provide('browser', browser?.wsEndpoint() ?? '');
  return async () => browser?.close();
}

async function startBrowser(): Promise<BrowserServer | undefined> {
  const executablePath = testBrowser();
  return executablePath === undefined ? undefined : chromium.launchServer({ executablePath, args: browserFlags() });
}
