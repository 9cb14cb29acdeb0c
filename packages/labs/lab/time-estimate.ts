/** The first runs are slower than the rest, so an earlier estimate would be far off. */
const WARMUP_MS = 5_000;
const MIN_REMAINING_MS = 30_000;
const MINUTE_MS = 60_000;

/** A progress report from the lab's child process. `share` is the completed fraction, from 0 to 1. */
interface Progress {
  readonly type: string;
  readonly share?: number;
}

/** Returns a progress listener that reports a long remaining time once, so that the lab does not appear to hang. */
export function createTimeEstimator(
  onSlow?: (time: string) => void,
  now = () => performance.now(),
): (report: Progress) => void {
  let startTime: number | undefined;
  let hasReported = false;
  return ({ share }) => {
    if (share === undefined || hasReported) return;
    const elapsed = now() - (startTime ??= now());
    const remaining = (elapsed * (1 - share)) / share;
    if (elapsed < WARMUP_MS || share === 0 || remaining < MIN_REMAINING_MS) return;
    hasReported = true;
    const minutes = Math.round(remaining / MINUTE_MS);
    onSlow?.(minutes === 1 ? 'about a minute' : `about ${minutes} minutes`);
  };
}
