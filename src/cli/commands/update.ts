import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { isFullyWritten } from '../../course/content/gap-state.ts';
import { knownStarters, readManifest } from '../../course/source/edition.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { unpackSteps } from '../../update/import/unpack-steps.ts';
import { removeFolder } from '../../platform/fs/remove.js';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS, REQUIRED_STEPS } from '../../course/content/course-steps.ts';
import { describeRelease } from '../../course/content/released-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { importWork, type Imported } from '../../update/import/import-work.ts';
import { withCourse } from '../../learner/progress/folder-course.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { lookThrough, type Far } from '../../learner/progress/test-steps.ts';
import { BEFORE_UTF8, tellLeft, tellSpared, update as putGivenCode } from '../../update/starters/update.ts';
import { tellChange } from '../../learner/progress/change-summary.ts';
import type { Command, Context } from '../command.ts';
import { UsageError } from '../../platform/refusal.ts';
import { isDone } from '../../runner/tests/outcome.ts';
import { COURSE_FILE, importCourse, readCourse } from '../../course/files/course-file.ts';
import { isShipped } from '../../course/files/release-files.ts';
import { printableName } from '../../platform/text/printable.ts';
import { syncHistory } from '../../learner/progress/catch-up-history.ts';
import { addMissingStarters, describeDelivery } from '../../update/starters/refresh-starters.ts';
import { followRenumbering, formerFolders } from '../../update/starters/renumbered-steps.ts';
import { describeChangedTests, takeTestChanges } from '../../update/changed-tests.ts';
import { importRoom } from '../../update/import/saved-room.ts';
import { IS_WEB_PAGE, WEB_PAGE } from '../../course/source/archived-steps.ts';
import { outdatedPackages } from '../bootstrap/packages.js';
import { convertDeclarations } from '../../update/convert-declarations.ts';
import type { Arguments } from '../../platform/arguments.ts';
import { keepFromPacking } from '../../course/files/package-rules.ts';
import type { SecondOpinion } from '../../runner/tests/runner.ts';
import { describeLeftBehind } from '../../update/import/left-behind.ts';

/** What a copy that follows a course adds to an update, in the order of the calls. Sentences are printed. */
export interface CourseUpdate {
  /** Whether something has been reported before this update began. */
  readonly hasReported: boolean;
  /** Whether the course may have changes that this copy lacks. */
  readonly isUnclear: boolean;
  prepare(): string[];
  /** Returns a test for the files of the copy `from` that the course has since replaced or withdrawn. */
  supersededIn(from: string): (name: string) => boolean;
  /** Carries over an instructor's own files. Returns undefined if it cannot. */
  carryFiles(from: string): string[] | undefined;
  removeWithdrawn(): string[];
  /** Undefined unless an instructor has just pulled a new release. */
  describePulledTests(): string[] | undefined;
  /** Throws if the update has left something that a person must resolve. */
  refuseUnfinished(isImport: boolean): void;
}

export const update: Command = {
  name: 'update',
  summary: 'Update the starter code around your gaps, keeping the code you wrote.',
  usage: '[flags]',
  flags: {
    from: { type: 'string', value: 'FOLDER', help: 'first import your work from an older copy of the workshop, or a zip' },
  },
  examples: ['node rumor update --from ../old-folder'],
  unused(args) {
    const folder = args.text('from') === undefined ? args.positionals.findIndex(isFolder) : -1;
    return args.positionals.filter((_, index) => index !== folder);
  },
  run: (args, context) => runUpdate(importSource(args), context),
};

export function importSource(args: Arguments): string | undefined {
  return args.text('from') ?? args.positionals.find(isFolder);
}

export async function runUpdate(from: string | undefined, context: Context, course?: CourseUpdate): Promise<number> {
  let isQuiet = course?.hasReported !== true;
  function report(sentences: readonly string[] = []): void {
    isQuiet &&= sentences.length === 0;
    print(sentences);
  }
  // The course file may have been pulled or copied here without its rules for npm.
  if (readCourse(ROOT) !== undefined) report(keepFromPacking(ROOT));
  report(course?.prepare());
  report(followRenumbering(ROOT));
  const imported = from === undefined ? undefined : await importFrom(from, context, course);
  report(await convertDeclarations(ROOT));
  const { left, spared, converted, ...change } = await putGivenCode(ROOT, ALL_STEPS, new Date());
  report(addMissingStarters(ROOT).map((file) => describeDelivery(ROOT, file)));
  report(course?.removeWithdrawn());
  if (readManifest(ROOT) !== undefined) syncHistory(ROOT);
  report(converted.map((file) => `Converted ${file} to UTF-8; the original is in ${BEFORE_UTF8}.`));
  if (change.changed.length > 0) tellChange(change, 'up to date around your gaps');
  const hasStarters = REQUIRED_STEPS.every((step) => knownStarters(ROOT, step).length > 0);
  if (!hasStarters) report(['This copy lacks some solutions, so those steps cannot be updated: ask your instructor for them.']);
  report([...spared.map(tellSpared), ...left.map(tellLeft)]);
  if (from !== undefined) {
    await tellFailing(from, imported!, context);
    course?.refuseUnfinished(true);
    return 0;
  }
  const sinceLastUpdate = takeTestChanges(ROOT);
  report(course?.describePulledTests() ?? sinceLastUpdate);
  course?.refuseUnfinished(false);
  if (spared.length > 0 || !hasStarters) print(['Some steps were not updated; see above.']);
  else if (outdatedPackages(ROOT).length > 0) print(['Your steps are up to date, but the packages are still old; see above.']);
  else if (isQuiet && change.changed.length === 0) tellChange(change, 'up to date');
  else if (course?.isUnclear !== true) print(['Update complete.']);
  return 0;
}

