/** The data that passes between the build, the page and its workers. */
import type { Round, RoundInput, CodeAuthor } from '../../canvas/playground.ts';
import type { Trial } from '../../../src/runner/quick/run-tests.ts';
import type { Experiment } from '../../../src/course/content/experiments.ts';
import type { Hint } from '../../../src/course/content/hints.ts';
import type { Incident } from '../../../src/course/content/incidents.ts';
import type { Observation, Query } from '../../../src/course/incidents/investigation.ts';
import type { Questions } from '../../../src/course/content/questions.ts';
import type { Step } from '../../../src/course/content/step.ts';
import type { Takeaway } from '../../../src/course/content/takeaways.ts';
import type { StepRecord } from '../../../src/course/content/submission-record.ts';
import type { LocatedProblem } from '../../../src/course/language/find-problems.ts';
import type { LabRequest, Column } from '../../labs/results.ts';
import type { Scorecard } from '../../labs/runs.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';
import type { StepOutcome } from '../../../src/runner/tests/outcome.ts';
import type { Line } from '../../../src/platform/text/line.ts';
import type { Sequence } from '../../../src/view/sequence/diagram.ts';
import type { Decision } from '../../../src/course/claims/decision.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import type { Gain, ViewName } from '../../../src/recording/recording.ts';
import type { RunRecording } from '../../../src/runner/recording/record-run.ts';
import type { TryJob } from '../../../src/runner/recording/try-application.ts';
import type { Spot } from '../../../src/course/scenario/replay.ts';
import type { NodeHistory } from '../../../src/recording/events/history.ts';
import type { Inspection } from '../../../src/recording/session.ts';
import type { Walkthrough } from '../../../src/recording/walkthrough.ts';
import type { Reading } from '../../../src/course/claims/claims.ts';
import type { LibraryPlan } from '../../library/exporter.ts';

/** File contents, by path from the workshop's root. */
export type Files = Readonly<Record<string, string>>;

export interface Lesson extends Step {
  readonly path: string;
  readonly markdown: string;
  /** The Markdown that the guide shows: the lesson's first sentences, and its task. */
  readonly opening: string;
  readonly task: string;
  readonly questions: Questions;
  /** `markdown` has an empty `.experiment` element in place of each. */
  readonly experiments: readonly Experiment[];
  readonly takeaway: Takeaway | undefined;
  readonly walkthrough: Walkthrough | undefined;
  readonly starter: string;
  /** Every version of the starter that saved work may have begun as. */
  readonly starters: readonly string[];
  /** An instructor decides when this step's solution is released. */
  readonly isInCourse: boolean;
  /** Undefined if the solution is not released. */
  readonly solution: string | undefined;
  /** `solution` and its earlier versions. */
  readonly references: readonly string[];
  /** Changes with the step's tests, which makes stored results out of date. */
  readonly testsChecksum: string;
  /** What Compare shows first. Released with `solution`. */
  readonly plainSolution?: string | undefined;
  readonly why: string;
}

/** A Markdown page that is not a step, such as an incident. */
export interface Article {
  /** Its folder, from the workshop's root. */
  readonly id: string;
  readonly title: string;
  readonly markdown: string;
  /** Undefined for a page without a diagnosis, which is shown as it is. */
  readonly incident?: Incident | undefined;
}

export interface GapHints {
  readonly gap: string | undefined;
  readonly hints: readonly Hint[];
}

/** The wording that both editions share, apart from a failure's title and message. */
export interface ResultText {
  readonly warnings: readonly Line[];
  /** Why the tests cannot run, or else where the first failure happened. */
  readonly details: readonly Line[];
  readonly counts: readonly Line[];
}

export interface TestReport extends GapHints {
  readonly outcome: StepOutcome;
  readonly text: ResultText;
  /** Scenario files that the failure messages refer to. */
  readonly replays: Files;
  /** Where `gap` starts in the step's file. */
  readonly gapLine?: number | undefined;
}

/**
 * Whose code ran: the learner's; the learner's with the reference in its open gaps; the reference, because the step
 * is unwritten; the reference, on request; or the obvious design that step 10 starts from.
 */
export type Author = 'learner' | 'mixed' | 'goal' | 'reference' | 'obvious';

export interface PageRecording extends RunRecording, Spot {
  readonly step: number;
  readonly author: Author;
  /** The views that have something to show for this run. */
  readonly views: readonly ViewName[];
  /** The animation has only some of the messages. Counts and node states are complete. */
  readonly isSampled: boolean;
  /** It is the published recording of a withheld solution, so its scenario cannot be changed. */
  readonly isPublished: boolean;
  readonly printed: string;
}

