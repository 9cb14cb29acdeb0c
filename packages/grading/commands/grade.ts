import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, resolve, sep } from 'node:path';
import { FileTrouble } from '../../../src/platform/fs/file-errors.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { prerequisitesOf, REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { EVERY_STEP, isReleased } from '../../../src/course/content/released-steps.ts';
import { formatStepRanges } from '../../../src/course/content/step.ts';
import { grade as gradeAll } from '../scoring/grade.ts';
import { findSubmissions } from '../submissions/find-submissions.ts';
import { mergeShards } from '../report/merge-shards.ts';
import { renderCsv } from '../report/csv.ts';
import { feedbackFiles, renderFeedback } from '../report/feedback.ts';
import type { SubmissionResult } from '../scoring/result-format.ts';
import { describeUndelivered, writeFeedback, ZIP } from '../report/deliver-feedback.ts';
import { renderHtml } from '../report/html.ts';
import { renderJson } from '../report/json.ts';
import { renderJunit } from '../report/junit.ts';
import { mostPoints, type Report, type Shard } from '../report/report.ts';
import { renderTable } from '../report/table.ts';
import { fill, describeFillResult, scaleGrade, type FillResult, type Grade, type GradebookRow } from '../gradebook/fill-gradebook.ts';
import { BenchError } from '../scoring/judge.ts';
import { openStore } from '../scoring/result-cache.ts';
import { findingsReader } from '../report/submitted-findings.ts';
import { endCells, limitCellMemory } from '../sandbox/isolation.ts';
import { parseStepRanges } from './step-ranges.ts';
import { writeWithBackup } from '../../../src/platform/fs/write-with-backup.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import { progressBar } from '../../../src/terminal/progress.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { expandStars } from '../../../src/cli/arguments/expand-stars.ts';
import { suggestSimilarFile } from '../../../src/course/source/misplaced-files.ts';
import { renderGradescope, renderGradescopeFailure } from '../report/gradescope.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import { readCourse } from '../../../src/course/files/course-file.ts';
import { validateCourse } from '../../../src/course/files/validate-course.ts';

export const grade: Command = {
  name: 'grade',
  summary: 'Grade submissions: folders, archives or an LMS export.',
  usage: '<submission> … [flags]',
  hasNumberedArguments: true,
  flags: {
    steps: { type: 'string', value: 'LIST', help: `steps to grade, such as 1-5 (default: ${formatStepRanges(REQUIRED_STEPS)}, the required steps)` },
    into: { type: 'string', value: 'FILE', help: 'write the scores into a gradebook exported from Moodle or Canvas' },
    column: { type: 'string', value: 'NAME', help: 'with --into: the start of the column name, if there are several columns' },
    'out-of': { type: 'string', value: 'N', help: "with --into or --feedback: scale to this maximum instead of the gradebook's" },
    feedback: {
      type: 'string',
      value: 'PATH',
      help: "write a file per student to a folder or .zip; with --into, also fill Moodle's comments",
    },
    tests: { type: 'boolean', help: 'list every test, and whether it counts toward the points' },
    html: { type: 'string', value: 'FILE', help: 'write an HTML report that shows where learners are stuck' },
    csv: { type: 'string', value: 'FILE', help: 'write a CSV file with one row per submission' },
    junit: { type: 'string', value: 'FILE', help: 'write JUnit XML for CI servers' },
    gradescope: { type: 'string', value: 'FILE', help: "treat the upload as one learner, and write Gradescope's results.json" },
    'min-points': { type: 'string', value: 'N', help: 'exit with code 1 unless every submission earns at least N points' },
    json: { type: 'boolean', help: 'print the full results as JSON instead of a table' },
    jobs: { type: 'string', value: 'N', help: 'submissions to grade in parallel (default: number of CPU cores)' },
    shard: { type: 'string', value: 'I/N', help: 'grade shard I of N, to split the work across machines; use with --json' },
    merge: { type: 'boolean', help: 'combine the JSON output of --shard runs without grading again' },
    fresh: { type: 'boolean', help: 'ignore cached results' },
  },
  examples: ['node rumor grade submissions --steps 1-5', 'node rumor grade export.zip --steps 1-5 --into grades.csv', 'node rumor grade --merge part-*.json --html class.html'],
  unused: (args) => [
    ...(args.on('merge') ? ['steps', 'jobs', 'shard', 'fresh'] : []),
    ...(args.on('json') ? ['tests'] : []),
  ].filter((flag) => args.on(flag) || args.text(flag) !== undefined).map((flag) => `--${flag}`),
  async run(args) {
    const { sheet, threshold, report } = await withGradescopeFallback(args, async () => {
      validateCourse(ROOT);
      checkFeedbackPath(args);
      const settings = { sheet: sheetOf(args), threshold: pointsFlag(args, 'min-points') };
      const graded = args.on('merge') ? mergeParts(args) : await gradePeople(args);
      checkThreshold(args, graded);
      writeGradescope(args, () => renderGradescope(graded));
      return { ...settings, report: graded };
    });
    writeReport(args, 'csv', () => renderCsv(report));
    writeReport(args, 'junit', () => renderJunit(report));
    writeReport(args, 'html', () => renderHtml(report));
    if (args.on('json')) process.stdout.write(renderJson(report));
    else displayOf({ plain: true }).print(renderTable(report, args.on('tests')));
    const gradebook = sheet && fillGradebook(args, sheet.file, sheet.bytes, report);
    deliverFeedback(args, report, gradebook);
    const isEntered = gradebook === undefined || gradebook.count > 0;
    const isPassed = threshold === undefined || meetsThreshold(report, threshold);
    return isEntered && isPassed && report.results.every(({ problem }) => problem === undefined) ? 0 : 1;
  },
};

