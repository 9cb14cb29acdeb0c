import { emitKeypressEvents } from 'node:readline';
import { PassThrough } from 'node:stream';
import { realLater, type Input, type Later } from './io.ts';
import { ESCAPE, splitSequences, type Timer } from './key-sequences.ts';
import { suspend } from './signals.ts';
import type { Screen } from './screen.ts';

/** What readline says about a key that was pressed. */
export interface Pressed {
  readonly name?: string | undefined;
  readonly sequence?: string | undefined;
  readonly ctrl?: boolean | undefined;
  readonly shift?: boolean | undefined;
}

const NAMED = new Set(['space', 'left', 'right', 'up', 'down', 'home', 'end', 'pageup', 'pagedown', 'escape', 'return']);

/** One word for a key: `space`, `shift-tab`, `ctrl-c`; otherwise the character as it was typed: `L`, `+`, `7`. */
export function keyOf(text: string | undefined, { name, ctrl, shift, sequence }: Pressed): string {
  if (ctrl === true && name !== undefined) return `ctrl-${name}`;
  if (name === 'tab') return shift === true ? 'shift-tab' : 'tab';
  if (name !== undefined && NAMED.has(name)) return name;
  return text ?? sequence ?? '';
}

export const PASTE_IGNORED = 'Pasted text was ignored. Paste it into your editor instead.';
/** With bracketed paste, the terminal sends these around pasted text. */
const PASTE_START = '\x1b[200~';
const PASTE_END = '\x1b[201~';
/** Characters that arrive closer together than this form a burst. Typing is slower, except for two overlapping keys. */
export const BURST_MS = 25;
/** A long paste arrives in pieces, so it has ended only after this much silence. */
const PASTE_PAUSE_MS = 150;
/** A bracketed paste whose end marker was lost has ended after this much silence. */
const PASTE_TIMEOUT_MS = 1000;
/** Pasted text does not contain these, and a held key or a mouse wheel sends them in bursts. */
const NAVIGATION = new Set(['left', 'right', 'up', 'down', 'home', 'end', 'pageup', 'pagedown']);

export interface KeyOptions {
  readonly canSuspend?: boolean;
  /** Ctrl-L repaints it. */
  readonly screen?: Pick<Screen, 'repaint' | 'notify'> | undefined;
  /** Replaces the screen's notice about a paste. */
  readonly onPaste?: () => void;
  /** Without a timer, a burst is whatever one read returns. */
  readonly later?: Later;
  /** If given, the keys that were typed before this call are discarded first. Draw the page only afterward. */
  readonly onReady?: () => void;
}

/**
 * Calls `onKey` for every key until the answer is called, which leaves the input as it was found. Pasted text is
 * ignored. A key is typed ahead if it was pressed before the effect of the previous one could be seen.
 */
export function listenToKeys(input: Input, onKey: (key: string, isTypedAhead: boolean) => void, options: KeyOptions = {}): () => void {
  const { canSuspend = process.platform !== 'win32', screen, later, onReady } = options;
  const { onPaste = () => screen?.notify(PASTE_IGNORED) } = options;
  const wasRaw = input.isRaw === true;
  const wasFlowing = input.readableFlowing === true;
  let state: 'starting' | 'typing' | 'pasting' | 'bracketed' | 'stopped' = 'typing';
  let burst: string[] = [];
  const { set: wait, cancel: cancelWait } = inputTimer(later);
  const sequenceTimer = inputTimer(later ?? realLater);

  function deliver(key: string, isTypedAhead: boolean): void {
    if (state === 'stopped') return;
    screen?.notify(undefined);
    if (canSuspend && key === 'ctrl-z') suspend(input);
    else if (screen !== undefined && key === 'ctrl-l') screen.repaint();
    else onKey(key, isTypedAhead);
  }
  function endBurst(): void {
    const keys = burst;
    burst = [];
    state = 'typing';
    for (const [index, key] of keys.entries()) deliver(key, index > 0);
  }
  function startPaste(kind: 'pasting' | 'bracketed'): void {
    burst = [];
    state = kind;
    waitForPasteEnd();
    onPaste();
  }
  function waitForPasteEnd(): void {
    wait(state === 'bracketed' ? PASTE_TIMEOUT_MS : PASTE_PAUSE_MS, endBurst);
  }
  function receive(key: string, sequence: string | undefined): void {
    if (key === 'ctrl-c') return deliver(key, false);
    if (state === 'starting' || state === 'stopped') return;
    if (sequence === PASTE_START) return startPaste('bracketed');
    if (sequence === PASTE_END) return endBurst();
    if (state === 'bracketed') return waitForPasteEnd();
    if (NAVIGATION.has(key) && burst.length === 0) return deliver(key, false);
    if (state === 'pasting') return waitForPasteEnd();
    if (key === 'escape') {
      endBurst();
      return deliver(key, false);
    }
    // A held key must not postpone its own effect.
    if (key !== burst.at(-1)) wait(BURST_MS, endBurst);
    burst.push(key);
    if (isText(burst)) startPaste('pasting');
  }
  // Readline only names the keys. It gets whole sequences, so it never waits.
  const names = new PassThrough();
  emitKeypressEvents(names);
  names.on('keypress', (text: string | undefined, pressed: Pressed) => receive(keyOf(text, pressed), pressed.sequence));
  const listener = splitSequences((sequence) => {
    if (sequence === ESCAPE) receive('escape', sequence);
    else names.emit('data', sequence);
  }, sequenceTimer);
  // When the terminal goes away, nobody will ever press q.
  const gone = (): void => onKey('q', false);
  input.setRawMode?.(true);
  input.on('data', listener);
  input.on('end', gone);
  input.resume();
  if (onReady !== undefined) {
    state = 'starting';
    wait(BURST_MS, () => {
      state = 'typing';
      onReady();
    });
  }
  return () => {
    // By a second call, the input may have another user.
    if (state === 'stopped') return;
    state = 'stopped';
    cancelWait();
    sequenceTimer.cancel();
    input.off('data', listener);
    input.off('end', gone);
    input.setRawMode?.(wasRaw);
    if (!wasFlowing) input.pause();
  };
}

/** After a busy spell, timers fire before the waiting input is read. This one calls back after that. */
function inputTimer(later: Later | undefined): Timer {
  let immediate: NodeJS.Immediate | undefined;
  let cancelTimer: (() => void) | undefined;
  function cancel(): void {
    cancelTimer?.();
    cancelTimer = undefined;
    clearImmediate(immediate);
  }
  function set(milliseconds: number, callback: () => void): void {
    cancel();
    const afterInput = (): void => void (immediate = setImmediate(callback));
    if (later === undefined) afterInput();
    else cancelTimer = later(afterInput, milliseconds);
  }
  return { set, cancel };
}

/** A typed burst is two keys, one held key, or a key and a number, such as `l10`. Anything longer was pasted. */
function isText(burst: readonly string[]): boolean {
  const keys = burst.filter((key) => !NAVIGATION.has(key));
  return keys.length > 2 && new Set(keys).size > 1 && !/^.\d\d?(return)?$/.test(keys.join(''));
}
