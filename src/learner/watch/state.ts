import { failureToHint, gapsOf, gapToHint } from '../../runner/tests/hint-choice.ts';
import type { StepComparison } from './step-comparison.ts';
import type { Comparison } from './compare.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Hint } from '../../course/content/hints.ts';
import type { Questions } from '../../course/content/questions.ts';
import type { LabTable } from '../../explore/lab/measure.ts';
import type { Line } from '../../terminal/line.ts';
import type { Written } from '../progress/standing.ts';
import type { Progress } from '../progress/store.ts';
import { ALL_STEPS, nextStep, REQUIRED_STEPS, type Step } from '../../course/content/steps.ts';
import { isDone, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import { explanationIn } from '../../runner/tests/explanation.ts';
import { firstFailure } from '../../runner/tests/render-outcome.ts';
import type { RunFault } from '../../runner/jobs/job.ts';
import type { Scorecard } from '../../explore/scorecard/child.ts';
import type { Incident, Remedy } from '../../course/content/incidents.ts';

/** What fills the space between the first lines and the menu. */
export type Panel = 'verdict' | 'tests' | 'steps' | 'hint' | 'why' | 'end' | 'compare' | 'figures' | 'scorecard' | 'incidents' | 'worlds' | 'help';

export interface IncidentPanel {
  readonly all: readonly Incident[];
  /** Undefined while the list is shown. */
  readonly open?: Incident;
  /** The remedy whose run the learner has just watched. */
  readonly tried?: { readonly remedy: Remedy; readonly film: Recording };
  /** How many hints are shown. */
  readonly hints?: number;
  readonly isExplained?: true;
}

/** Something that must be confirmed before it is done. */
export type Question =
  | { readonly ask: 'reset' }
  | { readonly ask: 'compare' }
  | { readonly ask: 'catch up' }
  /** The code around the gaps of earlier steps is older than this step needs. */
  | { readonly ask: 'update' };

/** Everything the screen is made of. */
export interface LoopState {
  /** The text of the current step's file. */
  readonly source?: string;
  readonly progress: Progress;
  /** Whose code: `steps`, as a rule. */
  readonly code: string;
  /** What stands in the files of all steps. */
  readonly files: readonly Written[];
  /** The tests are running: the verdict on the screen, if there is one, is the last one. */
  readonly testing: boolean;
  readonly outcome?: StepOutcome;
  /** The tests, or the recording, mostly stand in line for the processor. */
  readonly busy?: true;
  /** The first failure of the run under way, known before the verdict. */
  readonly early?: TestOutcome;
  /** The film of this code is being made. There is none on the screen then: it would be of other code. */
  readonly recording: boolean;
  readonly film?: Recording;
  readonly fault?: RunFault;
  /** What this step is good for, in a number. */
  readonly compared?: StepComparison;
  /** Which frame of the film is on the screen. */
  readonly position: number;
  /** The first type error of the step, and how many there are. */
  readonly types?: { readonly first: string; readonly count: number };
  /** The viewer is about to have the screen: its run is being recorded. */
  readonly opening?: true;
  readonly panel: Panel;
  readonly scroll: number;
  readonly question?: Question;
  /** The first digit of a step number that may have a second one. */
  readonly digit?: string;
  /** A sentence about what was just done. It is gone with the next key, and with the next save. */
  readonly notice?: string;
  readonly hints: readonly Hint[];
  /** The lines of the plain solution in each gap, by the name of its function, out of order. */
  readonly shuffled?: Readonly<Record<string, readonly string[]>>;
  /** The gap that made `test` fail, found by swapping reference functions into `source`. */
  readonly located?: { readonly test: string; readonly source?: string; readonly gap?: string };
  /** The learner has asked for a hint, and the search for the faulty gap is running. */
  readonly locating?: true;
  /** Why the reference does it so. Shown when the step is done. */
  readonly why?: string;
  /** What the lesson asks. */
  readonly questions?: Questions;
  /** The question that waits for an answer, in place of the picture. */
  readonly asked?: keyof Questions;
  /** What was answered to the question about the step before. */
  readonly recalled?: string;
  /** A few arrows between two or three nodes: the smallest world in which this code fails, or how far was looked. */
  readonly smallWorld?: readonly Line[];
  /** The small world that the search after a save has found. Unlike the answer to w, it is always a failure. */
  readonly failingWorld?: readonly Line[];
  /** The last step has passed since it was entered, so its cluster does not start by itself again. */
  readonly finished?: boolean;
  readonly scorecard?: Scorecard;
  readonly incidents?: IncidentPanel;
  /** What step 04 does, in the figures of 1987. */
  readonly figures?: { readonly table: LabTable; readonly trials: number };
  /** How many lines stand in the gaps of the learner's own files, for the page after the last step. */
  readonly written?: number;
  /** The line of the first gap that still holds its TODO. */
  readonly gap?: number;
  /** The learner's code and the solution, for the panel `compare`. */
  readonly compare?: Comparison;
}

/** How far a page on the screen can be scrolled: by so many lines at once, and to which line at most. */
export interface Reach {
  readonly page: number;
  readonly last: number;
}

/** What was read when the files were looked at. */
export interface Look {
  /** The text of the current step's file. */
  readonly source?: string;
  readonly files: readonly Written[];
  readonly gap?: number;
}

export type LoopEvent =
  | { readonly type: 'key'; readonly name: string; readonly reach?: Reach }
  /** The tests begin: what is known about the code is old. `saved`: because a file changed. */
  | { readonly type: 'testing'; readonly saved: boolean; readonly look: Look }
  /** This takes long, and that is not the code's doing. */
  | { readonly type: 'busy' }
  /** One of the tests has failed, and the others are running. */
  | { readonly type: 'failing'; readonly test: TestOutcome }
  /** Comes twice when all passes: first without the further tasks, of which more is known later. */
  | { readonly type: 'tested'; readonly outcome: StepOutcome }
  | { readonly type: 'recorded'; readonly film: Recording | undefined; readonly fault: RunFault | undefined }
  | { readonly type: 'checked'; readonly first: string | undefined; readonly count: number }
  /** Another step was tested, on the files with this fingerprint. */
  | { readonly type: 'surveyed'; readonly step: number; readonly of: string; readonly passed: boolean }
  | { readonly type: 'shown beside'; readonly compared: StepComparison }
  | { readonly type: 'located'; readonly gap: string | undefined }
  | { readonly type: 'tick' }
  | { readonly type: 'notice'; readonly text: string }
  /** The viewer has given the screen back, or there was nothing to view. */
  | { readonly type: 'viewed'; readonly text: string }
  /** The learner is at a step. */
  | { readonly type: 'entered'; readonly step: number; readonly hints: readonly Hint[]; readonly shuffled?: LoopState['shuffled']; readonly why?: string; readonly questions?: Questions; readonly look: Look }
  /** The code around the gaps of earlier steps is older than this step needs. */
  | { readonly type: 'outdated' }
  /** The last step is done, and somebody asked what comes next. */
  | { readonly type: 'small world'; readonly lines: readonly Line[]; readonly open: boolean }
  | { readonly type: 'measured'; readonly figures: NonNullable<LoopState['figures']> }
  | { readonly type: 'scored'; readonly scorecard: Scorecard }
  | { readonly type: 'incidents'; readonly incidents: IncidentPanel }
  | { readonly type: 'ended'; readonly written: number }
  | { readonly type: 'compare'; readonly mine: string; readonly solution: string; readonly reference?: string };

/** What the world has to do after an event. */
export type Todo =
  | { readonly do: 'test' }
  | { readonly do: 'remember' }
  | { readonly do: 'go to'; readonly step: number }
  | { readonly do: 'view' }
  | { readonly do: 'play incident'; readonly incident: Incident; readonly remedy: Remedy | undefined }
  | { readonly do: 'locate' }
  | { readonly do: 'read both' }
  | { readonly do: 'end' }
  | { readonly do: 'reward' }
  | { readonly do: 'finale' }
  | { readonly do: 'look in small worlds' }
  | { readonly do: 'reset' }
  | { readonly do: 'catch up'; readonly step: number }
  | { readonly do: 'update' }
  | { readonly do: 'quit' };

export interface Next {
  readonly state: LoopState;
  readonly todo: readonly Todo[];
}

/** `3 of 8`, or `9 (optional)`. */
export function positionOf(step: Step): string {
  return step.optional === true ? `${step.number} (optional)` : `${step.number} of ${REQUIRED_STEPS.at(-1)!.number}`;
}

export function stepOf(state: LoopState): Step {
  return ALL_STEPS[state.progress.current - 1]!;
}

/** Do all tests pass, as far as is known? A failure of the run under way is known before its verdict. */
export function isGreen({ outcome, early }: LoopState): boolean {
  return outcome !== undefined && early === undefined && isDone(outcome);
}

/** Where there is no step after this one, nothing should offer to go on to it. */
export function isLast(state: LoopState): boolean {
  return nextStep(stepOf(state)) === undefined;
}

/** The failing test that the screen explains. */
export function shownFailure({ early, outcome }: LoopState): TestOutcome | undefined {
  return early ?? (outcome && firstFailure(outcome));
}

/**
 * The gap that the hints are about: the likely cause of the failure, or else the next one to write.
 */
export function hintGap(state: LoopState): string | undefined {
  const { outcome, early, progress, located, source = '' } = state;
  if (located?.gap !== undefined && located.test === hintedTest(state)) return located.gap;
  if (early !== undefined) {
    // The tests are still running, so `outcome` describes the previous save, including which gaps were open.
    return gapToHint({ step: progress.current, tests: [early], printed: '', gaps: gapsOf(source) }, source);
  }
  return outcome && gapToHint(outcome, source);
}

/** The title of the failing test that the hints are about. */
export function hintedTest({ outcome, early }: LoopState): string | undefined {
  return (early ?? (outcome && failureToHint(outcome)))?.title;
}

/** The gap that the learner is working on. Undefined once all are written. */
export function gapAtHand(state: LoopState): string | undefined {
  return state.outcome?.gaps?.open.length ? hintGap(state) : undefined;
}

/** The command that shows the run in which a test failed, if it failed in one. */
export function replayOf(failure: TestOutcome | undefined): string | undefined {
  return explanationIn(failure?.message ?? '')?.replay;
}
