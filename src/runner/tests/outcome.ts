import type { Place } from '../../course/source/stack-location.ts';
import type { PartialStep } from '../../course/source/partial-step.ts';
import type { Diagnosis } from '../../course/source/diagnosis.ts';
import type { Failure, MissingName } from '../../host/failure/failure.ts';
import type { CardField } from '../../recording/cards/card.ts';
import type { FailingEvent } from '../../recording/events/failing-event.ts';
import type { ReplicaFrame } from '../../recording/replicas/frame.ts';
import type { TrafficChart } from '../../recording/traffic-chart.ts';
import type { NodeHistory } from '../../recording/events/history.ts';
import { FURTHER_CASE, type Explanation } from './explanation.ts';

/** How the title of a further task begins: shown, and not needed to go on. */
export const FURTHER = 'bonus: ';

/** Set when a learner runs Vitest directly. A failing bonus test is then skipped, so that finished work is green. */
export const SKIP_OPEN_BONUS_VARIABLE = 'RUMOR_SKIP_OPEN_BONUS';

/** Set by `verify`. A test whose example passes, or that has none, then passes without running its check. */
export const EXAMPLES_ONLY_VARIABLE = 'RUMOR_EXAMPLES_ONLY';

/** Set this to a failure's `input.inspect` and run the tests again. That failure then has `input.histories`. */
export const INSPECT_VARIABLE = 'RUMOR_INSPECT';

/** With this instead of `inspect`, each event also has the node's card. */
export function withCard(inspect: string, card: readonly CardField[] = []): string {
  return JSON.stringify({ ...JSON.parse(inspect), card });
}

/** Set this to the step's card, as JSON. The first failure then has `input.event`, if one event shows it. */
export const FAILING_EVENT_VARIABLE = 'RUMOR_FAILING_EVENT';

/** An example that failed alone is stricter than its check, which `verify` reports. */
export type ExampleResult = 'passed' | 'failed' | 'failed alone';

/** What the harness knows about a failure besides its error. */
export interface FailureDetails {
  /** The parts of the error's message. Absent if the error speaks for itself. */
  readonly explanation?: Explanation | undefined;
  /** The events that led to the failure, with or without an explanation. */
  readonly given?: readonly string[];
  /** The gaps that the test declares, likeliest cause first. */
  readonly exercises?: readonly string[];
  /** What the reported input printed, and how to see its events. */
  readonly input?: FailedInput;
  /** Present if the test has both an example and a check. */
  readonly example?: ExampleResult;
  /** The learner's code threw, or provided code did on what the learner's code returned. */
  readonly hasThrown?: true;
  /** The code exceeded its time limit. */
  readonly isStopped?: true;
}

/** What the harness tells every runner, through Vitest's `task.meta`. */
export interface StepTestMeta {
  /** Present if the test has a check. An `unpaired` one has lost its title in the specification. */
  readonly check?: 'paired' | 'standalone' | 'unpaired';
  failure?: FailureDetails;
}

/** What became of one test. */
export interface TestOutcome extends FailureDetails {
  readonly title: string;
  /** A further task: shown, and not needed to go on. */
  readonly further: boolean;
  readonly passed: boolean;
  /** The explanation of a failure: a few lines for the learner. */
  readonly message?: string;
  readonly failure?: Failure;
  readonly missing?: MissingName;
  /** It did not run, because of `.only`, `.skip` or `.todo`. */
  readonly skipped?: true;
  /** Its check has lost its title in the specification. */
  readonly isUnpaired?: true;
  /** The line of the test that failed, or else where the test is declared. */
  readonly declared?: Place;
  /** The line of the learner's code that threw, if one did. */
  readonly place?: Place;
  /** The open gap whose reference solution threw instead. */
  readonly inReference?: string;
}

