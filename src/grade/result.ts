import { isDone, required, type Trouble } from '../runner/tests/outcome.ts';
import type { SandboxFailure, TodoFailure } from '../host/failure/failure.ts';
import type { Lms } from './submissions/person.ts';
import { covers, type Rubric } from './scoring/rubrics.ts';

/** What one test said about a submission. */
export interface TestResult {
  readonly title: string;
  readonly passed: boolean;
  /** A further task: counted apart. */
  readonly further: boolean;
  /** A required test that also passes for code that does nothing. It earns no points, but failing it costs some. */
  readonly baseline?: true;
  /** A required test that is not in the rubric, and has no effect on the points. */
  readonly unscored?: true;
  /** It did not run, because of `.only`, `.skip` or `.todo`. */
  readonly skipped?: true;
  /** What the learner would read. */
  readonly message?: string;
  readonly failure?: TodoFailure | SandboxFailure;
  /** Where in their code: `02-push/push.ts:12`. */
  readonly place?: string;
}

/** The tests of a step, run against one set of files. */
export interface RunResult {
  readonly tests: readonly TestResult[];
  /** The titles of skipped tests that the step does not require. They are not among `tests`. */
  readonly skippedExtras?: readonly string[];
  /** Why the tests could not be run to their end. */
  readonly trouble?: Pick<Trouble, 'message' | 'isSyntax'> & Pick<TestResult, 'failure' | 'place'>;
  /** Why no verdict can stand: the code interfered, or handed over what cannot be judged. */
  readonly refusal?: string;
}

export interface Share {
  readonly passed: number;
  readonly of: number;
}

export interface GapResult {
  /** The enclosing function. */
  readonly name: string;
  /** A `written` gap could not be judged, as when the solution is withheld, or code outside the gaps fails. */
  readonly state: 'correct' | 'failing' | 'blocked' | 'written' | 'unwritten';
  /** The line of the leftover TODO in a `blocked` gap. */
  readonly line?: number;
}

/** A run, counted. */
export interface Marked extends RunResult {
  /** 0 … {@link POINTS}, to one decimal: the share of the rubric that is met, beyond its baseline, or what its `gaps` earn. */
  readonly points: number;
  /** Includes the baseline criteria. Reports from earlier releases lack this field. */
  readonly criteria?: Share & { readonly baseline: number };
  readonly required: Share;
  readonly further: Share;
  /** The functions that have only their TODO. In a begun step, they are scored as if they did nothing. */
  readonly unwritten?: readonly string[];
  /** Present if the step is unfinished and was scored by its gaps. */
  readonly gaps?: readonly GapResult[];
  /** Explains the failures better than their own messages. It has no effect on the points. */
  readonly cause?: { readonly message: string; readonly place?: string };
  /** Some work could not be judged, so it may be worth more. See `written` in {@link GapResult}. */
  readonly atLeast?: true;
}

export interface StepResult {
  readonly step: number;
  readonly folder: string;
  /**
   * What became of the file: `untouched` is what everybody starts from, `caught-up` is the workshop's solution,
   * and `unread` is there, but cannot be read.
   */
  readonly state: 'missing' | 'unread' | 'untouched' | 'caught-up' | 'graded' | 'refused';
  /** Its points are for the instructor to say; the note of the row says why. */
  readonly inDoubt?: true;
  /** The learner's student edition contained this step's solution. It does not affect the points. */
  readonly hadSolution?: true;
  /** The submission lacks an earlier step that this one needs, so only the `reference` run says anything about it. */
  readonly lacksEarlier?: true;
  /**
   * Which of the two runs contained a solution that students may not have; by default, `reference`. The `own` run does
   * if an earlier step imports its solution.
   */
  readonly withheldIn?: 'none' | 'reference' | 'both';
  /** On their own earlier steps. */
  readonly own: Marked;
  /** On the reference solutions of the earlier steps. */
  readonly reference: Marked;
}

