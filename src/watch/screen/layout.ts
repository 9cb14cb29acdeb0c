/**
 * Fits a page's blocks to a window. If they do not all fit, the first screen is a summary of the most important ones,
 * and scrolling shows every block in full.
 */
import { cutMark, join, line, textOf, type Line } from '../../platform/text/line.ts';
import { wrapLine } from '../../platform/text/wrap.ts';
import type { RunName } from '../session/state.ts';

/** Most important first. */
const PRIORITIES = ['essential', 'high', 'normal', 'picture', 'low'] as const;

export type Priority = (typeof PRIORITIES)[number];

export interface TextBlock {
  readonly priority: Priority;
  readonly lines: readonly Line[];
  /** The summary may shorten the block to this many rows. By default, it shows all of the block or none. */
  readonly minRows?: number;
  /** Versions that say what they leave out, longest first. The summary prefers them to cutting off the end. */
  readonly shorter?: readonly (readonly Line[])[];
  /** The summary has the block's first row even if more important blocks could use it. */
  readonly keepsFirstRow?: boolean;
  /** The summary may leave it out without announcing that. Scrolling still shows it. */
  readonly isExtra?: boolean;
}

/** A block that draws itself at any height from `minRows` up. It gets the rows that the text leaves. */
export interface PictureBlock {
  readonly priority: Priority;
  readonly minRows: number;
  /** It gets up to this many rows before text of low priority. */
  readonly wantedRows?: number;
  /** Present while the picture has a motion of its own. It is called with the time since the previous frame. */
  readonly animate?: ((milliseconds: number) => void) | undefined;
  readonly isExtra?: boolean;
  /** Replaces the picture in a window that is too low for it. */
  readonly fallback?: readonly Line[];
  /** The run that it plays. */
  readonly run?: RunName | undefined;
  draw(rows: number): Line[];
}

export type Block = TextBlock | PictureBlock;

export interface Area {
  readonly columns: number;
  readonly rows: number;
  readonly unicode: boolean;
}

export interface Layout {
  /** At most `rows` lines, none wider than `columns`. */
  readonly lines: readonly Line[];
  /** How many lines scrolling down would reveal. It is 0 for a summary that leaves out only extras. */
  readonly linesBelow: number;
  /** The summary has no room for the page's picture. */
  readonly isPictureBelow?: boolean;
  /** The scroll position shown. It runs from 0 to `lastPosition`. */
  readonly position: number;
  readonly lastPosition: number;
  /** The position that shows the next screenful. */
  readonly nextPosition: number;
  /** The run whose picture is on the screen. Only that run plays, and takes the playback keys. */
  readonly run?: RunName | undefined;
  readonly animate?: PictureBlock['animate'];
}

/** The height of a picture that the learner has scrolled to. */
const SCROLLED_PICTURE_ROWS = 12;

/** A block for text that is read from top to bottom. */
export function textBlock(lines: readonly Line[]): TextBlock {
  return { priority: 'essential', lines, minRows: 1 };
}

export function layOut(content: readonly Block[], area: Area, scroll: number): Layout {
  const blocks = content
    .map((block) => wrapped(fitting(block, content, area), area.columns))
    .filter((block) => fullRows(block) > 0);
  const heights = allocate(blocks, area.rows);
  const summary = blocks.flatMap((block, i) => render(block, heights[i]!, area));
  const picture = blocks.find((block) => 'draw' in block);
  const summaryRun = picture !== undefined && heights[blocks.indexOf(picture)]! > 0 ? picture.run : undefined;
  if (area.rows < 1 || blocks.every((block, i) => heights[i]! >= fullRows(block))) {
    return {
      lines: summary,
      linesBelow: 0,
      position: 0,
      lastPosition: 0,
      nextPosition: 0,
      run: summaryRun,
      animate: picture?.animate,
    };
  }

  const pictureRows = Math.min(area.rows, SCROLLED_PICTURE_ROWS);
  const whole = blocks.flatMap((block) =>
    'draw' in block ? drawn(block, Math.max(pictureRows, block.minRows)) : block.lines,
  );
  // A single block needs no summary, and neither do blocks that are important in the order they come.
  const first = blocks.length === 1 && !('draw' in blocks[0]!) ? whole.slice(0, area.rows) : summary;
  const firstHidden = whole.findIndex((each, i) => i >= first.length || textOf(each) !== textOf(first[i]!));
  const summaries = firstHidden === area.rows ? 0 : 1;
  const lastPosition = Math.max(0, whole.length - area.rows) + summaries;
  const position = Math.max(0, Math.min(scroll, lastPosition));
  const top = position - summaries;
  const isComplete = blocks.every((block, i) => block.isExtra === true || heights[i]! >= fullRows(block));
  const hidden = isComplete ? 0 : Math.max(1, whole.length - first.length);
  return {
    lines: position === 0 ? first : whole.slice(top, top + area.rows),
    linesBelow: Math.max(0, position === 0 ? hidden : whole.length - top - area.rows),
    isPictureBelow: position === 0 && picture !== undefined && heights[blocks.indexOf(picture)] === 0,
    animate: picture?.animate,
    // A picture is the last block of its page.
    run: position === 0 ? summaryRun : position === lastPosition ? picture?.run : undefined,
    position,
    lastPosition,
    nextPosition: Math.min(lastPosition, position === 0 ? Math.max(0, firstHidden) + summaries : position + area.rows),
  };
}

