import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { checkAll, checkPage, isExcerpt, problemOfSlides, type StepCheck } from '../../verify/before-class.ts';
import { displayOf } from '../../terminal/display.ts';
import { join as joinLines, line, type Line } from '../../platform/text/line.ts';
import { parse, type Command } from '../../terminal/usage.ts';
import type { Arguments } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';
import { lacksCloneAddress } from '../../deck/clone-address.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { courseWarnings, problemsOfHandouts } from '../../distribution/handout/check-handouts.ts';
import { readCourse } from '../../distribution/course.ts';
import { validateCourse } from '../../distribution/validate-course.ts';
import { pickStep } from '../../course/content/pick-step.ts';
import { ALL_STEPS, COURSE_STEPS } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { findPastedCode } from '../../course/content/pasted-code.ts';
import { currentStarter, readManifest } from '../../course/source/edition.ts';
import { parseStepRanges } from '../../grade/step-ranges.ts';
import { helpersOf, isFile } from '../../course/source/imported-files.ts';
import { IS_WEB_PAGE, WEB_PAGE } from '../../grade/submissions/part.ts';
import { stepOfFile } from '../../grade/submissions/on-disk.ts';
import { AMBIGUOUS, withoutFence } from '../../grade/submissions/code-fence.ts';
import { STEP_TEST } from '../../update/git/course-branch.js';
import { buildWorkspace, inScratchFolder } from '../../course/source/workspace.ts';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { decode } from '../../platform/text/encoding.ts';
import { truePath } from '../../platform/fs/true-path.js';
import { refuseUnsupportedTests } from '../../distribution/unsupported-tests.ts';
import { describeOwnTimetables } from '../../deck/own-timetables.ts';

/** Raised when a reader of the old shape would misread the new one. */
const VERSION = 1;
const NO_CLONE_ADDRESS = 'the slides have no clone address; see "Set the clone address" in docs/slides.md';
const NO_LEAKS = 'The student edition and the handouts in dist follow course.json.';
/** Several steps, such as `1-5` or `1,3`. */
const RANGE = /^\d\d?([-,]\d\d?)+$/;

export const check: Command = {
  name: 'check',
  summary: "Test a step or a learner's work. Without an argument, check the course material before class.",
  usage: '[<step> | <file, zip or folder>] [flags]',
  hasNumberedArguments: true,
  flags: {
    steps: { type: 'string', value: 'LIST', help: 'steps to test, such as 1-5 (default: the step of a single file, or else the required steps)' },
    tests: { type: 'boolean', help: 'list every test, and whether it counts toward the points' },
    json: { type: 'boolean', help: 'print only the results, as JSON' },
  },
  examples: [
    'node rumor check 4                      test your step 04, like node rumor step 4',
    "node rumor check ann.zip --steps 1-3    score Ann's work, like node rumor grade",
    'node rumor check merge.ts               test a pasted file, on the solutions of the earlier steps',
    'node rumor check                        check the solutions, starters, lessons, slides and handouts',
  ],
  unused: (args) => (isCourseCheck(args) && args.on('tests') ? ['--tests'] : []),
  async run(args, commands) {
    if (isCourseCheck(args)) return checkCourse(args.on('json'));
    const runCommand = async (name: string, argv: readonly string[]): Promise<number> => {
      const command = await commands[name]!();
      return command.run(parse(command, argv), commands);
    };
    const words = args.positionals.map((word) => ownStepAt(word)?.folder ?? word);
    const work = words.filter((word) => !namesSteps(word));
    const ranges = words.filter(namesSteps).map((word) => (RANGE.test(word) ? word : pickStep(word, COURSE_STEPS).number));
    const pasted = work.length === 1 ? readPastedFile(work[0]!) : undefined;
    const steps = [...ranges, args.text('steps') ?? []].flat().join(',') || String(pasted?.step.number ?? '');
    const flags = ['tests', 'json'].filter((flag) => args.on(flag)).map((flag) => `--${flag}`);
    const grade = (paths: readonly string[]): Promise<number> => runCommand('grade', [...paths, ...(steps === '' ? [] : [`--steps=${steps}`]), ...flags]);
    if (pasted !== undefined && pathInSteps(work[0]!) !== undefined) return withOwnSteps(work[0]!, pasted, grade);
    // Only the grader has these two formats.
    if (work.length > 0 || flags.length > 0) return grade(work.length > 0 ? work : [join(ROOT, 'steps')]);
    await refuseUnsupportedTests(parseStepRanges(steps));
    let exitCode = 0;
    for (const { number } of parseStepRanges(steps)) exitCode = Math.max(exitCode, await runCommand('step', [String(number)]));
    return exitCode;
  },
};

