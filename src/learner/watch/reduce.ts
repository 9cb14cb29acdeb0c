import { gapsIn } from '../../course/content/gaps.ts';
import { isDone, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import type { Progress } from '../progress/store.ts';
import { hintedTest, type Findings, type Lesson, type SavedCode, type TestRun, type WatchState } from './state.ts';

export type WatchEvent =
  | { readonly type: 'entered'; readonly step: number; readonly lesson: Lesson; readonly saved: SavedCode }
  /** A test run starts. `isSave` is false for a rerun. */
  | { readonly type: 'testing'; readonly isSave: boolean; readonly saved: SavedCode }
  | { readonly type: 'busy' }
  | { readonly type: 'picture'; readonly showsTimeline: boolean }
  | { readonly type: 'room'; readonly room: WatchState['room'] }
  /** A test has failed, and the others are still running. */
  | { readonly type: 'failing'; readonly test: TestOutcome }
  /** Can come twice: once the required tests pass, and again with the bonus tests. */
  | { readonly type: 'tested'; readonly outcome: StepOutcome }
  /** Another step was tested, on the files with this fingerprint. */
  | { readonly type: 'surveyed'; readonly fingerprint: string; readonly outcome: StepOutcome }
  | { readonly type: 'found'; readonly findings: Findings }
  | { readonly type: 'located'; readonly gap: string | undefined }
  /** An experiment starts. */
  | { readonly type: 'predicted' }
  | { readonly type: 'progress'; readonly changes: Partial<Progress> };

export function initialState(progress: Progress, code: string): WatchState {
  const lesson = { hints: [], shuffled: {} };
  return { progress, code, lesson, saved: { files: [], source: '' }, tests: { isRunning: true }, findings: {} };
}

export function reduce(state: WatchState, event: WatchEvent): WatchState {
  const { progress, tests, saved } = state;
  switch (event.type) {
    case 'entered':
      return {
        ...initialState({ ...progress, current: event.step }, state.code),
        room: state.room,
        lesson: event.lesson,
        saved: event.saved,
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
    case 'room':
      return { ...state, room: event.room };
    case 'busy':
      return { ...state, tests: { ...tests, isBusy: true } };
    case 'failing':
      return tests.isRunning ? withResult(state, { ...tests, early: event.test }) : state;
    case 'tested': {
      const next = withResult(state, { isRunning: false, outcome: event.outcome });
      return withTested(next, saved.files[progress.current - 1]?.fingerprint, event.outcome);
    }
    case 'surveyed':
      return withTested(state, event.fingerprint, event.outcome);
    case 'found':
      return withFindings(state, event.findings);
    case 'located':
      return { ...state, located: { test: hintedTest(state) ?? '', source: saved.source, gap: event.gap } };
    case 'predicted':
      return { ...withFindings(state, { experiment: {} }), experimentsTried: (state.experimentsTried ?? 0) + 1 };
    case 'progress':
      return { ...state, progress: { ...progress, ...event.changes } };
  }
}

/** The first result of a run replaces the findings about the previous save. */
function withResult(state: WatchState, tests: TestRun): WatchState {
  const isFirst = state.tests.isRunning && state.tests.early === undefined;
  return { ...state, tests, findings: isFirst ? {} : state.findings };
}

function withTested(state: WatchState, fingerprint: string | undefined, outcome: StepOutcome): WatchState {
  if (fingerprint === undefined) return state;
  const passed = isDone(outcome);
  const tests = passed ? outcome.tests.filter((test) => test.passed).length : undefined;
  const tested = { ...state.progress.tested, [outcome.step]: { of: fingerprint, passed, tests } };
  return { ...state, progress: { ...state.progress, tested } };
}

function withFindings(state: WatchState, findings: Findings): WatchState {
  const next = { ...state, findings: { ...state.findings, ...findings } };
  if (findings.simulation === undefined) return next;
  const rounds = (findings.simulation.recording?.frames.length ?? 1) - 1;
  const progress = { ...state.progress, rounds: state.progress.rounds + rounds };
  return { ...next, progress, tests: { ...state.tests, isBusy: false } };
}

function changedGap(before: string, after: string): number | undefined {
  const old = gapsIn(before);
  const index = gapsIn(after).findIndex(({ lines }, each) => lines.join('\n') !== old[each]?.lines.join('\n'));
  return index === -1 ? undefined : index;
}
