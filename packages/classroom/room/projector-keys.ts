/** What each key does on the projector's page. */
import type { ActName } from './acts/acts.ts';
import type { View } from './projector-view.ts';

/** The faults have the same keys as in the viewer and in a cluster. */
export const ACT_KEYS: Readonly<Record<ActName, readonly [key: string, label: string]>> = {
  rumor: ['g', 'Gossip a rumor'],
  lid: ['k', 'Close a laptop'],
  cut: ['c', 'Partition'],
  loss: ['d', 'Packet loss'],
};

export const HIDE_KEY = 'x';

const PRESSES: Readonly<Record<string, number>> = { PageDown: 1, ' ': 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 };
const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** The field holds the rumor's words. */
export type Focus = 'page' | 'button' | 'field' | 'end of field';

interface Key {
  readonly key: string;
  readonly ctrlKey?: boolean;
  readonly metaKey?: boolean;
  readonly altKey?: boolean;
  readonly repeat?: boolean;
}

interface Effect {
  readonly command?: object;
  readonly field?: 'focus' | 'blur';
}

export function effectOf(
  { key, ctrlKey, metaKey, altKey, repeat }: Key,
  focus: Focus,
  view: Pick<View, 'act' | 'lastAct'>,
): Effect {
  if (ctrlKey || metaKey || altKey) return {};
  if (focus.endsWith('field') && !key.startsWith('Page')) {
    const leavesField = key === 'ArrowRight' && focus === 'end of field' && !repeat;
    if (leavesField) return { field: 'blur', command: { do: 'press', step: 1 } };
    return key === 'Enter' || key === 'Escape' ? { field: 'blur' } : {};
  }
  if (key === ' ' && focus === 'button') return {};
  const letter = key.toLowerCase();
  const act = Object.entries(ACT_KEYS).find(([, [each]]) => each === letter)?.[0];
  if (act !== undefined) return { command: { do: 'act', act } };
  if (key === 'Escape') return { command: { do: 'act' } };
  if (letter === HIDE_KEY) return { command: { do: 'hide' } };
  if (letter === 'w') return { field: 'focus' };
  const step = STEPS[key];
  const isBackToReplay = key === 'ArrowLeft' && view.lastAct !== undefined;
  if (key in PRESSES && (view.act !== undefined || step === undefined || isBackToReplay)) {
    return repeat ? {} : { command: { do: 'press', step: PRESSES[key] } };
  }
  return step === undefined ? {} : { command: { do: 'step', step } };
}
