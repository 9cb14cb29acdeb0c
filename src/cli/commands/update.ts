import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { isFullyWritten } from '../../course/content/gap-state.ts';
import { knownStarters, readManifest, MANIFEST_FILE } from '../../course/source/edition.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { unpackSteps } from '../../update/import/unpack-steps.ts';
import { removeFolder } from '../../platform/fs/remove.js';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS, REQUIRED_STEPS } from '../../course/content/course-steps.ts';
import { describeRelease } from '../../course/content/released-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { createSandboxCheck } from '../../grade/hand-in/sandbox-check.ts';
import { importWork, type Imported } from '../../update/import/import-work.ts';
import { redoUndoneUpdates } from '../../update/git/redo-update.ts';
import { withCourse } from '../../learner/progress/folder-course.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { lookThrough, type Far } from '../../learner/progress/test-steps.ts';
import { BEFORE_UTF8, tellLeft, tellSpared, update as putGivenCode } from '../../update/starters/update.ts';
import { backUpReplaced } from '../../learner/progress/backup-folders.js';
import { tellChange } from '../../learner/progress/change-summary.ts';
import { MOVING_TESTS } from '../../update/git/conflicts.js';
import { gitFolder } from '../../update/git/course-branch.js';
import { whyRefused } from '../../platform/process/git.js';
import { updateRepository, type Pulled } from '../../update/git/pull.ts';
import { inspectRepository } from '../../update/git/repository-state.ts';
import type { Command } from '../../terminal/usage.ts';
import { UsageError } from '../../platform/refusal.ts';
import { isDone } from '../../runner/tests/outcome.ts';
import { COURSE_FILE, importCourse } from '../../distribution/course.ts';
import { enforceCourse } from '../../distribution/handout/builds.ts';
import { isShipped } from '../../distribution/release-files.ts';
import { refuseUnmerged } from '../../distribution/unmerged-files.ts';
import { carryOwnFiles, type CarriedFiles } from '../../update/import/own-files.ts';
import { printableName } from '../../platform/text/printable.ts';
import { syncHistory } from '../../learner/progress/catch-up-history.ts';
import { addMissingStarters } from '../../update/starters/refresh-starters.ts';
import { followRenumbering, formerFolders } from '../../update/starters/renumbered-steps.ts';
import { describeChangedTests, describePulledTests, takeTestChanges } from '../../distribution/publish/changed-tests.ts';
import { deliverHelpers, describeDelivery, removeWithdrawn, supersededIn } from '../../update/provided-files.ts';
import { importSession } from '../../room/session.ts';
import { IS_WEB_PAGE, WEB_PAGE } from '../../grade/submissions/part.ts';
import { outdatedPackages } from '../bootstrap/packages.js';
import { convertDeclarations } from '../../update/convert-declarations.ts';

/** Tells the new release's `update` that it continues one which has already changed files. */
const CONTINUED_VARIABLE = 'RUMOR_UPDATE_CONTINUED';
/** Its value if it is unclear whether the copy matches the course. */
const UNCLEAR = 'unclear';

