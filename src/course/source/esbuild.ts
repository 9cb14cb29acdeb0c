import { transformSync, type Message, type TransformFailure, type TransformOptions } from 'esbuild';
import { NPM } from '../../platform/process/npm-command.js';

const FAILURE = /The service (was stopped|is no)|(installed|needed by) esbuild|spawn\w* (.*esbuild|E[A-Z]+|UNKNOWN)/;

/** What to do when a program in the packages does not run. */
export const IF_NO_PROGRAM = `run ${NPM} ci; if that does not help, allow node_modules in your security software`;

/** tsx keeps what it has translated, so a late file may be the first that needs esbuild. `text` is the error. */
export function tellNoEsbuild(text: string): string | undefined {
  return FAILURE.test(text) ? `esbuild failed to start: ${IF_NO_PROGRAM}` : undefined;
}

/** What esbuild makes of a text. If it does not parse, there is no code, and the complaints say why. */
export interface Transformed {
  readonly code?: string;
  readonly complaints: readonly Message[];
}

/** Throws if esbuild itself does not run, as when security software blocks it: that says nothing about the text. */
export function tryTransform(text: string, options: TransformOptions = {}): Transformed {
  try {
    const { code, warnings } = transformSync(text, { loader: 'ts', logLevel: 'silent', tsconfigRaw: {}, ...options });
    return { code, complaints: warnings };
  } catch (error) {
    const { errors } = error as Partial<TransformFailure>;
    if (errors === undefined) throw error;
    return { complaints: errors };
  }
}