function fitting(block: Block, content: readonly Block[], area: Area): Block {
  if (!('draw' in block) || block.fallback === undefined) return block;
  const heights = allocate(
    content.map((each) => wrapped(each, area.columns)),
    area.rows,
  );
  return heights[content.indexOf(block)] === 0 ? textBlock(block.fallback) : block;
}

function wrapped(block: Block, columns: number): Block {
  return 'draw' in block ? block : { ...block, lines: block.lines.flatMap((each) => wrapLine(each, columns)) };
}

function fullRows(block: Block): number {
  return 'draw' in block ? block.minRows : block.lines.length;
}

/** The rows of each block. Blocks of equal priority first get their minimum, and then grow in turn. */
function allocate(blocks: readonly Block[], rows: number): number[] {
  const heights = blocks.map(() => 0);
  let left = rows;
  const grant = (index: number, count: number): void => {
    heights[index]! += count;
    left -= count;
  };
  for (const [index, block] of blocks.entries()) {
    if ('lines' in block && block.keepsFirstRow === true && block.lines.length > 0 && left > 1) grant(index, 1);
  }
  const picture = blocks.findIndex((block) => 'draw' in block);
  for (const priority of PRIORITIES) {
    if (priority === 'low' && heights[picture]) {
      const missing = ((blocks[picture] as PictureBlock).wantedRows ?? 0) - heights[picture];
      if (missing > 0) grant(picture, Math.min(missing, left));
    }
    const peers = [...blocks.entries()].filter(([, block]) => block.priority === priority);
    for (const [index, block] of peers) {
      const minimum = Math.min(block.minRows ?? Infinity, fullRows(block)) - heights[index]!;
      if (minimum <= left) grant(index, minimum);
    }
    while (left > 0) {
      const shortened = peers.filter(([index, block]) => heights[index]! > 0 && heights[index]! < fullRows(block));
      if (shortened.length === 0) break;
      // A block with shorter versions stays readable, so the others are completed first.
      const cut = shortened.filter(([, block]) => !('shorter' in block));
      for (const [index] of (cut.length > 0 ? cut : shortened).slice(0, left)) grant(index, 1);
    }
  }
  if (heights[picture]) grant(picture, left);
  return heights;
}

function render(block: Block, rows: number, { columns, unicode }: Area): readonly Line[] {
  if (rows === 0) return [];
  if ('draw' in block) return drawn(block, rows);
  if (rows === block.lines.length) return block.lines;
  const lines = block.shorter?.find(({ length }) => length <= rows) ?? block.shorter?.at(-1) ?? block.lines;
  if (lines.length <= rows) return lines;
  const last = lines[rows - 1]!;
  const mark = ` ${cutMark(unicode)}`;
  const kept = wrapLine(last, columns - mark.length)[0] ?? [];
  return [...lines.slice(0, rows - 1), join(kept, line(mark, 'dim'))];
}

/** Exactly `rows` lines, so that the text around a picture stays in place while it plays. */
function drawn(block: PictureBlock, rows: number): Line[] {
  const lines = block.draw(rows);
  return Array.from({ length: rows }, (_, row) => lines[row] ?? []);
}
