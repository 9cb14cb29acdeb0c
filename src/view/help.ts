import { cut, join, line, type Line, type Size } from '../terminal/line.ts';
import { wrap } from '../terminal/wrap.ts';

/** What the page of help is about. */
export interface HelpOptions {
  /** What the picture does not explain itself. */
  readonly note: string;
  /** Can the run be played again in another world? */
  readonly canRerun: boolean;
  /** Counted from 0, and round in a circle. */
  readonly page: number;
}

type Row = readonly [keys: string, meaning: string];

const MOVING: readonly Row[] = [
  ['space', 'play or pause'],
  ['left right', 'previous or next round'],
  ['home end', 'first or last round'],
  ['+ -', 'faster or slower'],
  ['tab down', 'next node, or skip ten'],
  ['shift-tab up', 'previous node, or back ten'],
  ['0-9', 'select a node by ID; escape clears'],
  ['e', "step through the node's events"],
  ['w', 'trace how the node found out'],
  ['t o m', 'show the timeline; change its order; list the messages'],
];

const CHANGING: readonly Row[] = [
  ['n', 'rerun with the next seed'],
  ['k', 'kill or revive the selected node'],
  ['c', 'partition or heal the network'],
  ['l L', 'less or more packet loss'],
];

const LEAVING: readonly Row[] = [
  ['? h', 'toggle this help'],
  ['q', 'quit or go back'],
];

const CHANGES_WHEN = 'k, c, l and L take effect in the next round.';

const WAY = 'A busy round draws only some messages. * marks the path to the selected node.';

/** A page that lists every key, and explains what the picture does not. */
export function drawHelp({ note, canRerun, page }: HelpOptions, size: Size): Line[] {
  const keys = [...MOVING, ...(canRerun ? CHANGING : []), ...LEAVING];
  return drawKeyHelp(keys, [...(canRerun ? [CHANGES_WHEN] : []), WAY, note], page, size);
}

export function drawKeyHelp(keys: readonly Row[], paragraphs: readonly string[], page: number, { columns, rows }: Size): Line[] {
  const height = rows - 1;
  if (height < 1 || columns < 1) return [];
  const body = [
    ...keys.flatMap((row) => keyRows(row, columns)),
    [],
    ...paragraphs.flatMap((text) => paragraph(text, columns)),
  ];
  const room = Math.max(1, height - 2);
  const pages = Math.ceil(body.length / room);
  const shown = ((page % pages) + pages) % pages;
  const footer = pages === 1 ? 'press ? to close help' : `page ${shown + 1} of ${pages}: right next, ? close`;
  const lines = [line(' Keys', 'bold'), ...body.slice(shown * room, (shown + 1) * room), line(` ${footer}`, 'dim')];
  return lines.slice(0, height).map((row) => cut(row, columns, '...'));
}

const KEYS_WIDTH = 14;

function keyRows([keys, meaning]: Row, columns: number): Line[] {
  return wrap(meaning, columns - KEYS_WIDTH - 1).map((text, i) => join(line(` ${(i === 0 ? keys : '').padEnd(KEYS_WIDTH - 1)}`, 'bold'), line(text)));
}

function paragraph(text: string, columns: number): Line[] {
  return wrap(text, columns - 2).map((row) => line(` ${row}`));
}
