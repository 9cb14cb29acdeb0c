/** Actions for a clicker to perform, such as `tell=0 tell=40 | cut | heal`. Each `|` starts another press. */
import { PLACES } from './cluster.ts';
import { DOWN_THE_MIDDLE, MAX_FANOUT, MAX_LOSS, type Action } from './state.ts';

export interface Press {
  /** As it was written. */
  readonly text: string;
  readonly actions: readonly Action[];
}

export function parseScript(script: string): Press[] {
  const presses = script.split('|').map((text) => text.trim());
  return presses.filter(Boolean).map((text) => ({ text, actions: text.split(/\s+/).map(parseAction) }));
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
      `fanout=1 to ${MAX_FANOUT}; loss=0 to ${MAX_LOSS}; repair=on or off; cut; or heal.`,
  );
}
