/** The browser suites' limits only end a wait that will never succeed. A busy machine must not reach them. */
import type { Browser } from 'playwright-core';

/** Shorter than a test's limit, so that a failure says what it was waiting for. */
export const WAIT_MS = 300_000;

export const TIME_LIMITS = { testTimeout: 900_000, hookTimeout: 900_000, expect: { poll: { timeout: WAIT_MS } } };

/** Replaces Playwright's limit of 30 seconds in every page of the browser. */
export function withTimeLimits(browser: Browser): Browser {
  return browser.on('context', (context) => context.setDefaultTimeout(WAIT_MS));
}
