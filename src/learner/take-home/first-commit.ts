import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** What became of it: `nameless` is a git that does not know whose commit it would be. */
export type Committed = 'done' | 'no git' | 'nameless';

/** A git that started us, for a hook say, has set these, and they lead to its own repository. */
const LEADS_AWAY = /^GIT_(DIR|WORK_TREE|INDEX_FILE|OBJECT_DIRECTORY|COMMON_DIR|PREFIX)$/;

/** Makes a repository of `folder`, unless it is one, with all its files in a first commit. */
export function commitAll(folder: string): Committed {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !LEADS_AWAY.test(name)));
  const git = (...args: string[]): void => void execFileSync('git', args, { cwd: folder, env, stdio: 'pipe' });
  try {
    if (!existsSync(join(folder, '.git'))) git('init', '--quiet');
    git('add', '--all');
  } catch {
    return 'no git';
  }
  try {
    // Nobody is there to type the password of a key, and hooks of other repositories have no say here.
    git('commit', '--quiet', '--no-gpg-sign', '--no-verify', '--message', 'Add the gossip library from the Rumor Has It workshop');
    return 'done';
  } catch {
    return 'nameless';
  }
}
