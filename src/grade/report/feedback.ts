/**
 * Feedback for one student. It leaves out the report's notes, problems and paths, which are written for the instructor
 * and can name other students.
 */
import { labelOf } from '../../course/content/steps.ts';
import type { ZipEntry } from '../../platform/fs/zip-writer.ts';
import { countedRun, POINTS, pointsOf, type StepResult, type SubmissionResult } from '../result.ts';
import { BASELINE_RULE, explainTests, isPartial } from './explain-score.ts';
import { failureOf, mostPoints, type Report } from './report.ts';

const MANUAL = 'needs grading by your instructor';
/** At four bytes per character, a file name stays below the usual limit of 255 bytes. */
const MAX_NAME_LENGTH = 48;
const NOT_ATTEMPTED: Partial<Record<StepResult['state'], string>> = {
  missing: 'Your submission has no file for this step.',
  untouched: 'The file is the unchanged starter.',
  'caught-up': 'You caught up with the reference solution, which earns no points.',
};

/** Plain text, without the student's name. */
export function renderFeedback({ total, problem, steps }: SubmissionResult, report: Pick<Report, 'steps'>): string {
  if (problem !== undefined) return 'Your submission could not be graded automatically. Please ask your instructor.';
  const paragraphs = [`Total: ${total === null ? MANUAL : `${total} of ${mostPoints(report)} points`}`];
  for (const [index, step] of steps.entries()) {
    const points = pointsOf(step);
    const title = `Step ${labelOf(step.step)}, ${report.steps[index]!.title}`;
    if (points === null) paragraphs.push(`${title}: ${MANUAL}`);
    else paragraphs.push(`${title}: ${points} of ${POINTS} points\n${indent(detailsOf(step).join('\n'))}`);
  }
  if (steps.some(isPartial)) paragraphs.push(BASELINE_RULE);
  return paragraphs.join('\n\n');
}

function detailsOf(step: StepResult): string[] {
  const reason = NOT_ATTEMPTED[step.state];
  if (reason !== undefined) return [reason];
  const run = countedRun(step);
  if (run.refusal !== undefined) return [`The grader rejected this code: ${run.refusal}`];
  const lines = [`${explainTests(run)}.`];
  const isOnReference = run !== step.own;
  if (isOnReference) lines.push('This step was graded on the solutions of the earlier steps, where it scores higher.');
  const failure = failureOf(run);
  if (failure === undefined) return lines;
  const [title, ...explanation] = failure.text.split('\n');
  lines.push(`First failure: ${title}`, ...explanation.map(indent));
  // A line number in a reference solution would point to the wrong line of the student's file.
  const { place } = failure;
  if (place !== undefined && (!isOnReference || place.startsWith(step.folder))) lines.push(indent(`at steps/${place}`));
  return lines;
}

function indent(text: string): string {
  return text.replace(/^(?=.)/gm, '  ');
}

/** One file per submission, with names that differ even where the file system ignores letter case. */
export function feedbackFiles(report: Pick<Report, 'steps' | 'results'>): ZipEntry[] {
  const taken = new Set<string>();
  return report.results.map((result) => {
    const stem = fileStem(result);
    let name = `${stem}.txt`;
    for (let count = 2; taken.has(name.toLowerCase()); count++) name = `${stem}-${count}.txt`;
    taken.add(name.toLowerCase());
    const text = `Rumor Has It: feedback for ${result.name}\n\n${renderFeedback(result, report)}\n`;
    return { name, bytes: Buffer.from(text) };
  });
}

/**
 * Moodle splits a file name at its underscores, and delivers the file to the ID in the second part. The student's name
 * must therefore have no underscore. It also skips names that start with a period or a tilde.
 */
function fileStem({ name, system, id }: SubmissionResult): string {
  const words = name.normalize('NFC').replace(/[^\p{L}\p{M}\p{N}()-]+/gu, ' ');
  const safeName = Array.from(words).slice(0, MAX_NAME_LENGTH).join('').trim() || 'student';
  const isFromMoodle = system === 'moodle' && /^\d+$/.test(id ?? '');
  return isFromMoodle ? `${safeName}_${id}_assignsubmission_file_feedback` : `${safeName}-feedback`;
}
