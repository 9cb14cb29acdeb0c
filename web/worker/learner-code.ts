/** Compiles and loads the learner's files. No transformation moves a line, so stacks need no source map. */
import { transform } from 'sucrase';
import { Printer } from '../../src/grade/sandbox/guest/stand-ins.ts';
import { existsSync, readText } from '../platform/files.ts';
import { countIteration } from '../platform/loop-limit.ts';
import { join } from '../platform/path.ts';
import { addFrame, instrumentFrames, instrumentLoops } from './instrument.ts';
import { CompileError } from './serve.ts';

type Exports = Record<string, unknown>;
export type Factory = (...args: unknown[]) => unknown;

const PARAMETERS = 'exports, require, console, __count, __frame, globalThis';
const STACKS_NAME_FILES = String(createFactory('probe.ts', '', 'return new Error().stack;')()).includes('/probe.ts:');

let compileError: CompileError | undefined;
let printer = new Printer();

/** Returns a size-limited buffer that captures console output from modules loaded after this call. */
export function captureConsole(): Printer {
  printer = new Printer();
  return printer;
}

/** Rejects if `command` met a syntax error, which the shared simulation code would reduce to a sentence. */
export async function rejectingSyntaxErrors<T>(command: () => Promise<T>): Promise<T> {
  compileError = undefined;
  const result = await command();
  if (compileError !== undefined) throw compileError as CompileError;
  return result;
}

/** Returns a `require` with an empty module cache. */
export function createLoader(): (path: string) => Exports {
  const modules = new Map<string, Exports>();
  return function load(path) {
    const cached = modules.get(path);
    if (cached) return cached;
    const exports = {};
    modules.set(path, exports);
    evaluate(path, exports, (specifier) => {
      const target = resolveImport(path, specifier);
      if (target !== undefined) return load(target);
      throw new Error(`Cannot import ${specifier}: here, a step can only import .ts files in steps/.`);
    });
    return exports;
  };
}

export function resolveImport(importer: string, specifier: string): string | undefined {
  const target = join(importer, '..', specifier).replace(/(\.[jt]s)?$/, '.ts');
  return existsSync(target) ? target : undefined;
}

export function evaluate(
  path: string,
  exports: object,
  require: (specifier: string) => object,
  globals: object = globalThis,
): void {
  compile(path)(exports, require, printer.console, countIteration, addFrame.bind(undefined, path), globals);
}

export function createFactory(path: string, parameters: string, code: string): Factory {
  // Unlike `new Function`, eval adds no lines before the code.
  // oxlint-disable-next-line no-eval
  return globalThis.eval(`(function (${parameters}) {'use strict';${code}\n})\n//# sourceURL=/${path}`) as Factory;
}

const compiled = new Map<string, { source: string; factory: Factory }>();

function compile(path: string): Factory {
  const source = readText(path);
  const cached = compiled.get(path);
  if (cached?.source === source) return cached.factory;
  try {
    const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
    // The plain version is always compiled, because the added blocks would hide a redeclared parameter.
    let factory = createFactory(path, PARAMETERS, instrumentLoops(code));
    if (!STACKS_NAME_FILES) factory = createFactory(path, PARAMETERS, instrumentLoops(instrumentFrames(code)));
    compiled.set(path, { source, factory });
    return factory;
  } catch (error) {
    compileError = new CompileError(path, error);
    throw compileError;
  }
}