/** A remark about a submission. The instructor's reports and the student's feedback are both made from these. */
export interface Note {
  /** For the instructor. */
  readonly text: string;
  /** The same fact, addressed to the student. Absent if it concerns other students, or the feedback states it anyway. */
  readonly feedback?: string;
  /** The steps that it is about. Absent if it is about the whole submission. */
  readonly steps?: readonly number[];
}

export interface SubmissionResult {
  readonly name: string;
  readonly path: string;
  /** What the learning system calls them. */
  readonly id?: string;
  readonly system?: Lms;
  /** When it was handed in, or changed last. */
  readonly time?: string;
  /** The version of the workshop that it came from, if the submission says so. */
  readonly release?: string;
  /** Why it could not be graded at all. */
  readonly problem?: string;
  /** The text of all notes, joined. */
  readonly note?: string;
  /** Reports from earlier releases have only `note`. */
  readonly notes?: readonly Note[];
  readonly steps: readonly StepResult[];
  readonly points: { readonly own: number; readonly reference: number };
  /**
   * What one may enter: the better of the two for each step, so that one early mistake does not cost the later
   * steps. Null where something could not be read: that is not nothing.
   */
  readonly total: number | null;
  readonly seconds: number;
  /** The names of other rows that may belong to the same learner. */
  readonly possibleDuplicates?: readonly string[] | undefined;
  /** Which row of the whole class it is, from 0 on. */
  readonly row?: number;
  /** What their files say, without comments and white space, as a few letters by step folder: for who handed in the same. */
  readonly fingerprints?: Readonly<Record<string, string>>;
}

/** The two fields of a result that hold its notes. */
export function noteFields(notes: readonly Note[]): Pick<SubmissionResult, 'note' | 'notes'> {
  return notes.length === 0 ? { note: undefined } : { note: notes.map(({ text }) => text).join('; '), notes };
}

/** What a step is worth. */
export const POINTS = 10;

/** Scores a run against its step's rubric. A rejected run earns nothing. */
export function mark(run: RunResult, { scored, baseline = [] }: Rubric): Marked {
  function withRole(test: TestResult): TestResult {
    if (test.further || scored.some((criterion) => covers(criterion, test.title))) return test;
    if (baseline.some((criterion) => covers(criterion, test.title))) return { ...test, baseline: true };
    return { ...test, unscored: true };
  }
  function isMet(criterion: string): boolean {
    const tests = required(run).filter(({ title }) => covers(criterion, title));
    return tests.length > 0 && tests.every(({ passed }) => passed);
  }
  const criteria = [...scored, ...baseline];
  const met = criteria.filter(isMet).length;
  const earned = run.refusal === undefined ? Math.max(0, met - baseline.length) : 0;
  return {
    ...run,
    tests: run.tests.map(withRole),
    points: shareOfPoints(earned, scored.length),
    criteria: { passed: met, of: criteria.length, baseline: baseline.length },
    required: share(required(run)),
    further: share(run.tests.filter(({ further }) => further)),
  };
}

/** Rounded down to one decimal. */
export function shareOfPoints(earned: number, of: number): number {
  return earned === 0 ? 0 : Math.floor((10 * POINTS * earned) / of) / 10;
}

function share(tests: readonly TestResult[]): Share {
  return { passed: tests.filter(({ passed }) => passed).length, of: tests.length };
}

/** What a step is worth, or null where nobody can tell. */
export function pointsOf(step: StepResult): number | null {
  return step.state === 'unread' || step.inDoubt ? null : countedRun(step).points;
}

/** The run that determines a step's score, in every report format. */
export function countedRun({ own, reference, lacksEarlier }: StepResult): Marked {
  if (lacksEarlier && reference.points === own.points) return reference;
  return reference.points > own.points ? reference : own;
}

/** Is the step done, as the loop would say, and can that be said? */
export function isDoneHere(run: RunResult): boolean {
  return run.refusal === undefined && isDone(run);
}

export function sum(points: readonly number[]): number {
  return Math.round(10 * points.reduce((a, b) => a + b, 0)) / 10;
}

/** Whether the total is only "at least" that many points. */
export function isLowerBound({ steps }: Pick<SubmissionResult, 'steps'>): boolean {
  return steps.some((step) => countedRun(step).atLeast);
}
