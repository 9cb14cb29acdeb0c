import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { parse } from '../../../src/terminal/usage.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { pickStep } from '../../../src/course/content/pick-step.ts';
import { ALL_STEPS, COURSE_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { findPastedCode } from '../../../src/course/content/pasted-code.ts';
import { currentStarter, knownStarters } from '../../../src/course/source/edition.ts';
import { parseStepRanges } from './step-ranges.ts';
import { helpersOf, isFile } from '../../../src/course/source/imported-files.ts';
import { IS_WEB_PAGE, WEB_PAGE } from '../../../src/course/source/archived-steps.ts';
import { stepOfFile } from '../submissions/on-disk.ts';
import { AMBIGUOUS, withoutFence } from '../submissions/code-fence.ts';
import { STEP_TEST } from '../../../src/update/git/course-branch.js';
import { buildWorkspace, inScratchFolder } from '../../../src/course/source/workspace.ts';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { decode } from '../../../src/platform/text/encoding.ts';
import { truePath } from '../../../src/platform/fs/true-path.js';
import { refuseUnsupportedTests } from '../scoring/unsupported-tests.ts';
import { exportedNames, findImports } from '../../../src/course/source/imports.ts';

/** Several steps, such as `1-5` or `1,3`. */
const RANGE = /^\d\d?([-,]\d\d?)+$/;

export const check: Command = {
  name: 'check',
  summary: "Test a step or a learner's work.",
  usage: '<step> | <file, zip or folder> [flags]',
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
  ],
  async run(args, context) {
    if (!namesWork(args)) {
      const whole = 'verify' in context.commands ? '' : '. Checking the whole course needs packages/authoring';
      throw new UsageError(`name the step or the work to check, for example: node rumor check 3${whole}`);
    }
    const runCommand = async (name: string, argv: readonly string[]): Promise<number> => {
      const command = await context.commands[name]!();
      return command.run(parse(command, argv), context);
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

export function namesWork(args: Arguments): boolean {
  return args.positionals.length > 0 || args.text('steps') !== undefined;
}

/** A folder that is named like a step can be passed as `./4`. */
function namesSteps(word: string): boolean {
  return /^\d\d?$/.test(word) || RANGE.test(word) || ALL_STEPS.some(({ folder }) => folder === word);
}

/**
 * Whether `code` is only a function or a body from a step's file. It would fail for lack of the provided code, whatever
 * the student wrote.
 */
export function isExcerpt(step: Step, code: string): boolean {
  if (!/\bexport\b/.test(code)) return true;
  if (code.includes(`* Step ${step.folder.slice(0, 2)}: `)) return false;
  const starters = knownStarters(ROOT, step);
  const importsCode = (text: string): boolean => findImports(text).some(({ isTypeOnly }) => !isTypeOnly);
  if (starters.length > 0 && starters.every(importsCode) && findImports(code).length === 0) return true;
  const exported = exportedNames(code);
  const [current = [], ...earlier] = starters.map((starter) => exportedNames(starter) ?? []);
  return current.some((name) => earlier.every((names) => names.includes(name)) && exported?.includes(name) === false);
}
