import { defineConfig } from 'vitest/config';
import { TIME_LIMITS } from '../../../classroom/test/browser/time-limits.ts';

/** Separate from the other suites, because it needs Chromium and the npm packages of the page and the driver. */
export default defineConfig({
  root: import.meta.dirname,
  test: {
    name: 'web',
    // Projects with different numbers of workers cannot run in the same group.
    sequence: { groupOrder: 3 },
    // The authors' tests compare the page with what `verify` expects.
    include: ['*.browser.ts', '../../../authoring/test/browser/*.browser.ts'],
    globalSetup: ['build-page.ts'],
    setupFiles: ['../../../classroom/test/browser/fail-on-errors.ts'],
    fileParallelism: false,
    isolate: false,
    tags: [{ name: 'thorough' }],
    ...TIME_LIMITS,
  },
});
