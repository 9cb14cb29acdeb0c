/** Assembles a student edition from a handout. `publish` writes these files to a folder, and `kit` packs them. */
import { withStepNumber } from '../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { lastReleasedNumber } from '../../../src/course/content/released-steps.ts';
import { isSameName, type Step } from '../../../src/course/content/step.ts';
import { RUBRICS } from '../../../src/course/declarations/declared-course.ts';
import { knownStarters, MANIFEST_FILE, MANIFEST_SCHEMA, MANIFEST_VERSION } from '../../../src/course/source/edition.ts';
import { readManifest, type Manifest, type PublishedStep } from '../../../src/course/source/edition.ts';
import { restoreComments, withholdComments } from '../../../src/course/source/withheld-comments.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import type { Handout } from '../handout/handout.ts';
import { leakFinder } from '../handout/leaks.ts';
import { PACKAGE_RULES, withFiles } from '../../../src/course/files/package-rules.ts';
import { repositoryFiles } from '../../../src/course/files/repository-files.ts';
import { recordDemos } from './record-demos.ts';
import { isBelow } from '../../../src/course/files/course-file.ts';
import { addressOf } from './repository.ts';
import { studentPages } from './student-pages.ts';
import { editedSteps, validateHelpers } from '../../../src/course/files/validate-course.ts';
import { formatRecordedCourse, RECORDED_COURSE_FILE } from '../../../src/course/declarations/recorded-course.ts';
import { findBaselines, refuseUngradable } from '../../grading/grader.ts';

const DECK = ['slides', 'packages/classroom/player'];

/** @param folder where the edition is kept. Students may still be working on the starters that it has had. */
export async function editionFiles(handout: Handout, folder: string): Promise<Map<string, Buffer>> {
  const previous = readManifest(folder);
  const names = handout.names.filter(isInEdition);
  validateHelpers(ROOT, names);
  const files = new Map(names.map((name) => [name, handout.read(name)]));
  const withheld = repositoryFiles(ROOT).files.filter((name) => !files.has(name));
  for (const [name, page] of studentPages(files, withheld)) files.set(name, page);
  const added = handout.added.filter((name) => files.has(name));
  files.set(PACKAGE_RULES, Buffer.from(withFiles(handout.text(PACKAGE_RULES), added)));
  const manifest = { ...(await manifestFor(handout, previous)), repository: addressOf(folder) ?? previous?.repository };
  files.set(RECORDED_COURSE_FILE, Buffer.from(formatRecordedCourse({ steps: ALL_STEPS, rubrics: RUBRICS })));
  files.set(MANIFEST_FILE, Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`));
  return new Map([...files, ...(await recordDemos(handout))]);
}

/** Students get the deck only as a built file. */
export function isInEdition(name: string): boolean {
  return !isBelow(name, DECK);
}

async function manifestFor(handout: Handout, previous?: Manifest): Promise<Manifest> {
  const { titles, baselines } = await findBaselines(ALL_STEPS);
  const steps: Record<string, PublishedStep> = {};
  for (const step of ALL_STEPS) {
    if (titles[step.folder]!.length === 0) {
      const fix = `Check its imports with node rumor step ${step.number} --code solutions`;
      throw new UsageError(`test/${step.folder}.test.ts: no tests ran, so students could not pass this step. ${fix}`);
    }
    const starters = startersToPublish(handout, step, previous);
    const published = { starters, tests: titles[step.folder]!, baseline: baselines[step.folder]! };
    const formerFolders = formerFoldersOf(step, previous);
    steps[step.folder] = formerFolders.length === 0 ? published : { ...published, formerFolders };
  }
  const solutions = handout.limits.released;
  // Whatever would make `grade` refuse the class stops the edition instead.
  await refuseUngradable(editedSteps(ROOT));
  return {
    schema: MANIFEST_SCHEMA,
    version: MANIFEST_VERSION,
    released: lastReleasedNumber(solutions),
    solutions,
    steps,
  };
}

/** Every starter that a student may have begun with, the current one first. */
export function startersToPublish(handout: Handout, step: Step, previous: Manifest | undefined): string[] {
  const known = knownStarters(ROOT, step);
  const published = previous?.steps[previousFolderOf(step, previous)]?.starters ?? [];
  const versions = new Set([
    ...known,
    ...published.map((each) => restoreComments(withStepNumber(each, step.number), known.join('\n'))),
  ]);
  // An old starter may provide code that has since become a gap.
  const findLeak = leakFinder(ROOT, handout.limits.released);
  const starters = [...versions].filter((starter) => findLeak(starter) === undefined);
  if (handout.hintLimitOf(step) === 'all') return starters;
  return [...new Set(starters.map((starter) => withholdComments(starter, known[0] ?? '')))];
}

/** A step counts as renumbered if only the number in its folder's name has changed. */
export function previousFolderOf({ folder }: Step, previous: Manifest): string {
  const gone = Object.keys(previous.steps).filter((each) => !ALL_STEPS.some((step) => step.folder === each));
  return folder in previous.steps ? folder : (gone.find((each) => isSameName(each, folder)) ?? folder);
}

function formerFoldersOf(step: Step, previous?: Manifest): string[] {
  if (previous === undefined) return [];
  const last = previousFolderOf(step, previous);
  return [...(previous.steps[last]?.formerFolders ?? []), last].filter((folder) => folder !== step.folder);
}
