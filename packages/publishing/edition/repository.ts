import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { readRemotes } from '../../../src/platform/process/git.js';
import { readCourse } from '../../../src/course/files/course-file.ts';

/** The URL that learners clone, and the folder that cloning creates. */
export interface Repository {
  readonly address: string;
  readonly folder: string;
}

export const UNKNOWN: Repository = { address: '(ask for the address)', folder: 'rumor-has-it' };
const LOOPBACK_HOST = /^(localhost|127\.[\d.]+)(:|$)/;
/** A host that does not serve HTTPS, or an alias from an SSH config, such as `work` or `github.com-work`. */
const SSH_ONLY_HOST = /^ssh\.|^[^.]+$|[-_][^.]*$/;

/** The URL of the `origin` remote, or undefined if this copy is not a clone. */
export function originOf(root: string): string | undefined {
  // Git would otherwise search the parent folders.
  if (!existsSync(join(root, '.git'))) return undefined;
  const args = ['config', '--get', 'remote.origin.url'];
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/**
 * Converts a remote to a clone URL without credentials. Learners cannot use a local remote, so it gets a placeholder.
 */
export function repositoryOf(origin: string | undefined): Repository {
  const webUrl = (origin ?? '').replace(/^ssh:\/\/git@([^:/]+)(?::\d+)?\/|^git@([^:/]+)[:/]/, 'https://$1$2/');
  if (!/^https?:\/\//.test(webUrl) || !URL.canParse(webUrl)) return UNKNOWN;
  const { protocol, host, pathname } = new URL(webUrl);
  if (LOOPBACK_HOST.test(host) || (webUrl !== origin && SSH_ONLY_HOST.test(host))) return UNKNOWN;
  const [, folder = UNKNOWN.folder] = /([^/]+?)(?:\.git)?\/*$/.exec(pathname) ?? [];
  return { address: `${protocol}//${host}${pathname}`, folder };
}

/**
 * Where students fetch the edition in `folder` from, without credentials. Undefined if it has no remote, or a malformed
 * one. A remote named `course` is taken as it is; otherwise SSH becomes HTTPS, as on the slides, because students may
 * have no key.
 */
export function addressOf(folder: string): string | undefined {
  // Git would otherwise find the instructor's own repository above the folder.
  if (!existsSync(join(folder, '.git'))) return undefined;
  const remotes = readRemotes(folder);
  const address = remotes.get('course') ?? remotes.get('origin') ?? [...remotes.values()][0];
  if (address === undefined) return undefined;
  if (!/^[^/\\]{2,}:/.test(address)) return slashed(resolve(folder, address));
  // An unescaped slash in a password hides where the credentials end, so they were not removed.
  if (address.replace(/^([\w+]*ssh:\/\/)?[^/:@]+@/, '').includes('@')) return undefined;
  const web = repositoryOf(address).address;
  if (!remotes.has('course') && URL.canParse(web)) return web;
  // Hosting services share the SSH user git. Any other user is the instructor's own login.
  return address.replace(/^([\w+]+:\/\/)?(?!git@)[^/:@]+@/, '$1');
}

/** What the slides tell learners to clone. A course's own repository has every solution, so it is never named. */
export function cloneAddress(root: string): Repository {
  const course = readCourse(root);
  return repositoryOf(course === undefined ? originOf(root) : addressOf(course.folder));
}
