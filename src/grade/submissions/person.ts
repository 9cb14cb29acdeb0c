import type { Steps } from './read-steps.ts';
import type { Who } from './who.ts';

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
