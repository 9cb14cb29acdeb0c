/**
 * Implements `update --from`, which merges another folder's record into this one. This works the same for a clone, a
 * zip and a package, and leaves the other folder usable.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { isUnwritten } from '../../course/content/gap-state.ts';
import { ALL_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import type { SubmissionRecord } from '../../course/content/submission-record.ts';
import { misnamedIn } from '../../course/source/diagnose.ts';
import { knownStarters } from '../../course/source/edition.ts';
import { helpersOf, isFile } from '../../course/source/imported-files.ts';
import { suggestSimilarFile } from '../../course/source/misplaced-files.ts';
import { pathOf, type Code } from '../../learner/model/record/record.ts';
import {
  planTransfer,
  type Course,
  type IncomingCode,
  type TransferPlan,
} from '../../learner/model/record/transfer.ts';
import { backupsIn } from '../../learner/progress/backups.ts';
import { importHistory, keepDeclined } from '../../learner/progress/catch-up-history.ts';
import { activityIn } from '../../learner/progress/folder-activity.ts';
import { codeIn } from '../../learner/progress/folder-code.ts';
import { readBasis, refuseIfChanged, refuseMisnamed, replace } from '../../learner/progress/replace-files.ts';
import { stepsToKeep, lookAt } from '../../learner/progress/written-files.ts';
import { changeTogether } from '../../platform/fs/change-together.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { truePath } from '../../platform/fs/true-path.js';
import { UsageError } from '../../platform/refusal.ts';
import { importOwnTests } from './import-own-tests.ts';
import { importActivity, importBackups, importStores } from './import-stores.ts';

export interface ImportOptions {
  /** Whether a file, such as `steps/lib/old.ts`, stays behind. */
  readonly isSkipped?: (name: string) => boolean;
  /** Whether a copy's file is unchanged since its release. */
  readonly isShipped?: (copy: string, name: string) => boolean;
}

export interface Imported extends TransferPlan {
  /** The folder that has the replaced files. */
  readonly backup: string | undefined;
  /** The name of the backup that has the declined files. */
  readonly offer: string | undefined;
  readonly notes: readonly string[];
}

export async function importWork(
  root: string,
  folder: string,
  now: Date,
  course: Course,
  { isSkipped = () => false, isShipped = () => false }: ImportOptions = {},
): Promise<Imported> {
  refuseUnusable(root, folder);
  const from = resolve(folder);
  const basis = readBasis(root, ALL_STEPS);
  const here = { code: ownCode(root), activity: activityIn(root).read() };
  const { taken, declined } = await planTransfer(here, incomingCode(root, from, isSkipped), course);
  const steps = ALL_STEPS.filter((step) => pathOf(step) in taken);
  const read = (path: string): Buffer => readFileSync(join(from, path));
  const contentsOf = (paths: readonly string[]): Map<string, Buffer> =>
    new Map(paths.map((path) => [path, read(path)]));
  const helpers = Object.keys(taken).filter((path) => !steps.map(pathOf).includes(path));
  const isFresh = isUnused(root) && !helpers.some((path) => path in here.code);
  refuseIfChanged(root, basis);
  for (const step of steps) refuseMisnamed(root, step);
  const { backup, offer } = changeTogether(root, () => {
    const result: { backup?: string; offer?: string } = {};
    importOwnTests(root, from, isSkipped, isShipped);
    result.offer = keepDeclined(root, contentsOf(Object.keys(declined)), originsOf(declined), now);
    if (isFresh) {
      // This folder has no work to back up, so it takes over the other one's undo history as it is.
      importHistory(root, originsOf(taken));
      for (const [path, bytes] of contentsOf(Object.keys(taken))) replaceFile(join(root, path), bytes);
    } else {
      const options = { history: originsOf(taken), otherFiles: contentsOf(helpers) };
      result.backup = replace(root, steps, (step) => read(pathOf(step)), now, { why: 'update' }, options).backup;
    }
    importStores(root, from);
    importBackups(root, from, !isFresh);
    return result;
  });
  const takesPlace = steps.length > 0 && Object.keys(declined).length === 0;
  return { taken, declined, backup, offer, notes: importActivity(root, from, takesPlace) };
}

function refuseUnusable(root: string, from: string): void {
  const refuse = (why: string): never => {
    throw new UsageError(`--from ${from}: ${why}`);
  };
  const source = resolve(from, 'steps');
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
}

function ownCode(root: string): Code {
  return Object.fromEntries(Object.entries(codeIn(root)).map(([path, file]) => [path, { caughtUp: false, ...file }]));
}

/** Leaves out the starters of the other folder's release, which this one may not know. */
function incomingCode(root: string, from: string, isSkipped: (name: string) => boolean): IncomingCode {
  const files = lookAt(from, 'steps');
  function isUntouched(step: Step, index: number): boolean {
    const { file, source } = files[index]!;
    // If neither folder knows the step's starter, a file whose gaps all hold their TODO is taken for one.
    const isKnown = knownStarters(from, step).length > 0 || knownStarters(root, step).length > 0;
    return file === 'starter' || (!isKnown && isUnwritten(source, source));
  }
  const [steps, untouched] = [ALL_STEPS.map(pathOf), ALL_STEPS.filter(isUntouched).map(pathOf)];
  const isWanted = (path: string): boolean => (steps.includes(path) ? !untouched.includes(path) : !isSkipped(path));
  return Object.fromEntries(Object.entries(codeIn(from)).filter(([path]) => isWanted(path)));
}

function isUnused(root: string): boolean {
  const files = lookAt(root, 'steps');
  return (
    backupsIn(root).length === 0 &&
    stepsToKeep(files).every(({ number }) => files[indexOfStep(number)]!.file === 'starter')
  );
}

function originsOf(code: Code): SubmissionRecord {
  const steps = ALL_STEPS.filter((step) => pathOf(step) in code);
  return new Map(
    steps.map((step) => {
      const { source: _source, ...origin } = code[pathOf(step)]!;
      return [fileOf(step), origin];
    }),
  );
}
