import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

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
