import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, relative } from 'node:path';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { releaseOf } from '../../../src/platform/release.js';
import { recordAnimation } from './animation.ts';
import { copyDependencies, installedVersion } from './offline-install.ts';
import { ALLOWED_PACKAGE } from './step-files.ts';
import { libraryFiles, TEMPLATE_NAME, type LibraryPlan } from './library-files.ts';
import { NO_SETTINGS, type LearnerSettings } from './learner-settings.ts';
import { folderSource } from './folder-source.ts';

/** `no identity` means that git has no user name or email address to commit with. */
export type CommitResult = 'done' | 'no git' | 'no identity';

/** Git sets these for its hooks. They would redirect the commands below to that repository. */
const GIT_LOCATION_VARIABLES = /^GIT_(DIR|WORK_TREE|INDEX_FILE|OBJECT_DIRECTORY|COMMON_DIR|PREFIX)$/;

function git(folder: string, ...args: string[]): void {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !GIT_LOCATION_VARIABLES.test(name)));
  execFileSync('git', args, { cwd: folder, env, stdio: 'pipe' });
}

/** Commits what is staged. Returns false if git refuses. */
function commit(folder: string, message: string): boolean {
  try {
    // Signing could prompt for a passphrase, and global hooks are meant for other projects.
    git(folder, 'commit', '--quiet', '--no-gpg-sign', '--no-verify', '--message', message);
    return true;
  } catch {
    return false;
  }
}

/** Initializes a repository in `folder` if needed, and commits all its files. */
export function commitAll(folder: string): CommitResult {
  try {
    if (!existsSync(join(folder, '.git'))) git(folder, 'init', '--quiet');
    git(folder, 'add', '--all');
  } catch {
    return 'no git';
  }
  return commit(folder, 'Add the gossip library from the Rumor Has It workshop') ? 'done' : 'no identity';
}

class TargetError extends Refusal {}

/** Throws a {@link Refusal} unless `folder` is outside the workshop, and is new or empty apart from `.git`. */
export function validateTarget(root: string, folder: string): void {
  const relativePath = relative(root, folder);
  if (!relativePath.startsWith('..') && !isAbsolute(relativePath)) {
    throw new TargetError(`${folder} is inside the workshop; choose a folder outside it, such as ../${TEMPLATE_NAME}`);
  }
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (stats?.isDirectory() === false) throw new TargetError(`${folder} is a file; choose a new folder`);
  const [first] = entriesIn(folder);
  if (first !== undefined) throw new TargetError(`${folder} is not empty (it contains ${first}); choose a new folder`);
}

function entriesIn(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).filter((name) => name !== '.git') : [];
}

export interface ExportOptions extends Pick<LibraryPlan, 'own'> {
  /** The folder of the workshop. */
  readonly root: string;
  /** The new folder. */
  readonly folder: string;
  readonly hasApplications?: boolean;
  readonly settings?: LearnerSettings;
  /** Called if other programs delay the simulation. */
  readonly onBusy: () => void;
}

/** Writes the files of the new repository, and removes them if the export fails. */
export async function writeRepository(options: ExportOptions): Promise<void> {
  const { root, folder, own, hasApplications = false, settings = NO_SETTINGS, onBusy } = options;
  const isNew = !existsSync(folder);
  const cleanUp = (): void => {
    for (const name of entriesIn(folder)) removeFolder(join(folder, name));
    if (isNew) removeFolder(folder);
  };
  process.once('exit', cleanUp);
  try {
    const versions = { workshop: releaseOf(root), chalk: installedVersion(ALLOWED_PACKAGE) };
    const plan = { name: basename(folder), own, hasApplications, hasAnimation: true, settings, versions };
    for (const [name, bytes] of libraryFiles(folderSource(root), plan)) replaceFile(join(folder, name), bytes);
    await copyDependencies(folder);
    replaceFile(join(folder, 'run.svg'), await recordAnimation(join(folder, 'steps'), onBusy));
  } catch (error) {
    cleanUp();
    throw error;
  } finally {
    process.off('exit', cleanUp);
  }
}
