import { displayOf } from '../../terminal/display.ts';
import { listenToKeys } from '../../terminal/keys.ts';
import { ENDINGS } from '../../terminal/signals.ts';

const QUIT = ['q', 'ctrl-c'];

/** The line that lists the keys. If input or output goes through a pipe, the keys do not work. */
export function keysLine(keys: string): string {
  return displayOf({ plain: false }).keys ? keys : 'Keys do not work through a pipe. Press Ctrl-C to stop.';
}

/** Waits for q, Ctrl-C or a signal, and hands over the other keys. */
export async function untilQuit(onKey: (key: string) => void): Promise<void> {
  let stopListening = (): void => {};
  await new Promise<void>((quit) => {
    for (const signal of ENDINGS) process.once(signal, quit);
    if (!displayOf({ plain: false }).keys) return;
    // A stray Ctrl+Z must not stop a class.
    stopListening = listenToKeys(process.stdin, (key) => (QUIT.includes(key) ? quit() : onKey(key)), {
      canSuspend: false,
    });
  });
  stopListening();
}
