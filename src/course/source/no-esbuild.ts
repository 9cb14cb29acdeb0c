import { NPM } from '../../platform/process/npm-command.js';

const FAILURE = /The service (was stopped|is no)|(installed|needed by) esbuild|spawn\w* (.*esbuild|E[A-Z]+|UNKNOWN)/;

/** What to do when a program in the packages does not run. */
export const IF_NO_PROGRAM = `run ${NPM} ci; if that does not help, allow node_modules in your security software`;

/** tsx keeps what it has translated, so a late file may be the first that needs esbuild. `text` is the error. */
export function tellNoEsbuild(text: string): string | undefined {
  return FAILURE.test(text) ? `esbuild failed to start: ${IF_NO_PROGRAM}` : undefined;
}
