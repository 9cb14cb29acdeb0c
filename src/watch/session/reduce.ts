import { gapsIn } from '../../course/content/gaps.ts';
import { isDone, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import {
  afterFailure,
  afterRun,
  atRest,
  leadsToDecision,
  restAfterRun,
  startFlow,
  type Flow,
} from '../../learner/model/flow.ts';
import type { Progress } from '../../learner/progress/state-format.ts';
import {
  hintedTest,
  isRewarded,
  stepOf,
  type RunName,
  type Findings,
  type Lesson,
  type SavedCode,
  type TestRun,
  type WatchState,
} from './state.ts';
import type { Recording } from '../../recording/recording.ts';
import { openPlayer, seek, withRecording, type Player } from '../../playback/player.ts';
import { DecisionPage } from '../../learner/model/decision.ts';
import { mergeActivity, NO_ACTIVITY, type Change } from '../../learner/model/record/activity.ts';
import { finishedExperiments, noteFinished } from '../../learner/model/record/step-activity.ts';
import { indexOfStep, stepAt } from '../../course/content/course-steps.ts';

export type WatchEvent =
  | {
      readonly type: 'entered';
      readonly step: number;
      readonly lesson: Lesson;
      readonly saved: SavedCode;
      readonly tested?: Progress['tested'];
    }
  /** A test run starts. `isSave` is false for a rerun. */
  | { readonly type: 'testing'; readonly isSave: boolean; readonly saved: SavedCode }
  | { readonly type: 'busy' | 'patient' }
  | { readonly type: 'picture'; readonly showsTimeline: boolean }
  /** A test has failed, and the others are still running. */
  | { readonly type: 'failing'; readonly test: TestOutcome }
  /** Can come twice: once the required tests pass, and again with the bonus tests. */
  | { readonly type: 'tested'; readonly outcome: StepOutcome }
  /** Another step was tested, on the files with this fingerprint. */
  | { readonly type: 'surveyed'; readonly fingerprint: string; readonly outcome: StepOutcome }
  | { readonly type: 'found'; readonly findings: Findings }
  /** A run has been recorded this far. Undefined if it has nothing to show. */
  | { readonly type: 'recorded'; readonly run: RunName; readonly recording: Recording | undefined }
  | { readonly type: 'played'; readonly run: RunName; readonly player: Player }
  | { readonly type: 'located'; readonly gap: string | undefined }
  /** The standard run has stayed on its last frame for some more time. */
  | { readonly type: 'rested'; readonly milliseconds: number }
  | { readonly type: 'flow'; readonly flow: Flow }
  | { readonly type: 'progress'; readonly changes: Partial<Progress> }
  /** Adds to the learner's activity. */
  | { readonly type: 'activity'; readonly change: Change };

export function initialState(progress: Progress, code: string, hasMotion = true): WatchState {
  const lesson = { hints: [], shuffled: {} };
  return {
    progress,
    activity: NO_ACTIVITY,
    code,
    lesson,
    saved: { files: [], source: '' },
    tests: { isRunning: true },
    findings: {},
    flow: startFlow([], [], false),
    playback: { speed: 1, hasMotion },
  };
}

export function reduce(state: WatchState, event: WatchEvent): WatchState {
  const { progress, tests, saved } = state;
  switch (event.type) {
    case 'entered':
      return {
        ...initialState({ ...progress, current: event.step, tested: event.tested ?? progress.tested }, state.code),
        activity: state.activity,
        isPatient: state.isPatient,
        playback: state.playback,
        lesson: event.lesson,
        saved: event.saved,
        flow: startFlow(
          event.lesson.experiments ?? [],
          finishedExperiments(state.activity, stepAt(event.step)),
          (progress.tested[event.step]?.passed !== true || progress.dueTakeaway === event.step) &&
            event.saved.files[indexOfStep(event.step)]?.file !== 'reference',
          (decision) => new DecisionPage(decision, state.activity),
        ),
      };
    case 'testing':
      return {
        ...state,
        saved: event.saved,
        editedGap: changedGap(saved.source, event.saved.source) ?? state.editedGap,
        tests: { isRunning: true, outcome: tests.outcome },
      };
    case 'picture':
      return { ...state, showsTimeline: event.showsTimeline };
    case 'patient':
      return { ...state, isPatient: true };
    case 'busy':
      return { ...state, tests: { ...tests, isBusy: true } };
    case 'failing':
      return tests.isRunning ? withResult(state, { ...tests, early: event.test }) : state;
    case 'tested': {
      const isDue = state.flow.isFirstRun && isDone(event.outcome);
      const due = isDue ? { ...state, progress: { ...progress, dueTakeaway: progress.current } } : state;
      const next = withResult(due, { isRunning: false, outcome: event.outcome });
      return withTested(next, saved.files[indexOfStep(progress.current)]?.fingerprint, event.outcome);
    }
    case 'surveyed':
      return withTested(state, event.fingerprint, event.outcome);
    case 'found':
      return withFindings(state, event.findings);
    case 'recorded':
      return withRecorded(state, event.run, event.recording);
    case 'played':
      return withPlayed(state, event.run, event.player);
    case 'located':
      return { ...state, located: { test: hintedTest(state) ?? '', source: saved.source, gap: event.gap } };
    case 'rested': {
      const restedFor = (state.findings.restedFor ?? 0) + event.milliseconds;
      if (restedFor < restAfterRun(state.flow)) return withFindings(state, { restedFor });
      return withFlow(state, afterRun(state.flow));
    }
    case 'flow':
      return withFlow(state, event.flow);
    case 'progress':
      return { ...state, progress: { ...progress, ...event.changes } };
    case 'activity':
      return { ...state, activity: mergeActivity(state.activity, event.change) };
  }
}

/** The first result of a run replaces the findings about the previous save. */
function withResult(state: WatchState, tests: TestRun): WatchState {
  const isFirst = state.tests.isRunning && state.tests.early === undefined;
  const next = { ...state, tests, findings: isFirst ? {} : state.findings };
  return isRewarded(next) ? next : { ...next, flow: afterFailure(next.flow) };
}

function withFlow(state: WatchState, flow: Flow): WatchState {
  const progress = { ...state.progress, dueTakeaway: flow.isFirstRun ? state.progress.dueTakeaway : undefined };
  const activity = mergeActivity(state.activity, noteFinished(state.activity, stepOf(state), flow.finished));
  const next = { ...state, flow, progress, activity };
  // The learner has moved on from a milestone, and the next one has a run of its own.
  if (flow.isFirstRun) return { ...withPlayer(next, 'standard', undefined), hasSeenStory: false };
  if (flow.page === 'run' && state.flow.page === 'takeaway') return next;
  const player = state.findings.players?.standard;
  return withPlayer({ ...next, hasSeenStory: true }, 'standard', player && seek(player, Infinity));
}

function withTested(state: WatchState, fingerprint: string | undefined, outcome: StepOutcome): WatchState {
  if (fingerprint === undefined) return state;
  const passed = isDone(outcome);
  const tested = { ...state.progress.tested, [outcome.step]: { of: fingerprint, passed } };
  return { ...state, progress: { ...state.progress, tested } };
}

function withFindings(state: WatchState, findings: Findings): WatchState {
  const next = { ...state, findings: { ...state.findings, ...findings } };
  if (findings.simulation === undefined) return next;
  const finished = { ...next, tests: { ...state.tests, isBusy: false } };
  const { recording } = findings.simulation;
  const recorded = withRecorded(finished, 'standard', recording);
  const isSkipped = recording === undefined && isRewarded(recorded) && state.flow.page === 'run';
  return isSkipped ? withFlow(recorded, atRest(state.flow)) : recorded;
}

/** The first pass gets the whole story, unless a decision follows. Other runs go quickly to their result. */
function withRecorded(state: WatchState, run: RunName, recording: Recording | undefined): WatchState {
  if (recording === undefined) return withPlayer(state, run, undefined);
  const player = state.findings.players?.[run];
  if (player !== undefined) return withPlayer(state, run, withRecording(player, recording));
  const isFirstStory = isRewarded(state) && state.hasSeenStory !== true && !leadsToDecision(state.flow);
  const tellsStory = run === 'experiment' || isFirstStory;
  return withPlayer(state, run, openPlayer(recording, { ...state.playback, pace: tellsStory ? 'story' : 'quick' }));
}

function withPlayed(state: WatchState, run: RunName, player: Player): WatchState {
  // A formatter may save again right after the pass, which must not cost the learner the story.
  const isUnderWay = run === 'standard' && isRewarded(state) && player.pace === 'story' && player.round > 1;
  const playback = { ...state.playback, speed: player.speed };
  const next = withFindings(withPlayer(state, run, player), { restedFor: 0 });
  return { ...next, playback, hasSeenStory: isUnderWay || state.hasSeenStory };
}

function withPlayer(state: WatchState, run: RunName, player: Player | undefined): WatchState {
  return withFindings(state, { players: { ...state.findings.players, [run]: player } });
}

function changedGap(before: string, after: string): number | undefined {
  const old = gapsIn(before);
  const index = gapsIn(after).findIndex(({ lines }, each) => lines.join('\n') !== old[each]?.lines.join('\n'));
  return index === -1 ? undefined : index;
}
