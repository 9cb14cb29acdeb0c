import { emitKeypressEvents } from 'node:readline';
import type { Input } from './io.ts';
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

export interface KeyOptions {
  readonly canSuspend?: boolean;
  /** Ctrl-L repaints it. */
  readonly screen?: Pick<Screen, 'repaint'> | undefined;
}

/** Calls `onKey` for every key until the answer is called, which leaves the input as it was found. */
export function listenToKeys(input: Input, onKey: (key: string) => void, { canSuspend = process.platform !== 'win32', screen }: KeyOptions = {}): () => void {
  const wasRaw = input.isRaw === true;
  const wasFlowing = input.readableFlowing === true;
  const listener = (text: string | undefined, pressed: Pressed): void => {
    if (canSuspend && keyOf(text, pressed) === 'ctrl-z') return suspend(input);
    if (screen !== undefined && keyOf(text, pressed) === 'ctrl-l') return screen.repaint();
    // Escape, and another key at once: to readline, that is one key.
    const [, second] = /^\x1b([^\x1b[O])$/.exec(pressed.sequence ?? '') ?? [];
    if (second !== undefined) onKey('escape');
    onKey(second ?? keyOf(text, pressed));
  };
  // When the terminal goes away, nobody will ever press q.
  const gone = (): void => onKey('q');
  emitKeypressEvents(input as NodeJS.ReadableStream);
  input.setRawMode?.(true);
  input.on('keypress', listener);
  input.on('end', gone);
  input.resume();
  return () => {
    input.off('keypress', listener);
    input.off('end', gone);
    input.setRawMode?.(wasRaw);
    if (!wasFlowing) input.pause();
  };
}
