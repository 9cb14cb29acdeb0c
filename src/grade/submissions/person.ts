import type { Steps } from './read-steps.ts';

export type System = 'moodle' | 'canvas' | 'gradescope' | 'blackboard' | 'brightspace';

/** Whose a hand-in is, as far as a learning system says it in the names of its export. */
export interface Who {
  readonly name: string;
  /** What the system calls them: a number, or the name that they log in with. */
  readonly id?: string;
  /** Which system that is: the same number is somebody else in another. */
  readonly system?: System;
  /** When they handed it in. */
  readonly time?: string;
  readonly late?: true;
}

/** One person's, found in what was handed over. */
export interface Person {
  /** What tells them from the others, the outermost first; empty where there are no others. */
  readonly label: readonly string[];
  /** Where it lies in what was handed over. */
  readonly inside: readonly string[];
  /** Whose it is, where a learning system says so. */
  readonly who?: Who;
  /** When it was written, where that is known. */
  readonly time?: string;
  /** What whoever reads the row should know. */
  readonly note?: string;
  /** Reads the files of the steps. Throws what keeps them from being taken in. */
  readonly read: () => Steps;
}
