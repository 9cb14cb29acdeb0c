/** The page that lists a screen's keys. */
import { helpLines, type KeyHelp } from '../../terminal/bindings.ts';
import { cut, line, type Line, type Size } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { CHARSET_HELP } from '../../terminal/colour.ts';

/** `page` counts from 0, and wraps around. */
export function drawHelp(
  keys: readonly KeyHelp[],
  notes: readonly string[],
  page: number,
  { columns, rows }: Size,
): Line[] {
  const height = rows - 1;
  if (height < 1 || columns < 1) return [];
  const paragraphs = [...notes, CHARSET_HELP]
    .flatMap((text) => wrap(text, columns - 2))
    .map((text) => line(` ${text}`));
  const body = [...helpLines(keys, columns), [], ...paragraphs];
  const room = Math.max(1, height - 2);
  const pages = Math.ceil(body.length / room);
  const shown = ((page % pages) + pages) % pages;
  const footer = pages === 1 ? 'press ? to close help' : `page ${shown + 1} of ${pages}: right next, ? close`;
  const lines = [line(' Keys', 'bold'), ...body.slice(shown * room, (shown + 1) * room), line(` ${footer}`, 'dim')];
  return lines.slice(0, height).map((row) => cut(row, columns, '...'));
}

/** Returns the next page, or undefined for a key that closes the help. */
export function pressInHelp(page: number, key: string): number | undefined {
  if (['right', 'down', 'space', 'tab'].includes(key)) return page + 1;
  return ['left', 'up', 'shift-tab'].includes(key) ? page - 1 : undefined;
}
