import { tryTransform } from './esbuild.ts';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';

/** Matches any single Git conflict marker, because learners often delete only some of them. */
export const CONFLICT_MARKER = /^([<=>|])\1{6}( |$)/m;

/** The merge conflict message, with the line of the first marker. */
export function conflictIn(text: string): string {
  return `${CONFLICT}, starting at line ${text.split('\n').findIndex((line) => CONFLICT_MARKER.test(line)) + 1}`;
}

export function hasConflict(text: string): boolean {
  return /^(<{7}|>{7}) /m.test(text);
}

/** A lone marker in code that parses must be inside a comment or a string. */
export function hasConflictInCode(text: string): boolean {
  return /^<{7} [^]*^>{7} /m.test(text) || (CONFLICT_MARKER.test(text) && tryTransform(text).code === undefined);
}
