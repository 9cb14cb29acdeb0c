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
