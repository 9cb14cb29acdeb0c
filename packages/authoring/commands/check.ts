/** Adds the check of the whole course to the grader's `check`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { checkAll, checkPage, type StepCheck } from '../verify/before-class.ts';
import { problemOfSlides, lacksCloneAddress, describeOwnTimetables } from '../../classroom/talk.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import { join as joinLines, line, type Line } from '../../../src/platform/text/line.ts';
import type { Command } from '../../../src/cli/command.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { courseWarnings, problemsOfHandouts } from '../../publishing/edition.ts';
import { readCourse } from '../../../src/course/files/course-file.ts';
import { validateCourse } from '../../../src/course/files/validate-course.ts';
import { COURSE_STEPS } from '../../../src/course/content/course-steps.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import { refuseUnsupportedTests } from '../../grading/grader.ts';
import { check as checkWork, namesWork } from '../../grading/commands.ts';

/** The version of the JSON output. Raise it if a reader of the old shape would misread the new one. */
const VERSION = 1;
const NO_CLONE_ADDRESS = 'the slides have no clone address; see "Set the clone address" in docs/slides.md';
const NO_LEAKS = 'The student edition and the handouts in dist follow course.json.';

export const check: Command = {
  ...checkWork,
  summary: `${checkWork.summary} Without an argument, check the course material before class.`,
  usage: '[<step> | <file, zip or folder>] [flags]',
  examples: [
    ...checkWork.examples!,
    'node rumor check                        check the solutions, starters, lessons, slides and handouts',
  ],
  unused: (args) => (!namesWork(args) && args.on('tests') ? ['--tests'] : []),
  run(args, context) {
    // A student edition lacks the solutions that the course's check needs.
    const isCourseCheck = !namesWork(args) && readManifest(ROOT) === undefined;
    return isCourseCheck ? checkCourse(args.on('json')) : checkWork.run(args, context);
  },
};

async function checkCourse(json: boolean): Promise<number> {
  validateCourse(ROOT);
  await refuseUnsupportedTests(COURSE_STEPS);
  const display = displayOf({ plain: true });
  const say = (text: string): void => void (json || process.stdout.write(text));
  say('Checking solutions, starters, lessons and demo runs:\n\n');
  const checks = await checkAll((each) => void (json || display.print(rows(each))));
  const bad = checks.filter(({ problems }) => problems.length > 0).length;
  const slides = await problemOfSlides();
  const course = readCourse(ROOT);
  const page = await checkPage();
  const handouts = [page.problem ?? [], course ? problemsOfHandouts(ROOT, course) : []].flat();
  const ready = bad === 0 && slides === undefined && handouts.length === 0;
  const warnings = [
    lacksCloneAddress(ROOT) ? NO_CLONE_ADDRESS : [],
    page.warning ?? [],
    course ? courseWarnings(ROOT, course) : [],
  ].flat();
  const findings = { schema: 'rumor-has-it/check', version: VERSION, node: process.version, ready, steps: checks };
  if (json) process.stdout.write(`${JSON.stringify({ ...findings, slides, handouts, warnings }, null, 2)}\n`);
  const timetables = slides === undefined && existsSync(join(ROOT, 'slides')) ? await describeOwnTimetables(ROOT) : [];
  if (timetables.length > 0) say(`\n${timetables.join('\n')}\n`);
  if (slides !== undefined) say(`\nThe slides have a problem: ${slides}\n`);
  for (const problem of handouts) say(`\nProblem: ${problem}\n`);
  if (course !== undefined && handouts.length === 0) say(`\n${NO_LEAKS}\n`);
  for (const warning of warnings) say(`\nWarning: ${warning}\n`);
  if (bad > 0) say(`\nFound problems in ${bad} of ${checks.length} steps.\n`);
  if (ready) say('\nAll checks passed. To check this machine, run node rumor doctor\n');
  return ready ? 0 : 1;
}

function rows({ folder, seconds, passed, tests, problems }: StepCheck): Line[] {
  const sign = problems.length === 0 ? line('ok') : line('NO', 'bad');
  return [
    joinLines(
      line(' '),
      sign,
      line(`  ${folder.padEnd(22)} ${String(passed).padStart(3)} of ${tests} tests, ${seconds.toFixed(1)} s`),
    ),
    ...problems.flatMap((problem) => problem.split('\n').map((each) => line(`     ${each}`))),
  ];
}
