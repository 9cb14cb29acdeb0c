import { isAbsolute, relative } from 'node:path';
import { Refusal } from '../refusal.ts';
import { describeMisnamed } from './missing-file.js';
import { ROOT } from './root.ts';
import { slashed } from './slashed.ts';

/** The file system refused something. The message is one sentence: which file, and why. */
export class FileTrouble extends Refusal {}

const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied, or locked by another program',
  EBUSY: 'locked by another program',
  EDQUOT: 'disk quota exceeded',
  EEXIST: 'the path already exists',
  EFBIG: 'the file is too large for this disk',
  EIO: 'disk I/O error',
  EISDIR: 'it is a folder',
  ELOOP: 'too many levels of symbolic links',
  EMFILE: 'too many files are open',
  ENAMETOOLONG: 'the path is too long',
  ENFILE: 'too many files are open',
  ENOENT: 'no such file or folder',
  ENOSPC: 'the disk is full',
  ENOTDIR: 'part of the path is a file, not a folder',
  ENOTEMPTY: 'a non-empty folder is in the way',
  EPERM: 'permission denied, or locked by another program',
  EROFS: 'the disk is read-only',
};

/** What Node calls the ways to deal with files. Other things fail with the same codes: programs, ports. */
const OF_FILES = new Set([
  ...['access', 'chmod', 'close', 'copyfile', 'cp', 'fsync', 'ftruncate', 'link', 'lstat', 'mkdir', 'mkdtemp', 'open', 'opendir', 'read'],
  ...['readlink', 'realpath', 'rename', 'rm', 'rmdir', 'scandir', 'stat', 'symlink', 'unlink', 'utime', 'write'],
]);

const OF_OPEN_FILES = new Set(['EDQUOT', 'EFBIG', 'EISDIR', 'ENOSPC', 'EROFS']);

/** Node says of a folder that it is not there, when it made none because the disk can only be read. */
function isUnmade({ code, syscall }: NodeJS.ErrnoException): boolean {
  return code === 'ENOENT' && syscall === 'mkdir';
}

const SOLUTION = /^solutions\/\d\d-[^/]+\/[^/]+\.ts$/;

const UNMADE = 'cannot create a folder there';

/** A sentence in place of what the file system answered; undefined for any other error. `target`: the file that could not be written. */
export function fileTrouble(error: unknown, target?: string): FileTrouble | undefined {
  if (!(error instanceof Error)) return undefined;
  const { code, syscall, path } = error as NodeJS.ErrnoException;
  if (code === undefined || syscall === undefined || !OF_FILES.has(syscall)) return undefined;
  const reason = REASONS[code] ?? 'file system error';
  if (target !== undefined) return new FileTrouble(`${nameOf(target)} cannot be written: ${reason} (${code})`, { cause: code });
  const misnamed = code === 'ENOENT' && syscall === 'open' && path !== undefined && describeMisnamed(ROOT, path);
  if (misnamed) return new FileTrouble(misnamed);
  if (code === 'ENOENT' && path !== undefined && SOLUTION.test(nameOf(path))) {
    return new FileTrouble(`this command needs ${nameOf(path)}, which is missing: ask your instructor for it`);
  }
  if (path !== undefined) return new FileTrouble(`${nameOf(path)}: ${isUnmade(error) ? UNMADE : reason} (${code})`);
  // Node names no file once it is open. Ports and streams are written to as well, but fail for other reasons.
  return OF_OPEN_FILES.has(code) ? new FileTrouble(`a file cannot be ${syscall === 'read' ? 'read' : 'written'}: ${reason} (${code})`) : undefined;
}

/** A file of the repository by its short name, another one by its path. */
export function nameOf(path: string): string {
  const name = relative(ROOT, path);
  return name === '' || name.startsWith('..') || isAbsolute(name) ? path : slashed(name);
}