/** What belongs to the input that a failing test reports. */
export interface FailedInput {
  /** The last lines that it printed, out of `printedCount`. */
  readonly printed: readonly string[];
  readonly printedCount: number;
  /** Present if the test drove nodes by hand, or called a function such as `merge`. See `INSPECT_VARIABLE`. */
  readonly inspect?: string;
  /** For the steps whose nodes we cannot read: step 10's replicas after each event, or step 09's traffic. */
  readonly picture?: { readonly frames: readonly ReplicaFrame[] } | { readonly traffic: TrafficChart } | undefined;
  readonly event?: FailingEvent | undefined;
  /** The node that acted last comes last. */
  readonly histories?: readonly NodeHistory[];
  /** The `play` command of a simulation in which the code threw. */
  readonly replay?: string;
}

/** Why tests could not be run to their end. */
export interface Trouble {
  readonly message: string;
  readonly place?: Place;
  readonly isSyntax?: true;
  /** The cause is pasted code, so any type errors are probably its symptoms. */
  readonly isPasted?: true;
  /** For a syntax error, the line of code and the index in it. */
  readonly excerpt?: { readonly text: string; readonly column: number };
  /** Why a file could not be loaded, and the step it belongs to. */
  readonly diagnosis?: Diagnosis;
  readonly inStep?: number;
  readonly failure?: Failure;
  readonly missing?: MissingName;
  /** A reset of the step would mend it. */
  readonly reset?: true;
  /** The tests were under way, and had to be stopped. */
  readonly stopped?: true;
  /** The tests pass in Node, but not in the grader's sandbox. */
  readonly inGrader?: true;
  /** The code runs, but it waits for a promise, which the tests cannot do. */
  readonly promise?: true;
}

/** Correct code can do that too, on a slow machine. */
export function ranOutOfTime(outcome: StepOutcome | undefined): boolean {
  const { trouble } = outcome ?? {};
  if (trouble !== undefined) return trouble.stopped === true || trouble.failure?.kind === 'timeout';
  return outcome !== undefined && firstFailure(outcome)?.isStopped === true;
}

/** What became of the tests of one step. */
export interface StepOutcome {
  readonly step: number;
  readonly tests: readonly TestOutcome[];
  /** Why the tests could not be run to their end: a file that does not load, a loop, a crash. */
  readonly trouble?: Trouble;
  /** The titles of skipped tests that the step does not require. They are not among `tests`. */
  readonly skippedExtras?: readonly string[];
  /** Says that the learner has edited the tests, and how to restore them. */
  readonly editNotice?: string;
  /** What the code printed. */
  readonly printed: string;
  /** Problems in the file that the tests cannot explain, such as a damaged marker. */
  readonly warnings?: readonly string[];
  /** How many gaps are written. While some are open, the reference stands in for them where others are written. */
  readonly gaps?: Pick<PartialStep, 'gaps' | 'open'>;
}

export const SKIPPED = 'This test did not run, and the step needs it. Remove .only, .skip or .todo from the test file.';

/** A test's outcome, apart from its error. */
export function testOutcome(name: string, state: 'pass' | 'fail' | 'skip', meta: StepTestMeta = {}): TestOutcome {
  const further = name.startsWith(FURTHER);
  return {
    title: further ? name.slice(FURTHER.length) : name,
    further,
    passed: state === 'pass',
    ...(state === 'skip' && { skipped: true, message: SKIPPED }),
    ...(meta.check === 'unpaired' && { isUnpaired: true }),
    ...meta.failure,
  };
}

/** Whether a step may pass without this test. The tests that have a check are always the course's. */
export function maySkip(name: string, { check }: StepTestMeta): boolean {
  return check === undefined || name.startsWith(FURTHER);
}

/** The tests that must pass before the step is done. */
export function required<T extends Pick<TestOutcome, 'further'>>(outcome: { readonly tests: readonly T[] }): readonly T[] {
  return outcome.tests.filter((test) => !test.further);
}

/** Is the step done? Further tasks may be open. */
export function isDone(outcome: { readonly tests: readonly Pick<TestOutcome, 'further' | 'passed'>[]; readonly trouble?: object; readonly gaps?: StepOutcome['gaps'] }): boolean {
  return holds(outcome) && (outcome.gaps?.open ?? []).length === 0;
}

