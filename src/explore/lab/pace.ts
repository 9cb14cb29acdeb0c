/** In milliseconds. The first runs are slower than the rest, so an earlier guess would be far off. */
const FIRST_GUESS = 5_000;
const WORTH_SAYING = 30_000;
const MINUTE = 60_000;

/** What a child of the lab says while it plays. `share` is how much of its work is done, from 0 to 1. */
interface Progress {
  readonly type: string;
  readonly share?: number;
}

/** Hears of the progress, and says once how long the rest takes, if that is long: silence looks like a hang. */
export function paceTeller(onSlow?: (time: string) => void, now = () => performance.now()): (report: Progress) => void {
  let began: number | undefined;
  let isTold = false;
  return ({ share }) => {
    if (share === undefined || isTold) return;
    const spent = now() - (began ??= now());
    const left = (spent * (1 - share)) / share;
    if (spent < FIRST_GUESS || share === 0 || left < WORTH_SAYING) return;
    isTold = true;
    const minutes = Math.round(left / MINUTE);
    onSlow?.(minutes === 1 ? 'about a minute' : `about ${minutes} minutes`);
  };
}
