import { resolve } from 'node:path';
import { withdrawBuilds } from '../handout/builds.ts';
import { Handout } from '../handout/handout.ts';
import { limitsOf } from '../handout/limits.ts';
import { handoutNotes } from '../handout/notes.ts';
import { refuseUnmerged } from '../updates/unmerged-files.ts';
import { plural } from '../../../src/platform/text/line.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { hasCourseRules, PACKAGE_RULES } from '../../../src/course/files/package-rules.ts';
import { checkStaleExclusions, chosenPaths, PATH_FLAGS, refuseAlwaysPacked } from '../handout/path-flags.ts';
import { COURSE_FILE, readCourse, saveCourse } from '../../../src/course/files/course-file.ts';
import { parseHintLimit } from '../../../src/course/files/course-file.ts';
import { describeChangedTests } from '../../../src/update/changed-tests.ts';
import { editionFiles, previousFolderOf } from '../edition/edition-files.ts';
import { inspectTarget, writeEdition } from '../edition/write-edition.ts';
import type { HintLimit } from '../../../src/course/content/hints.ts';
import { filesIn, hasSolutions } from '../../../src/course/content/material.ts';
import { ALL_STEPS, COURSE_STEPS } from '../../../src/course/content/course-steps.ts';
import { describeRelease, isReleased } from '../../../src/course/content/released-steps.ts';
import { changeTogether } from '../../../src/platform/fs/change-together.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Command } from '../../../src/cli/command.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { describeStarterGains } from '../edition/starter-changes.ts';
import { validateCourse } from '../../../src/course/files/validate-course.ts';
import { readManifest, type Manifest } from '../../../src/course/source/edition.ts';
import { chooseRelease, describeReleaseChange } from '../edition/choose-release.ts';

const NO_ADDRESS =
  'Publish again once that folder has a git remote, so that forks and template copies find the course.';

const HINT_NOTES: Record<HintLimit, string> = {
  all: 'Unreleased steps have all their hints, which give the procedure. To limit them, use --hints questions or none.',
  questions: 'Unreleased steps have only the hints that are questions.',
  none: 'Unreleased steps have no hints.',
};

export const publish: Command = {
  name: 'publish',
  summary: 'Write or update the student edition: a copy of the workshop without the unreleased solutions.',
  usage: '<folder> [flags]',
  flags: {
    solutions: {
      type: 'string',
      value: 'N',
      help: "release the solutions up to step N, in the course's order (default: as before, or none)",
    },
    hints: {
      type: 'string',
      value: 'WHICH',
      help: 'hints for unreleased steps: all, questions or none (default: as before, or all)',
    },
    ...PATH_FLAGS,
  },
  examples: ['node rumor publish ../students', 'node rumor publish ../students --solutions 3'],
  async run(args) {
    const [named, ...more] = args.positionals;
    if (named === undefined || more.length > 0) {
      throw new UsageError('expected one folder, for example: node rumor publish ../students');
    }
    refuseUnmerged(ROOT);
    validateCourse(ROOT);
    if (!ALL_STEPS.every(({ number }) => hasSolutions(ROOT, number)))
      throw new UsageError('publish needs a copy with all the solutions');
    const folder = resolve(named);
    const previous = inspectTarget(ROOT, folder);
    const releasedBefore = previous?.solutions ?? [];
    // A step that was renamed or renumbered has to be released again.
    const stillThere = releasedBefore.filter((name) => filesIn(ROOT, `solutions/${name}`).length > 0);
    const released = chooseRelease(stillThere, args.text('solutions'));
    const saved = readCourse(ROOT);
    const isFirst = saved === undefined || !hasCourseRules(ROOT);
    const hints = parseHintLimit(args.text('hints'), '--hints') ?? saved?.hints;
    const course = { released, folder, hints, ...chosenPaths(ROOT, args.texts('exclude'), args.texts('include')) };
    const handout = new Handout(ROOT, limitsOf(ROOT, course));
    refuseAlwaysPacked(handout);
    const staleExclusions = checkStaleExclusions(handout, folder);
    const gains = describeStarterGains(ROOT, course);

    process.stderr.write("Finding the baseline tests and recording the lessons' runs.\n");
    const changedTests = describeChangedTests(folder, ROOT);
    const files = await editionFiles(handout, folder);
    const { changed, kept, removed } = changeTogether(ROOT, () => {
      saveCourse(ROOT, course);
      return writeEdition(folder, files);
    });
    const withdrawn = withdrawBuilds(ROOT, handout.limits);

    const lines = [`${named} has ${describeRelease(released)}. Files changed: ${changed.length}.`];
    lines.push(...describeReleaseChange(releasedBefore, released));
    if (COURSE_STEPS.some((step) => !isReleased(released, step))) lines.push(HINT_NOTES[hints ?? 'all']);
    const { repository } = readManifest(folder)!;
    if (repository !== undefined) lines.push(`Students' updates come from ${repository}.`);
    if (previous === undefined && repository === undefined) {
      lines.push('To hand it out, run git init there and push it to a new repository.');
    } else if (changed.length > 0) {
      lines.push('Commit and push it. Students then follow "Get updates" in its README.');
    }
    if (repository === undefined) lines.push(NO_ADDRESS);
    if (isFirst)
      lines.push(`Every other handout now has these limits too. Commit ${COURSE_FILE} and ${PACKAGE_RULES}.`);
    if (previous !== undefined) lines.push(...changedTests, ...describeMovedSteps(previous));
    lines.push(...describeRemoved(removed));
    lines.push(...handoutNotes(handout));
    for (const name of kept)
      lines.push(`Kept ${name}, which was edited there. To replace it, delete it and publish again.`);
    lines.push(...withdrawn, ...staleExclusions, ...gains);
    if (gains.length > 0) {
      lines.push(
        `To take a line back, first discard these changes in ${named}: an edition keeps its earlier starters.`,
      );
    }
    process.stdout.write(`${lines.join('\n')}\n`);
    return 0;
  },
};

/** A release may move many source files, and their names would hide the instructor's own. */
function describeRemoved(names: readonly string[]): string[] {
  const others = names.filter((name) => !/^(src|packages|bench|take-home|web)\//.test(name));
  const count = names.length - others.length;
  const removed = [...others.map(printableName), ...(count === 0 ? [] : [plural(count, 'source file')])];
  return removed.map((what) => `Removed ${what} from the edition.`);
}

function describeMovedSteps(previous: Manifest): string[] {
  return Object.keys(previous.steps).flatMap((name) => {
    const step = ALL_STEPS.find((each) => previousFolderOf(each, previous) === name);
    if (step === undefined) return [`Warning: ${name} is no longer a step, so students cannot test or submit it.`];
    return step.folder === name ? [] : [`${name} is now ${step.folder}. When students update, their work follows it.`];
  });
}
