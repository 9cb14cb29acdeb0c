/** Gives each step 09 node its own copy of the learner's modules. This runs in Node and in the grader's sandbox. */
import type { CreateReplica } from './json-node.ts';

export interface ModuleHost {
  /** The name of the module that an import refers to, if it is one of the learner's. */
  resolve(importer: string, path: string): string | undefined;
  /** Runs a CommonJS module with `globals` in place of `globalThis`. */
  evaluate(name: string, module: { exports: object }, require: (path: string) => object, globals: object): void;
}

/** Evaluates `entry` and its imports again for every node, so that top-level variables are never shared. */
export function withPrivateModules(entry: string, host: ModuleHost): CreateReplica {
  return (setup) => {
    const modules = new Map<string, { exports: object }>();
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
      throw new Error(`cannot import "${path}": step 09 may import only types and code files in steps/`);
    }

    const { createNode } = load(entry) as { createNode?: CreateReplica };
    if (typeof createNode !== 'function') throw new Error('step 09 must export a function named createNode');
    return createNode(setup);
  };
}