export const update: Command = {
  name: 'update',
  summary: 'Update the course and the starter code around your gaps, keeping the code you wrote.',
  usage: '[flags]',
  flags: {
    pull: { type: 'boolean', help: "first fetch and merge your own commits and the course's; without this, update uses no network" },
    from: { type: 'string', value: 'FOLDER', help: 'first import your work from an older copy of the workshop, or a zip' },
  },
  examples: ['node rumor update --pull', 'node rumor update --from ../old-folder'],
  unused(args) {
    const folder = args.text('from') === undefined ? args.positionals.findIndex(isFolder) : -1;
    return args.positionals.filter((_, index) => index !== folder);
  },
  async run(args) {
    const from = args.text('from') ?? args.positionals.find(isFolder);
    if (args.on('pull') && from !== undefined) throw new UsageError(`--pull cannot be combined with importing ${from}; run one after the other`);
    let isQuiet = process.env[CONTINUED_VARIABLE] === undefined;
    function report(sentences: readonly string[]): void {
      isQuiet &&= sentences.length === 0;
      print(sentences);
    }
    // This comes before the pull, which would take an old lesson for an edit.
    report(redoUndoneUpdates(ROOT));
    const pulled = updateWithGit(args.on('pull'), report);
    const isUnclear = pulled.isUnclear || process.env[CONTINUED_VARIABLE] === UNCLEAR;
    if (pulled.hasMoved) return continueInNewRelease(from, isUnclear);
    report(enforceCourse(ROOT));
    const backUp = (names: readonly string[]): string[] => backUpReplaced(ROOT, names);
    // Helpers come first, because the merged steps are tested with them.
    report([...deliverHelpers(ROOT, backUp), ...followRenumbering(ROOT)]);
    const imported = from === undefined ? undefined : await importFrom(from);
    report(await convertDeclarations(ROOT));
    const { left, spared, converted, ...change } = await putGivenCode(ROOT, ALL_STEPS, new Date());
    report(addMissingStarters(ROOT).map((file) => describeDelivery(ROOT, file)));
    report(removeWithdrawn(ROOT, backUp));
    if (readManifest(ROOT) !== undefined) syncHistory(ROOT);
    report(converted.map((file) => `Converted ${file} to UTF-8; the original is in ${BEFORE_UTF8}.`));
    if (change.changed.length > 0) tellChange(change, 'up to date around your gaps');
    const hasStarters = REQUIRED_STEPS.every((step) => knownStarters(ROOT, step).length > 0);
    if (!hasStarters) report(['This copy lacks some solutions, so those steps cannot be updated: ask your instructor for them.']);
    report([...spared.map(tellSpared), ...left.map(tellLeft)]);
    if (from !== undefined) {
      await tellFailing(from, imported!);
      refuseUnmerged(ROOT);
      return 0;
    }
    const sinceLastUpdate = takeTestChanges(ROOT);
    // An instructor's own changes to the tests are no news to them.
    const isCourseUpgrade = process.env[CONTINUED_VARIABLE] !== undefined && existsSync(join(ROOT, COURSE_FILE)) && readManifest(ROOT) === undefined;
    report(isCourseUpgrade ? describePulledTests(ROOT) : sinceLastUpdate);
    // A stash that the student made is theirs to restore, and was reported above.
    const problem = inspectRepository(ROOT).find(({ kind }) => kind !== 'stashed');
    if (problem !== undefined) throw new UsageError(problem.message);
    if (spared.length > 0 || !hasStarters) print(['Some steps were not updated; see above.']);
    else if (outdatedPackages(ROOT).length > 0) print(['Your steps are up to date, but the packages are still old; see above.']);
    else if (isQuiet && change.changed.length === 0) tellChange(change, 'up to date');
    else if (!isUnclear) print(['Update complete.']);
    return 0;
  },
};

/** A download has no repository, and git may refuse to open one. Only --pull needs it. */
function updateWithGit(fetch: boolean, report: typeof print): Pulled {
  if (gitFolder(ROOT) !== undefined) return updateRepository(ROOT, { fetch }, report);
  const refusal = whyRefused(ROOT);
  if (fetch && refusal !== undefined) throw new UsageError(`nothing was changed, because git failed: ${refusal}`);
  if (fetch) {
    throw new UsageError(
      '--pull needs git, and a clone of the course. With a download, unpack the new one into a new folder, ' +
        'and run node rumor update --from ../old-folder there',
    );
  }
  if (refusal !== undefined) print([`Warning: any unfinished pull was left as it is, because git failed: ${refusal}`]);
  return { hasMoved: false, isUnclear: false };
}

/** This process has loaded the previous release's steps and code. A new one also installs any changed packages. */
function continueInNewRelease(from: string | undefined, isUnclear: boolean): number {
  const args = [join(ROOT, 'rumor.js'), 'update', ...(from === undefined ? [] : ['--from', from])];
  return spawnSync(process.execPath, args, { stdio: 'inherit', env: { ...process.env, [CONTINUED_VARIABLE]: isUnclear ? UNCLEAR : '1' } }).status ?? 1;
}

