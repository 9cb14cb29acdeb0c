/** Key codes, which are all that Reveal passes on from the speaker view. */
export const KEYS = {
  backspace: 8,
  enter: 13,
  escape: 27,
  space: 32,
  pageUp: 33,
  pageDown: 34,
  left: 37,
  up: 38,
  right: 39,
  down: 40,
  h: 72,
  r: 82,
} as const;

/** The keys that move the deck forward or backward. */
export const PRESSES: Readonly<Record<number, 1 | -1>> = {
  [KEYS.space]: 1,
  [KEYS.pageDown]: 1,
  [KEYS.right]: 1,
  [KEYS.down]: 1,
  [KEYS.pageUp]: -1,
  [KEYS.left]: -1,
  [KEYS.up]: -1,
};

type Details = 'key' | 'repeat' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey' | 'target' | 'timeStamp';

export interface KeyPress extends Partial<Pick<KeyboardEvent, Details | 'preventDefault'>> {
  readonly keyCode: number;
}
