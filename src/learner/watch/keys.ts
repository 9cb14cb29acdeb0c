import { ALL_STEPS, nextStep, type Step } from '../../course/content/steps.ts';
import { answering } from './guess.ts';
import { currentHints } from './current-hints.ts';
import { rewardOf } from './reward.ts';
import { hintedTest, isGreen, stepOf, type LoopState, type Next, type Panel, type Question, type Reach } from './state.ts';
import { incidentKey } from './incident-panel.ts';

/** Gone when the step is done. */
export const NOT_YET = 'This step is not passing yet. Press c to catch up or l to jump to a step.';

/** A key, while nothing is asked. It takes the notice away: whoever presses a key has read it. */
export function pressed(before: LoopState, key: string, reach?: Reach): Next {
  const state = { ...before, notice: undefined, digit: undefined };
  if (state.panel === 'steps' || state.panel === 'end') {
    const typed = typedStep(before, key);
    if (typed === 'incomplete') return awaitDigit(state, key);
    if (typed !== undefined) return jump(state, typed.number);
  }
  const answer = state.panel === 'incidents' ? incidentKey(state, state.incidents!, key) : answering(state, key);
  if (answer !== undefined) return answer;
  switch (key) {
    case 'q':
      if (state.panel === 'incidents') return open(state, 'verdict');
      // As in the viewer, it leads back from where one has gone. Where text is only appended, nobody has gone anywhere.
      return state.panel === 'verdict' || reach === undefined ? { state, todo: [{ do: 'quit' }] } : open(state, 'verdict');
    case 'ctrl-c':
      return { state, todo: [{ do: 'quit' }] };
    case 'h':
      return hint(state);
    case 'p':
      return stay({ ...state, panel: 'verdict', asked: state.questions === undefined ? undefined : 'guess' });
    case 't':
      return open(state, 'tests');
    case 'l':
      return open(state, 'steps');
    case '?':
      return open(state, 'help');
    case 'v':
      return { state: { ...state, opening: true }, todo: [{ do: 'view' }] };
    case 'r':
      return { state: { ...state, panel: 'verdict' }, todo: [{ do: 'test' }] };
    case 'n':
      return next(state);
    case 'g':
      if (state.panel === 'scorecard' || state.panel === 'incidents') return open(state, 'verdict');
      return rewardOf(state) === undefined ? stay(state) : { state, todo: [{ do: 'reward' }] };
    case 'w':
      // While tests run, the drawing is of the code before.
      if (state.panel === 'worlds' || (state.smallWorld !== undefined && !state.testing)) return open(state, 'worlds');
      return { state, todo: [{ do: 'look in small worlds' }] };
    case 'd':
      return withSolution(state);
    case 'b':
      return toggleReference(state);
    case 'x':
      return stay({ ...state, question: { ask: 'reset' } });
    case 'c':
      return stay({ ...state, question: { ask: 'catch up' } });
    case 'escape':
    case 'return':
      return open(state, 'verdict');
    default:
      return stay(scrolled(state, key, reach ?? { page: 10, last: Infinity }));
  }
}

/** A key that is pressed for the viewer, before it is there, must not turn over the page behind it. */
export function waited(state: LoopState, key: string): Next {
  if (key === 'q' || key === 'ctrl-c') return { state, todo: [{ do: 'quit' }] };
  return stay({ ...state, notice: 'The run is still being recorded. Wait a moment, or press q to quit.' });
}

/** The answer to a question. */
export function answered(before: LoopState, question: Question, key: string): Next {
  const state = { ...before, question: undefined, notice: undefined, digit: undefined };
  if (key === 'ctrl-c') return { state, todo: [{ do: 'quit' }] };
  if (question.ask === 'catch up') {
    const typed = typedStep(before, key);
    if (typed === 'incomplete') return awaitDigit({ ...state, question }, key);
    if (typed !== undefined && typed !== ALL_STEPS[0]) return { state, todo: [{ do: 'catch up', step: typed.number }] };
    return stay({ ...state, notice: 'Nothing was changed.' });
  }
  if (question.ask === 'compare') return key === 'y' ? compare(state) : stay({ ...state, notice: 'The solution stays hidden.' });
  if (key !== 'y') return stay({ ...state, notice: question.ask === 'reset' ? 'Nothing was changed.' : 'Nothing was changed. You can run node rumor update later.' });
  return { state, todo: [{ do: question.ask }] };
}

