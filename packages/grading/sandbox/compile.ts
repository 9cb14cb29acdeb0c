import { posix } from 'node:path';
import type { TransformFailure } from 'esbuild';
import { MOST_OF_A_PERSON } from '../archives/limits.ts';
import { MOST_FILE } from '../../../src/course/source/archived-steps.ts';
import { megabytes } from '../../../src/platform/archives/limits.ts';
import { CONFLICT } from '../../../src/platform/fs/merge-conflicts.js';
import { CompilerCrash, transformAlone } from './private-compiler.ts';

/** A stranger's module, ready for a realm. */
export interface Compiled {
  readonly code: string;
  /** Leads back to the lines that were written. */
  readonly map?: string;
  /** The line that cannot be read, of a file that has one. */
  readonly brokenLine?: number;
  /** The compiler came to its end with it, or took too long. */
  readonly tooMuch?: true;
}

/** After so many files that are too much for the compiler, nobody's others are tried: each may take as long. */
const MOST_TOO_MUCH = 2;
/** What all files of a person may come to when they are compiled. The solutions come to some 50 kB. */
const MOST_TOGETHER = 4 * MOST_OF_A_PERSON;

export const TOP_LEVEL_AWAIT = 'the grader does not support top-level `await`';

/** Compiles what one person handed in. */
export async function compileAll(files: ReadonlyMap<string, string>): Promise<ReadonlyMap<string, Compiled>> {
  const compiled = new Map<string, Compiled>();
  let [tooMuch, length] = [0, 0];
  for (const [name, source] of files) {
    const enough = tooMuch >= MOST_TOO_MUCH || length >= MOST_TOGETHER;
    const module = enough ? notTried(name) : await compileModule(name, source);
    compiled.set(name, module);
    length += module.code.length;
    if (module.tooMuch) tooMuch++;
  }
  return compiled;
}

function notTried(name: string): Compiled {
  return throwing('RangeError', `steps/${name} was not compiled: earlier files exceeded the compiler's limits`);
}

function throwing(kind: 'RangeError' | 'SyntaxError', message: string): Compiled {
  return { code: `throw new ${kind}(${JSON.stringify(message)});` };
}

/**
 * Compiles one file that was handed in. One that cannot be read becomes a module that says so when
 * it is loaded. What it imports is not looked at here: the realm decides that, whatever way it asks.
 *
 * @param name `02-push/push.ts`
 * @param globals values for names that the file uses without declaring them
 */
export async function compileModule(name: string, source: string, globals: Record<string, string> = {}): Promise<Compiled> {
  try {
    const { code, map } = await transformAlone(source, {
      loader: 'ts',
      format: 'cjs',
      target: 'es2023',
      // A real import() would bring in an object from outside the realm.
      supported: { 'dynamic-import': false },
      sourcemap: 'external',
      sourcefile: name,
      sourcesContent: false,
      logLevel: 'silent',
      tsconfigRaw: {},
      define: { ...globals, ...FOR_DEBUGGING, ...placeOf(name) },
    });
    // Constants that are put together while compiling double with each line.
    if (code.length > MOST_COMPILED) return throwing('RangeError', `steps/${name} compiles to more than ${megabytes(MOST_COMPILED)}`);
    return { code, map };
  } catch (error) {
    if (error instanceof CompilerCrash) return { ...throwing('SyntaxError', `this is not valid TypeScript: ${error.message}`), tooMuch: true };
    const { errors } = error as Partial<TransformFailure>;
    if (errors === undefined) throw error;
    const { text, location } = errors[0] ?? { text: 'the compiler rejected it', location: null };
    const where = location === null ? '' : ` (steps/${name}:${location.line})`;
    const what = /^<{7} /m.test(source) ? `this ${CONFLICT}` : text.startsWith('Top-level await') ? TOP_LEVEL_AWAIT : `this is not valid TypeScript: ${text}`;
    return { ...throwing('SyntaxError', `${what}${where}`), brokenLine: location?.line };
  }
}

/** A step may print, and look for a switch such as DEBUG, of which it finds none. */
const FOR_DEBUGGING = {
  'process.env': '{}',
  'import.meta.env': '{}',
  'process.argv': '[]',
  'process.stdout.write': 'console.log',
  'process.stderr.write': 'console.log',
};

/** A step may also ask where it is, usually to find out whether it was started by hand. */
function placeOf(name: string): Record<string, string> {
  const file = `/steps/${name}`;
  return {
    'import.meta.url': JSON.stringify(`file://${file}`),
    'import.meta.filename': JSON.stringify(file),
    'import.meta.dirname': JSON.stringify(posix.dirname(file)),
  };
}

/** What a file may come to when it is compiled. The longest solution comes to some 10 kB. */
const MOST_COMPILED = 4 * MOST_FILE;
