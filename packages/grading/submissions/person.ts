import type { Learner } from '../../../src/course/content/submission-record.ts';
import type { Steps } from './read-steps.ts';

export type Lms = 'moodle' | 'canvas' | 'gradescope' | 'blackboard' | 'brightspace';

/** A learner as identified by an LMS export. */
export interface Submitter {
  readonly name: string;
  /** The LMS's numeric ID or login name. */
  readonly id?: string;
  /** IDs are unique only within one LMS. */
  readonly system?: Lms;
  /** The submission time. */
  readonly time?: string;
  readonly late?: true;
}

/** One learner's submission, located in the grader's input but not yet read. */
export interface Person {
  /** The path segments that distinguish it from other submissions, outermost first. Empty if it is the only one. */
  readonly label: readonly string[];
  /** Its path within the input. */
  readonly inside: readonly string[];
  /** Present for LMS exports. */
  readonly submitter?: Submitter;
  /** The identity that the submission itself records. */
  readonly learner?: Learner | undefined;
  /** The modification time, if known. */
  readonly time?: string;
  /** A note about the submission, for the instructor and the learner. */
  readonly note?: string;
  /** A doubt about whose work this is. Only the instructor sees it, because it can name other learners. */
  readonly identityNote?: string;
  /** Reads the step files. Throws if the submission cannot be read. */
  readonly read: () => Steps;
}
