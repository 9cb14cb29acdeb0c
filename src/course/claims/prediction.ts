/** A prediction about one run, and what a learner is told after that run. */
import { labeledAnswer, type Question } from '../content/questions.ts';
import { isMet, type Condition, type Reading } from './claims.ts';
import type { Comparison } from './comparison.ts';
import type { Figure } from './measures.ts';

export interface Prediction {
  /** Unique in its lesson. */
  readonly id: string;
  /** What it does, such as `drop packets`. */
  readonly title: string;
  readonly question: Question;
  /** Its question is the lesson's "Guess first". */
  readonly isGuess: boolean;
  /** It comes before the takeaway, although no decision follows it. */
  readonly isRequired?: boolean;
  /** Its answers are things to do, and the run does the right one. */
  readonly playsAnswer?: boolean;
  /** The arguments of its `play` command. */
  readonly run: readonly string[];
  /** What happened, with a `{measure}` for each figure of the run. */
  readonly caption: string;
  /** The round of the caption's first figure, on which the picture rests. Undefined for the end of the run. */
  readonly round: number | undefined;
  /** The lesson's answer is correct for a run that meets these. */
  readonly conditions: readonly Condition[];
  /** What to measure: first `run`, for the conditions and its figures, and then a run for each other figure. */
  readonly measurements: readonly { readonly run: readonly string[]; readonly readings: readonly Reading[] }[];
  readonly comparison?: Comparison | undefined;
}

/** What a learner is told after the run. */
export interface Conclusion {
  /** The caption, with this run's figures. */
  readonly result: string;
  /** How the prediction compares with the run. */
  readonly verdict: string;
  readonly explanation: string;
}

/** `{missed}`, or the figure of another run: `{standard missed}` or `{missed --nodes 20}`. */
export const PLACEHOLDER = /\{(standard )?(.*?)(?: (--.+?))?\}/g;

/**
 * `figures` has one entry for each reading of `measurements`. Code that passes its tests can still behave
 * differently from the lesson, and then the prediction is not judged. An empty prediction gets only the answer.
 */
export function conclude(experiment: Prediction, prediction: string, figures: readonly Figure[]): Conclusion {
  const { question, caption, conditions } = experiment;
  const { readings } = experiment.measurements[0]!;
  const own = figures.slice(conditions.length, readings.length);
  const others = figures.slice(readings.length);
  const result = caption.replace(PLACEHOLDER, (_, standard?: string, _name?: string, flags?: string) =>
    String(((standard ?? flags) ? others : own).shift()),
  );
  const answer = labeledAnswer(question, question.right);
  const explanation = question.because;
  if (!conditions.every((condition, index) => isMet(condition, figures[index]!))) {
    return { result, verdict: `This run is unusual. With most solutions, the answer is ${answer}.`, explanation };
  }
  if (prediction === '') return { result, verdict: `The answer is ${answer}.`, explanation };
  const predicted = `You predicted ${labeledAnswer(question, prediction)}.`;
  const verdict = prediction === question.right ? `${predicted} Correct.` : `${predicted} The answer is ${answer}.`;
  return { result, verdict, explanation };
}
