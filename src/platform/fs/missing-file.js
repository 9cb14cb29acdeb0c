// @ts-check
// Plain JavaScript: it is needed before TypeScript can be loaded, too.
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

/** Names a file of the workshop that is missing, and what to do. @param {string} root @param {string} file */
export function tellMissingFile(root, file) {
  return tellMisnamed(root, file) ?? `${nameIn(root, file)} is missing: restore it from a fresh download`;
}

/**
 * Says so if a missing file or its folder is there with another letter case or ending.
 * @param {string} root @param {string} file
 * @returns {string | undefined}
 */
export function tellMisnamed(root, file) {
  if (!file.startsWith(root) || existsSync(file)) return undefined;
  const folder = dirname(file);
  if (!existsSync(folder)) return tellMisnamed(root, folder);
  const wanted = plain(basename(file));
  const asText = wanted.replace(/\.\w+$/, '.txt');
  const instead = readdirSync(folder).find((name) => plain(name) === wanted || name.toLowerCase() === asText);
  return instead && `${nameIn(root, file)} is missing, but ${nameIn(root, join(folder, instead))} exists: rename it`;
}

/** A name without the ending that Notepad or TextEdit adds, and with one spelling of its own. @param {string} name */
function plain(name) {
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
