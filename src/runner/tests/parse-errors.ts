import { relative, resolve } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import type { Trouble } from './outcome.ts';
import { printable } from '../../platform/text/printable.ts';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';
import type { VitestError } from './explain.ts';

/** `[PARSE_ERROR] Unexpected token`, and below it a box with the file, the line and a drawing of it. */
const PARSE_ERROR = /\[PARSE_ERROR\] (.+)\n.*?\[ (.+?):(\d+):(\d+) \]/;

/** The same from esbuild, which compiles the tests' helpers. Its path is absolute, and its columns start at 0. */
const ESBUILD_ERROR = /^(.+?):(\d+):(\d+): ERROR: (.+)/m;

function parseErrorIn(message: string, root: string): { what: string; file: string; line: number; column: number } | undefined {
  const vite = PARSE_ERROR.exec(message);
  if (vite !== null) return { what: vite[1]!, file: vite[2]!, line: Number(vite[3]), column: Number(vite[4]) - 1 };
  const esbuild = ESBUILD_ERROR.exec(message);
  if (esbuild === null) return undefined;
  return { what: esbuild[4]!, file: relative(root, resolve(root, esbuild[1]!)), line: Number(esbuild[2]), column: Number(esbuild[3]) };
}

/** Code that does not parse. */
export function doesNotParse({ name, message = '' }: VitestError, root: string): Trouble | undefined {
  const error = parseErrorIn(printable(message), root);
  // The rest of the bundler's message quotes generated code, which may include the reference solution.
  if (error === undefined && name === 'RolldownError') {
    const [, reason] = printable(message).split('\n');
    return { message: `Syntax error: ${reason}`, isSyntax: true };
  }
  if (error === undefined) return undefined;
  const { what, file, line, column } = error;
  const place = { file: file.replaceAll('\\', '/'), line };
  const text = readIfThere(resolve(root, place.file))?.split(/\r?\n/)[line - 1];
  if (what.includes('diff marker') || text?.startsWith('<<<<<<<') === true) {
    return { message: `${place.file} ${CONFLICT}.`, place, diagnosis: { kind: 'merge-conflict', ...place } };
  }
  return { message: `Syntax error: ${what}`, isSyntax: true, place, excerpt: text === undefined ? undefined : { text, column } };
}
