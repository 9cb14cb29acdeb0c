import type { Given, Moment } from '../moment.ts';

/** Something that holds whenever anything happens to a node, in the words of the lessons. */
export interface Promised {
  readonly sentence: string;
  /** The first step whose nodes promise it. */
  readonly since: number;
  /** Is it about what a node sends? Otherwise it is about what it believes. */
  readonly isAboutTalk: boolean;
  /** Looks at what a node has just done, and at nothing that it could not know. */
  readonly broken: (now: Moment, given: Given, step: number) => Broken | undefined;
}

/** Both go on where "node 0" begins a sentence: it `believes 1 dead`, and should `believe 1 alive`. */
export interface Broken {
  readonly did: string;
  readonly right: string;
  /** The part of the promise that applies here, where that says more than its sentence. */
  readonly rule?: string | undefined;
}
