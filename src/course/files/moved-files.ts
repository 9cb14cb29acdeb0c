/** Where the files of 0.7.0 are now, so that an instructor's edits and exclusions follow them. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';

/** Each line has the former and the current path of a file or folder. A later line overrides an earlier one. */
const MOVED_FILES = 'generated/moved-files.txt';

function readMoves(root: string): [from: string, to: string][] {
  const lines = (readIfThere(join(root, MOVED_FILES)) ?? '').matchAll(/^(\S+) (\S+)/gm);
  return [...lines].map(([, from = '', to = '']) => [from, to]);
}

/** The path that a file or folder has in `root`. It stays the same unless the file has moved. */
export function currentPath(root: string, path: string): string {
  const move = readMoves(root).findLast(([from]) => `${path}/`.startsWith(`${from}/`));
  const moved = move === undefined ? path : move[1] + path.slice(move[0].length);
  return existsSync(join(root, moved)) ? moved : path;
}

/** Every place in `root` that has what was at or below `path`. */
export function currentPaths(root: string, path: string): string[] {
  const parts = readMoves(root).flatMap(([from]) => (from.startsWith(`${path}/`) ? [from] : []));
  const all = new Set([path, ...[path, ...parts].map((each) => currentPath(root, each))]);
  const present = [...all].filter((each) => existsSync(join(root, each)));
  return present.length > 0 ? present : [path];
}
