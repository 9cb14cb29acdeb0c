import type { Message, TransformFailure, TransformOptions } from 'esbuild';
import { esbuild } from '../../platform/loader/cache.js';
import { NPM } from '../../platform/process/npm-command.js';
import type { ModuleCompiler } from './module-problems.ts';

const FAILURE = /The service (was stopped|is no)|(installed|needed by) esbuild|spawn\w* (.*esbuild|E[A-Z]+|UNKNOWN)/;

/** Advice for when a dependency's native binary does not run. */
export const REINSTALL_ADVICE = `run ${NPM} ci; if that does not help, allow node_modules in your security software`;

/** Recognizes esbuild's startup errors. Compiled files are cached, so any import may be the first to need it. */
export function describeEsbuildFailure(text: string): string | undefined {
  return FAILURE.test(text) ? `esbuild failed to start: ${REINSTALL_ADVICE}` : undefined;
}

/** If the source does not parse, `code` is missing and `complaints` holds the errors. Otherwise it holds warnings. */
export interface Transformed {
  readonly code?: string;
  readonly complaints: readonly Message[];
}

/** Throws if esbuild itself does not run, as when security software blocks it: that says nothing about the text. */
export function tryTransform(text: string, options: TransformOptions = {}): Transformed {
  try {
    const { code, warnings } = esbuild().transformSync(text, {
      loader: 'ts',
      logLevel: 'silent',
      tsconfigRaw: {},
      ...options,
    });
    return { code, complaints: warnings };
  } catch (error) {
    const { errors } = error as Partial<TransformFailure>;
    if (errors === undefined) throw error;
    return { complaints: errors };
  }
}

const UNDECLARED = '__rumorUndeclared';

export const ESBUILD: ModuleCompiler = {
  toJavaScript: (source) => tryTransform(source).code,
  // `define` replaces only the references that no declaration binds.
  usesGlobal: (code, name) =>
    tryTransform(code, { define: { [name]: UNDECLARED } }).code?.includes(UNDECLARED) === true,
  builtInExports(specifier) {
    const exported = process.getBuiltinModule(specifier);
    return exported && ['default', ...Object.keys(exported)];
  },
};
