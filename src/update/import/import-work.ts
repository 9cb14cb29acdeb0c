/**
 * Implements `update --from`, which copies the learner's work into a newer workshop folder. This works the same for a
 * clone, a zip and a package, and leaves the old folder usable.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join, posix, relative, resolve } from 'node:path';
import { changeTogether } from '../../platform/fs/change-together.ts';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { decode } from '../../platform/text/encoding.ts';
import { helpersOf, isFile, PROVIDED_FILES } from '../../course/source/imported-files.ts';
import { isOwnTest } from '../../course/source/test-names.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { testFileBeside } from '../../platform/fs/write-with-backup.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { isUnwritten } from '../../course/content/gap-state.ts';
import { knownStarters } from '../../course/source/edition.ts';
import { ALL_STEPS, fileOf, type Step } from '../../course/content/steps.ts';
import { RECORD_FILE } from '../../course/content/submission-record.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { truePath } from '../../platform/fs/true-path.js';
import { UsageError } from '../../platform/refusal.ts';
import { backupsIn } from '../../learner/progress/backups.ts';
import { importBackups, importStores } from './import-stores.ts';
import { backUpAttempts, historyIn, importHistory } from '../../learner/progress/catch-up-history.ts';
import { refuseIfChanged, refuseMisnamed, replace, type Basis } from '../../learner/progress/replace-files.ts';
import { activeSteps, lookAt } from '../../learner/progress/written-files.ts';
import { isUtf16, misnamedIn } from '../../course/source/diagnose.ts';
import { suggestSimilarFile } from '../../course/source/misplaced-files.ts';

/**
 * Copies the steps, helper files and progress, and returns the backup of the replaced steps. If `kept` is nonzero, this
 * folder keeps its progress and its started steps up to that number. Files for which `isSkipped` holds are not copied.
 * `isShipped` tells whether a copy's file is unchanged since its release. `basis` is what `kept` was decided on.
 */
export function importWork(
  root: string,
  from: string,
  now: Date,
  kept = 0,
  isSkipped: (name: string) => boolean = () => false,
  isShipped: (copy: string, name: string) => boolean = () => false,
  basis?: Basis,
): string | undefined {
  const refuse = (why: string): never => {
    throw new UsageError(`--from ${from}: ${why}`);
  };
  const [source, target] = [resolve(from, 'steps'), join(root, 'steps')];
  const steps = ALL_STEPS.filter((step) => existsSync(join(source, fileOf(step))));
  const noWorkshop = 'no workshop found there; pass the folder that contains your steps/';
  if (steps.length === 0)
    refuse(suggestSimilarFile(from, 'folder') ?? suggestSimilarFile(source, 'folder') ?? noWorkshop);
  if (truePath(resolve(from)) === truePath(root)) refuse('that is the current folder; run this command in the new one');
  const misnamed = ALL_STEPS.map((step) => misnamedIn(source, step)).find(Boolean);
  if (misnamed !== undefined) refuse(`steps/${misnamed}`);
  const outside = steps
    .flatMap((step) => helpersOf(source, step, from).filter(isFile))
    .map((file) => slashed(relative(from, file)))
    .find((name) => !name.startsWith('steps/') && !isFile(join(root, name)));
  if (outside !== undefined) refuse(`a step imports ${outside}; move that file into steps/ first`);

  const read = (name: string, folder = source): Buffer => readFileSync(join(folder, name));
  const others = otherFilesIn(source).filter((name) => name !== RECORD_FILE && !isSkipped(`steps/${name}`));
  // Only step files get a backup, so no other file is written over.
  const isSame = (name: string): boolean => {
    const [old, here] = [read(name), read(name, target)];
    // An earlier update may have saved it in UTF-8.
    return old.equals(here) || (isUtf16(join(source, name)) && decode(old) === decode(here));
  };
  const clashes = others.filter((name) => isFile(join(target, name)) && !isSame(name));
  const clash = clashes.find((name) => !isOwnTest(name));
  if (clash !== undefined) refuse(`the two folders have different files called steps/${clash}; remove one`);

  const here = lookAt(root, 'steps');
  const isFresh =
    backupsIn(root).length === 0 && activeSteps(here).every(({ number }) => here[number - 1]!.file === 'starter');
  // The old folder may lack the solutions needed to recognize an untouched starter.
  const looks = [lookAt(resolve(from), 'steps'), lookAt(root, source)];
  const begun = steps
    .filter(({ number }) => number > kept || here[number - 1]!.file === 'starter')
    .filter(({ number }) => looks.every((files) => files[number - 1]!.file !== 'starter'))
    .filter((step) => !seemsUntouched(root, resolve(from), step));
  refuseIfChanged(root, basis);
  for (const step of begun) refuseMisnamed(root, step);
  return changeTogether(root, () => {
    for (const name of others) {
      // Both folders have the examples. An edited version wins, and two edited versions are both kept.
      if (clashes.includes(name) && isShipped(from, `steps/${name}`)) continue;
      const keepsBoth = clashes.includes(name) && !isShipped(root, `steps/${name}`);
      replaceFile(join(target, keepsBoth ? testFileBeside(name, 'imported', read(name)) : name), read(name));
    }
    backUpAttempts(root, resolve(from), begun, now);
    const history = historyIn(root, resolve(from), begun);
    const { backup, changed } = isFresh
      ? { backup: undefined, changed: [] }
      : replace(root, begun, (step) => read(fileOf(step)), now, { why: 'update' }, { history });
    if (changed.length === 0) importHistory(root, history);
    // This folder has no work to back up, so it takes over the old folder's undo history as it is.
    for (const step of isFresh ? begun : []) replaceFile(join(target, fileOf(step)), read(fileOf(step)));
    importStores(root, resolve(from), kept === 0);
    importBackups(root, resolve(from), !isFresh);
    return backup;
  });
}

/** If neither folder knows the step's starter, a file whose gaps all hold their TODO is taken for one. */
function seemsUntouched(root: string, from: string, step: Step): boolean {
  if (knownStarters(from, step).length > 0 || knownStarters(root, step).length > 0) return false;
  const source = readIfThere(join(from, 'steps', fileOf(step))) ?? '';
  return isUnwritten(source, source);
}

function isInOwnFolder(name: string): boolean {
  const folder = posix.dirname(name);
  return /\.(md|json)$/.test(name) && folder !== '.' && !ALL_STEPS.some((step) => step.folder === folder);
}

/** Lists everything except step files, provided files, and editor or Git metadata. */
function otherFilesIn(steps: string): string[] {
  return filesBelow(steps)
    .filter((name) => !PROVIDED_FILES.test(basename(name)) || isInOwnFolder(name))
    .filter((name) => !/\.sw[a-p]$|(^|\/)\.(git|idea)(\/|$)/.test(name))
    .filter((name) => !ALL_STEPS.some((step) => fileOf(step) === name));
}
