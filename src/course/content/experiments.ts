/**
 * A lesson's experiments: a prediction about one run of the learner's code, or a decision that many runs judge. Both
 * editions offer them once the step passes. See docs/authoring.md for the Markdown.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Refusal, UsageError } from '../../platform/refusal.ts';
import { parseClaim, parseCondition, parseReading, type Reading } from '../claims/claims.ts';
import type { Comparison } from '../claims/comparison.ts';
import { isDecision, SEEDS, type Decision, type Goal, type Option } from '../claims/decision.ts';
import { experimentIdFor } from './experiment-id.ts';
import { readText } from './material.ts';
import { pickStep } from './pick-step.ts';
import { PLACES } from './questions.ts';
import { parseQuestion } from './read-questions.ts';
import { plain } from './markdown.ts';
import { ALL_STEPS, COURSE_STEPS } from './course-steps.ts';
import { featuredArguments } from './step-runs.ts';
import type { Step } from './step.ts';
import { PLACEHOLDER, type Prediction } from '../claims/prediction.ts';

export type Experiment = Prediction | Decision;

/** Matches one experiment. The groups are its title, its question with the options, and its collapsed part. */
export const EXPERIMENT = /^\*\*Experiment: (.+?)\.\*\* ([^]*?)^<details>$([^]*?)^<\/details>$/gm;
const GOAL = new RegExp(`^- (.+) in (\\d+) of ${SEEDS.length} runs <!-- goal: (.+?); otherwise: (.+) -->`, 'gm');
const NON_GOAL = /^- (.+) \(not a goal\) <!-- shown: (.+?) -->/gm;
const OPTIONS = /^<!-- values of (--[\w-]+): (.+) -->/m;
const REQUIRED = /^<!-- required -->/m;
const OPTIONAL = /^<!-- optional -->/m;
const PLAYS_ANSWER = /^<!-- plays the answer -->/m;
const ID = /^<!-- id: ([\p{L}\p{N}-]+) -->/mu;

/** The titles of the experiments that would lose the learners' results if they were reworded. */
export function experimentsWithoutId(markdown: string): string[] {
  return [...markdown.matchAll(EXPERIMENT)].filter(([, , , details]) => !ID.test(details!)).map(([, title]) => title!);
}

/** The first decision of each lesson that has one, by step number. The tour and the deck show these. */
export function decisionsOf(root: string): Record<number, Decision> {
  const found = ALL_STEPS.map((step) => [step.number, experimentsOf(root, step).find(isDecision)]);
  return Object.fromEntries(found.filter(([, decision]) => decision !== undefined));
}

/** Every decision of the course, in its order. */
export function allDecisions(root: string): Decision[] {
  return COURSE_STEPS.flatMap((step) => experimentsOf(root, step).filter(isDecision));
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
  const id = ID.exec(details)?.[1] ?? experimentIdFor(title);
  if (OPTIONS.test(details)) return { id, title, ...parseDecision(prompt, details, run, missing) };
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
  const isGuess = details.includes(PLACES.guess.summary);
  const { round } = figures[0]!;
  const isRequired = REQUIRED.test(details);
  const comparison = parseComparison(details, missing);
  const kind = { isGuess, isRequired, playsAnswer: PLAYS_ANSWER.test(details) };
  return { id, title, question, ...kind, run, caption, round, conditions, measurements, comparison };
}

/** Reads `value: label: phrase | value: label`. A missing label is the value, and a missing phrase is the label. */
function parseLabeled(list: string): Option[] {
  return list.split(' | ').map((text) => {
    const [value = '', label = value, phrase = label] = text.split(': ');
    return { value, label, phrase };
  });
}

function parseComparison(details: string, missing: (part: string) => UsageError): Comparison | undefined {
  const lists = ['rows', 'designs', 'columns'].map((name) => new RegExp(`^<!-- ${name}: (.+) -->`, 'm').exec(details));
  if (lists.every((match) => match === null)) return undefined;
  if (lists.includes(null)) throw missing('rows, designs and columns for its table');
  const [rows = [], designs = [], columns = []] = lists.map((match) => parseLabeled(match![1]!));
  const withFlags = ({ value, label }: Option): Comparison['rows'][number] => ({ flags: value.split(' '), label });
  return {
    rows: rows.map(withFlags),
    designs: designs.map(withFlags),
    columns: columns.map(({ value, label }) => ({ reading: parseReading(value), label })),
  };
}

function parseDecision(
  prompt: string,
  details: string,
  words: readonly string[],
  missing: (part: string) => UsageError,
): Omit<Decision, 'id' | 'title'> {
  const goals = [...prompt.matchAll(GOAL)].map(([, label, needed, condition, advice]): Goal => ({
    label: label!,
    needed: Number(needed),
    condition: parseCondition(condition!),
    advice: advice!,
  }));
  for (const [, label, condition] of prompt.matchAll(NON_GOAL)) {
    goals.push({ label: label!, needed: 0, condition: parseCondition(condition!), advice: '' });
  }
  if (goals.length !== prompt.match(/^- /gm)?.length) throw missing('a list of goals, each with its condition');
  const [, flag = '', list = ''] = OPTIONS.exec(details)!;
  const options = parseLabeled(list);
  const flagIndex = words.lastIndexOf(flag);
  const answer = words.slice(flagIndex + 1).join(' ');
  if (flagIndex === -1 || !options.some(({ value }) => value === answer)) {
    throw missing(`a play command that ends with ${flag} and the winning value`);
  }
  const lesson = /^\*\*.+?\*\* (.+)/m.exec(details)?.[1];
  if (lesson === undefined) throw missing('an explanation that starts with the winning value in bold');
  const [introduction = '', ...afterGoals] = prompt.split(/^- .*$/m);
  const [question = '', ...terms] = introduction.split('\n');
  return {
    isOptional: OPTIONAL.test(details),
    prompt: plain(question),
    terms: plain(terms.join(' ').trim()),
    setup: plain(afterGoals.at(-1)?.trim() ?? ''),
    run: words.slice(0, flagIndex),
    flag,
    options,
    answer,
    goals,
    lesson: plain(lesson),
  };
}
