import { testFileOf, type Step } from '../../../src/course/content/step.ts';
import { refuseUnsupportedTests, UnsupportedTestError } from '../../grading/grader.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import type { Finding } from './finding.ts';

/** What keeps the step's tests from running in the grader and the browser edition. */
export async function unsupportedTests(step: Step): Promise<Finding[]> {
  try {
    await refuseUnsupportedTests([step]);
    return [];
  } catch (error) {
    if (error instanceof UnsupportedTestError) return [{ where: error.where, problem: error.problem }];
    if (error instanceof Refusal) return [{ where: testFileOf(step), problem: `cannot be graded: ${error.message}` }];
    throw error;
  }
}