interface PastedFile {
  readonly step: Step;
  readonly code: string;
}

/** Undefined for anything else that the grader may be able to read. */
function readPastedFile(path: string): PastedFile | undefined {
  if (!isFile(path)) return undefined;
  if (WEB_PAGE.test(path)) throw new UsageError(`${path}: ${IS_WEB_PAGE}`);
  const step = stepOfFile(realpathSync(path));
  if (step === undefined && /\.([jt]s|txt|md)$/i.test(path)) {
    throw new UsageError(`${path}: expected the whole file of one step, with its header comment or under its file name, such as merge.ts`);
  }
  if (step === undefined) return undefined;
  const text = decode(readFileSync(path));
  const code = withoutFence(text, fileOf(step));
  if (code === undefined) {
    const pasted = findPastedCode(text, currentStarter(ROOT, step));
    throw new UsageError(`${path} ${AMBIGUOUS}${pasted === undefined ? '' : `. If this is the file as saved: ${pasted.message}`}`);
  }
  if (isExcerpt(step, code)) {
    const advice = `Ask for the whole file, or paste this part into a copy of steps/${fileOf(step)}`;
    throw new UsageError(`${path} has only part of step ${step.number}, such as a function or its body, and cannot run without the provided code. ${advice}`);
  }
  return { step, code };
}

/** The path relative to this workshop's `steps/`, if it is in there. */
function pathInSteps(path: string): string | undefined {
  const name = existsSync(path) ? slashed(relative(ROOT, truePath(path))) : '';
  return name.startsWith('steps/') ? name.slice('steps/'.length) : undefined;
}

/** The learner's own step that a path belongs to. Undefined for a file that testing the step would not run. */
function ownStepAt(path: string): Step | undefined {
  const name = namesSteps(path) ? undefined : pathInSteps(path);
  const step = ALL_STEPS.find(({ folder }) => folder === name?.split('/')[0]);
  if (step === undefined || name === fileOf(step) || !isFile(path)) return step;
  const isRun = STEP_TEST.test(`steps/${name}`) || helpersOf(join(ROOT, 'steps'), step).includes(join(ROOT, 'steps', name!));
  return isRun ? step : undefined;
}

/** Grades a copy of the learner's steps, with the file at `path` in place of its step. */
function withOwnSteps(path: string, { step, code }: PastedFile, grade: (paths: readonly string[]) => Promise<number>): Promise<number> {
  return inScratchFolder(ROOT, (scratch) => {
    const [from, folder] = [join(ROOT, 'steps'), join(scratch, basename(path))];
    const files = filesBelow(from).filter((name) => name !== pathInSteps(path));
    buildWorkspace(join(folder, 'steps'), { copy: { from, files }, sources: new Map([[step, code]]) });
    return grade([folder]);
  });
}

function isCourseCheck(args: Arguments): boolean {
  return args.positionals.length === 0 && args.text('steps') === undefined;
}

/** A folder that is named like a step can be passed as `./4`. */
function namesSteps(word: string): boolean {
  return /^\d\d?$/.test(word) || RANGE.test(word) || ALL_STEPS.some(({ folder }) => folder === word);
}

async function checkCourse(json: boolean): Promise<number> {
  if (readManifest(ROOT) !== undefined) {
    throw new UsageError('name the step or the work to check, for example: node rumor check 3');
  }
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
  const warnings = [lacksCloneAddress(ROOT) ? NO_CLONE_ADDRESS : [], page.warning ?? [], course ? courseWarnings(ROOT, course) : []].flat();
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
    joinLines(line(' '), sign, line(`  ${folder.padEnd(22)} ${String(passed).padStart(3)} of ${tests} tests, ${seconds.toFixed(1)} s`)),
    ...problems.flatMap((problem) => problem.split('\n').map((each) => line(`     ${each}`))),
  ];
}
