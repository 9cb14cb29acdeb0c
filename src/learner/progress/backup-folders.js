// @ts-check
// The layout of backups. Plain JavaScript, because `update` backs up even if a conflict keeps TypeScript from loading.
import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const BACKUPS = '.workshop/backups';
/** Written last, so a folder without it is incomplete. */
export const ABOUT = 'about.json';

/**
 * The backups' names, oldest first.
 * @param {string} root
 */
export function backupNames(root) {
  if (statSync(join(root, BACKUPS), { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  const names = readdirSync(join(root, BACKUPS)).filter((name) => !name.startsWith('.'));
  return names.sort((a, b) => numberOf(a) - numberOf(b) || (a < b ? -1 : 1));
}

/**
 * Backups from early releases have no number, and count as 0.
 * @param {string} name
 */
export function numberOf(name) {
  return Number(/^(\d+)_/.exec(name)?.[1] ?? 0);
}

/**
 * @param {string} root
 * @param {Date} now
 */
export function nextFolder(root, now) {
  const time = now.toISOString().replace('T', '_').replaceAll(':', '-').replace('Z', '');
  const number = Math.max(0, ...backupNames(root).map(numberOf)) + 1;
  return `${BACKUPS}/${String(number).padStart(4, '0')}_${time}`;
}

/**
 * A backup mirrors `steps/`, and has one more folder for all other files.
 * @param {string} file relative to the root
 */
export function pathInBackup(file) {
  return file.startsWith('steps/') ? file.slice('steps/'.length) : `outside-steps/${file}`;
}

/**
 * @param {string} root
 * @param {string} name
 * @returns {Record<string, unknown>}
 */
export function readAbout(root, name) {
  try {
    return { ...JSON.parse(readFileSync(join(root, BACKUPS, name, ABOUT), 'utf8')) };
  } catch {
    return {};
  }
}

/**
 * Backs up these contents, unless `undo` can already reach an identical backup. Returns the backup's name.
 * @param {string} root
 * @param {ReadonlyMap<string, Buffer>} files by path, relative to the root
 * @param {string} why
 */
export function backUpContents(root, files, why) {
  if (files.size === 0) return undefined;
  const hash = createHash('sha256');
  for (const [file, bytes] of files) hash.update(`${file}\0${bytes.length}\0`).update(bytes);
  const checksum = hash.digest('hex');
  const names = backupNames(root);
  const same = names.findLast((name) => readAbout(root, name).checksum === checksum);
  if (same !== undefined && !names.some((name) => readAbout(root, name).undid === same)) return same;
  const folder = nextFolder(root, new Date());
  for (const [file, bytes] of files) {
    const copy = join(root, folder, pathInBackup(file));
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, bytes, { flush: true });
  }
  const about = JSON.stringify({ why, files: [...files.keys()], checksum }, null, 2);
  writeFileSync(join(root, folder, ABOUT), `${about}\n`, { flush: true });
  return folder.slice(BACKUPS.length + 1);
}

/**
 * Backs up those of these files in `steps/` that exist, before an update replaces or removes them. Returns a sentence
 * that names them, if there are any.
 * @param {string} root
 * @param {Iterable<string>} files relative to the root
 */
export function backUpReplaced(root, files) {
  const names = [...files].filter((name) => name.startsWith('steps/') && isRegularFile(join(root, name)));
  const backup = backUpContents(root, new Map(names.map((name) => [name, readFileSync(join(root, name))])), 'update');
  if (backup === undefined) return [];
  const pronoun = names.length === 1 ? 'it' : 'them';
  return [`Backed up ${names.join(', ')} first. To restore ${pronoun}, run node rumor undo ${backup}`];
}

/** @param {string} path */
export function isRegularFile(path) {
  try {
    return lstatSync(path).isFile();
  } catch {
    return false;
  }
}
