import type { Entry } from '../../../src/platform/archives/entry.ts';
import { IGNORED } from '../archives/limits.ts';

/** A file of a step, and the folder that its step lies in. */
export interface StepFile {
  readonly root: string;
  readonly name: string;
  readonly entry: Entry;
}

/** A file that is nearly called like that of a step. */
export interface Near {
  readonly path: string;
  readonly entry: Entry;
}

/** The step files of one person. */
interface Found {
  readonly files: readonly StepFile[];
  readonly near: ReadonlyMap<string, Near>;
  /** Any other file that lies where they do, by its path. Steps may import it. */
  readonly other?: (path: string) => Entry | undefined;
}

/** What seems to be one person's, in something that may hold the steps of many. */
export interface Part {
  /** What tells it from the others, the outermost first; empty where there are no others. */
  readonly label: readonly string[];
  /** Where it lies. */
  readonly inside: string;
  readonly content: Found | { readonly archive: Entry } | { readonly problem: string };
}

export interface Candidate {
  readonly parts: readonly string[];
  readonly content: Part['content'];
}

export const NO_STEPS = 'it contains no step files; expected `steps/` or its subfolders (01-peer-selection, …)';
export const NO_SUBMISSION = 'it is neither a folder nor an archive (.zip, .tar, .tar.gz, .tgz)';
export const IS_LINK = 'it is a link, which is not followed';
export const IS_SPECIAL = 'it is a pipe or a device, which is not read';

/** Those that lie below no other. */
export function outermostOf<T extends { readonly parts: readonly string[] }>(all: readonly T[]): T[] {
  const known = new Set(all.map(({ parts }) => parts.join('/')));
  return all.filter(({ parts }) => !parts.some((_, i) => known.has(parts.slice(0, i).join('/'))));
}

/** Neither hidden, as what macOS adds to archives is, nor where nobody writes their steps. */
export function isSeen(parts: readonly string[]): boolean {
  return !parts.some((part) => IGNORED.has(part)) && parts.at(-1)?.startsWith('.') !== true;
}

export function isBelow(parts: readonly string[], above: readonly string[]): boolean {
  return parts.length > above.length && above.every((part, i) => parts[i] === part);
}
