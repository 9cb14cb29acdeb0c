import { SETUP_FILES } from '../../course/content/test-files.ts';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { testFileOf } from '../../course/content/step.ts';

/** How Vitest runs the tests that learners read, whoever starts it. */
export const stepTests = {
  // Vitest would keep modules on disk, and test the file in place of the source that stands in for it.
  fsModuleCache: false,
  include: ALL_STEPS.map(testFileOf),
  // What is looked at after each test, the last one first.
  setupFiles: SETUP_FILES,
  // Vitest would fail `.only` wherever the variable CI is set. The skipped tests keep the step from passing anyway.
  allowOnly: true,
  // They stop themselves, in words of their own.
  testTimeout: 600_000,
};
