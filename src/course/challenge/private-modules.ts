/** Gives each node its own copy of the learner's modules. This runs in Node and in the grader's sandbox. */

/** An exported function that creates a node or an application. */
export type Factory = (setup: unknown) => unknown;

export interface ModuleHost {
  /** The name of the module that an import refers to, if it is one of the learner's. */
  resolve(importer: string, path: string): string | undefined;
  /** Runs a CommonJS module with `globals` in place of `globalThis`. */
  evaluate(name: string, module: { exports: object }, require: (path: string) => object, globals: object): void;
}

/**
 * Setups that have the same object under this key belong to one process, and share its top-level variables. It is a
 * string, because the grader's copy of the tests has no registered symbols.
 */
export const SAME_PROCESS = 'rumor-has-it:process';

type Modules = Map<string, { exports: object }>;

/** Evaluates `entry` and its imports again for every node, so that nodes never share top-level variables. */
export function withPrivateModules(entry: string, host: ModuleHost, exported: string): Factory {
  const processes = new WeakMap<object, Modules>();
  return (setup) => {
    const process: object | undefined = Reflect.get(Object(setup), SAME_PROCESS);
    const modules: Modules = (process && processes.get(process)) ?? new Map();
    if (process !== undefined) processes.set(process, modules);
    const globals = { Array, JSON, Map, Math, Number, Object, Set, String, TextEncoder, console, structuredClone };

    function load(name: string): object {
      const module = modules.get(name) ?? { exports: {} };
      if (!modules.has(name)) {
        modules.set(name, module);
        host.evaluate(name, module, (path) => importFrom(name, path), globals);
      }
      return module.exports;
    }

    function importFrom(importer: string, path: string): object {
      const name = host.resolve(importer, path);
      if (name !== undefined) return load(name);
      throw new Error(`cannot import "${path}": this step may import only types and code files in steps/`);
    }

    const create = (load(entry) as Record<string, Factory>)[exported];
    if (typeof create !== 'function') throw new Error(`this step must export a function named ${exported}`);
    return create(setup);
  };
}
