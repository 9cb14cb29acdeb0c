/** The format of a graded submission, as `grade --json` writes it. Reports of earlier releases are migrated here. */
import * as v from 'valibot';
import { classifyTodo, type SandboxFailure, type TodoFailure } from '../../../src/host/failure/failure.ts';
import { listOf, type Shape } from '../../../src/platform/schema.ts';
import type { Lms } from '../submissions/person.ts';

const Text = v.optional(v.string());
const Flag = v.optional(v.literal(true));

const FAILURE = {
  failure: v.optional(v.custom<TodoFailure | SandboxFailure>((value) => v.is(v.object({ kind: v.string() }), value))),
  /** Where in the learner's code, such as `02-push/push.ts:12`. */
  place: Text,
};

/** An earlier report has a failure only as text. */
function withFailure<T extends { message?: string; failure?: TodoFailure | SandboxFailure }>(result: T): T {
  return result.message === undefined ? result : { ...result, failure: result.failure ?? classifyTodo(result.message) };
}

const TestResult = v.pipe(
  v.object({
    title: v.string(),
    passed: v.boolean(),
    /** A bonus task, which is counted separately. */
    further: v.boolean(),
    /** A required test that also passes for code that does nothing. It earns no points, but failing it costs some. */
    baseline: Flag,
    /** A required test that is not in the rubric, and has no effect on the points. */
    unscored: Flag,
    /** It did not run, because of `.only`, `.skip` or `.todo`. */
    skipped: Flag,
    /** What the learner would read. */
    message: Text,
    ...FAILURE,
  }),
  v.transform(withFailure),
);
export type TestResult = Shape<typeof TestResult>;

/** The tests of a step, run against one set of files. */
const RunResult = v.object({
  tests: listOf(TestResult),
  /** The titles of skipped tests that the step does not require. They are not among `tests`. */
  skippedExtras: v.optional(listOf(v.string())),
  /** Why the tests could not be run to their end. */
  trouble: v.optional(v.pipe(v.object({ message: v.string(), isSyntax: Flag, ...FAILURE }), v.transform(withFailure))),
  /** Why the run has no valid result: the code interfered, or returned something that cannot be judged. */
  refusal: Text,
});
export type RunResult = Shape<typeof RunResult>;

const Share = v.object({ passed: v.number(), of: v.number() });
export type Share = Shape<typeof Share>;

const GapResult = v.object({
  /** The enclosing function. */
  name: v.string(),
  /** A `written` gap could not be judged, as when the solution is withheld, or code outside the gaps fails. */
  state: v.picklist(['correct', 'failing', 'blocked', 'written', 'unwritten']),
  /** The line of the leftover TODO in a `blocked` gap. */
  line: v.optional(v.number()),
});
export type GapResult = Shape<typeof GapResult>;

const Criteria = v.object({ ...Share.entries, baseline: v.number() });

/** A run with its score. */
const Marked = v.pipe(
  v.object({
    ...RunResult.entries,
    /** To one decimal: the share of the rubric that is met, beyond its baseline, or what its `gaps` earn. */
    points: v.number(),
    /** Includes the baseline criteria. */
    criteria: v.optional(Criteria),
    required: Share,
    further: Share,
    /** The functions that have only their TODO. In a begun step, they are scored as if they did nothing. */
    unwritten: v.optional(listOf(v.string())),
    /** Present if the step is unfinished and was scored by its gaps. */
    gaps: v.optional(listOf(GapResult)),
    /** Explains the failures better than their own messages. It has no effect on the points. */
    cause: v.optional(v.object({ message: v.string(), place: Text })),
    /** Some work could not be judged, so it may be worth more. See `written` in {@link GapResult}. */
    atLeast: Flag,
  }),
  // In an earlier report, each required test is a criterion.
  v.transform((run) => ({
    ...run,
    criteria: run.criteria ?? { ...run.required, baseline: run.tests.filter(({ baseline }) => baseline).length },
  })),
);
export type Marked = Shape<typeof Marked>;

const StepResult = v.object({
  step: v.number(),
  folder: v.string(),
  /** `untouched` is the starter, `caught-up` is the workshop's solution, and an `unread` file cannot be read. */
  state: v.picklist(['missing', 'unread', 'untouched', 'caught-up', 'graded', 'refused']),
  /** The instructor must decide its points; the row's note says why. */
  inDoubt: Flag,
  /** The learner's student edition contained this step's solution. It does not affect the points. */
  hadSolution: Flag,
  /** The submission lacks an earlier step that this one needs, so only the `reference` run says anything about it. */
  lacksEarlier: Flag,
  /**
   * Which of the two runs contained a solution that students may not have; by default, `reference`. The `own` run does
   * if an earlier step imports its solution.
   */
  withheldIn: v.optional(v.picklist(['none', 'reference', 'both'])),
  /** On the learner's own earlier steps. */
  own: Marked,
  /** On the reference solutions of the earlier steps. */
  reference: Marked,
});
export type StepResult = Shape<typeof StepResult>;

/** A remark about a submission. The instructor's reports and the student's feedback are both made from these. */
const Note = v.object({
  /** For the instructor. */
  text: v.string(),
  /** The same fact, addressed to the student. Absent if it concerns others, or the feedback states it anyway. */
  feedback: Text,
  /** The steps that it is about. Absent if it is about the whole submission. */
  steps: v.optional(listOf(v.number())),
  /** It explains the points, and leaves the instructor nothing to decide. */
  isSettled: Flag,
});
export type Note = Shape<typeof Note>;

export const SubmissionResult = v.pipe(
  v.object({
    name: v.string(),
    path: v.string(),
    /** The learner's ID in the LMS. */
    id: Text,
    system: v.optional(v.custom<Lms>((value) => typeof value === 'string')),
    /** When it was submitted, or last changed. */
    time: Text,
    /** The version of the workshop that it came from, if the submission says so. */
    release: Text,
    /** Why it could not be graded at all. */
    problem: Text,
    /** The text of all notes, joined. */
    note: Text,
    notes: v.optional(listOf(Note)),
    steps: listOf(StepResult),
    /** One line for each design decision that the learner made. Self-reported, and worth no points. */
    findings: v.optional(listOf(v.string())),
    points: v.object({ own: v.number(), reference: v.number() }),
    /**
     * The score to enter: the better run of each step, so that one early mistake does not cost the later steps. Null
     * if something could not be read.
     */
    total: v.optional(v.nullable(v.number())),
    seconds: v.number(),
    /** The names of other rows that may belong to the same learner. */
    possibleDuplicates: v.optional(listOf(v.string())),
    /** The row's index in the whole class. */
    row: v.optional(v.number()),
    /** A checksum of each step's code without comments and white space, by step folder. It finds identical work. */
    fingerprints: v.optional(v.record(v.string(), v.string())),
  }),
  // Earlier reports have no total, or only the joined text of their notes.
  v.transform(({ total, ...result }) => {
    const tenths = result.steps.reduce(
      (sum, { own, reference }) => sum + 10 * Math.max(own.points, reference.points),
      0,
    );
    if (result.note !== undefined) result.notes ??= [{ text: result.note }];
    return { ...result, total: total === undefined ? Math.round(tenths) / 10 : total };
  }),
);
export type SubmissionResult = Shape<typeof SubmissionResult>;
