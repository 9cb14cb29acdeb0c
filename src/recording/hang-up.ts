/** In milliseconds: time for what was printed to get out. */
const GRACE = 500;

/** Ends a child that has sent its last report, even if the code in it has left a timer running. */
export function hangUp(): void {
  process.disconnect();
  setTimeout(() => process.exit(0), GRACE).unref();
}
