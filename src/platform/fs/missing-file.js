// @ts-check
// Plain JavaScript: it is needed before TypeScript can be loaded, too.
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

/** Names a file of the workshop that is missing, and what to do. @param {string} root @param {string} file */
export function describeMissingFile(root, file) {
  return describeMisnamed(root, file) ?? `${nameIn(root, file)} is missing: restore it from a fresh download`;
}

/**
 * Returns a message if a missing file or its folder exists with different case or extension.
 * @param {string} root
 * @param {string} file
 * @returns {string | undefined}
 */
export function describeMisnamed(root, file) {
  if (!file.startsWith(root) || existsSync(file)) return undefined;
  const folder = dirname(file);
  if (!existsSync(folder)) return describeMisnamed(root, folder);
  const wanted = normalizeName(basename(file));
  const asText = wanted.replace(/\.\w+$/, '.txt');
  const instead = readdirSync(folder).find((name) => normalizeName(name) === wanted || name.toLowerCase() === asText);
  return instead && `${nameIn(root, file)} is missing, but ${nameIn(root, join(folder, instead))} exists: rename it`;
}

/** Drops the extension that Notepad or TextEdit adds, and unifies equivalent extensions. @param {string} name */
function normalizeName(name) {
  return name
    .toLowerCase()
    .replace(/\.(txt|rtf)$/, '')
    .replace(/\.htm$/, '.html')
    .replace(/\.[mc]?[jt]sx?$/, '.ts');
}

/** @param {string} root @param {string} file */
function nameIn(root, file) {
  return relative(root, file).replaceAll('\\', '/');
}
