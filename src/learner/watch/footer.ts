import { join, line, type Line } from '../../terminal/line.ts';
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { isHuntable } from '../../explore/hunt/scenarios.ts';
import { wrap } from '../../terminal/wrap.ts';
import { questionAsked } from './guess.ts';
import { rewardOf } from './reward.ts';
import { gapAtHand, isGreen, isLast, stepOf, type LoopState } from './state.ts';
import { incidentMenu } from './incident-panel.ts';

/** A question, or what was just done and the keys. */
export function footLines(state: LoopState, columns: number): Line[] {
  if (state.question !== undefined) return sentence(questionOf(state), columns);
  return [...(state.notice === undefined ? [] : sentence(state.notice, columns)), menu(state, columns)];
}

function sentence(text: string, columns: number): Line[] {
  return wrap(` ${text}`, columns).map((part) => line(part, 'bold'));
}

/** What must be confirmed; empty when nothing must. */
export function questionOf(state: LoopState): string {
  return state.question === undefined ? '' : QUESTIONS[state.question.ask](state);
}

const QUESTIONS = {
  reset: (state: LoopState) => `Reset ${fileOf(stepOf(state))} to the starter? Your file will be backed up. [y/N]`,
  compare: (state: LoopState) =>
    `The tests do not pass yet. Show the solution${gapAtHand(state) === undefined ? '' : ` for ${gapAtHand(state)}`} anyway? [y/N]`,
  'catch up': () => `Catch up to which step (2 to ${ALL_STEPS.length})? Earlier steps that fail will be backed up and replaced with the solutions. Any other key cancels.`,
  update: () =>
    'This step needs newer starter code in the earlier steps. Update them now? Your code in the gaps is kept, and your files will be backed up. [y/N]',
} as const;

/** The keys, the most needed first: every save runs the tests again, so r is the least. What does not fit is behind `?`. */
function menu(state: LoopState, columns: number): Line {
  if (state.panel === 'incidents') return line(` ${incidentMenu(state.incidents!)}`);
  const green = isGreen(state);
  const reward = rewardOf(state) ?? [];
  const goOn = !green ? [] : isLast(state) ? ['n finish'] : ['n next step'];
  const hint = green && state.why !== undefined ? 'h why' : 'h hint';
  // Before the first line is written there is nothing to put back, and a guess is still a guess.
  const begun = state.files[state.progress.current - 1]?.file !== 'starter' || state.progress.guesses[state.progress.current] !== undefined;
  const items = [
    ...goOn,
    ...[reward].flat(),
    hint,
    'v view',
    't tests',
    ...((green || state.smallWorld !== undefined) && isHuntable(stepOf(state)) ? ['w hunt for bugs'] : []),
    ...(begun ? ['d compare', 'l list', 'x reset', 'c catch up'] : ['p guess', 'l list', ...(questionAsked(state) === undefined ? ['c catch up'] : []), 'd compare']),
    'r rerun',
  ];
  // There is always a way out, and a way to what is not on the screen.
  const always = ['? help', state.panel === 'verdict' ? 'q quit' : 'q back'];
  let kept: string[] = [];
  for (const item of items) {
    if (` ${[...kept, item, ...always].join('  ')}`.length > columns) break;
    kept = [...kept, item];
  }
  const text = ` ${[...kept, ...always].join('  ')}`;
  if (typeof reward !== 'string' || !kept.includes(reward)) return line(text, 'dim');
  // Dim like the other keys, the reward is easy to miss.
  const [before, after] = text.split(reward);
  return join(line(before!, 'dim'), line(reward, 'good'), line(after!, 'dim'));
}
