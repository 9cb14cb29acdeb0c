/** Holds the checks from `test/checks` until the step's specification names them. */
import { testPath } from './simulation/running-test.ts';

export interface Check {
  readonly title: string;
  readonly body: () => void;
  readonly gaps: readonly string[];
  /** It has no counterpart in the specification, and runs after all that do. */
  readonly isStandalone: boolean;
}

/** What one step's files have declared so far. */
interface Declarations {
  readonly pending: Check[];
  gaps: readonly string[];
  /** Set by `remainingChecks`. From then on, a check is registered as soon as it is declared. */
  register?: (check: Check) => void;
}

const byFile = new Map<string, Declarations>();

/** Several specifications may share this module. */
export function declarations(): Declarations {
  if (!byFile.has(testPath())) byFile.set(testPath(), { pending: [], gaps: [] });
  return byFile.get(testPath())!;
}

/**
 * Declares which gaps the following tests or checks exercise, likeliest cause of a failure first. Each name is a
 * function with a gap, or whatever else the step's hints are named after.
 */
export function exercises(...gaps: string[]): void {
  declarations().gaps = gaps;
}

/** The further cases of the test or property that has this title in the specification. */
export function check(title: string, body: () => void, isStandalone = false): void {
  const { pending, gaps, register } = declarations();
  const declared = { title, body, gaps, isStandalone };
  pending.push(declared);
  register?.(declared);
}

export function standaloneCheck(title: string, body: () => void): void {
  check(title, body, true);
}

// The names that instructors' checks import.
export { standaloneCheck as test };
export { further } from './further.ts';
