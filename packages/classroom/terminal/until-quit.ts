import { displayOf } from '../../../src/terminal/display.ts';
import { listenToKeys } from '../../../src/terminal/keys.ts';
import { parentGone } from '../../../src/platform/process/background-command.ts';
import { ENDINGS } from '../../../src/terminal/signals.ts';

const QUIT = ['q', 'ctrl-c'];

/** The line that lists the keys. If input or output goes through a pipe, the keys do not work. */
export function keysLine(keys: string): string {
  return displayOf({ plain: false }).keys ? keys : 'Keys do not work through a pipe. Press Ctrl-C to stop.';
}

/** Waits for q, Ctrl-C, a signal, or the end of a parent that forked this process. Hands over the other keys. */
export async function untilQuit(onKey: (key: string) => void): Promise<void> {
  let stopListening = (): void => {};
  await new Promise<void>((quit) => {
    for (const signal of ENDINGS) process.once(signal, quit);
    void parentGone().then(quit);
    if (!displayOf({ plain: false }).keys) return;
    // A stray Ctrl+Z must not stop a class.
    stopListening = listenToKeys(process.stdin, (key) => (QUIT.includes(key) ? quit() : onKey(key)), {
      canSuspend: false,
    });
  });
  stopListening();
}
