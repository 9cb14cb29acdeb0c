import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';

/** What learners clone, and the folder that they then have. */
export interface Repository {
  readonly address: string;
  readonly folder: string;
}

const UNKNOWN: Repository = { address: '(ask for the address)', folder: 'rumor-has-it' };
const ONLY_HERE = /^(localhost|127\.[\d.]+)(:|$)/;
/** A host that serves no pages, or a name from somebody's SSH settings: `work`, `github.com-work`. */
const ONLY_SSH = /^ssh\.|^[^.]+$|[-_][^.]*$/;

/** Where this copy was cloned from; undefined where it was not. */
export function originOf(root: string): string | undefined {
  // Git would also look in the folders above.
  if (!existsSync(join(root, '.git'))) return undefined;
  const asked = ['config', '--get', 'remote.origin.url'];
  const { status, stdout } = spawnSync('git', asked, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** What everybody can clone, without anybody's name and password. A folder of this machine is nothing for others. */
export function repositoryOf(origin: string | undefined): Repository {
  const web = (origin ?? '').replace(/^ssh:\/\/git@([^:/]+)(?::\d+)?\/|^git@([^:/]+)[:/]/, 'https://$1$2/');
  if (!/^https?:\/\//.test(web) || !URL.canParse(web)) return UNKNOWN;
  const { protocol, host, pathname } = new URL(web);
  if (ONLY_HERE.test(host) || (web !== origin && ONLY_SSH.test(host))) return UNKNOWN;
  const [, folder = UNKNOWN.folder] = /([^/]+?)(?:\.git)?\/*$/.exec(pathname) ?? [];
  return { address: `${protocol}//${host}${pathname}`, folder };
}

/** Would the setup slide show a placeholder where the clone address belongs? */
export function lacksCloneAddress(root: string): boolean {
  const opening = readIfThere(join(root, 'slides', 'content', 'opening.md')) ?? '';
  return opening.includes('{repository}') && repositoryOf(originOf(root)) === UNKNOWN;
}