/** Gradescope's default container has 768 MB, which the grader and one sandbox share. */
const GRADESCOPE_CELL_MEGABYTES = 400;

/** Gradescope needs a results file whatever happens, so one is written first in case this process is killed. */
async function withGradescopeFallback<T>(args: Arguments, run: () => Promise<T>): Promise<T> {
  writeGradescope(args, () => renderGradescopeFailure('the grader was stopped, probably for lack of memory or time'));
  try {
    return await run();
  } catch (error) {
    // That error describes a run of the reference solution, and students read this file.
    const reason = error instanceof BenchError ? "the grader's check of its own tests failed" : (error as Error).message;
    writeGradescope(args, () => renderGradescopeFailure(reason));
    throw error;
  }
}

function writeGradescope(args: Arguments, text: () => string): void {
  const file = args.text('gradescope');
  if (file !== undefined) replaceFile(file, text());
}

function checkFeedbackPath(args: Arguments): void {
  const path = args.text('feedback');
  if (path === undefined) return;
  if (args.text('shard') !== undefined) {
    throw new UsageError('--feedback needs results for the whole class; use it with --merge, not --shard');
  }
  if (!ZIP.test(path) && (isFile(path) || /^$|\.(csv|txt|html)$/i.test(path))) {
    throw new UsageError(`--feedback ${path}: expected a folder, or a file name that ends in .zip`);
  }
  if (args.positionals.flatMap(expandStars).some((input) => (resolve(path) + sep).startsWith(resolve(input) + sep))) {
    throw new UsageError(`--feedback ${path}: choose a place outside the submissions`);
  }
}

function deliverFeedback(args: Arguments, report: Report, gradebook?: FillResult): void {
  const path = args.text('feedback');
  if (path === undefined) return;
  const outOf = pointsFlag(args, 'out-of') ?? gradebook?.outOf;
  // The instructor enters an unmatched submission by hand, on the same scale.
  const rowOf = (result: SubmissionResult): GradebookRow | undefined =>
    gradebook?.rows.get(result) ?? (outOf === undefined || result.total === null ? undefined : { grade: scaleGrade(result.total, mostPoints(report), outOf) });
  const files = feedbackFiles(report, rowOf);
  const lines = [...writing('--feedback', () => writeFeedback(path, files)), ...describeUndelivered(files, gradebook)];
  process.stderr.write(`\n${lines.join('\n')}\n`);
}

function describeComments(column: string | undefined): string {
  if (column !== undefined) return `Added the feedback to "${column}".`;
  return 'The gradebook has no Moodle "Feedback comments" column, so the feedback is only in the files.';
}

function fillGradebook(args: Arguments, file: string, bytes: Buffer, report: Report): FillResult {
  const most = mostPoints(report);
  const wantsFeedback = args.text('feedback') !== undefined;
  const feedbackOf = wantsFeedback ? (result: SubmissionResult, grade: Grade): string => renderFeedback(result, report, grade) : undefined;
  const filled = fill(bytes, report.results, most, args.text('column'), pointsFlag(args, 'out-of'), feedbackOf);
  const earlier = filled.count === 0 ? undefined : writing('--into', () => writeWithBackup(file, filled.bytes));
  process.stderr.write(`${describeFillResult(filled, file, earlier, most).join('\n')}\n`);
  if (wantsFeedback && filled.count > 0) process.stderr.write(`${describeComments(filled.feedbackColumn)}\n`);
  return filled;
}

function meetsThreshold({ results }: Report, threshold: number): boolean {
  const below = results.filter(({ total }) => total === null || total < threshold);
  if (below.length > 0) process.stderr.write(`Below ${threshold} points, or not scored: ${below.map(({ name }) => name).join('; ')}\n`);
  return below.length === 0;
}

function checkThreshold(args: Arguments, report: Pick<Report, 'steps'>): void {
  const threshold = pointsFlag(args, 'min-points') ?? 0;
  if (threshold > mostPoints(report)) throw new UsageError(`--min-points ${threshold}: these steps are worth only ${mostPoints(report)} points`);
}

