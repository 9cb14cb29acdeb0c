// @ts-check
/**
 * A module hook for spare workers, which turn tsx off after preloading because it slows down every later import.
 * Node 20 cannot load TypeScript, so this compiles any file that a test imports and the worker did not preload.
 */
import { readFile } from 'node:fs/promises';

/** @type {import('node:module').LoadHook} */
export async function load(url, context, nextLoad) {
  if (!url.startsWith('file:') || !new URL(url).pathname.endsWith('.ts')) return nextLoad(url, context);
  const { transform } = await import('esbuild');
  const source = await readFile(new URL(url), 'utf8');
  const { code } = await transform(source, { loader: 'ts', format: 'esm', target: 'es2023', sourcefile: url });
  return { format: 'module', source: code, shortCircuit: true };
}
