import { defineConfig } from 'vitest/config';
import { TIME_LIMITS } from '../slides/time-limits.ts';

/** Separate from the other suites, because it needs Chromium and the packages in web/ and test/slides. */
export default defineConfig({
  root: import.meta.dirname,
  test: {
    include: ['*.browser.ts'],
    globalSetup: ['build-page.ts'],
    fileParallelism: false,
    isolate: false,
    ...TIME_LIMITS,
  },
});
