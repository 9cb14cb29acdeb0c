// @ts-check
/** A cache of compiled code. Entries are named by a hash of their sources, so they are never out of date. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire, enableCompileCache } from 'node:module';
import { join } from 'node:path';

const require = createRequire(import.meta.url);
const PACKAGES =
  require.resolve.paths('esbuild')?.find((folder) => existsSync(join(folder, 'esbuild'))) ?? 'node_modules';
/** In node_modules, so that reinstalling clears it, and a bundle in it finds the packages. */
const FOLDER = join(PACKAGES, '.cache', 'rumor-has-it');
/** A power cut can leave an entry empty or cut short. */
const END = '\n// end\n';

export const TARGET = `node${process.versions.node}`;

/**
 * Loading esbuild takes time, and a process whose code is cached does not need it.
 * @returns {typeof import('esbuild')}
 */
export function esbuild() {
  return require('esbuild');
}

/** Also keeps V8's bytecode for whatever this process loads from now on, so it must never load step code. */
export function cacheBytecode() {
  enableCompileCache(join(FOLDER, 'bytecode'));
}

/**
 * The path of the entry for these sources.
 * @param {readonly string[]} sources
 * @param {string} extension
 */
export function entryFor(sources, extension) {
  const hash = createHash('sha256');
  for (const source of sources) hash.update(`\0${source}`);
  return join(FOLDER, `${hash.digest('hex').slice(0, 32)}.${extension}`);
}

/** @param {string} entry */
export function readEntry(entry) {
  try {
    const text = readFileSync(entry, 'utf8');
    return text.endsWith(END) ? text.slice(0, -END.length) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns false if the cache cannot be written. Loading is then only slower.
 * @param {string} entry
 * @param {string} text
 */
export function writeEntry(entry, text) {
  try {
    mkdirSync(FOLDER, { recursive: true });
    // Other processes must never see half an entry.
    writeFileSync(`${entry}.${process.pid}`, text + END);
    renameSync(`${entry}.${process.pid}`, entry);
    return true;
  } catch {
    return false;
  }
}