/** The step whose number the learner has typed. With ten or more steps, a digit may need a second one, or Enter. */
function typedStep({ digit = '' }: LoopState, key: string): Step | 'incomplete' | undefined {
  const text = key === 'return' ? digit : digit + key;
  const matches = ALL_STEPS.filter(({ number }) => String(number).startsWith(text));
  if (key !== 'return' && matches.length > 1) return 'incomplete';
  return matches.find(({ number }) => String(number) === text);
}

function awaitDigit(state: LoopState, digit: string): Next {
  return stay({ ...state, digit, notice: `Type a second digit, or press enter for step ${digit}.` });
}

function stay(state: LoopState): Next {
  return { state, todo: [] };
}

/** Opens a panel; its key closes it again. */
function open(state: LoopState, panel: Panel): Next {
  return stay({ ...state, panel: state.panel === panel ? 'verdict' : panel, scroll: 0 });
}

/** Never past the end, or the way back would begin with keys that do nothing. */
function scrolled(state: LoopState, key: string, { page, last }: Reach): LoopState {
  const from = Math.min(state.scroll, last);
  const to = { up: from - 1, down: from + 1, pageup: from - page, pagedown: from + page, space: from + page, home: 0, end: last }[key];
  return to === undefined ? state : { ...state, scroll: Math.max(0, Math.min(to, last)) };
}

/** Finding the faulty gap reruns the tests, so it waits until the learner asks for a hint. */
function needsLocating(state: LoopState): boolean {
  const hasChoice = Object.keys(state.shuffled ?? {}).length > 1;
  const isKnown = state.located !== undefined && state.located.source === state.source;
  return hasChoice && !isKnown && hintedTest(state) !== undefined;
}

export function hint(state: LoopState): Next {
  const { current, hints: counts } = state.progress;
  const shown = counts[current] ?? 0;
  if (isGreen(state) && state.why !== undefined) return open(state, 'why');
  if (needsLocating(state)) {
    const searching: LoopState = { ...state, locating: true, notice: 'Looking for the gap that causes this failure …' };
    return { state: searching, todo: state.locating === true ? [] : [{ do: 'locate' }] };
  }
  const hints = currentHints(state);
  if (hints.length === 0) return stay({ ...state, notice: 'This step has no hints.' });
  // Pressed with the hint on the screen, it reveals the next one; pressed elsewhere, it shows the last one again.
  const wanted = state.panel === 'hint' || shown === 0 ? shown + 1 : shown;
  if (wanted > hints.length) return stay({ ...state, notice: 'That was the last hint. Press d to compare your code with the solution.' });
  const progress = { ...state.progress, hints: { ...counts, [current]: wanted } };
  return { state: { ...state, panel: 'hint', scroll: 0, progress }, todo: [{ do: 'remember' }] };
}

function next(state: LoopState): Next {
  if (!isGreen(state)) return stay({ ...state, notice: NOT_YET });
  const following = nextStep(stepOf(state));
  if (following !== undefined) return jump(state, following.number);
  return state.panel === 'end' ? open(state, 'end') : { state, todo: [{ do: 'end' }] };
}

function jump(state: LoopState, step: number): Next {
  return { state: { ...state, panel: 'verdict' }, todo: [{ do: 'go to', step }] };
}

function withSolution(state: LoopState): Next {
  if (state.panel === 'compare' || isGreen(state)) return compare(state);
  return stay({ ...state, question: { ask: 'compare' } });
}

function toggleReference(state: LoopState): Next {
  if (state.panel !== 'compare' || state.compare?.reference === undefined) return stay(state);
  return stay({ ...state, scroll: 0, compare: { ...state.compare, showsReference: !state.compare.showsReference } });
}

function compare(state: LoopState): Next {
  if (state.panel === 'compare') return open(state, 'verdict');
  return { state, todo: [{ do: 'read both' }] };
}
