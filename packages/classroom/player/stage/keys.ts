/** Key codes, by which Reveal identifies keys. */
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
  r: 82,
  x: 88,
} as const;

/** The keys that move the deck forward or backward. */
const PRESSES: Readonly<Record<number, 1 | -1>> = {
  [KEYS.space]: 1,
  [KEYS.pageDown]: 1,
  [KEYS.right]: 1,
  [KEYS.down]: 1,
  [KEYS.pageUp]: -1,
  [KEYS.left]: -1,
  [KEYS.up]: -1,
};

/** What identifies a key press. It can be posted to another window. */
export const KEY_FIELDS = ['key', 'code', 'keyCode', 'repeat', 'shiftKey', 'ctrlKey', 'metaKey', 'altKey'] as const;
export type KeyFields = Pick<KeyboardEvent, (typeof KEY_FIELDS)[number]>;

/** Reveal's `triggerKey` supplies only the code. */
export interface KeyPress extends Partial<Omit<KeyboardEvent, 'keyCode'>> {
  readonly keyCode: number;
}

/** Undefined for a key that does not turn the page. */
export function directionOf({ keyCode, shiftKey }: KeyPress): 1 | -1 | undefined {
  return keyCode === KEYS.space && shiftKey === true ? -1 : PRESSES[keyCode];
}

/** A browser's shortcut, such as Ctrl+L. Windows reports AltGr, which types a character, as Ctrl and Alt. */
export function isShortcut({ ctrlKey = false, altKey = false, metaKey = false }: KeyPress): boolean {
  return metaKey || (ctrlKey && !altKey);
}

export function fieldsOf(event: KeyPress): KeyFields {
  return Object.fromEntries(KEY_FIELDS.map((name) => [name, event[name]])) as KeyFields;
}

/** Handles another window's key press as if it had happened in this one. */
export function replayKey(fields: KeyFields): void {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { ...fields, bubbles: true, cancelable: true }));
}
