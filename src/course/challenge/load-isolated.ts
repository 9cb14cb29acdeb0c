/** Compiles a step for `withPrivateModules` in Node. */
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { transformSync, type TransformOptions } from 'esbuild';
import { resolveImport, isFile } from '../source/imported-files.ts';
import { WRAPPED } from '../../host/node/wrapped.ts';
import { REPLICA_METHODS, type CreateReplica } from './json-node.ts';
import { withPrivateModules, type Factory, type ModuleHost } from './private-modules.ts';
import { APPLICATION_METHODS } from '../../sim/clients/applications.ts';
import { importedPaths } from '../source/imports.ts';

export interface CompiledModule {
  /** What stack traces call the module, until `mapStack` has rewritten them. */
  readonly name: string;
  readonly source: string;
  readonly run: ReturnType<typeof compileFunction>;
  /** Parsed on first use. */
  readonly sourceMap: () => SourceMap;
  /** The file that each import refers to. */
  readonly imports: Map<string, string>;
}

type Modules = ReadonlyMap<string, CompiledModule>;

const METHODS = [REPLICA_METHODS, ...Object.values(APPLICATION_METHODS)].flat();
const PARAMETERS = ['module', 'exports', 'require', 'globalThis', 'global'];

/** `source` replaces the contents of `file`, as for a known mistake. */
export function loadIsolated<T = CreateReplica>(
  file: string,
  source: string = readFileSync(file, 'utf8'),
  exported = 'createNode',
): T {
  const modules = compileWithImports(resolve(file), source);
  const host: ModuleHost = {
    resolve: (importer, path) => modules.get(importer)!.imports.get(path),
    evaluate(name, module, require, globals) {
      modules.get(name)!.run.call(undefined, module, module.exports, require, globals, globals);
    },
  };
  const create = withPrivateModules(resolve(file), host, exported);
  const withMappedStacks: Factory = (setup) => {
    const created = Object(withSourceLines(modules, () => create(setup))) as Record<
      string,
      (...args: unknown[]) => unknown
    >;
    const methods = METHODS.filter((name) => typeof created[name] === 'function').map((name) => [
      name,
      (...args: unknown[]) => withSourceLines(modules, () => created[name]!(...args)),
    ]);
    return { ...Object.fromEntries(methods), [WRAPPED]: created };
  };
  return withMappedStacks as T;
}

function compileWithImports(entry: string, entrySource: string): Modules {
  const folder = dirname(dirname(entry)) + sep;
  const modules = new Map<string, CompiledModule>();
  const files = new Set([entry]);
  for (const file of files) {
    const source = file === entry ? entrySource : readFileSync(file, 'utf8');
    const module = compileModule(file, source, (path) => {
      const target = resolveImport(resolve(dirname(file), path));
      const isStepCode = path.startsWith('.') && target.startsWith(folder) && /\.[jt]s$/.test(target) && isFile(target);
      return isStepCode ? target : undefined;
    });
    modules.set(file, module);
    for (const target of module.imports.values()) files.add(target);
  }
  return modules;
}

let compiledCount = 0;

/** Compiles a module into a function, so that it can be evaluated more than once. */
export function compileModule(
  file: string,
  source: string,
  locate: (path: string) => string | undefined,
  options: TransformOptions = {},
): CompiledModule {
  const { code, map } = transformSync(source, {
    loader: file.endsWith('.json') ? 'json' : 'ts',
    format: 'cjs',
    target: 'es2023',
    banner: '"use strict";',
    ...options,
    define: {
      ...options.define,
      'import.meta': JSON.stringify({ dirname: dirname(file), filename: file, url: pathToFileURL(file).href }),
    },
    sourcemap: 'external',
    sourcesContent: false,
    sourcefile: file,
    logLevel: 'silent',
  });
  const imports = new Map<string, string>();
  for (const path of importedPaths(code)) {
    const target = locate(path);
    if (target !== undefined) imports.set(path, target);
  }
  const name = `isolated-module-${compiledCount++}`;
  let parsed: SourceMap | undefined;
  const sourceMap = (): SourceMap => (parsed ??= new SourceMap(JSON.parse(map)));
  return { name, source, run: compileFunction(code, PARAMETERS, { filename: name }), sourceMap, imports };
}

/** Rewrites a stack trace, so that it points at the TypeScript sources of these modules. */
export function mapStack(stack: string, modules: Modules, nameOf: (file: string) => string = isolatedUrl): string {
  return stack.replace(/(isolated-module-\d+):(\d+):(\d+)/g, (frame, name, line, column) => {
    const found = [...modules].find(([, module]) => module.name === name);
    if (found === undefined) return frame;
    const [file, { sourceMap }] = found;
    const entry = sourceMap().findEntry(Number(line) - 1, Number(column) - 1);
    if (!('originalLine' in entry)) return frame;
    return `${nameOf(file)}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  });
}

/** The query keeps Vitest from applying its own source map on top of ours. */
function isolatedUrl(file: string): string {
  return `${pathToFileURL(file).href}?isolated`;
}

function withSourceLines<T>(modules: Modules, call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (error instanceof Error) error.stack &&= mapStack(error.stack, modules);
    throw error;
  }
}
