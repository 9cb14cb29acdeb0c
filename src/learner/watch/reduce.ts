import { focusHints, type Progress } from '../progress/store.ts';
import { holds, isDone, type StepOutcome } from '../../runner/tests/outcome.ts';
import { firstAsked } from './guess.ts';
import { answered, hint, NOT_YET, pressed, waited } from './keys.ts';
import { gapAtHand, hintedTest, hintGap, stepOf, type LoopEvent, type LoopState, type Look, type Next } from './state.ts';

/** Before anything has happened. The learner enters a step next. */
export function firstState(progress: Progress, code: string, notice?: string): LoopState {
  return { progress, code, notice, files: [], testing: true, recording: false, position: 0, panel: 'verdict', scroll: 0, hints: [] };
}

/** What the next state is, and what has to be done. Nothing else decides either. */
export function reduce(state: LoopState, event: LoopEvent): Next {
  switch (event.type) {
    case 'key':
      if (state.opening === true) return waited(state, event.name);
      return state.question === undefined ? pressed(state, event.name, event.reach) : answered(state, state.question, event.name);
    case 'testing':
      return stay(testing(state, event.saved, event.look));
    case 'busy':
      return stay({ ...state, busy: true });
    case 'failing':
      return stay(state.testing ? withFocusedHints({ ...ofOtherCode(state), early: event.test }) : state);
    case 'tested':
      return tested(state, event.outcome);
    case 'recorded': {
      const { film, fault } = event;
      const progress = { ...state.progress, rounds: state.progress.rounds + Math.max(0, (film?.frames.length ?? 1) - 1) };
      return { state: { ...state, progress, film, fault, busy: undefined, recording: false, position: 0 }, todo: [{ do: 'remember' }] };
    }
    case 'checked':
      return stay({ ...state, types: event.first === undefined ? undefined : { first: event.first, count: event.count } });
    case 'surveyed':
      return { state: remembering(state, event.step, event.of, event.passed), todo: [{ do: 'remember' }] };
    case 'shown beside':
      return stay({ ...state, compared: event.compared });
    case 'located':
      return located(state, event.gap);
    case 'tick':
      return stay({ ...state, position: Math.min(state.position + 1, (state.film?.frames.length ?? 1) - 1) });
    case 'notice':
      return stay(withNotice(state, event.text));
    case 'viewed':
      return stay(withNotice({ ...state, opening: undefined }, event.text));
    case 'outdated':
      return stay({ ...state, question: { ask: 'update' } });
    case 'entered':
      return entered(state, event);
    case 'ended':
      return stay({ ...state, panel: 'end', scroll: 0, written: event.written });
    case 'small world':
      return stay(event.open ? withNotice({ ...state, smallWorld: event.lines, panel: 'worlds', scroll: 0 }, '') : { ...state, smallWorld: event.lines, failingWorld: event.lines });
    case 'scored':
      return stay(withNotice({ ...state, panel: 'scorecard', scroll: 0, scorecard: event.scorecard }, ''));
    case 'incidents':
      return stay({ ...state, panel: 'incidents', scroll: 0, incidents: event.incidents });
    case 'measured':
      return stay(withNotice({ ...state, panel: 'figures', scroll: 0, figures: event.figures }, ''));
    case 'compare':
      return stay({ ...state, panel: 'compare', scroll: 0, compare: { mine: event.mine, solution: event.solution, reference: event.reference, only: gapAtHand(state) } });
  }
}

function stay(state: LoopState): Next {
  return { state, todo: [] };
}

/**
 * Who saves wants the verdict. A notice is about what was before, and so is a question about the
 * solution; a page would hide the failure, but for that of the tests, and h shows a hint again.
 */
function testing(before: LoopState, saved: boolean, { files, gap, source }: Look): LoopState {
  const state = { ...before, files, gap, source, early: undefined, busy: undefined, locating: undefined, testing: true };
  if (!saved) return state;
  const question = state.question?.ask === 'compare' ? undefined : state.question;
  return { ...state, notice: undefined, asked: undefined, question, ...(state.panel === 'tests' ? {} : { panel: 'verdict', scroll: 0 }) };
}

/** A new verdict has come: the picture, its fault and the type errors are of the code before it. */
function ofOtherCode(state: LoopState): LoopState {
  const panel = state.panel === 'worlds' ? 'verdict' : state.panel;
  return { ...state, panel, film: undefined, compared: undefined, smallWorld: undefined, failingWorld: undefined, fault: undefined, types: undefined, recording: true };
}

/** An empty text takes the notice away. */
function withNotice(state: LoopState, text: string): LoopState {
  return { ...state, notice: text === '' ? undefined : text };
}

/** Another step is another picture: nothing of the last one stays on the screen. */
function entered(state: LoopState, { step, hints, shuffled, why, questions, look }: Extract<LoopEvent, { type: 'entered' }>): Next {
  const { busy, opening, question, written } = state;
  const first = firstState({ ...state.progress, current: step }, state.code, state.notice);
  const { files, gap, source } = look;
  const next = { ...first, files, gap, source, hints, shuffled, why, questions, busy, opening, question, written };
  return { state: { ...next, asked: firstAsked(next) }, todo: [{ do: 'remember' }, { do: 'test' }] };
}

function tested(state: LoopState, outcome: StepOutcome): Next {
  const { current } = state.progress;
  const isOver = state.notice === NOT_YET && isDone(outcome);
  const notice = isOver ? undefined : state.notice;
  // The list of tests was open to read a failure. Once that is mended, it would hide what comes next.
  const isMended = state.panel === 'tests' && state.outcome !== undefined && !holds(state.outcome) && holds(outcome);
  const next = { ...ofOtherCode(isMended ? { ...state, panel: 'verdict', scroll: 0 } : state), early: undefined, busy: undefined, notice, testing: false, outcome };
  const passed = outcome.tests.filter((test) => test.passed).length;
  const told = remembering(next, current, state.files[current - 1]?.fingerprint, isDone(outcome), passed);
  // Each gap has hints of its own.
  const { progress } = withFocusedHints(told);
  const finished = state.finished === true || (stepOf(state).reward === 'cluster' && isDone(outcome));
  const isFinale = finished && state.finished !== true && state.outcome !== undefined;
  return { state: { ...told, finished, progress }, todo: isFinale ? [{ do: 'remember' }, { do: 'finale' }] : [{ do: 'remember' }] };
}

/** Shows the hint that the learner was waiting for. */
function located(state: LoopState, gap: string | undefined): Next {
  const found = { test: hintedTest(state) ?? '', source: state.source, gap };
  return hint(withFocusedHints({ ...state, located: found, locating: undefined, notice: undefined, panel: 'verdict' }));
}

/** Points the hints at the gap that now fails. An open hint page shows that gap's first hint instead of going blank. */
function withFocusedHints(state: LoopState): LoopState {
  const { current } = state.progress;
  const progress = focusHints(state.progress, current, hintGap(state));
  if (state.panel !== 'hint' || progress.hints[current] !== 0) return { ...state, progress };
  return { ...state, progress: { ...progress, hints: { ...progress.hints, [current]: 1 } } };
}

function remembering(state: LoopState, step: number, of: string | undefined, passed: boolean, tests = state.progress.tested[step]?.tests): LoopState {
  if (of === undefined) return state;
  const { progress } = state;
  return { ...state, progress: { ...progress, tested: { ...progress.tested, [step]: { of, passed, tests: passed ? tests : undefined } } } };
}
