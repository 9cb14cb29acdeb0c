/** Actions for a clicker to perform, such as `tell=0 | wait cut: cut the network`. Each `|` starts another press. */
import { PLACES } from './cluster.ts';
import type { Playground } from './playground.ts';
import { DOWN_THE_MIDDLE, MAX_FANOUT, MAX_LOSS, type Action } from './state.ts';

export interface Press {
  /** What the speaker is told: the words after the colon, or else the actions as written. */
  readonly text: string;
  /** `wait` skips ahead until the cluster has settled, so that a quick press cannot change the story. */
  readonly actions: readonly (Action | 'wait')[];
}

export function parseScript(script: string): Press[] {
  const presses = script.split('|').filter((text) => text.trim() !== '');
  return presses.map((press) => {
    const [words = '', text = words] = press.trim().split(/: (.*)/s);
    return { text, actions: words.split(/\s+/).map((word) => (word === 'wait' ? word : parseAction(word))) };
  });
}

/** A scripted write earns no dare. */
export async function perform(playground: Playground, presses: readonly Press[]): Promise<void> {
  for (const action of presses.flatMap(({ actions }) => actions)) {
    if (action === 'wait') await playground.skip();
    else playground.act(action.type === 'tell' ? { ...action, isScripted: true } : action);
  }
}

function parseAction(word: string): Action {
  const [, type, text] = /^(\w+)=(\d*\.?\d+)$/.exec(word) ?? [];
  const value = Number(text);
  if (word === 'cut') return { type: word, line: DOWN_THE_MIDDLE };
  if (word === 'heal') return { type: word };
  if (word === 'repair=on' || word === 'repair=off') return { type: 'repair', isOn: word === 'repair=on' };
  if ((type === 'tell' || type === 'crash' || type === 'revive') && value in PLACES) return { type, node: value };
  if (type === 'loss' && value <= MAX_LOSS) return { type, value };
  if (type === 'fanout' && Number.isInteger(value) && value >= 1 && value <= MAX_FANOUT) return { type, value };
  throw new Error(
    `Cannot read “${word}”. Expected tell, crash or revive with a node from 0 to ${PLACES.length - 1}, as in tell=3; ` +
      `fanout=1 to ${MAX_FANOUT}; loss=0 to ${MAX_LOSS}; repair=on or off; cut; heal; or wait.`,
  );
}
