/** Compiles and loads the learner's files. No transformation moves a line, so stacks need no source map. */
import { transform } from 'sucrase';
import { bodyAround } from '../../../src/course/content/code-outline.ts';
import { blankText } from '../../../src/course/content/without-comments.ts';
import { Printer } from '../../grading/scores.ts';
import { applyOutputFilter } from '../../../src/host/node/output.ts';
import { noteLines } from '../../../src/recording/events/event-recorder.ts';
import { readText, WORKSHOP } from './files.ts';
import { countIteration } from './loop-limit.ts';
import { addFrame, instrumentFrames, instrumentLines, instrumentLoops } from './instrument.ts';
import { CompileError } from './serve.ts';
import { normalize } from '../../../src/course/source/import-candidates.ts';

type Exports = Record<string, unknown>;
export type Factory = (...args: unknown[]) => unknown;

const PARAMETERS = 'exports, require, console, __count, __frame, __ran, globalThis';
const MAX_PRINTED = 20_000;
const STACKS_NAME_FILES = String(createFactory('probe.ts', '', 'return new Error().stack;')()).includes('/probe.ts:');

let compileError: CompileError | undefined;
let marksLines = false;
let output = { text: '' };
/** Formats one call at a time. */
let printer = new Printer();
const METHODS = Object.keys(printer.console) as (keyof Printer['console'])[];

/** Step code may assign to its console, so each module gets its own. */
function createConsole(): object {
  return Object.fromEntries(
    METHODS.map((name) => [name, (...values: unknown[]) => print(printer.console[name], values)]),
  );
}

function print(method: (...values: never[]) => void, values: unknown[]): void {
  printer.text = '';
  method(...(values as never[]));
  if (printer.text === '') return;
  output.text += applyOutputFilter(printer.text).slice(0, MAX_PRINTED - output.text.length);
}

/** Returns a size-limited buffer that captures console output from now on. */
export function captureConsole(): { readonly text: string } {
  printer = new Printer();
  output = { text: '' };
  return output;
}

/** Whether modules that are loaded from now on report the lines that they run. It makes them slower. */
export function setLineMarks(isOn: boolean): void {
  marksLines = isOn;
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
      if (!specifier.startsWith('.')) throw new Error(describeNodeOnly(specifier));
      throw new Error(`Cannot import ${specifier}: here, a step can only import .ts files in steps/.`);
    });
    return exports;
  };
}

export function describeNodeOnly(name: string): string {
  return `The browser edition cannot run code that uses ${name}. Remove it, or test this step in the terminal.`;
}

export function resolveImport(importer: string, specifier: string): string | undefined {
  const target = normalize(`${importer}/../${specifier}`).replace(/(\.[jt]s)?$/, '.ts');
  return WORKSHOP.read(target) === undefined ? undefined : target;
}

export function evaluate(
  path: string,
  exports: object,
  require: (specifier: string) => object,
  globals: object = globalThis,
): void {
  const frame = addFrame.bind(undefined, path);
  compile(path)(exports, require, createConsole(), countIteration, frame, noteLines.bind(undefined, path), globals);
}

export function createFactory(path: string, parameters: string, code: string): Factory {
  // Unlike `new Function`, eval adds no lines before the code. In a block, as in a module, a name is declared once.
  // oxlint-disable-next-line no-eval
  return globalThis.eval(`(function (${parameters}) {'use strict';{${code}\n}})\n//# sourceURL=/${path}`) as Factory;
}

const compiled = new Map<string, { source: string; marksLines: boolean; factory: Factory }>();

function compile(path: string): Factory {
  const source = readText(path);
  const cached = compiled.get(path);
  if (cached?.source === source && cached.marksLines === marksLines) return cached.factory;
  try {
    rejectNestedImports(source);
    const { code } = transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true });
    // The plain version is always compiled, because the added blocks would hide a redeclared parameter.
    let factory = createFactory(path, PARAMETERS, instrumentLoops(code));
    if (marksLines) factory = createFactory(path, PARAMETERS, instrumentLoops(instrumentLines(code)));
    else if (!STACKS_NAME_FILES) factory = createFactory(path, PARAMETERS, instrumentLoops(instrumentFrames(code)));
    compiled.set(path, { source, marksLines, factory });
    return factory;
  } catch (error) {
    compileError = new CompileError(path, error);
    throw compileError;
  }
}

/** Sucrase accepts `import` and `export` inside a function, but the terminal and the grader do not. */
function rejectNestedImports(source: string): void {
  const code = blankText(source);
  for (const { index, 1: keyword } of code.matchAll(/^[ \t]*(import|export) +[\w{*;]/gm)) {
    const body = bodyAround(code, index);
    if (body !== undefined && body.end > index) throw new SyntaxError(`\`${keyword}\` is not allowed in a function`);
  }
}
