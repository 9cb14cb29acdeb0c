/**
 * A lesson's experiments: a prediction about one run of the learner's code, or a decision that many runs judge. Both
 * editions offer them once the step passes. See docs/authoring.md for the Markdown.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Refusal, UsageError } from '../../platform/refusal.ts';
import { isMet, parseClaim, parseCondition, parseReading, type Condition, type Reading } from '../claims/claims.ts';
import { isDecision, SEEDS, type Decision, type Goal } from '../claims/decision.ts';
import type { Figure } from '../claims/measures.ts';
import { readText } from './material.ts';
import { pickStep } from './pick-step.ts';
import { labeledAnswer, parseQuestion, PLACES, plain, type Question } from './questions.ts';
import { ALL_STEPS, featuredArguments, type Step } from './steps.ts';

export type Experiment = Prediction | Decision;

export interface Prediction {
  /** What it does, such as `drop packets`. */
  readonly title: string;
  readonly question: Question;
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
}

/** What a learner is told after the run. */
export interface Conclusion {
  /** The caption, with this run's figures. */
  readonly result: string;
  /** How the prediction compares with the run. */
  readonly verdict: string;
  readonly explanation: string;
}

/** Matches one experiment. The groups are its title, its question with the options, and its collapsed part. */
export const EXPERIMENT = /^\*\*Experiment: (.+?)\.\*\* ([^]*?)^<details>$([^]*?)^<\/details>$/gm;
/** `{missed}`, or the figure of another run: `{standard missed}` or `{missed --nodes 20}`. */
const PLACEHOLDER = /\{(standard )?(.*?)(?: (--.+?))?\}/g;
const GOAL = new RegExp(`^- (.+) in (\\d+) of ${SEEDS.length} runs <!-- goal: (.+?); otherwise: (.+) -->`, 'gm');
const OPTIONS = /^<!-- values of (--[\w-]+): (.+) -->/m;

/** The first decision of each lesson that has one, by step number. The tour and the deck show these. */
export function decisionsOf(root: string): Record<number, Decision> {
  const found = ALL_STEPS.map((step) => [step.number, experimentsOf(root, step).find(isDecision)]);
  return Object.fromEntries(found.filter(([, decision]) => decision !== undefined));
}

/** A lesson that the learner has deleted or damaged has no experiments. */
export function experimentsOf(root: string, { folder }: Pick<Step, 'folder'>): Experiment[] {
  const page = `steps/${folder}/README.md`;
  if (!existsSync(join(root, page))) return [];
  try {
    return parseExperiments(readText(root, page));
  } catch (error) {
    if (error instanceof Refusal) return [];
    throw error;
  }
}

/** Throws a Refusal that names the missing part of an incomplete experiment. */
export function parseExperiments(markdown: string): Experiment[] {
  const matches = [...markdown.matchAll(EXPERIMENT)];
  if (matches.length !== (markdown.match(/^\*\*Experiment\b/gm)?.length ?? 0)) {
    throw new UsageError('each experiment must start with "**Experiment: title.**", and end with a <details> element');
  }
  const guess = markdown.split(`## ${PLACES.guess.heading}`)[1] ?? '';
  return matches.map(([, title, prompt, details]) =>
    parseExperiment(title!, details!.includes(PLACES.guess.summary) ? guess : prompt!, details!),
  );
}

function parseExperiment(title: string, prompt: string, details: string): Experiment {
  const missing = (part: string): UsageError => new UsageError(`the experiment "${title}" needs ${part}`);
  const words = /^(?:\$ )?node rumor play (.+)$/m.exec(details)?.[1]?.match(/\S+/g);
  if (!words) throw missing('a play command');
  const run = words.filter((word) => word !== '--plain');
  if (OPTIONS.test(details)) return { title, ...parseDecision(prompt, details, run, missing) };
  const question = parseQuestion(prompt.split('\n'), /^\*\*[abc]\)\*\* .+/m.exec(details)?.[0] ?? '');
  if (question === undefined) throw missing('the options a) to c), and an answer that starts like "**c)**"');
  const caption = /^<!-- caption: (.+) -->/m.exec(details)?.[1] ?? '';
  const figures: Reading[] = [];
  const others: Prediction['measurements'][number][] = [];
  for (const [, standard, name, flags] of caption.matchAll(PLACEHOLDER)) {
    const readings = [parseReading(name!)];
    if (standard) others.push({ run: featuredArguments(pickStep(run[0], ALL_STEPS)).split(' '), readings });
    else if (flags) others.push({ run: [...run, ...flags.split(' ')], readings });
    else figures.push(...readings);
  }
  if (figures.length === 0) throw missing('a caption with a figure of the run, such as {missed}');
  const claims = details.split('\n').flatMap((line) => parseClaim(line) ?? []);
  const conditions = claims
    .filter(({ play }) => play === undefined)
    .flatMap((claim) => claim.conditions)
    .filter(({ seeds }) => seeds === 'every');
  if (conditions.length === 0) throw missing('a claim that holds on every seed');
  const measurements = [{ run, readings: [...conditions, ...figures] }, ...others];
  return { title, question, run, caption, round: figures[0]!.round, conditions, measurements };
}

function parseDecision(
  prompt: string,
  details: string,
  words: readonly string[],
  missing: (part: string) => UsageError,
): Omit<Decision, 'title'> {
  const goals = [...prompt.matchAll(GOAL)].map(([, label, needed, condition, advice]): Goal => ({
    label: label!,
    needed: Number(needed),
    condition: parseCondition(condition!),
    advice: advice!,
  }));
  if (goals.length !== prompt.match(/^- /gm)?.length) throw missing('a list of goals, each with its condition');
  const [, flag = '', list = ''] = OPTIONS.exec(details)!;
  const options = list.split(' | ').map((text) => {
    const [value = '', label = value] = text.split(': ');
    return { value, label };
  });
  const answer = words.at(-1)!;
  if (words.at(-2) !== flag || !options.some(({ value }) => value === answer)) {
    throw missing(`a play command that ends with ${flag} and the winning value`);
  }
  const lesson = /^\*\*.+?\*\* (.+)/m.exec(details)?.[1];
  if (lesson === undefined) throw missing('an explanation that starts with the winning value in bold');
  const price = /^<!-- price: (.+) -->/m.exec(details)?.[1];
  const names = ['value', ...goals.map(({ condition }) => condition.measure)];
  if (price?.match(/(?<=\{).*?(?=\})/g)?.some((name) => !names.includes(name))) {
    throw missing(`a price that uses only {${names.join('}, {')}}`);
  }
  return {
    price,
    prompt: plain(prompt.split('\n', 1)),
    run: words.slice(0, -2),
    flag,
    options,
    answer,
    goals,
    lesson: plain([lesson]),
  };
}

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
