/** Reads and writes the entries that belong to a step: passing versions, guesses, hints and finished experiments. */
import { ALL_STEPS } from '../../../course/content/course-steps.ts';
import { idOf, type Step } from '../../../course/content/step.ts';
import { standingOf, type Results, type Written } from '../standing.ts';
import { entriesBelow, write, type Activity, type Change, type Entry } from './activity.ts';

export type QuestionKind = 'guess' | 'review';

/** Notes each of the learner's own steps that passes as it is now. `copy` identifies this folder or browser. */
export function notePasses(activity: Activity, copy: string, files: readonly Written[], tested: Results): Change {
  const passes = files.flatMap((written, index) => {
    const step = ALL_STEPS[index]!;
    const isDone = standingOf(written, tested[step.number]) === 'done';
    return isDone ? [[`${idOf(step)}/${copy}`, { source: written.source }] as const] : [];
  });
  return write(activity, 'passes', Object.fromEntries(passes));
}

/**
 * Call this before replacing a step's code. What replaces it may pass too, and would then overwrite this copy's last
 * pass, which no backup has unless it is `current`.
 */
export function notePassBeforeReplacing(activity: Activity, copy: string, step: Step, current: string): Change {
  const pass = activity.passes[`${idOf(step)}/${copy}`];
  if (pass === undefined || pass.source === current) return {};
  return { passes: { [`${idOf(step)}/${copy}-${pass.time}`]: pass } };
}

/** The distinct versions that last passed in some copy, the latest first. */
export function passingVersions(activity: Activity, step: Step): Entry<'passes'>[] {
  const all = entriesBelow(activity, 'passes', idOf(step)).map(([, entry]) => entry);
  return all.filter((entry) => all.findLast(({ source }) => source === entry.source) === entry).toReversed();
}

export function answerTo(activity: Activity, step: Step, question: QuestionKind): string | undefined {
  return activity.guesses[`${idOf(step)}/${question}`]?.answer;
}

export function noteAnswer(activity: Activity, step: Step, question: QuestionKind, answer: string): Change {
  return write(activity, 'guesses', { [`${idOf(step)}/${question}`]: { answer } });
}

export function hintsSeen(activity: Activity, step: Step, gap = ''): number {
  return activity.hints[`${idOf(step)}/${gap}`]?.count ?? 0;
}

export function noteHints(activity: Activity, step: Step, gap: string | undefined, count: number): Change {
  return write(activity, 'hints', { [`${idOf(step)}/${gap ?? ''}`]: { count } });
}

/** The IDs of the step's finished experiments. */
export function finishedExperiments(activity: Activity, step: Step): string[] {
  return entriesBelow(activity, 'finished', idOf(step)).map(([id]) => id);
}

export function noteFinished(activity: Activity, step: Step, experiments: readonly string[]): Change {
  return write(activity, 'finished', Object.fromEntries(experiments.map((id) => [`${idOf(step)}/${id}`, {}])));
}
