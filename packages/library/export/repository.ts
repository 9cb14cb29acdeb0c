import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, relative } from 'node:path';
import { filesIn, readText } from '../../../src/course/content/material.ts';
import { APPLICATIONS_STEP, STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { releaseOf } from '../../../src/platform/release.js';
import type { Finding } from '../../../src/learner/model/findings.ts';
import { withFindings } from './readme-findings.ts';
import { recordAnimation } from './readme-results.ts';
import { addDependency } from './offline-install.ts';
import { packagesFor, stepFiles } from './step-files.ts';
import { conflictIn, hasConflict } from '../../../src/course/source/conflict-markers.ts';
import { listText } from '../../../src/platform/text/list.ts';

/** `no identity` means that git has no user name or email address to commit with. */
export type CommitResult = 'done' | 'no git' | 'no identity';

/** Git sets these for its hooks. They would redirect the commands below to that repository. */
const GIT_LOCATION_VARIABLES = /^GIT_(DIR|WORK_TREE|INDEX_FILE|OBJECT_DIRECTORY|COMMON_DIR|PREFIX)$/;

function git(folder: string, ...args: string[]): void {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !GIT_LOCATION_VARIABLES.test(name)));
  execFileSync('git', args, { cwd: folder, env, stdio: 'pipe' });
}

/** Commits the named files, or else everything that is staged. Returns false if git refuses. */
export function commit(folder: string, message: string, ...files: string[]): boolean {
  try {
    // Signing could prompt for a passphrase, and global hooks are meant for other projects.
    git(folder, 'commit', '--quiet', '--no-gpg-sign', '--no-verify', '--message', message, '--', ...files);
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

/** The library code around the steps. It also runs in place. */
const TEMPLATE_FOLDER = 'packages/library/template';
/** The codec and the socket, which the library shares with the workshop's own clusters. */
const DATAGRAM_FOLDER = 'src/datagram';
/** The placeholder for the package name in the template. */
const TEMPLATE_NAME = 'my-gossip';
const APPLICATION_FILES = ['applications.ts', 'likes.ts'];
const WITHOUT_APPLICATIONS =
  '**This export has no step 10.** For the demo below, write its counter in the workshop, and export again.\n\n';
/** npm omits these files from a package, so they are generated. */
const DOTFILES = { '.gitignore': 'node_modules/\ndist/\n.env\n', '.npmrc': 'update-notifier=false\n' };

class TargetError extends Refusal {}
class MergeConflictError extends Refusal {}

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

export interface ExportOptions {
  /** The folder of the workshop. */
  readonly root: string;
  /** The new folder. */
  readonly folder: string;
  /** The numbers of the steps to export as the learner wrote them. */
  readonly own: ReadonlySet<number>;
  /** Whether to add step 10 and its demo. */
  readonly hasApplications?: boolean;
  /** What the learner has decided, for the README. */
  readonly findings?: readonly Finding[];
  /** Called if other programs delay the simulation. */
  readonly onBusy: () => void;
}

/** Writes the files of the new repository, and removes them if the export fails. */
export async function writeRepository(options: ExportOptions): Promise<void> {
  const { root, folder, own, hasApplications = false, findings = [], onBusy } = options;
  const steps = hasApplications ? [...STEPS, APPLICATIONS_STEP] : STEPS;
  const isNew = !existsSync(folder);
  const write = (name: string, content: string | Uint8Array): void => replaceFile(join(folder, name), content);
  const template = (name: string): string =>
    adaptTemplate(readTemplate(root, `${TEMPLATE_FOLDER}/${name}`), packageName(folder));
  const cleanUp = (): void => {
    for (const name of entriesIn(folder)) removeFolder(join(folder, name));
    if (isNew) removeFolder(folder);
  };
  process.once('exit', cleanUp);
  try {
    const files = stepFiles(root, own, steps);
    const packages = packagesFor(files);
    for (const [name, content] of files) write(name, content);
    const shared = filesIn(root, DATAGRAM_FOLDER).map((name) => `${DATAGRAM_FOLDER}/${name}`);
    for (const name of ['LICENSE', 'src/gossip/types.ts', ...shared]) write(name, readText(root, name));
    for (const name of filesIn(root, TEMPLATE_FOLDER)) {
      if (hasApplications || !APPLICATION_FILES.includes(name)) write(name, template(name));
    }
    for (const [name, text] of Object.entries(DOTFILES)) write(name, text);
    for (const name of packages) await addDependency(folder, name);
    write('run.svg', await recordAnimation(join(folder, 'steps'), onBusy));
    write(
      'README.md',
      withFindings(template('README.md'), findings)
        .replace(' and no runtime dependency', (claim) => (packages.length > 0 ? '' : claim))
        .replace('{{release}}', releaseOf(root))
        .replace('{{whose}}', attribution(own, steps))
        .replace('{{applications}}', hasApplications ? '' : WITHOUT_APPLICATIONS),
    );
  } catch (error) {
    cleanUp();
    throw error;
  } finally {
    process.off('exit', cleanUp);
  }
}

function readTemplate(root: string, name: string): string {
  const text = readText(root, name);
  if (hasConflict(text)) throw new MergeConflictError(`${name} ${conflictIn(text)}`);
  return text;
}

/** Sets the package name, and adjusts relative paths: the template moves up to the root of the repository. */
function adaptTemplate(text: string, name: string): string {
  return text.replaceAll(/(['"])\.\.\/\.\.\/\.\.(?=['"/])/g, '$1.').replaceAll(TEMPLATE_NAME, name);
}

/** Turns the folder name into a valid npm package name. */
function packageName(folder: string): string {
  const name = basename(folder).normalize('NFKD').toLowerCase();
  return (
    name
      .replace(/\p{M}+/gu, '')
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 100) || TEMPLATE_NAME
  );
}

/** Says who wrote the steps. */
function attribution(own: ReadonlySet<number>, steps: readonly Step[]): string {
  if (STEPS.every(({ number }) => !own.has(number))) {
    const applications = own.size > 0 ? `I wrote the applications in \`${APPLICATIONS_STEP.folder}\`. ` : '';
    return `The protocol in \`steps/\` is the reference solution of the *Rumor Has It* workshop. ${applications}`;
  }
  const claim = 'I wrote the protocol in `steps/` during the *Rumor Has It* workshop. ';
  const others = steps.filter(({ number }) => !own.has(number)).map(({ folder }) => `\`${folder}\``);
  if (others.length === 0) return claim;
  return `${claim}The code in ${listText(others)} comes from the workshop. `;
}
