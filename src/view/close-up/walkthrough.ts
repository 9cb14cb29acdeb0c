/** Draws one row of a walkthrough: a few labeled nodes, one labeled message, and its sentence. */
import type { NodeLabel, Row, Walkthrough } from '../../recording/walkthrough.ts';
import { ascii, inline, join, line, type Line, type Size, type Style } from '../../terminal/line.ts';
import { Sketch, traceCurve } from '../../terminal/sketch.ts';
import { wrap } from '../../terminal/wrap.ts';
import { lostSymbol, symbolOf } from '../panels/glyphs.ts';
import { arrow, nodeName } from './event.ts';

/** The label, the arc, the nodes and their states. With fewer rows, the message is a straight arrow. */
const MIN_ARC_ROWS = 5;
const MAX_ARC_ROWS = 8;
const MAX_COLUMNS = 84;
/** The share of its path that a lost message travels. */
const LOST_AT = 0.6;

const STATE_STYLES: Readonly<Record<NodeLabel['kind'], Style>> = {
  plain: 'plain',
  updated: 'fresh',
  cooled: 'removed',
  alive: 'other',
  suspect: 'suspect',
  dead: 'dead',
};

export interface WalkthroughOptions extends Size {
  readonly unicode: boolean;
  /** How far the message has flown, from 0 to 1. */
  readonly progress?: number;
}

/** Returns at most `rows` lines. The sentence is shown whole or not at all. */
export function drawWalkthrough(walkthrough: Walkthrough, index: number, options: WalkthroughOptions): Line[] {
  const row = walkthrough.rows[index]!;
  const text = (options.unicode ? inline : ascii)(row.caption);
  const sentence = wrap(`  ${text}`, options.columns).map((each) => line(each, 'bold'));
  const rows = Math.min(MAX_ARC_ROWS, options.rows - sentence.length);
  if (rows >= MIN_ARC_ROWS) return [...drawArc(walkthrough, index, { ...options, rows }), ...sentence];
  return [inOneLine(row, options.unicode), ...(rows > 0 ? sentence : [])];
}

/** The same in words, for plain mode. */
export function describeRow({ from, node, label, lost, caption }: Row): string {
  if (from === undefined) return inline(caption);
  return inline(`${caption} (node ${from} to node ${node}, ${label}${lost ? ', lost' : ''})`);
}

function inOneLine({ from, node, label, lost, state }: Row, unicode: boolean): Line {
  const sender = from === undefined ? [] : join(nodeName(`node ${from}`), arrow(label, unicode, lost));
  const result = state === undefined ? [] : line(` now: ${ascii(state.text)}`, styleOf(state));
  return join(line('  '), sender, nodeName(`node ${node}`), result);
}

function drawArc({ nodes, rows: script }: Walkthrough, index: number, options: WalkthroughOptions): Line[] {
  const { rows, unicode, progress = 1 } = options;
  const columns = Math.min(MAX_COLUMNS, options.columns);
  const { from, node, label, lost } = script[index]!;
  const sketch = new Sketch(columns, rows, unicode);
  const xOf = (id: number): number => ((id + 0.5) * columns) / nodes;
  const centered = (x: number, y: number, text: string, style: Style): void => {
    const start = Math.max(0, Math.min(Math.round(x - text.length / 2), columns - text.length));
    sketch.text({ x: start, y }, text, { style, rank: 3 });
  };

  const foot = rows - 2.1;
  if (from === undefined) {
    centered(xOf(node), foot, ascii(label), 'fresh');
  } else {
    const middle = (xOf(from) + xOf(node)) / 2;
    const path = traceCurve({ x: xOf(from), y: foot }, { x: middle, y: 2.4 - foot }, { x: xOf(node), y: foot });
    const head = Math.round(progress * (lost ? LOST_AT : 1) * (path.length - 1));
    sketch.stroke(path, 0, head + 1, { style: 'infective', rank: 1 });
    if (lost && progress >= 1) sketch.text(path[head]!, `${lostSymbol(unicode).text} lost`, { style: 'bad', rank: 2 });
    else sketch.arrowhead(path, head, { style: 'fresh', rank: 2 });
    centered(middle, 0, ascii(label), 'fresh');
  }
  const happened = script.slice(0, from === undefined || progress >= 1 ? index + 1 : index);
  for (let id = 0; id < nodes; id++) {
    const state = happened.findLast((each) => each.node === id && each.state !== undefined)?.state;
    centered(xOf(id), rows - 2, `[node ${id}]`, id === node || id === from ? 'bold' : 'dim');
    if (state !== undefined) centered(xOf(id), rows - 1, ascii(state.text), styleOf(state));
  }
  return sketch.lines();
}

function styleOf({ kind, value }: NodeLabel): Style {
  return value === undefined ? STATE_STYLES[kind] : symbolOf(value % 4, false).style;
}
