// @ts-check
/** Compiles one file. The workshop's own files are cached. Step code is kept only in memory. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { entryFor, esbuild, readEntry, TARGET, writeEntry } from './cache.js';

const CACHED_FOLDERS = ['src', 'packages', 'test/support', 'slides'].map(
  (name) => new URL(`../../../${name}/`, import.meta.url).href,
);
const OPTIONS = /** @type {const} */ ({
  format: 'esm',
  target: TARGET,
  sourcemap: 'external',
  sourcesContent: false,
  logLevel: 'silent',
});

/**
 * The latest compilation of each file that is not cached on disk.
 * @type {Map<string, { source: string, compiled: string }>}
 */
const recent = new Map();

/** @param {string} url */
export function compile(url) {
  const file = fileURLToPath(url);
  const source = readFileSync(file, 'utf8');
  const isCached = !url.endsWith('?uncached') && CACHED_FOLDERS.some((folder) => url.startsWith(folder));
  const entry = isCached ? entryFor([JSON.stringify(OPTIONS), basename(file), source], 'js') : undefined;
  const latest = recent.get(file);
  const remembered = latest?.source === source ? latest.compiled : undefined;
  const cached = entry === undefined ? remembered : readEntry(entry);
  if (cached !== undefined) return cached;

  const loader = file.endsWith('.json') ? 'json' : 'ts';
  const { code, map } = esbuild().transformSync(source, { ...OPTIONS, loader, sourcefile: file });
  // A relative source keeps the entry valid when the folder is moved or copied.
  const relative = JSON.stringify({ ...JSON.parse(map), sources: [encodeURIComponent(basename(file))] });
  const encoded = Buffer.from(relative).toString('base64');
  const compiled = `${code}//# sourceMappingURL=data:application/json;base64,${encoded}\n`;
  if (entry === undefined) recent.set(file, { source, compiled });
  else writeEntry(entry, compiled);
  return compiled;
}
