// @ts-check
/** Compiles one file. The workshop's own files are cached. Step code is kept only in memory. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { entryFor, esbuild, readEntry, TARGET, writeEntry } from './cache.js';

const CACHED_FOLDERS = ['src', 'bench', 'test/support', 'slides', 'web'].map(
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
export async function compile(url) {
  const job = prepare(url);
  return job.cached ?? job.finish(await esbuild().transform(job.source, job.options));
}

/** @param {string} url */
export function compileSync(url) {
  const job = prepare(url);
  return job.cached ?? job.finish(esbuild().transformSync(job.source, job.options));
}

/** @param {string} url */
function prepare(url) {
  const file = fileURLToPath(url);
  const source = readFileSync(file, 'utf8');
  const isCached = !url.endsWith('?uncached') && CACHED_FOLDERS.some((folder) => url.startsWith(folder));
  const entry = isCached ? entryFor([JSON.stringify(OPTIONS), basename(file), source], 'js') : undefined;
  /** @type {import('esbuild').TransformOptions} */
  const options = { ...OPTIONS, loader: file.endsWith('.json') ? 'json' : 'ts', sourcefile: file };
  /** @param {{ code: string, map: string }} result */
  const finish = ({ code, map }) => {
    // A relative source keeps the entry valid when the folder is moved or copied.
    const relative = JSON.stringify({ ...JSON.parse(map), sources: [encodeURIComponent(basename(file))] });
    const encoded = Buffer.from(relative).toString('base64');
    const compiled = `${code}//# sourceMappingURL=data:application/json;base64,${encoded}\n`;
    if (entry === undefined) recent.set(file, { source, compiled });
    else writeEntry(entry, compiled);
    return compiled;
  };
  const latest = recent.get(file);
  const remembered = latest?.source === source ? latest.compiled : undefined;
  return { source, options, finish, cached: entry === undefined ? remembered : readEntry(entry) };
}
