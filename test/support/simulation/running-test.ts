/** Works out which kind of test file is running. */
import { expect } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { testFileOf, type Step } from '../../../src/course/content/step.ts';

/** The step whose specification is running. Undefined in a learner's own test. */
export function specifiedStep(): Step | undefined {
  const name = testPath().split('/').slice(-2).join('/');
  return ALL_STEPS.find((step) => testFileOf(step) === name);
}

export function testPath(): string {
  return (expect.getState().testPath ?? '').replaceAll('\\', '/');
}
