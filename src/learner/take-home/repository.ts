import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, isAbsolute, join, relative } from 'node:path';
import { filesIn, readText } from '../../course/content/material.ts';
import { STEPS } from '../../course/content/steps.ts';
import { removeFolder } from '../../platform/fs/remove.js';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { Refusal } from '../../platform/refusal.ts';
import { portray, type Waiting } from './readme-results.ts';
import { stepFiles } from './step-files.ts';
import { conflictIn, hasConflict } from '../../course/source/conflict-markers.ts';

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
    git(
      'commit',
      '--quiet',
      '--no-gpg-sign',
      '--no-verify',
      '--message',
      'Add the gossip library from the Rumor Has It workshop',
    );
    return 'done';
  } catch {
    return 'nameless';
  }
}

/** What stands around the steps in the new repository. It works in this folder, too. */
const GIVEN = 'take-home';
/** The name of the new repository in those files. */
const MODEL = 'my-gossip';
/** npm packs no files with these names, so they are no files here. */
const HIDDEN = { '.gitignore': 'node_modules/\ndist/\n.env\n', '.npmrc': 'update-notifier=false\n' };

class PlaceError extends Refusal {}
class TornError extends Refusal {}

/** Throws a {@link Refusal} where no repository can be made in `folder`. An empty one of git may be there. */
export function refusePlace(root: string, folder: string): void {
  const way = relative(root, folder);
  if (!way.startsWith('..') && !isAbsolute(way)) {
    throw new PlaceError(`${folder} is inside the workshop; choose a folder outside it, such as ../${MODEL}`);
  }
  const there = statSync(folder, { throwIfNoEntry: false });
  if (there?.isDirectory() === false) throw new PlaceError(`${folder} is a file; choose a new folder`);
  const [first] = written(folder);
  if (first !== undefined) throw new PlaceError(`${folder} is not empty (it contains ${first}); choose a new folder`);
}

function written(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).filter((name) => name !== '.git') : [];
}

export interface Wanted extends Waiting {
  /** The folder of the workshop. */
  readonly root: string;
  /** The new folder. */
  readonly folder: string;
  /** The numbers of the steps that are taken as the learner wrote them. */
  readonly own: ReadonlySet<number>;
  /** How many runs each figure in the README is the mean of. */
  readonly trials: number;
}

/** Writes the files of the new repository. If it cannot be finished, nothing of it is left. */
export async function writeRepository({ root, folder, own, trials, ...waiting }: Wanted): Promise<void> {
  const isNew = !existsSync(folder);
  const write = (name: string, content: string | Uint8Array): void => replaceFile(join(folder, name), content);
  const given = (name: string): string => atTheTop(readGiven(root, `${GIVEN}/${name}`), packageName(folder));
  const cleanUp = (): void => {
    for (const name of written(folder)) removeFolder(join(folder, name));
    if (isNew) removeFolder(folder);
  };
  process.once('exit', cleanUp);
  try {
    for (const [name, content] of stepFiles(root, own)) write(name, content);
    for (const name of ['LICENSE', 'src/gossip/types.ts']) write(name, readText(root, name));
    for (const name of filesIn(root, GIVEN)) write(name, given(name));
    for (const [name, text] of Object.entries(HIDDEN)) write(name, text);
    const { picture, figures } = await portray(join(folder, 'steps'), trials, waiting);
    write('run.svg', picture);
    write(
      'README.md',
      given('README.md')
        .replace('{{whose}}', whose(own))
        .replace('{{figures}}', () => figures),
    );
  } catch (error) {
    cleanUp();
    throw error;
  } finally {
    process.off('exit', cleanUp);
  }
}

function readGiven(root: string, name: string): string {
  const text = readText(root, name);
  if (hasConflict(text)) throw new TornError(`${name} ${conflictIn(text)}`);
  return text;
}

/** In the workshop, these files are one folder below `steps` and `src`; there they are beside them. */
function atTheTop(text: string, name: string): string {
  return text.replaceAll(/(['"])\.\.(?=['"/])/g, '$1.').replaceAll(MODEL, name);
}

/** The name of the folder, as far as npm takes it for a package. */
function packageName(folder: string): string {
  const name = basename(folder).normalize('NFKD').toLowerCase();
  return (
    name
      .replace(/\p{M}+/gu, '')
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 100) || MODEL
  );
}

/** Says who wrote the steps. */
function whose(own: ReadonlySet<number>): string {
  if (own.size === 0) return 'The protocol in `steps/` is the reference solution of the *Rumor Has It* workshop. ';
  const claim = 'I wrote the protocol in `steps/` during the *Rumor Has It* workshop. ';
  const others = STEPS.filter(({ number }) => !own.has(number)).map(({ folder }) => `\`${folder}\``);
  if (others.length === 0) return claim;
  return `${claim}The code in ${new Intl.ListFormat('en').format(others)} comes from the workshop. `;
}
