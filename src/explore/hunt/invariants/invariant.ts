import type { Given, Moment } from '../moment.ts';

/** Do two messages say the same, whatever the order of their lists and fields? */
export function sameData(one: unknown, other: unknown): boolean {
  return textOf(one) === textOf(other);
}

function textOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(textOf).sort().join()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? '';
  const fields = Object.entries(value).filter(([, held]) => held !== undefined);
  return `{${fields
    .map(([name, held]) => `${name}:${textOf(held)}`)
    .sort()
    .join()}}`;
}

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
