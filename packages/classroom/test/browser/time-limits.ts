/** The browser suites' limits only end a wait that will never succeed. A busy machine must not reach them. */
import { join } from 'node:path';
import type { Browser } from 'playwright-core';

const HANG_REPORTER = join(import.meta.dirname, '../../../../test/unit/support/hang-reporter.ts');

/** Shorter than a test's limit, so that a failure says what it was waiting for. */
export const WAIT_MS = 180_000;

export const TIME_LIMITS = {
  testTimeout: 420_000,
  hookTimeout: 420_000,
  expect: { poll: { timeout: WAIT_MS } },
  reporters: ['default', HANG_REPORTER],
};

/** Replaces Playwright's limit of 30 seconds in every page of the browser. */
export function withTimeLimits(browser: Browser): Browser {
  return browser.on('context', (context) => context.setDefaultTimeout(WAIT_MS));
}
