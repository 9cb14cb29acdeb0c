import { defineConfig } from 'vitest/config';
import { TIME_LIMITS } from '../slides/time-limits.ts';

/** Separate from the other suites, because it needs Chromium and the packages in web/ and test/slides. */
export default defineConfig({
  root: import.meta.dirname,
  test: {
    name: 'web',
    // Projects with different numbers of workers cannot run in the same group.
    sequence: { groupOrder: 3 },
    include: ['*.browser.ts'],
    globalSetup: ['build-page.ts'],
    fileParallelism: false,
    isolate: false,
    ...TIME_LIMITS,
  },
});
