import stripAnsi from 'strip-ansi';
import { line, type Line } from './line.ts';

export const MOST_LINES = 12;
/** What Node says by itself in each of its processes: of certificates, of a debugger, of what it will drop one day. */
const NODES_OWN =
  /^(Warning: Ignoring extra certs from|Debugger (listening on|attached)|Waiting for the debugger|For help, see: https:\/\/nodejs\.org|\(node:\d+\) (ExperimentalWarning|\[DEP\d+\])|\(Use `node --trace-)/;

/** What the code printed, set apart from what we say. */
export function tellPrinted(text: string, most = MOST_LINES): Line[] {
  const lines = printable(text).trimEnd().split('\n').filter((each) => !NODES_OWN.test(each));
  if (lines.every((each) => each.trim() === '')) return [];
  const more = lines.length > most ? [line(`  | … ${lines.length - most} more lines`, 'dim')] : [];
  return [line('  your code printed:'), ...lines.slice(0, most).map((each) => line(`  | ${each}`)), ...more];
}

/*
 * Text of somebody else's that cannot move the cursor, colour the screen, or turn the direction of
 * writing. What a program printed may lose such characters; a name must keep a place for each, or two
 * names would become one.
 */

/** What somebody's code printed, as lines of plain characters. */
export function printable(text: string): string {
  return stripAnsi(text)
    .replaceAll('\t', '  ')
    .replaceAll(/[\x00-\x09\x0b-\x1f\x7f-\x9f]/g, '');
}

/** A stranger's name or message, with a question mark for each character that a terminal would obey. */
export function printableName(text: string): string {
  return text.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g, '?');
}