/** A word that is no step can only be a folder, so --from may be left out. */
function isFolder(word: string): boolean {
  return existsSync(join(word, 'steps')) || !/^(\d\d?(-[a-z-]+)?|all)$/.test(word);
}

function print(sentences: readonly string[]): void {
  for (const sentence of sentences) process.stdout.write(`${sentence}\n`);
}

async function importFrom(from: string): Promise<Imported> {
  if (WEB_PAGE.test(from) && isFile(from)) throw new UsageError(`--from ${from}: ${IS_WEB_PAGE}`);
  if (!/\.zip$/i.test(from) || !isFile(from)) return copyFrom(workshopIn(from));
  const folder = mkdtempSync(join(tmpdir(), 'rumor-import-'));
  try {
    unpackSteps(from, folder);
    return await copyFrom(folder, from);
  } finally {
    removeFolder(folder);
  }
}

/** A package sets the workshop up one folder down. */
function workshopIn(folder: string): string {
  return [folder, join(folder, 'rumor-has-it')].find((each) => existsSync(join(each, 'steps'))) ?? folder;
}

async function copyFrom(folder: string, from = folder): Promise<Imported> {
  // This comes first, so that solutions stay withheld even if importing the steps fails.
  const course = importCourse(ROOT, folder);
  if (course !== undefined) {
    const handouts = `your handouts have ${describeRelease(course.released)}`;
    process.stdout.write(`Carried over ${COURSE_FILE}: ${handouts}. Run node rumor publish to upgrade your students.\n`);
  }
  const [isSuperseded, renumbered] = [supersededIn(ROOT, folder), formerFolders(ROOT)];
  const isSkipped = (name: string): boolean => isSuperseded(name) || renumbered.has(name.split('/')[1]!);
  const imported = await withCourse(ROOT, (steps) => importWork(ROOT, folder, new Date(), steps, { isSkipped, isShipped }));
  print([`Merged your work and results from ${from}.`, ...imported.notes]);
  print(followRenumbering(ROOT, folder));
  if (importSession(ROOT, folder)) print(['Carried over the saved room, so its addresses stay the same.']);
  // An instructor's files must never reach a student edition this way, because it is pushed to the students.
  const hasEdition = [ROOT, folder].some((each) => existsSync(join(each, MANIFEST_FILE)));
  if (folder === from) print(describeOwnFiles(hasEdition ? undefined : carryOwnFiles(ROOT, folder)));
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

function describeOwnFiles(files: CarriedFiles | undefined): string[] {
  if (files === undefined) return ['If you have slides or notes there, copy them manually.'];
  const { carried, conflicts, left, excluded } = files;
  const listOf = (heading: string, rows: readonly string[]): string[] => (rows.length === 0 ? [] : [heading, ...rows.map((row) => `  ${printableName(row)}`)]);
  const rowsOf = (changes: CarriedFiles['left']): string[] => changes.map(({ kind, name }) => `${kind.padEnd(8)} ${name}`);
  return [
    ...listOf('Carried over your changes:', rowsOf(carried)),
    ...listOf(`These never went out, so ${COURSE_FILE} now excludes them:`, excluded),
    ...listOf('These changes there were not carried over. Repeat the ones that you still need:', rowsOf(left)),
    ...(carried.some(({ name }) => name === 'package.json') ? ['To install your packages, run npm install.'] : []),
    ...(conflicts.some((name) => /^test\/(\d\d-|checks\/)/.test(name)) ? [MOVING_TESTS] : []),
  ];
}

/** Names the first step that is fully written and does not pass. */
async function tellFailing(from: string, imported: Imported): Promise<void> {
  const tested = (await testAll()).filter(({ status }) => status !== 'blocked');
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

async function testAll(): Promise<Far[]> {
  const rows: Far[] = [];
  for await (const row of lookThrough(ROOT, 'steps', lookAt(ROOT, 'steps'), createSandboxCheck('steps'))) rows.push(row);
  return rows;
}