/** What `lab`, `hunt` or `scorecard` has found so far. */
export type Findings =
  | { readonly kind: 'lab'; readonly request: LabRequest; readonly columns: readonly Column[] }
  | { readonly kind: 'hunt'; readonly story: Sequence | undefined; readonly lines: readonly Line[] }
  | { readonly kind: 'scorecard'; readonly card: Scorecard };

export interface Exploration {
  readonly author: Author;
  /** The fraction of the work that is done. */
  readonly share: number;
  readonly findings?: Findings | undefined;
  readonly fault?: RunFault | undefined;
  readonly printed?: string | undefined;
}

/** A search, repeated to record the events of its counterexample. Without one, there are no histories. */
export interface HuntInspection {
  readonly histories: readonly NodeHistory[];
  readonly expected: string | undefined;
  readonly exploration: Exploration;
}

export interface SymbolInfo {
  readonly signature: string;
  readonly documentation: string;
}

export interface LibraryPart {
  readonly files: Files;
  /** The version of that package. */
  readonly chalk: string;
}

export type PagePlan = Omit<LibraryPlan, 'versions'>;

export interface RunnerApi {
  exportLibrary: (
    files: Files,
    part: string,
    plan: PagePlan,
    release: string,
  ) => Promise<ReadonlyMap<string, Uint8Array>>;
  test: (files: Files, step: number, untilFailure?: boolean, isPatient?: boolean) => Promise<TestReport>;
  /** For scoring, which fills the open gaps by its own rules. */
  testAsWritten: (files: Files, step: number, trial: Trial) => Promise<StepOutcome>;
  /** Finds the gap that caused `outcome`, by swapping in one reference function at a time. */
  locate: (files: Files, outcome: StepOutcome) => Promise<GapHints>;
  /** For `seeksHarm`, see `RunRequest`. */
  play: (files: Files, args: string, view?: ViewName, seeksHarm?: boolean) => Promise<PageRecording>;
  observe: (files: Files, query: Query, isReference: boolean) => Promise<Observation | undefined>;
  /** Compares a step's standard run with the previous step's code. Undefined for any other run. */
  compare: (files: Files, args: string) => Promise<Gain | undefined>;
  tryApplication: (files: Files, request: TryJob['request']) => Promise<TryJob['result']>;
  /** `args` is what follows `node rumor play`. */
  measure: (files: Files, args: string, readings: readonly Reading[]) => Promise<Figure[]>;
  /** Measures one run of a decision. */
  trial: (files: Files, decision: Decision, value: string, seed: number) => Promise<Figure[]>;
  /** These three repeat a run, a failing test or a search, and record events with the lines that ran. */
  inspect: (files: Files, args: string, view: ViewName, inspection: Inspection) => Promise<NodeHistory>;
  inspectTest: (files: Files, step: number, inspect: string) => Promise<readonly NodeHistory[]>;
  inspectHunt: (files: Files, command: string) => Promise<HuntInspection>;
  /** Runs a `lab`, `hunt` or `scorecard` command, and reports each intermediate `Exploration` as progress. */
  explore: (files: Files, command: string) => Promise<Exploration>;
  /** Loads the nodes' code for the calls of `playRound` that follow. */
  loadPlayground: (files: Files, step: number) => Promise<CodeAuthor>;
  playRound: (input: RoundInput) => Round | { readonly fault: RunFault };
}

export interface LanguageApi {
  problems: (files: Files, path: string) => LocatedProblem[];
  completions: (files: Files, path: string, offset: number) => { label: string; type: string; detail?: string }[];
  completionInfo: (files: Files, path: string, offset: number, label: string) => SymbolInfo | undefined;
  hover: (files: Files, path: string, offset: number) => (SymbolInfo & { from: number; to: number }) | undefined;
}

export interface Upload {
  readonly name: string;
  readonly bytes: Uint8Array;
}

/** One learner's files, by path from the workshop's root. */
export interface Intake {
  readonly files: Readonly<Record<string, Partial<StepRecord> & { readonly source: string }>>;
  /** The text of the learner's activity, if it came with them. */
  readonly activity: string | undefined;
  readonly notes: readonly string[];
}

export interface IntakeApi {
  read: (uploads: readonly Upload[]) => Intake;
}

export const NO_RESPONSE =
  'Your code did not return and was stopped. Look for an infinite loop or runaway recursion. ' +
  'If this device is just slow or busy, try again.';

export type Request = { kind: 'call'; method: string; args: unknown[] } | { kind: 'cancel' };

export type Reply =
  | { kind: 'heartbeat' }
  /** The rest of the call runs only reference code, so it needs no time limit. */
  | { kind: 'trusted' }
  /** Earlier code has left something in this worker, so the call needs a new one. */
  | { kind: 'spent' }
  | { kind: 'progress'; value: unknown }
  | { kind: 'result'; value: unknown }
  | { kind: 'error'; message: string; uncompiled?: string | undefined };
