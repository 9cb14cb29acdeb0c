/**
 * The test runners evaluate step code as functions, with CommonJS variables and without checking its imports. `play`,
 * a cluster and the exported library load it as ES modules. This finds what only the former accept.
 */
import { memoize } from '../../platform/text/memoize.ts';
import { withoutComments } from '../content/without-comments.ts';
import { importCandidates, normalize } from './import-candidates.ts';
import { exportedNames, findImports } from './imports.ts';

/** Called only for a file whose text suggests a problem. */
export interface ModuleCompiler {
  /** Removes types, and imports that are used only as types. Undefined if the source does not compile. */
  toJavaScript(source: string): string | undefined;
  /** Whether the JavaScript refers to this variable without declaring it. */
  usesGlobal(code: string, name: string): boolean;
  /** The names that one of the platform's own modules exports, if this is one. */
  builtInExports?(specifier: string): readonly string[] | undefined;
}

export interface ModuleProblem {
  readonly message: string;
  /** The file's name starts with `steps/`. */
  readonly place: { readonly file: string; readonly line: number };
}

type Read = (name: string) => string | undefined;

const COMMONJS_ADVICE = {
  require: "Import at the top of the file instead: `import { name } from './file.ts';`",
  module: 'Put `export` in front of the declaration instead.',
  exports: 'Put `export` in front of the declaration instead.',
  __dirname: 'A node does no I/O, so remove it.',
  __filename: 'A node does no I/O, so remove it.',
};
const COMMONJS_NAMES = new RegExp(`\\b(${Object.keys(COMMONJS_ADVICE).join('|')})\\b`);

/** A save changes one of the files that a step loads. The others are not scanned again. */
const CACHED_FILES = 32;
const importsOf = memoize((source: string) => findImports(source).filter((each) => !each.isTypeOnly), CACHED_FILES);
const exportsOf = memoize(exportedNames, CACHED_FILES);

/** Checks `entry`, such as `steps/02-push/push.ts`, and the files in `steps/` that it loads. */
export function findModuleProblem(entry: string, read: Read, compiler: ModuleCompiler): ModuleProblem | undefined {
  const files = new Map([[entry, read(entry) ?? '']]);
  const sourceOf = (importer: string, specifier = ''): string | undefined => {
    if (!specifier.startsWith('.')) return undefined;
    for (const name of importCandidates(normalize(`${importer}/../${specifier}`))) {
      const source = /\.[jt]s$/.test(name) ? (files.get(name) ?? read(name)) : undefined;
      if (source === undefined) continue;
      if (name.startsWith('steps/')) files.set(name, source);
      return source;
    }
    return undefined;
  };
  for (const [file, source] of files) {
    const resolve = (specifier?: string): string | undefined => sourceOf(file, specifier);
    const found = findCommonJs(source, compiler) ?? findMissingExport(source, resolve, compiler);
    if (found !== undefined) return { message: found.message, place: { file, line: found.line } };
  }
  return undefined;
}

interface Found {
  readonly message: string;
  readonly line: number;
}

function findCommonJs(source: string, compiler: ModuleCompiler): Found | undefined {
  if (!COMMONJS_NAMES.test(source)) return undefined;
  const code = withoutComments(source);
  for (const [name, advice] of Object.entries(COMMONJS_ADVICE)) {
    const at = code.search(new RegExp(`(?<![\\w$]|[^.]\\.)${name}\\b`));
    if (at === -1 || !compiler.usesGlobal(compiler.toJavaScript(source) ?? '', name)) continue;
    const problem = `\`${name}\` does not exist in an ES module, so this step could not be played or exported.`;
    return { message: `${problem}\n${advice}`, line: code.slice(0, at).split('\n').length };
  }
  return undefined;
}

function findMissingExport(
  source: string,
  resolve: (specifier?: string) => string | undefined,
  compiler: ModuleCompiler,
): Found | undefined {
  const asJavaScript = (text: string): string => compiler.toJavaScript(text) ?? text;
  const lacks = (target: string, name: string): boolean => exportsOf(target)?.includes(name) === false;
  for (const { specifier = '', bindings, line } of importsOf(source)) {
    const target = resolve(specifier);
    const isMissing = (name: string): boolean =>
      target === undefined
        ? compiler.builtInExports?.(specifier)?.includes(name) === false
        : lacks(target, name) && lacks(asJavaScript(target), name);
    for (const { imported, isType } of bindings) {
      if (isType || imported === '*' || !isMissing(imported)) continue;
      const isKept = importsOf(asJavaScript(source)).some(
        (each) => each.specifier === specifier && each.bindings.some((binding) => binding.imported === imported),
      );
      if (!isKept) continue;
      const advice = `Correct the name, or write \`type ${imported}\` if it is a type.`;
      return { message: `${specifier} does not export \`${imported}\` at run time.\n${advice}`, line };
    }
  }
  return undefined;
}
