import { isBefore } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { POINTS, pointsOf } from '../scoring/result.ts';
import type { Marked, Share, SubmissionResult } from '../scoring/result-format.ts';
import type { Twins } from '../scoring/same-files.ts';
import { reachedTodo } from '../scoring/rubric-score.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { releaseOf } from '../../../src/platform/release.js';

const MAX_NAMES = 5;

/** A part of a class: one person in so many, beginning with the `index`th. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

/** Everything that a class has earned. */
export interface Report {
  readonly steps: readonly Step[];
  readonly results: readonly SubmissionResult[];
  readonly twins: readonly Twins[];
  /** What lay beside the hand-ins, and is none. */
  readonly passedOver?: readonly string[];
  /** Which part of the class this is, if it is not all of it. */
  readonly shard?: Shard;
  /** The version of the workshop that graded, if it is not this one, as in merged shards. */
  readonly release?: string;
}

export function graderRelease({ release }: Report): string {
  return release ?? releaseOf(ROOT);
}

/** Names the grader's version, and the submissions that came from another, or name none. */
export function describeReleases(report: Report): string {
  const grader = graderRelease(report);
  const others = new Map<string | undefined, string[]>();
  for (const { name, release } of report.results) {
    if (release !== grader) others.set(release, [...(others.get(release) ?? []), name]);
  }
  const submitted = [...others].map(([release, names]) => {
    const who = names.length > MAX_NAMES ? `${names.length} submissions` : names.join(', ');
    if (release !== undefined) return `Submitted from version ${release}: ${who}.`;
    return `No version is named by ${who}.`;
  });
  return [`Graded with version ${grader}.`, ...submitted].join(' ');
}

/** The most points a submission can get. */
export function mostPoints({ steps }: Pick<Report, 'steps'>): number {
  return POINTS * steps.length;
}

/** What to tell the learner first: the first thing that is wrong, in the order of the steps. */
export function firstFailure({ problem, steps }: SubmissionResult): { readonly step?: string; readonly text: string; readonly place?: string } | undefined {
  if (problem !== undefined) return { text: problem };
  const lastOnReference = steps.findLast(({ lacksEarlier }) => lacksEarlier)?.step ?? 0;
  for (const { step, folder, state, own, reference, lacksEarlier } of steps) {
    const refusal = own.refusal ?? reference.refusal;
    if (refusal !== undefined) return { step: folder, text: `refused: ${refusal}` };
    if (state === 'caught-up' || (state === 'missing' && isBefore(step, lastOnReference))) continue;
    if (own.trouble !== undefined && state !== 'graded') return { step: folder, text: own.trouble.message };
    const failure = failureOf(lacksEarlier ? reference : own);
    // A line of a reference solution is not in the submission.
    if (failure !== undefined && lacksEarlier && !failure.place?.startsWith(folder)) return { step: folder, text: failure.text };
    if (failure !== undefined) return { step: folder, ...failure };
  }
  return undefined;
}

const NOT_BEGUN = new Set<string | undefined>(['missing', 'untouched']);

/** The same, but for those who have not come that far: that is seen in any table. */
export function worthTelling(result: SubmissionResult): ReturnType<typeof firstFailure> {
  const failure = firstFailure(result);
  return NOT_BEGUN.has(result.steps.find(({ folder }) => folder === failure?.step)?.state) ? undefined : failure;
}

/** Why a run is not done: trouble, or the first required test that fails. */
export function failureOf({ cause, trouble, tests, unwritten }: Marked): { readonly text: string; readonly place?: string } | undefined {
  if (cause !== undefined) return { text: cause.message, place: cause.place };
  if (trouble !== undefined) return { text: trouble.message, place: trouble.place };
  const failed = tests.filter(({ passed, further }) => !passed && !further);
  // Reports name the unwritten gaps anyway, so a mistake in a written one is more useful.
  const mistake = unwritten && failed.find((each) => each.message !== undefined && !reachedTodo(each));
  const test = mistake ?? failed[0];
  if (test === undefined) return undefined;
  return { text: [test.title, ...(test.message === undefined ? [] : [test.message])].join('\n'), place: test.place };
}

/** Only an LMS knows when work was submitted. */
export function submittedAt({ system, time }: SubmissionResult): string {
  return system === undefined ? '' : (time ?? '');
}

/** The further tasks that are their own. */
export function furtherOf({ steps }: SubmissionResult): Share {
  const shares = steps.map(({ state, own, reference }) => ({ of: own.further.of, passed: state === 'caught-up' ? 0 : Math.max(own.further.passed, reference.further.passed) }));
  return { passed: shares.reduce((all, { passed }) => all + passed, 0), of: shares.reduce((all, { of }) => all + of, 0) };
}

/** Everything that is noted about a row. */
export function notesOf(result: SubmissionResult): string[] {
  return [...openQuestionsOf(result), ...settledNotesOf(result)];
}

/** What the instructor must decide before entering the row's points. */
export function openQuestionsOf({ notes = [], problem, steps }: SubmissionResult): string[] {
  const unread = problem === undefined ? steps.filter((step) => pointsOf(step) === null).map(({ folder }) => folder.slice(0, 2)) : [];
  return [
    ...notes.filter(({ isSettled }) => !isSettled).map(({ text }) => text),
    ...(unread.length === 0 ? [] : [`${unread.join(', ')} cannot be scored, so assign the points manually`]),
  ];
}

export function settledNotesOf({ notes = [], steps }: SubmissionResult): string[] {
  const caughtUp = steps.filter(({ state }) => state === 'caught-up').map(({ folder }) => folder.slice(0, 2));
  return [...notes.filter(({ isSettled }) => isSettled).map(({ text }) => text), ...(caughtUp.length === 0 ? [] : [`caught up in ${caughtUp.join(', ')}`])];
}
