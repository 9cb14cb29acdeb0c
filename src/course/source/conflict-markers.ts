import { tryTransform } from './esbuild.ts';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';

/** One of git's marks. People often delete only some of them. */
export const MARK = /^([<=>|])\1{6}( |$)/m;

/** The same sentence, with the line of the first mark. */
export function conflictIn(text: string): string {
  return `${CONFLICT}, starting at line ${text.split('\n').findIndex((line) => MARK.test(line)) + 1}`;
}

export function hasConflict(text: string): boolean {
  return /^(<{7}|>{7}) /m.test(text);
}

/** One mark in code that parses is only a comment or a string. */
export function hasConflictInCode(text: string): boolean {
  return /^<{7} [^]*^>{7} /m.test(text) || (MARK.test(text) && tryTransform(text).code === undefined);
}