/** Does all hold that is written? Gaps may be open. */
export function holds(outcome: { readonly tests: readonly Pick<TestOutcome, 'further' | 'passed'>[]; readonly trouble?: object }): boolean {
  return outcome.trouble === undefined && outcome.tests.length > 0 && required(outcome).every((test) => test.passed);
}

/** Does the test fail only because nothing is written there yet? */
export function isWaiting(gaps: StepOutcome['gaps'], { failure }: TestOutcome): boolean {
  return failure?.kind === 'todo' && gaps?.open.some(({ todo }) => failure.text.startsWith(todo)) === true;
}

/** Undefined once every gap is written. Until then, other code fills the open gaps, so a count of tests would flatter. */
export function describeWritten({ gaps }: StepOutcome): string | undefined {
  if (gaps === undefined || gaps.open.length === 0) return undefined;
  return `${gaps.gaps.length - gaps.open.length} of ${gaps.gaps.length} written`;
}

/** The test to look at first. */
export function firstFailure(outcome: StepOutcome): TestOutcome | undefined {
  const open = required(outcome).filter((test) => !test.passed && !isWaiting(outcome.gaps, test));
  const first = open.find((test) => !test.skipped) ?? open[0];
  if (first === undefined) return undefined;
  const crash = isCrash(first) ? first : open.find((test) => isUnrelatedCrash(test, first));
  return crash === undefined ? first : simplestCrash(crash, open);
}

/** A language mistake is quick to fix, and may hide behind a failure of another gap. */
function isUnrelatedCrash(test: TestOutcome, { exercises = [] }: TestOutcome): boolean {
  const isLanguageError = isCrash(test) && /^(Type|Reference)Error\b/.test(test.message ?? '');
  return isLanguageError && test.exercises?.some((gap) => exercises.includes(gap)) === false;
}

/** The code threw, and the test has no reason of its own for that. */
export function isCrash({ hasThrown, explanation }: FailureDetails): boolean {
  return hasThrown === true && explanation === undefined;
}

/** One crash fails many tests, and the first of them need not have the shortest input. */
function simplestCrash(first: TestOutcome, failures: readonly TestOutcome[]): TestOutcome {
  const errorOf = ({ message = '', place }: TestOutcome): string => `${place?.file}:${place?.line} ${message.split('\n')[0]}`;
  const isFurther = ({ given }: TestOutcome): number => Number(given?.[0]?.startsWith(FURTHER_CASE) ?? true);
  const sizeOf = ({ given = [] }: TestOutcome): number => given.join().length;
  const same = failures.filter((test) => isCrash(test) && errorOf(test) === errorOf(first));
  return same.sort((a, b) => isFurther(a) - isFurther(b) || sizeOf(a) - sizeOf(b))[0]!;
}

/** A test's title names a rule, which says nothing about a crash. */
export function headingOf(test: TestOutcome): string {
  return isCrash(test) ? 'your code throws an error' : test.title;
}

/** A further task, and its tests. */
export interface FurtherTask {
  readonly name: string;
  readonly tests: readonly TestOutcome[];
}

/** The further tasks: what stands before the colon of a title names one. None while the step itself is not done: code that does nothing passes some tests by luck. */
export function furtherTasks(outcome: StepOutcome): readonly FurtherTask[] {
  const tests = isDone(outcome) ? outcome.tests.filter((test) => test.further) : [];
  const names = [...new Set(tests.map(taskOf))];
  return names.map((name) => ({ name, tests: tests.filter((test) => taskOf(test) === name) }));
}

function taskOf({ title }: TestOutcome): string {
  return title.replace(/: .*/, '');
}

/** The names of the further tasks that are open in a step that is done. */
export function openFurther(outcome: StepOutcome): readonly string[] {
  return furtherTasks(outcome).flatMap(({ name, tests }) => (tests.every((test) => test.passed) ? [] : [name]));
}

/** The CPU time that a test gets in the grader, and in watch mode once the learner has asked for more. */
export const MAX_PATIENCE_SECONDS = 5;
