/** What a step is, and what follows from one step alone. `course-steps.ts` has those of this course. */
import type { CardField } from '../../recording/cards/card.ts';
import type { Feature, Metric, ViewName } from '../../recording/recording.ts';
import type { NodeKnobs } from '../../sim/knobs.ts';
import type { Scenario, Write } from '../../sim/scenario.ts';
import { STEP_KINDS, type StepKind } from './step-kinds.ts';

/** A node setting that a step's code reads. */
export type Setting = keyof NodeKnobs;

/** Changes to the standard run that expose a mistake. `condition` completes "Your code, when …". */
export type StressRun = Partial<Scenario> & { readonly condition: string };

/**
 * A step's declaration with its defaults, and what was found out about it. "Declare a step" in docs/authoring.md
 * explains the declared properties. Other code asks for these instead of comparing step numbers.
 */
export interface Step {
  /** The number that its folder begins with. It says nothing about its place in the course. */
  readonly number: number;
  readonly folder: string;
  readonly title: string;
  /** The numbers of the steps that its starter imports, directly or not. */
  readonly imports: readonly number[];
  /** An instructor has added it. */
  readonly isOwn?: boolean;
  /** The course's order does not name it. Its code still runs in demonstrations, and work on it is kept. */
  readonly isLeftOut?: boolean;

  readonly file: string;
  /** Read it with {@link kindOf}. */
  readonly kind: keyof typeof STEP_KINDS;
  readonly optional?: boolean;
  readonly gapOrder?: readonly string[];
  readonly features?: readonly Feature[];
  readonly settings: readonly Setting[];
  readonly membership?: boolean;

  readonly run: Partial<Scenario>;
  readonly featuredSeed?: number;
  readonly featuredWrite?: Write;
  readonly stressRuns?: readonly StressRun[];

  readonly view: ViewName;
  readonly dataView?: ViewName;
  readonly otherViews?: readonly ViewName[];
  readonly card?: readonly CardField[];

  readonly improves?: Metric;
  readonly mechanism?: string;
  readonly builds?: string;
  readonly endsCore?: boolean;
  readonly reward?: 'paper' | 'incidents' | 'cluster' | 'scorecard';
}

/**
 * What earns points in a step. A criterion covers the test with that title, and every test titled
 * `criterion: detail`. It is met when they all pass. A test that no criterion covers is feedback only.
 */
export interface Rubric {
  /** The criteria that share the step's points equally. */
  readonly scored: readonly string[];
  /** Criteria met even by code that does nothing. They earn nothing, and missing one cancels a scored one. */
  readonly baseline?: readonly string[];
}

export function kindOf({ kind }: Pick<Step, 'kind'>): StepKind {
  return STEP_KINDS[kind];
}

/** Whether a failure gets the node's card. A card with a single field only repeats what the message quotes. */
export function hasFailureCard({ card = [] }: Step): boolean {
  return card.length > 1;
}

/** The functions that a step's file must export. */
export function exportsOf(step: Step): readonly string[] {
  return kindOf(step).exports;
}

/** Whether each call to one of those functions gets a private copy of the step's modules. */
export function isIsolated(step: Step): boolean {
  return kindOf(step).isIsolated;
}

/** A step's number as folders and reports write it: `04`. */
export function labelOf(number: number): string {
  return String(number).padStart(2, '0');
}

/** Whether two step folders differ at most in their number, as when a step is renumbered. */
export function isSameName(folder: string, other: string): boolean {
  return idOf({ folder }) === idOf({ folder: other });
}

/** The folder's name without its number, which an instructor may change. A learner's activity is stored under it. */
export function idOf({ folder }: Pick<Step, 'folder'>): string {
  return folder.replace(/^\d+-/, '');
}

/** `04-rumor-decay/rumor-decay.ts`, with slashes on every system. */
export function fileOf(step: Pick<Step, 'folder' | 'file'>): string {
  return `${step.folder}/${step.file}`;
}

/** The step's specification: the tests that learners read. */
export function testFileOf({ folder }: Pick<Step, 'folder'>): string {
  return `test/${folder}.test.ts`;
}

/** The thorough checks that a specification may import. */
export function checksFileOf({ folder }: Pick<Step, 'folder'>): string {
  return `test/checks/${folder}.ts`;
}

export const DECLARATION_FILE = 'step.json';

export function declarationFileOf({ folder }: Pick<Step, 'folder'>): string {
  return `steps/${folder}/${DECLARATION_FILE}`;
}

/** NaN for a name that is not a step's. */
export function numberOfFolder(folder: string): number {
  return Number(/^\d\d(?=-)/.exec(folder)?.[0]);
}

/** Such as `step 04`, or `steps 01, 02, 11`. */
export function listStepNumbers(numbers: readonly number[]): string {
  return `${numbers.length === 1 ? 'step' : 'steps'} ${numbers.map(labelOf).join(', ')}`;
}

/** Such as `1-4,11`, in the given order. `--steps` takes this form. */
export function formatStepRanges(steps: readonly Pick<Step, 'number'>[]): string {
  const numbers = steps.map(({ number }) => number);
  const firsts = numbers.filter((number, index) => numbers[index - 1] !== number - 1);
  const lasts = numbers.filter((number, index) => numbers[index + 1] !== number + 1);
  return firsts.map((first, index) => (first === lasts[index] ? `${first}` : `${first}-${lasts[index]}`)).join(',');
}
