/** Feedback for one student: what the instructor's table says about their work, and nothing about other students. */
import { labelOf } from '../../../src/course/content/step.ts';
import type { ZipEntry } from '../../../src/platform/fs/zip-writer.ts';
import { wrapPart } from '../../../src/runner/tests/render-outcome.ts';
import { wrap } from '../../../src/platform/text/wrap.ts';
import type { Grade, GradebookRow } from '../gradebook/fill-gradebook.ts';
import { countedRun, isLowerBound, pointsOf } from '../scoring/result.ts';
import type { Marked, StepResult, SubmissionResult } from '../scoring/result-format.ts';
import { describePoints, explainTests, isPartial, POINTS_RULE } from './explain-score.ts';
import { failureOf, mostPoints, submittedAt, type Report } from './report.ts';
import { studentViewOf } from './student-view.ts';

/** Every feedback file begins with this, which tells it from the instructor's own files. */
export const FEEDBACK_TITLE = 'Rumor Has It: feedback for ';

/** Moodle shows the comment as preformatted text, which does not wrap by itself. */
const NOTE_COLUMNS = 90;
const MANUAL = 'needs grading by your instructor';
/** At four bytes per character, a file name stays below the usual limit of 255 bytes. */
const MAX_NAME_LENGTH = 48;
const NOT_ATTEMPTED: Partial<Record<StepResult['state'], string>> = {
  missing: 'Your submission has no file for this step.',
  untouched: 'The file is the unchanged starter.',
  'caught-up': 'You caught up with the reference solution, which earns no points.',
};

/** Plain text, without the student's name. `grade` is the total as the gradebook shows it. */
export function renderFeedback(result: SubmissionResult, report: Pick<Report, 'steps'>, grade?: Grade): string {
  const { problem, steps } = result;
  const time = submittedAt(result);
  const about = [...(time === '' ? [] : [`Submitted: ${time}`]), ...notesOn(result)];
  if (problem !== undefined) {
    const titles = report.steps.map(({ number, title }) => `Step ${labelOf(number)}, ${title}: not graded`);
    const reason = [`Your submission could not be graded: ${problem}.`, 'Please ask your instructor.', ...about];
    return [reason.join('\n'), titles.join('\n')].join('\n\n').trimEnd();
  }
  const paragraphs = [[describeTotal(result, mostPoints(report), grade), ...about].join('\n')];
  for (const [index, step] of steps.entries()) {
    const score = pointsOf(step) === null ? MANUAL : describePoints(countedRun(step));
    const title = `Step ${labelOf(step.step)}, ${report.steps[index]!.title}: ${score}`;
    paragraphs.push([title, ...stepFeedback(result, step).map(indent)].join('\n'));
  }
  if (steps.some(isPartial)) paragraphs.push(POINTS_RULE);
  const findings = result.findings?.flatMap((text) => wrap(text, NOTE_COLUMNS)) ?? [];
  if (findings.length > 0)
    paragraphs.push(['Your findings, which earn no points:', ...findings.map(indent)].join('\n'));
  return paragraphs.join('\n\n');
}

/** The steps that a feedback text is about, which identify its assignment. */
export function stepsIn(feedback: string): string {
  return (feedback.match(/^Step \d\d(?=, )/gm) ?? []).join();
}

function describeTotal({ total, steps }: SubmissionResult, most: number, grade?: Grade): string {
  if (total === null) return `Total: ${MANUAL}`;
  const points = `${isLowerBound({ steps }) ? 'at least ' : ''}${total} of ${most} points`;
  if (grade === undefined || grade.outOf === most) return `Total: ${points}`;
  return `Grade: ${grade.score} out of ${grade.outOf} (${points})`;
}

/** The student's notes on one step, or else on the whole submission. */
export function notesOn({ notes = [] }: SubmissionResult, step?: StepResult): string[] {
  return notes
    .filter(({ steps }) => (step === undefined ? steps === undefined : steps?.includes(step.step)))
    .flatMap(({ feedback }) => (feedback === undefined ? [] : wrap(feedback, NOTE_COLUMNS)));
}

