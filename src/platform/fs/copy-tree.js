// @ts-check
// Plain JavaScript: it is needed before TypeScript can be loaded, too.
// On Windows, cpSync of some releases of Node 22 and 24 copies nothing or crashes if a path is not ASCII.
import { copyFileSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * Copies a file or folder, following symlinks and preserving execute permissions.
 * @param {string} from
 * @param {string} to
 * @param {(from: string, to: string) => boolean} isWanted
 */
export function copyTree(from, to, isWanted = () => true) {
  if (!isWanted(from, to)) return;
  const isFolder = statSync(from).isDirectory();
  mkdirSync(isFolder ? to : dirname(to), { recursive: true });
  if (!isFolder) return copyFileSync(from, to);
  for (const name of readdirSync(from)) copyTree(join(from, name), join(to, name), isWanted);
}
