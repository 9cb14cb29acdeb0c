/** Compiles and loads the learner's files. No transformation moves a line, so stacks need no source map. */
import { parser } from '@lezer/javascript';
import { transform } from 'sucrase';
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

/** Returns a `require` with an empty module cache. */
export function createLoader(console: object): (path: string) => Exports {
  const modules = new Map<string, Exports>();
  return function load(path) {
    const cached = modules.get(path);
    if (cached) return cached;
    const exports = {};
    modules.set(path, exports);
    const require = (specifier: string): Exports => {
      const target = join(path, '..', specifier).replace(/(\.[jt]s)?$/, '.ts');
      if (!existsSync(target)) {
        throw new Error(`Cannot import ${specifier}: here, a step can only import .ts files in steps/.`);
      }
      return load(target);
    };
    compile(path)(exports, require, console, countIteration);
    return exports;
  };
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
    const factory = createFactory(path, 'exports, require, console, __count', instrumentLoops(code));
    compiled.set(path, { source, factory });
    return factory;
  } catch (error) {
    throw new CompileError(path, error);
  }
}

function instrumentLoops(code: string): string {
  const insertions: { at: number; text: string }[] = [];
  parser.parse(code).iterate({
    enter({ name, from, to, node }) {
      if (/^For(In|Of)?Spec$/.test(name)) {
        // This prefix works on any statement, with or without braces.
        insertions.push({ at: to, text: 'if (__count()); else ' });
      } else if (name === 'ParenthesizedExpression' && /^(While|Do)Statement$/.test(node.parent!.name)) {
        insertions.push({ at: from + 1, text: '__count(), ' });
      }
    },
  });
  insertions.sort((a, b) => b.at - a.at);
  return insertions.reduce((result, { at, text }) => result.slice(0, at) + text + result.slice(at), code);
}
