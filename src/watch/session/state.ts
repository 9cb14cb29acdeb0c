/** What watch mode knows about the learner's code. What is on the screen belongs to the session and its pages. */
import { APPLICATIONS, COUNTER, type Application } from '../../course/content/applications.ts';
import { readGaps } from '../../course/content/gap-state.ts';
import type { Experiment } from '../../course/content/experiments.ts';
import type { Hint } from '../../course/content/hints.ts';
import type { Questions } from '../../course/content/questions.ts';
import { ALL_STEPS, indexOfStep, REQUIRED_STEPS, stepAt } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import type { Takeaway } from '../../course/content/takeaways.ts';
import type { Problem } from '../../course/language/problem.ts';
import type { Recording } from '../../recording/recording.ts';
import { harmIn } from '../../recording/story/harm.ts';
import type { RunFault } from '../../runner/jobs/job.ts';
import { failureToHint, gapsOf, gapToHint } from '../../runner/tests/hint-choice.ts';
import { ranOutOfTime, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import { ownFailures, type OwnResults, type OwnTest } from '../../runner/tests/own-tests.ts';
import { problemLines, type ProblemLines } from '../../learner/language/problem-lines.ts';
import { lastKnownStanding, standingsOf, type Standing, type Written } from '../../learner/model/standing.ts';
import type { Activity } from '../../learner/model/record/activity.ts';
import type { Progress } from '../../learner/progress/state-format.ts';
import { isAtEnd, type Player } from '../../playback/player.ts';
import { exampleOf, type Walkthrough } from '../../recording/walkthrough.ts';
import type { FailingEvent } from '../../recording/events/failing-event.ts';
import { actionsOf, type Actions, type Flow } from '../../learner/model/flow.ts';
import { applicationOf, awaitedStep, isPass, phaseOf, type Phase, type Visit } from '../../learner/model/phase.ts';
import type { NodeHistory } from '../../recording/events/history.ts';

export interface WatchState {
  readonly progress: Progress;
  readonly activity: Activity;
  /** The folder of the code, usually `steps`. */
  readonly code: string;
  readonly lesson: Lesson;
  readonly saved: SavedCode;
  readonly tests: TestRun;
  readonly findings: Findings;
  readonly flow: Flow;
  /** The learner has asked for more time, so the tests get as much as in the grader. */
  readonly isPatient?: boolean | undefined;
  /** The picture shows the timeline and the chart instead of the network. */
  readonly showsTimeline?: boolean;
  /** The settings that each new run starts with. */
  readonly playback: Pick<Player, 'speed' | 'hasMotion'>;
  /** The learner has watched the story of passing code, since the step was opened. */
  readonly hasSeenStory?: boolean;
  /** The index of the gap that was edited last, since the step was opened. */
  readonly editedGap?: number;
  /** The gap that made `test` fail, found by swapping reference functions into `source`. */
  readonly located?: { readonly test: string; readonly source: string; readonly gap?: string };
}

/** The course material for the current step. */
export interface Lesson {
  readonly hints: readonly Hint[];
  /** The lines of each gap's plain solution in random order, by function name. */
  readonly shuffled: Readonly<Record<string, readonly string[]>>;
  /** Set if the step's reward needs a package that this copy lacks. */
  readonly lacksReward?: boolean;
  /** Notes on the solution, shown once the step passes. */
  readonly notes?: string;
  readonly walkthrough?: Walkthrough | undefined;
  /** What a step without a walkthrough opens with. */
  readonly problem?: string | undefined;
  readonly questions?: Questions;
  readonly experiments?: readonly Experiment[];
  /** Those of all steps, for the summary of the course. */
  readonly takeaways?: readonly (Takeaway | undefined)[];
}

/** The files as of the last save. */
export interface SavedCode {
  readonly files: readonly Written[];
  /** The text of the current step's file. */
  readonly source: string;
  /** The line of its first TODO. */
  readonly todoLine?: number;
}

export interface TestRun {
  /** While this is set, `outcome` describes the previous save. */
  readonly isRunning: boolean;
  readonly outcome?: StepOutcome;
  /** The first failure of the current run, reported before the other tests finish. */
  readonly early?: TestOutcome;
  /** Other programs leave the tests or the simulation little CPU time. */
  readonly isBusy?: boolean;
}

/** The run that follows each save, or that of the latest experiment. */
export type RunName = 'standard' | 'experiment';

/** The results of background work. They always describe the same code as the test result on the screen. */
export interface Findings {
  /** Undefined until the standard run has been recorded. */
  readonly simulation?: { readonly recording?: Recording; readonly fault?: RunFault };
  /** A run has a player as soon as its first rounds are recorded. */
  readonly players?: { readonly [Run in RunName]?: Player | undefined };
  /** For how many milliseconds the standard run has rested on its last frame. */
  readonly restedFor?: number;
  /** Language mistakes and type errors. Undefined until the code has been checked. */
  readonly problems?: readonly Problem[];
  readonly counterexample?: Counterexample;
  /** Null if no single event adds to the failure, or it could not be recorded. */
  readonly failingEvent?: FailingEvent | null;
  readonly ownTests?: OwnResults;
}

/** A small failing run that a package has found. The package's own pages may know more about it. */
export interface Counterexample {
  readonly histories: readonly NodeHistory[];
  readonly expected?: string;
}

/** `3 of 8`, or `9 (optional)`. */
export function positionOf(step: Step): string {
  if (step.optional === true) return `${step.number} (optional)`;
  const position = `${REQUIRED_STEPS.indexOf(step) + 1} of ${REQUIRED_STEPS.length}`;
  return REQUIRED_STEPS[step.number - 1] === step ? position : `${step.number} (${position})`;
}

export function stepOf(state: WatchState): Step {
  return stepAt(state.progress.current);
}

export function lessonPath(state: WatchState): string {
  return `steps/${stepOf(state).folder}/README.md`;
}

/** The session's pages know whether the opening is on the screen, and pass that as `shown`. */
export function phaseIn({ tests, flow, editedGap }: WatchState, shown: Pick<Visit, 'isOpening'> = {}): Phase {
  return phaseOf({ ...tests, flow, edited: APPLICATIONS[editedGap ?? -1], ...shown });
}

export function standingsIn({ saved, progress }: WatchState): Standing[] {
  return standingsOf(saved.files, progress.tested, ALL_STEPS, lastKnownStanding);
}

/** Undefined unless the step or one of its milestones passes. */
export function actionsIn(state: WatchState): Actions | undefined {
  const phase = phaseIn(state);
  return isPass(phase) ? actionsOf(state.flow, stepOf(state), phase, standingsIn(state)) : undefined;
}

/** Whether the step or one of its milestones passes. */
export function isRewarded(state: WatchState): boolean {
  return isPass(phaseIn(state));
}

/** Whether the first run of passing code is playing, so that nothing else is offered yet. */
export function isWatching(state: WatchState): boolean {
  return state.flow.isFirstRun && isRewarded(state);
}

/** Whether the first run has ended, and its last frame stays for a moment before the next page. */
export function isResting(state: WatchState): boolean {
  const player = state.findings.players?.standard;
  return player !== undefined && isAtEnd(player) && isWatching(state);
}

/** In step 10, the application that the result is about, or else the one edited last, or else the last one written. */
export function currentApplication(state: WatchState): Application {
  const { source } = state.saved;
  const isWritten = readGaps(source, source).map((gap) => gap.state !== 'unwritten');
  const phase = phaseIn(state);
  if (phase.kind === 'writing') return applicationOf(phase) ?? COUNTER;
  const candidates = [APPLICATIONS.indexOf(applicationOf(phase)!), state.editedGap ?? -1, isWritten.lastIndexOf(true)];
  return APPLICATIONS[candidates.find((index) => index !== -1 && isWritten[index] !== false) ?? 0] ?? COUNTER;
}

/** The unfinished step that this one cannot run without. */
export function awaitedIn(state: WatchState): Step | undefined {
  return isRewarded(state) ? undefined : awaitedStep(stepOf(state), state.saved.files, state.tests.outcome);
}

export function canRetryWithMoreTime({ tests, isPatient }: WatchState): boolean {
  return isPatient !== true && !tests.isRunning && ranOutOfTime(tests.outcome);
}

/** Whether the result on the screen describes the latest save. */
export function hasResult({ tests }: WatchState): boolean {
  return !tests.isRunning || tests.early !== undefined;
}

export function isPassing(state: WatchState): boolean {
  return phaseIn(state).kind === 'passed';
}

/** A step that only has gaps left to write is neither passing nor failing. */
export function isFailing(state: WatchState): boolean {
  const { kind } = phaseIn(state);
  return kind === 'failing' || kind === 'broken';
}

/** What went visibly wrong in the run below a failure, if anything did. */
export function harmBelowFailure(state: WatchState): string | undefined {
  const recording = state.findings.simulation?.recording;
  return recording !== undefined && isFailing(state) ? harmIn(recording, stepOf(state).improves) : undefined;
}

/** Whether the learner has yet to edit the step's file. */
export function isUntouched({ saved, progress }: WatchState): boolean {
  return saved.files[indexOfStep(progress.current)]?.file === 'starter';
}

/** The failing test that the screen explains. */
export function shownFailure(state: WatchState): TestOutcome | undefined {
  const phase = phaseIn(state);
  return 'test' in phase ? phase.test : undefined;
}

/** A failure of the learner's own tests is explained only once the step's tests pass. */
export function shownOwnFailure(state: WatchState): OwnTest | undefined {
  return isPassing(state) && !state.findings.ownTests?.areExamples
    ? ownFailures(state.findings.ownTests)[0]
    : undefined;
}

/** The gap that the hints are about: the likely cause of the failure, or else the next one to write. */
export function hintGap(state: WatchState): string | undefined {
  const { tests, progress, located, saved } = state;
  if (located?.gap !== undefined && located.test === hintedTest(state)) return located.gap;
  if (tests.early === undefined) return tests.outcome && gapToHint(tests.outcome, saved.source);
  // The tests are still running, so `outcome` describes the previous save, including which gaps were open.
  const soFar = { step: progress.current, tests: [tests.early], printed: '', gaps: gapsOf(saved.source) };
  return gapToHint(soFar, saved.source);
}

export function problemsOf(state: WatchState): ProblemLines {
  const focus = { file: `steps/${fileOf(stepOf(state))}`, source: state.saved.source, gap: hintGap(state) };
  const { problems = [] } = state.findings;
  return problemLines(state.tests.outcome?.trouble?.isPasted ? [] : problems, focus, shownFailure(state));
}

/** The title of the failing test that the hints are about. */
export function hintedTest({ tests: { outcome, early } }: WatchState): string | undefined {
  return (early ?? (outcome && failureToHint(outcome)))?.title;
}

/** The gap that the learner is working on. Undefined once all are written. */
export function currentGap(state: WatchState): string | undefined {
  return state.tests.outcome?.gaps?.open.length ? hintGap(state) : undefined;
}

/** The part of the walkthrough that explains the task on the screen. */
export function currentExample(state: WatchState): Walkthrough | undefined {
  return phaseIn(state).kind === 'writing' ? exampleOf(state.lesson.walkthrough, currentGap(state)) : undefined;
}

/**
 * For pages that are read while typing: they stay open until the code that was being worked on in `start` passes its
 * tests. An editor's auto-save writes half-typed lines, so a save or a different failure says nothing.
 */
export function untilSolved(start: WatchState): (state: WatchState) => boolean {
  const openGaps = ({ saved }: WatchState): number => gapsOf(saved.source)?.open.length ?? 0;
  const isCorrect = (state: WatchState): boolean =>
    !state.tests.isRunning && ['writing', 'milestone', 'passed'].includes(phaseIn(state).kind);
  return (state) => !isCorrect(state) || (isCorrect(start) && openGaps(state) >= openGaps(start));
}

/** The command that replays the run in which a test failed, if it failed in one. */
export function replayOf(failure: TestOutcome | undefined): string | undefined {
  return failure?.explanation?.replay;
}
