/** How watch mode keeps a view that has taken over the terminal up to date. */
import { ascii, cut, cutMark, dimmed, inline, line, type Line } from '../../platform/text/line.ts';

export interface LiveView<Update> {
  /** What is on the screen came from code that has changed since. */
  markOutdated(reason: string): void;
  refresh(update: Update): void;
  close(): void;
}

/** Connects a view when it opens. Returns a function that disconnects it. */
export type FollowSaves<Update> = (view: LiveView<Update>) => () => void;

/** If there is a `reason`, dims the screen and replaces its header with a warning. */
export function withOutdatedMark(lines: Line[], reason: string | undefined, columns: number, unicode: boolean): Line[] {
  if (reason === undefined) return lines;
  const warning = line(` OLD CODE  ${unicode ? inline(reason) : ascii(reason)}`, 'bold');
  return lines.map((each, row) => (row === 0 ? cut(warning, columns, cutMark(unicode)) : dimmed(each)));
}
