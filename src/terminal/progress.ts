import { firstColumns } from '../platform/text/width.ts';
import { showActivities } from './activity.ts';

/** What is said where a verdict or a picture takes long because other programs have the processor. */
export const BUSY = 'this machine is busy';

/** The same as a line of its own. */
export const BUSY_LINE = 'This machine is busy with other programs, so this is taking longer than usual.';

/** And where a command was given. */
export const BUSY_TOLD = `${BUSY_LINE} Press Ctrl-C to stop.\n`;

let said = false;
let isScreenOwned = false;

/** For a command that draws the whole screen: a stray line would land in its picture. */
export function neverTellBusy(isOwned = true): void {
  isScreenOwned = isOwned;
}

/** Prints a status line from background work, unless a full-screen command owns the terminal. */
export function printStatus(text: string): void {
  if (!isScreenOwned) process.stderr.write(text);
}

/** The same for what must not get lost. It waits for a full-screen command to end. */
export function printWarning(text: string): void {
  if (isScreenOwned) process.once('exit', () => process.stderr.write(text));
  else process.stderr.write(text);
}

/** A pager or a log would get the status line mixed into the output. */
export function hasStatusLine(): boolean {
  return process.stdout.isTTY === true && process.stderr.isTTY === true;
}

/** From now on, a wait of more than a second says what it is for. */
export function startStatusLine(isPlain: boolean): void {
  if (hasStatusLine()) showActivities(process.stdout, process.stderr, isPlain, () => !isScreenOwned);
}

/** Says so once, apart from what is printed on standard output. */
export function tellBusy(): void {
  if (said) return;
  said = true;
  printStatus(BUSY_TOLD);
}

/** Tells how far a long job is: a bar on a terminal, a line each anywhere else. */
export interface Progress {
  say(what: string): void;
  show(done: number, of: number, what: string): void;
  end(): void;
}

const WIDTH = 30;

export function progressBar(out: { write(text: string): unknown; readonly isTTY?: boolean; readonly columns?: number }): Progress {
  const repaint = (text: string): void => void out.write(`\r${firstColumns(text, (out.columns ?? 80) - 1)}\u001b[K`);
  if (out.isTTY !== true) {
    return {
      say: (what) => void out.write(`${what}\n`),
      show: (done, of, what) => void out.write(`${done}/${of} ${what}\n`),
      end: () => {},
    };
  }
  return {
    say: repaint,
    show: (done, of, what) => {
      const full = Math.round((WIDTH * done) / of);
      repaint(`[${'#'.repeat(full)}${'.'.repeat(WIDTH - full)}] ${done}/${of} ${what}`);
    },
    end: () => void out.write('\r\u001b[K'),
  };
}
