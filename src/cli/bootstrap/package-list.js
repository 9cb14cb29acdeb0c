// @ts-check
// Finds the workshop's optional packages. Plain JavaScript, because it decides which TypeScript is loaded.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describeMissingFile } from '../../platform/fs/missing-file.js';

export const PACKAGE_LIST = 'packages/list.json';

/**
 * @typedef {object} ListedPackage
 * @property {string} name
 * @property {readonly string[]} needs the packages whose entry files it may import
 * @property {string} index the path of the file that says what it adds to the workshop
 * @property {boolean} isPresent
 */

/**
 * @param {string} root
 * @returns {ListedPackage[]}
 */
export function listedPackages(root) {
  const file = join(root, PACKAGE_LIST);
  if (!existsSync(file)) return [];
  /** @type {Record<string, { needs?: string[] }>} */
  const list = JSON.parse(new TextDecoder().decode(readFileSync(file)).trim() || '{}');
  return Object.entries(list).map(([name, { needs = [] }]) => {
    const index = join(root, 'packages', name, 'index.ts');
    return { name, needs, index, isPresent: existsSync(index) };
  });
}

/** The index files of the packages that this copy has, in the list's order. @param {string} root */
export function packageIndexes(root) {
  return listedPackages(root)
    .filter(({ isPresent }) => isPresent)
    .map(({ index }) => index);
}

/**
 * @param {string} root
 * @returns {Promise<import('../command.ts').Package[]>}
 */
export function importPackages(root) {
  return Promise.all(packageIndexes(root).map(async (index) => (await import(pathToFileURL(index).href)).default));
}

/** Returns an error message if a package is present that cannot work. @param {string} root */
export function findPackageProblem(root) {
  const listed = listedPackages(root);
  if (listed.length === 0 && globSync('packages/*/index.ts', { cwd: root }).length > 0) {
    return `${describeMissingFile(root, join(root, PACKAGE_LIST))}.`;
  }
  const present = listed.filter(({ isPresent }) => isPresent);
  const missing = present.flatMap(({ needs }) => needs).find((need) => !present.some(({ name }) => name === need));
  if (missing === undefined) return undefined;
  const unusable = [missing];
  // A package needs only those above it in the list.
  for (const { name, needs } of present) if (needs.some((need) => unusable.includes(need))) unusable.push(name);
  const folders = new Intl.ListFormat('en').format(unusable.slice(1).map((name) => `packages/${name}`));
  return `packages/${missing} is missing, and other packages need it. Restore it, or also delete ${folders}.`;
}
