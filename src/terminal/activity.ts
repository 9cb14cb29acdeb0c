/** Knows what the command is waiting for, and says so on a terminal that has been silent for a second. */
import { firstColumns } from '../platform/text/width.ts';

export interface Activity {
  /** Change this as the work proceeds. */
  text: string;
  end(): void;
}

export interface Output {
  write(text: string, ...rest: never[]): boolean;
  readonly columns?: number;
}

const TICK_MS = 200;
/** The status appears within a second, counting the tick and the start of the process. */
const SILENCE_MS = 600;
/** Plain output cannot be repainted, so it gets a new line this often. */
const PLAIN_INTERVAL_MS = 5000;
const ERASE_LINE = '\r\u001b[K';

const activities = new Set<Activity>();
const onEnd = new Set<() => void>();

export function beginActivity(text: string): Activity {
  const activity: Activity = {
    text,
    end() {
      activities.delete(activity);
      for (const listener of onEnd) listener();
    },
  };
  activities.add(activity);
  return activity;
}

export async function duringActivity<T>(text: string, work: () => Promise<T>): Promise<T> {
  const activity = beginActivity(text);
  try {
    return await work();
  } finally {
    activity.end();
  }
}

/** The latest one that is still running. */
export function currentActivity(): string | undefined {
  return [...activities].at(-1)?.text;
}

/**
 * Shows the current activity on `stderr`, and erases it before any other output. `isAllowed` is false while a
 * full-screen view owns the terminal.
 */
export function showActivities(stdout: Output, stderr: Output, isPlain: boolean, isAllowed: () => boolean): void {
  const write = stderr.write.bind(stderr);
  let silentMs = 0;
  let plainAt = SILENCE_MS;
  let isShown = false;
  /** A prompt, a progress bar or a picture leaves the cursor within a line. */
  let isAtLineStart = true;

  function erase(): void {
    if (isShown) write(ERASE_LINE);
    isShown = false;
  }

  for (const stream of [stdout, stderr]) {
    const original = stream.write.bind(stream);
    stream.write = (text, ...rest) => {
      erase();
      silentMs = 0;
      if (text.length > 0) isAtLineStart = String(text).endsWith('\n');
      return original(text, ...rest);
    };
  }
  onEnd.add(() => activities.size === 0 && erase());
  setInterval(() => {
    silentMs += TICK_MS;
    const text = currentActivity();
    if (text === undefined || !isAtLineStart || !isAllowed() || silentMs < (isPlain ? plainAt : SILENCE_MS)) return;
    if (isPlain) {
      stderr.write(`${text} ...\n`);
      plainAt = PLAIN_INTERVAL_MS;
      return;
    }
    const status = `${text} ... ${Math.round(silentMs / 1000)} s. Press Ctrl-C to stop.`;
    write(ERASE_LINE + firstColumns(status, (stderr.columns || 80) - 1));
    isShown = true;
  }, TICK_MS).unref();
}
