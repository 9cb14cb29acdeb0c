/** Collects the uncaught errors of every page. `fail-on-errors.ts` turns them into a test's failure. */
import type { Browser } from 'playwright-core';

export const uncaughtErrors: string[] = [];

export function withErrorsCollected(browser: Browser): Browser {
  return browser.on('context', (context) =>
    context.on('weberror', (failure) => uncaughtErrors.push(failure.error().stack ?? failure.error().message)),
  );
}
