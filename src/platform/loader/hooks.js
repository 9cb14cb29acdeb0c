// @ts-check
/** Module hooks that load TypeScript, and resolve a learner's imports the way Vite does for the tests. */
import { existsSync, statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { compile } from './compile.js';
import { noteSharedImport } from './shared-imports.js';

const COMPILED = /\.(m?ts|json)$/;
/** Ends the URL of step code that a warm process loads anew. The files that it imports are loaded anew with it. */
const RELOAD = /\?load=\d+$/;
const SOURCE_FOLDER = new URL('../../', import.meta.url).href;

/** @param {string | undefined} url */
function isProjectFile(url) {
  return url !== undefined && url.startsWith('file:') && !url.includes('/node_modules/');
}

/**
 * Editors omit an import's extension, or write `.js` for a TypeScript file.
 * @param {string} specifier
 * @param {string | undefined} parent
 */
function complete(specifier, parent) {
  if (!specifier.startsWith('.') || specifier.endsWith('.ts') || !isProjectFile(parent)) return specifier;
  const typescript = `${specifier.replace(/\.js$/, '')}.ts`;
  const candidates = [
    typescript,
    specifier,
    ...['.js', '.json', '/index.ts', '/index.js'].map((end) => specifier + end),
  ];
  return candidates.find((each) => statSync(new URL(each, parent), { throwIfNoEntry: false })?.isFile()) ?? specifier;
}

/** @param {string} url */
function needsCompiling(url) {
  return isProjectFile(url) && COMPILED.test(new URL(url).pathname);
}

/** @type {import('node:module').ResolveHookSync} */
export function resolve(specifier, context, nextResolve) {
  // Vitest imports external modules by path, which Node reads as a URL, where a percent sign starts an escape.
  const isPath = specifier.startsWith('/') && specifier.includes('%') && existsSync(specifier);
  if (isPath) return nextResolve(pathToFileURL(specifier).href);
  const resolved = nextResolve(complete(specifier, context.parentURL));
  const query = RELOAD.exec(context.parentURL ?? '')?.[0];
  if (query === undefined) return resolved;
  if (canReload(resolved)) return { ...resolved, url: resolved.url + query };
  noteSharedImport();
  return resolved;
}

/**
 * The workshop's own modules, packages and CommonJS files are evaluated only once in a process.
 * @param {{ url: string, format?: string | null | undefined }} resolved
 */
function canReload({ url, format }) {
  const isModule = needsCompiling(url) || (isProjectFile(url) && format === 'module');
  return isModule && !url.startsWith(SOURCE_FOLDER) && !url.includes('?');
}

/**
 * The hooks also see `require`, which reads JSON by itself.
 * @type {import('node:module').LoadHookSync}
 */
export function load(url, context, nextLoad) {
  if (!needsCompiling(url) || ![...context.conditions].includes('import')) return nextLoad(url);
  return { format: 'module', source: compile(url), shortCircuit: true };
}
