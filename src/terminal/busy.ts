/** What is said where a verdict or a picture takes long because other programs have the processor. */
export const BUSY = 'this machine is busy';

/** The same as a line of its own. */
export const BUSY_LINE = 'This machine is busy with other programs, so this is taking longer than usual.';

/** And where a command was given. */
export const BUSY_TOLD = `${BUSY_LINE} Press Ctrl-C to stop.\n`;

let said = false;

/** For a command that draws the whole screen: a stray line would land in its picture. */
export function neverTellBusy(): void {
  said = true;
}

/** Says so once, apart from what is printed on standard output. */
export function tellBusy(): void {
  if (said) return;
  said = true;
  process.stderr.write(BUSY_TOLD);
}
