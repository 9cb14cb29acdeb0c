/** In milliseconds: time for what was printed to get out. */
const GRACE = 500;

/** Ends this process, even if the code in it has left a timer running. */
export function endSoon(): void {
  setTimeout(() => process.exit(), GRACE).unref();
}

/** Ends a child that has sent its last report. */
export function hangUp(): void {
  process.disconnect();
  endSoon();
}
