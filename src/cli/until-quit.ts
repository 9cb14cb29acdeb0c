import { displayOf } from '../terminal/display.ts';
import { listenToKeys } from '../terminal/keys.ts';

const QUIT = ['q', 'ctrl-c'];

/** Waits for q, Ctrl-C or a signal, and hands over the other keys. */
export async function untilQuit(onKey: (key: string) => void): Promise<void> {
  let stopListening = (): void => {};
  await new Promise<void>((quit) => {
    process.once('SIGINT', quit);
    process.once('SIGTERM', quit);
    if (!displayOf({ plain: false }).keys) return;
    stopListening = listenToKeys(process.stdin, (key) => (QUIT.includes(key) ? quit() : onKey(key)));
  });
  stopListening();
}