/** A word that is no step can only be a folder, so --from may be left out. */
function isFolder(word: string): boolean {
  return existsSync(join(word, 'steps')) || !/^(\d\d?(-[a-z-]+)?|all)$/.test(word);
}

export function print(sentences: readonly string[]): void {
  for (const sentence of sentences) process.stdout.write(`${sentence}\n`);
}

async function importFrom(from: string, context: Context, course?: CourseUpdate): Promise<Imported> {
  if (WEB_PAGE.test(from) && isFile(from)) throw new UsageError(`--from ${from}: ${IS_WEB_PAGE}`);
  if (!/\.zip$/i.test(from) || !isFile(from)) return copyFrom(workshopIn(from), context, course);
  const folder = mkdtempSync(join(tmpdir(), 'rumor-import-'));
  try {
    await unpackSteps(from, folder, context.unpackSubmission);
    return await copyFrom(folder, context, course, from);
  } finally {
    removeFolder(folder);
  }
}

/** A package sets the workshop up one folder down. */
function workshopIn(folder: string): string {
  return [folder, join(folder, 'rumor-has-it')].find((each) => existsSync(join(each, 'steps'))) ?? folder;
}

async function copyFrom(folder: string, context: Context, course?: CourseUpdate, from = folder): Promise<Imported> {
  // This comes first, so that solutions stay withheld even if importing the steps fails.
  const released = importCourse(ROOT, folder)?.released;
  if (released !== undefined) {
    const handouts = `your handouts have ${describeRelease(released)}`;
    const advice = course === undefined ? '' : ' Run node rumor publish to upgrade your students.';
    print([`Carried over ${COURSE_FILE}: ${handouts}.${advice}`]);
  }
  const leftBehind = course === undefined && folder === from ? describeLeftBehind(ROOT, folder) : undefined;
  const [isSuperseded, renumbered] = [course?.supersededIn(folder), formerFolders(ROOT)];
  const isSkipped = (name: string): boolean => isSuperseded?.(name) === true || renumbered.has(name.split('/')[1]!);
  const imported = await withCourse(ROOT, context.secondOpinion, (steps) =>
    importWork(ROOT, folder, new Date(), steps, { isSkipped, isShipped }),
  );
  print([`Merged your work and results from ${from}.`, ...imported.notes]);
  print(followRenumbering(ROOT, folder));
  if (importRoom(ROOT, folder)) print(['Carried over the saved room, so its addresses stay the same.']);
  if (folder === from) print(course?.carryFiles(folder) ?? leftBehind ?? ['If you have slides or notes there, copy them manually.']);
  print(describeChangedTests(folder, ROOT));
  print(describeChoices(imported));
  return imported;
}

function describeChoices({ taken, declined, backup, offer }: Imported): string[] {
  const names = (code: Imported['taken']): string => Object.keys(code).map((path) => printableName(basename(path))).join(', ');
  return [
    ...(names(taken) === '' ? [] : [`Imported ${names(taken)}.`]),
    ...(backup === undefined ? [] : [`The replaced steps are backed up in ${backup}.`]),
    ...(offer === undefined ? [] : [`Kept ${names(declined)}, because the imported code is not clearly ahead.`, `To use that instead, run node rumor undo ${offer}`]),
  ];
}

/** Names the first step that is fully written and does not pass. */
async function tellFailing(from: string, imported: Imported, { secondOpinion }: Context): Promise<void> {
  const tested = (await testAll(await secondOpinion?.('steps'))).filter(({ status }) => status !== 'blocked');
  // A TODO may be left below the learner's code, so a step that does not even run counts too.
  const counts = ({ step, status }: Far): boolean => isWritten(step) || status === 'broken';
  const failing = tested.find((row) => row.outcome && counts(row) && !isDone(row.outcome));
  if (failing === undefined) return;
  const { number } = failing.step;
  const cause = likelyCause(failing, imported);
  process.stdout.write(
    `Step ${number} fails here; run node rumor step ${number} for details. If it passes in ${from}, ${cause}.\n`,
  );
}

function likelyCause({ step, outcome }: Far, { taken, declined, offer }: Imported): string {
  if (outcome?.trouble?.inGrader) return 'that is because this version also checks that a step can be graded';
  if (`steps/${fileOf(step)}` in declined) return `run node rumor undo ${offer} to use that version`;
  if (offer === undefined || !(`steps/${fileOf(step)}` in taken)) return 'the tests may be stricter now, or a package or helper was not copied';
  return `it probably depends on the earlier steps in that folder: run node rumor undo ${offer}`;
}

function isWritten(step: Step): boolean {
  return isFullyWritten(readIfThere(join(ROOT, 'steps', fileOf(step))) ?? '');
}

async function testAll(secondOpinion: SecondOpinion | undefined): Promise<Far[]> {
  const rows: Far[] = [];
  for await (const row of lookThrough(ROOT, 'steps', lookAt(ROOT, 'steps'), secondOpinion)) rows.push(row);
  return rows;
}
