/** Decides which code in a submission is the learner's own. Comments and formatting never affect the answer. */
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { EVERY_STEP, isReleased, type Released } from '../../../src/course/content/released-steps.ts';
import { fileOf, labelOf, type Step } from '../../../src/course/content/step.ts';
import { isCopyOf } from '../../../src/course/source/starter-origin.ts';
import { resumesAttempt } from '../../../src/course/source/detect-resumed-attempt.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Note } from './result-format.ts';
import type { Compiled } from '../sandbox/compile.ts';
import type { Submission } from '../submissions/take-in.ts';
import { normalised } from './same-files.ts';

type Modules = ReadonlyMap<string, Compiled>;

/** The workshop's own versions of each step file, from every release. */
interface KnownCode {
  readonly copies: ReadonlyMap<string, readonly string[]>;
  readonly starters: ReadonlyMap<string, readonly string[]>;
  readonly reference: Modules;
  /** Undefined without a course, where everyone has every solution. */
  readonly releasedInCourse?: Released | undefined;
}

export interface Authorship {
  /** What to grade: the submitted file, the attempt from before catching up, or nothing. */
  readonly graded: 'file' | 'attempt' | 'nothing';
  /** The code is a solution that the student had, and nothing says whether they copied it. */
  readonly isInDoubt?: boolean;
  /** Explains the decision. */
  readonly flags: readonly Note[];
}

const MATCHES_REFERENCE: Note = {
  text: 'matches a solution that the student had, with no recorded catch-up; decide whether it is their own work',
  feedback:
    'Your code matches the reference solution except for comments and formatting, so your instructor decides its ' +
    'points. If you wrote it yourself, tell them.',
};
const ATTEMPT_GRADED: Note = {
  text: 'graded as it was before catching up',
  isSettled: true,
  feedback:
    'You caught up on this step, so we graded your own attempt from before that, not the file that you have now. ' +
    'To get the attempt back, see node rumor undo --list.',
};
const EDITED: Note = {
  text: 'edits made after catching up are not graded (undo or reset the step to redo it)',
  isSettled: true,
  feedback: 'Edits that you made after catching up are not graded. To redo the step, undo or reset it first.',
};

export function authorshipOf(step: Step, submission: Submission, modules: Modules, known: KnownCode): Authorship {
  const file = fileOf(step);
  const text = submission.files.get(file);
  if (text === undefined) return { graded: 'file', flags: [] };

  const solutions = known.copies.get(file)!.map(normalised);
  const compilesToReference = normalised(modules.get(file)!.code) === normalised(known.reference.get(file)!.code);
  const isReference = compilesToReference || isCopyOf(normalised(text), solutions);
  const record = submission.record?.get(file);
  const doubt = hadSolution(step, submission, known) ? { isInDoubt: true, flags: [MATCHES_REFERENCE] } : undefined;
  if (record?.caughtUp !== true) return { graded: 'file', flags: [], ...(isReference && doubt) };

  const flags = isReference ? [] : [EDITED];
  const attempt = normalised(record.attempt ?? '');
  if (attempt === '' || known.starters.get(file)!.includes(attempt)) return { graded: 'nothing', flags };
  return { graded: 'attempt', flags: [ATTEMPT_GRADED, ...flags], ...(isCopyOf(attempt, solutions) && doubt) };
}

/** A student edition says which solutions it had. For loose files, only the course's current release is known. */
function hadSolution(step: Step, { solutions }: Submission, { releasedInCourse = EVERY_STEP }: KnownCode): boolean {
  return solutions?.includes(fileOf(step)) ?? isReleased(releasedInCourse, step);
}

/** A committed record can be older than the files: the learner may have restored an attempt in their editor since. */
export function withResumedAttempts(submission: Submission): Submission {
  if (submission.record === undefined) return submission;
  const record = new Map(submission.record);
  for (const step of ALL_STEPS) {
    const text = submission.files.get(fileOf(step));
    const attempt = record.get(fileOf(step))?.attempt;
    if (text === undefined || attempt === undefined) continue;
    if (resumesAttempt(ROOT, step, text, attempt)) record.set(fileOf(step), { caughtUp: false });
  }
  return { ...submission, record };
}

/** The submission as it was before catching up. Attempts run together, because one may import from another. */
export function beforeCatchUp(submission: Submission, known: KnownCode): Submission {
  const files = new Map(submission.files);
  for (const [file, { caughtUp, attempt }] of submission.record ?? []) {
    if (!caughtUp || attempt === undefined || !files.has(file)) continue;
    // A step that was never started keeps its solution, which later attempts were written against.
    if (!known.starters.get(file)?.includes(normalised(attempt))) files.set(file, attempt);
  }
  return { ...submission, files };
}

/** One note per flag, such as `01, 02: graded as it was before catching up`. */
export function authorshipNotes(decisions: ReadonlyMap<Step, Authorship>): Note[] {
  const stepsByFlag = new Map<Note, number[]>();
  for (const [{ number }, { flags }] of decisions) {
    for (const flag of flags) stepsByFlag.set(flag, [...(stepsByFlag.get(flag) ?? []), number]);
  }
  return [...stepsByFlag].map(([flag, steps]) => ({
    ...flag,
    text: `${steps.map(labelOf).join(', ')}: ${flag.text}`,
    steps,
  }));
}
