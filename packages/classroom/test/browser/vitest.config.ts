import { defineConfig } from 'vitest/config';
import { TIME_LIMITS } from './time-limits.ts';

/** The deck in a real browser. Apart from the other tests, because it needs a browser and its driver. */
export default defineConfig({
  root: import.meta.dirname,
  test: {
    name: 'slides',
    // Projects with different numbers of workers cannot run in the same group.
    sequence: { groupOrder: 2 },
    include: ['*.browser.ts'],
    globalSetup: ['build.ts'],
    setupFiles: ['fail-on-errors.ts'],
    fileParallelism: false,
    // Each file puts back what it changes; a process for each takes a second.
    isolate: false,
    tags: [{ name: 'thorough' }],
    ...TIME_LIMITS,
  },
});
