/** Compiles and loads the learner's files. No transformation moves a line, so stacks need no source map. */
import { parser } from '@lezer/javascript';
import { transform } from 'sucrase';
import { Printer } from '../../src/grade/sandbox/guest/stand-ins.ts';
import { existsSync, readText } from '../platform/files.ts';
import { countIteration } from '../platform/loop-limit.ts';
import { join } from '../platform/path.ts';

type Exports = Record<string, unknown>;
export type Factory = (...args: unknown[]) => void;

export class CompileError extends Error {
  readonly path: string;

  constructor(path: string, cause: unknown) {
    super(`${path} does not compile. ${String(cause)}`);
    this.path = path;
  }
}

let printer = new Printer();

/** Returns a size-limited buffer that captures console output from modules loaded after this call. */
export function captureConsole(): Printer {
  printer = new Printer();
  return printer;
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
  compile(path)(exports, require, printer.console, countIteration, globals);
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
    const factory = createFactory(path, 'exports, require, console, __count, globalThis', instrumentLoops(code));
    compiled.set(path, { source, factory });
    return factory;
  } catch (error) {
    throw new CompileError(path, error);
  }
}

/** Puts each loop in a block with a counter of its own, and reports that counter in every iteration. */
function instrumentLoops(code: string): string {
  // Insertions at the same offset appear in the order in which they are added.
  const insertions: { at: number; text: string }[] = [];
  const isLoop = (name: string): boolean => /^(For|While|Do)Statement$/.test(name);
  parser.parse(code).iterate({
    enter({ name, from, to, node }) {
      if (isLoop(name)) {
        // `continue` needs its label directly on the loop.
        let statement = node;
        while (statement.parent?.name === 'LabeledStatement') statement = statement.parent;
        insertions.push({ at: statement.from, text: '{let __n = 0; ' });
      } else if (/^For(In|Of)?Spec$/.test(name)) {
        // This prefix works on any statement, with or without braces.
        insertions.push({ at: to, text: 'if (__count(++__n)); else ' });
      } else if (name === 'ParenthesizedExpression' && isLoop(node.parent!.name)) {
        insertions.push({ at: from + 1, text: '__count(++__n), ' });
      }
    },
    leave({ name, to }) {
      if (isLoop(name)) insertions.push({ at: to, text: '}' });
    },
  });
  insertions.sort((a, b) => a.at - b.at);
  return insertions.reduceRight((result, { at, text }) => result.slice(0, at) + text + result.slice(at), code);
}
