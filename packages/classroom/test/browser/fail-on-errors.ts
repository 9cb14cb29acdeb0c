/** A setup file of both browser suites: an uncaught error in any page fails the test that was running. */
import { afterEach, expect } from 'vitest';
import { uncaughtErrors } from './uncaught-errors.ts';

afterEach(() => {
  expect(uncaughtErrors.splice(0), 'uncaught errors in a page').toEqual([]);
});