function pointsFlag(args: Arguments, flag: string): number | undefined {
  const quantity = { expected: 'a positive number, such as 40 or 12.5', units: { points: 1 } };
  return args.decimal(flag, quantity, (points) => points > 0);
}

function mergeParts(args: Arguments): Report {
  if (args.positionals.length === 0) throw new UsageError('no files to merge; for example: node rumor grade --merge part-*.json');
  return mergeShards(args.positionals.flatMap(expandStars));
}

/** Ctrl-C loses nothing: what is known is written down at once. */
async function gradePeople(args: Arguments): Promise<Report> {
  if (args.positionals.length === 0) throw new UsageError('nothing to grade; pass folders or archives, or one folder that contains them: node rumor grade submissions');
  const [steps, shard] = [parseStepRanges(args.text('steps') ?? formatStepRanges(REQUIRED_STEPS)), shardOf(args)];
  checkThreshold(args, { steps });
  const isUpload = args.text('gradescope') !== undefined;
  const found = findSubmissions(args.positionals.flatMap(expandStars));
  const handed = isUpload ? found.map((each) => ({ ...each, isOneLearner: true as const })) : found;
  if (isUpload) limitCellMemory(GRADESCOPE_CELL_MEGABYTES);
  const released = readManifest(ROOT)?.solutions ?? EVERY_STEP;
  if (steps.flatMap(prerequisitesOf).some((step) => !isReleased(released, step))) process.stderr.write('This student edition lacks some solutions, so a bug in an early step can lower later scores here, but not in your final grade.\n');
  const store = openStore(join(ROOT, '.workshop', 'grade', 'results.jsonl'), { fresh: args.on('fresh') });
  const progress = progressBar(process.stderr);
  const stop = (): void => {
    endCells();
    progress.end();
    process.stderr.write(`stopped; results so far are saved. Run the same command${args.on('fresh') ? ' without --fresh' : ''} to resume\n`, () => process.exit(INTERRUPTED));
  };
  process.once('SIGINT', stop);
  try {
    progress.say('checking the tests against the reference solutions');
    return await gradeAll({ handed, steps, released: readCourse(ROOT)?.released, findingsIn: findingsReader(ROOT, steps), shard, jobs: args.wholeNumber('jobs', 1, 99) ?? (isUpload ? 1 : availableParallelism()), store, onProgress: (done, of, { name }) => progress.show(done, of, name) });
  } finally {
    progress.end();
    process.off('SIGINT', stop);
  }
}

/** What a shell says of a program that Ctrl-C ended. */
const INTERRUPTED = 130;

function shardOf(args: Arguments): Shard | undefined {
  const text = args.text('shard');
  if (text === undefined) return undefined;
  const [index, of] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).slice(1).map(Number);
  if (index === undefined || of === undefined || index < 1 || index > of) throw new UsageError(`--shard ${text}: expected INDEX/TOTAL, such as 3/20`);
  return { index, of };
}

/** The sheet is looked at before anybody is graded: what is wrong with it is told at once. */
function sheetOf(args: Arguments): { readonly file: string; readonly bytes: Buffer } | undefined {
  const file = args.text('into');
  if (file === undefined) {
    if (args.text('column') !== undefined) throw new UsageError('--column needs --into FILE');
    if (pointsFlag(args, 'out-of') !== undefined && args.text('feedback') === undefined) throw new UsageError('--out-of needs --into FILE or --feedback PATH');
    return undefined;
  }
  if (args.text('shard') !== undefined) throw new UsageError('--into needs results for the whole class; use it with --merge, not --shard');
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch {
    const why = suggestSimilarFile(file) ?? 'no such file. Export the gradebook from Moodle or Canvas first';
    throw new UsageError(`--into ${file}: ${why}`);
  }
  fill(bytes, [], 1, args.text('column'), pointsFlag(args, 'out-of'));
  return { file, bytes };
}

/** The work is done and remembered: another run with another name takes a moment. */
function writeReport(args: Arguments, flag: string, text: () => string): void {
  const file = args.text(flag);
  if (file === undefined) return;
  writing(`--${flag}`, () => {
    if (!existsSync(dirname(file))) throw new FileTrouble(`${file} cannot be written: there is no folder ${dirname(file)}`);
    // --csv is an easy slip for --into, and then the file is somebody's gradebook.
    const isSheet = flag === 'csv' && isFile(file) && !/^\uFEFF?("?submission"?,|$)/.test(readFileSync(file, 'utf8'));
    if (!isSheet) return replaceFile(file, text());
    const earlier = writeWithBackup(file, Buffer.from(text()));
    process.stderr.write(`${file} contained a different table, which was moved to ${earlier}. To fill in a gradebook, use --into.\n`);
  });
}

function writing<T>(flag: string, write: () => T): T {
  try {
    return write();
  } catch (error) {
    if (!(error instanceof FileTrouble)) throw error;
    throw new UsageError(`${flag}: ${error.message}; choose another file. The grading results are saved`);
  }
}