/** Why a step earned its points. The notes come first, because they can say which code the rest is about. */
export function stepFeedback(result: SubmissionResult, step: StepResult): string[] {
  return [...notesOn(result, step), ...detailsOf(studentViewOf(step))];
}

function detailsOf(step: StepResult): string[] {
  const run = countedRun(step);
  if (step.state === 'unread') return [`${run.trouble?.message ?? 'The file cannot be read'}.`];
  const reason = NOT_ATTEMPTED[step.state];
  if (reason !== undefined) return [reason];
  const refusal = step.own.refusal ?? step.reference.refusal;
  const lines = refusal === undefined ? [] : [`The grader rejected this code: ${refusal}`];
  if (run.refusal !== undefined) return lines;
  const { passed, of } = run.further;
  const bonusPassed = Math.max(passed, step.own.further.passed, step.reference.further.passed);
  const bonus = bonusPassed > 0 ? ` Bonus tests, which earn no points: ${bonusPassed} of ${of}.` : '';
  lines.push(...wrap(`${explainTests(run)}.${bonus}`, NOTE_COLUMNS));
  if (run === step.own) return [...lines, ...describeFailure('First failure', run, '')];
  if (step.lacksEarlier) return [...lines, ...describeFailure('First failure', run, step.folder)];
  return [
    ...lines,
    // A line number in a reference solution would point to the wrong line of the student's file.
    ...describeFailure('First failure', run, step.folder),
    'This step was graded on the solutions of the earlier steps, where it scores higher.',
    ...(failureOf(step.own)?.text === failureOf(run)?.text
      ? []
      : describeFailure('On your own earlier steps, it fails', step.own, '')),
  ];
}

/** The failure's location is given only if it is in `folder`. */
function describeFailure(label: string, run: Marked, folder: string): string[] {
  const failure = failureOf(run);
  if (failure === undefined) return [];
  const [title, ...explanation] = failure.text.split('\n');
  if (failure.place?.startsWith(folder)) explanation.push(`at steps/${failure.place}`);
  return [`${label}: ${title}`, ...explanation.flatMap((text) => wrapPart(text, NOTE_COLUMNS - 4)).map(indent)];
}

function indent(text: string): string {
  return text.replace(/^(?=.)/gm, '  ');
}

export interface FeedbackFile extends ZipEntry {
  readonly result: SubmissionResult;
  /** Whether Moodle's upload can tell from the file's name whom it is for. */
  readonly hasMoodleId: boolean;
}

/** One file per submission, with names that differ even where the file system ignores letter case. */
export function feedbackFiles(
  report: Pick<Report, 'steps' | 'results'>,
  rowOf: (result: SubmissionResult) => GradebookRow | undefined = () => undefined,
): FeedbackFile[] {
  const taken = new Set<string>();
  return report.results.map((result) => {
    const row = rowOf(result);
    // Work that came by email has no ID of its own, but the worksheet has the student's.
    const id = result.system === 'moodle' && /^\d+$/.test(result.id ?? '') ? result.id : row?.moodleId;
    // Beside other inputs, the report puts the export's name before the student's.
    const student = result.system === undefined ? result.name : result.name.split('/').at(-1)!;
    const stem = fileStem(student, id);
    let name = `${stem}.txt`;
    for (let count = 2; taken.has(name.toLowerCase()); count++) name = `${stem}-${count}.txt`;
    taken.add(name.toLowerCase());
    const text = `${FEEDBACK_TITLE}${student}\n\n${renderFeedback(result, report, row?.grade)}\n`;
    return { name, bytes: Buffer.from(text), result, hasMoodleId: id !== undefined };
  });
}

/**
 * Moodle splits a file name at its underscores, and delivers the file to the ID in the second part. The student's name
 * must therefore have no underscore. It also skips names that start with a period or a tilde.
 */
function fileStem(name: string, moodleId?: string): string {
  const words = name.normalize('NFC').replace(/[^\p{L}\p{M}\p{N}()-]+/gu, ' ');
  const safeName = Array.from(words).slice(0, MAX_NAME_LENGTH).join('').trim() || 'student';
  return moodleId === undefined ? `${safeName}-feedback` : `${safeName}_${moodleId}_assignsubmission_file_feedback`;
}
