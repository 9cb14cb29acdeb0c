/** Checks that a course's steps can be graded in the sandbox. */
export { UnsupportedTestError } from './sandbox/unsupported-test.ts';
export { findBaselines, refuseUngradable } from './scoring/course-bench.ts';
export { idleOf } from './scoring/judge.ts';
export { IDLE_ANSWERS } from './scoring/rubric-score.ts';
export { refuseUnsupportedTests } from './scoring/unsupported-tests.ts';
