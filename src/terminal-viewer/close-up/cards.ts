/** Draws cards in the terminal: as boxes, or each in a single row where a window is too low for that. */
import { cardTitle, isChanged, joinedEntries, type Card, type CardEntry } from '../../recording/cards/card.ts';
import {
  beside,
  fit,
  inline,
  join,
  line,
  widthOf,
  type Line,
  type Size,
  type Style,
} from '../../platform/text/line.ts';
import { columnsOf } from '../../platform/text/width.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { symbolOf } from '../../view/glyphs.ts';

const BORDER_ROWS = 2;
const BORDER_COLUMNS = 2;

const UNICODE = { across: '─', down: '│', corners: '╭╮╰╯', tee: '┬', right: '▸', left: '◂', up: '▴' };
const ASCII: typeof UNICODE = { across: '-', down: '|', corners: "..''", tee: '+', right: '>', left: '<', up: '^' };

export function strokesOf(unicode: boolean): typeof UNICODE {
  return unicode ? UNICODE : ASCII;
}

export interface BoxOptions extends Size {
  readonly unicode: boolean;
  readonly title?: string;
  /** The node takes no part in the event. */
  readonly isIdle?: boolean;
}

/** The size, with borders, at which no entry wraps. */
export function naturalSize(card: Card, title = cardTitle(card)): Size {
  const widths = [columnsOf(title) + 2, ...card.entries.map(({ text }) => columnsOf(text))];
  return { columns: Math.max(...widths) + BORDER_COLUMNS + 2, rows: card.entries.length + BORDER_ROWS };
}

/** The rows that a box of this width needs, with its borders. */
export function boxRows(card: Card, columns: number): number {
  return card.entries.flatMap((entry) => wrapped(entry, columns)).length + BORDER_ROWS;
}

function wrapped({ text }: CardEntry, columns: number): string[] {
  return wrap(inline(text), columns - BORDER_COLUMNS);
}

/** A changed entry is highlighted, and has a pointer for terminals without color. */
export function drawBox(card: Card, options: BoxOptions): Line[] {
  const { columns, rows, unicode, title = cardTitle(card), isIdle = false } = options;
  const { across, down, corners, right } = strokesOf(unicode);
  const inner = columns - BORDER_COLUMNS;
  const border: Style = card.isDown === true ? 'dead' : isIdle ? 'dim' : 'bold';
  const body = card.entries.flatMap((entry) =>
    wrapped(entry, columns).map((text) => {
      const padding = line(' '.repeat(Math.floor((inner - columnsOf(text)) / 2)));
      const content = fit(join(padding, line(text, styleOf(entry))), inner);
      return join(line(isChanged(entry) ? right : down, border), content, line(down, border));
    }),
  );
  while (body.length < rows - BORDER_ROWS) body.push(line(`${down}${' '.repeat(inner)}${down}`, border));
  const name = ` ${title} `.slice(0, inner);
  const top = name.padStart(Math.floor((inner + name.length) / 2), across).padEnd(inner, across);
  return [
    line(corners[0] + top + corners[1], border),
    ...body,
    line(corners[2] + across.repeat(inner) + corners[3], border),
  ];
}

function styleOf(entry: CardEntry): Style {
  if (isChanged(entry)) return 'marked';
  if (entry.role === undefined) return 'plain';
  return entry.role === 'empty' ? 'dim' : symbolOf(entry.role, false).style;
}

/** `[node 3: "a" v1 by 0, hot]`. With `showsPast`, a changed entry also says what it was. */
export function drawInRow(card: Card, { title = cardTitle(card), showsPast = false } = {}): Line {
  const entries = joinedEntries(card.entries).map((entry, index) => {
    const past = showsPast && entry.was ? line(` (was ${inline(entry.was)})`, 'dim') : [];
    return join(line(index === 0 ? ': ' : '; '), line(inline(entry.text), styleOf(entry)), past);
  });
  return join(line(`[${title}`, 'bold'), ...entries, line(']', 'bold'));
}

/** The card with only what has changed, if anything has. */
export function onlyChanges(card: Card): Card {
  const changed = joinedEntries(card.entries).filter(isChanged);
  return changed.length === 0 ? card : { ...card, entries: changed };
}

/** As many of the cards as fit: as boxes if the area holds two of them, or the only one, and otherwise in rows. */
export function drawCards(cards: readonly Card[], area: Size, unicode: boolean): Line[] {
  const sizes = cards.map((card) => naturalSize(card));
  const box = {
    columns: Math.max(...sizes.map(({ columns }) => columns)),
    rows: Math.max(...sizes.map(({ rows }) => rows)),
  };
  const across = Math.floor(area.columns / (box.columns + 1));
  const shown = cards.slice(0, across * Math.floor(area.rows / box.rows));
  if (shown.length < Math.min(2, cards.length)) return drawRows(cards, area);
  const boxes = byNode(shown).map((card) => ({ lines: drawBox(card, { ...box, unicode }), columns: box.columns + 1 }));
  const lines: Line[] = [];
  for (let first = 0; first < boxes.length; first += across)
    lines.push(...beside(...boxes.slice(first, first + across)));
  return lines.map((each) => join(line(' '), each));
}

/** To fit, the cards drop their initial values, then keep only their changes, and then some are left out. */
function drawRows(cards: readonly Card[], { columns, rows }: Size): Line[] {
  const informative = cards.map((card) => ({ ...card, entries: card.entries.filter((each) => !isBlank(each)) }));
  const choices = [cards, informative, informative.map(onlyChanges)];
  for (let kept = choices.at(-1)!; kept.length > 1; choices.push(kept)) {
    kept = kept.toSpliced(
      kept.findLastIndex(({ entries }) => !entries.some(isChanged)),
      1,
    );
  }
  const layouts = choices.map((choice) =>
    flow(
      byNode(choice).map((card) => drawInRow(card)),
      columns,
      ' ',
    ),
  );
  return layouts.find((lines) => fitsIn(lines, { columns, rows })) ?? [];
}

/** It has its initial value, and has not just returned to it. */
function isBlank({ isInitial, was }: CardEntry): boolean {
  return isInitial === true && !was;
}

function byNode(cards: readonly Card[]): Card[] {
  return cards.toSorted((a, b) => a.node - b.node);
}

/** Puts pieces side by side, and starts a new row where the next one would not fit. */
export function flow(pieces: readonly Line[], columns: number, indent: string): Line[] {
  const lines: Line[] = [];
  for (const piece of pieces) {
    const last = lines.at(-1);
    if (last !== undefined && widthOf(last) + 1 + widthOf(piece) <= columns)
      lines.push(join(lines.pop()!, line(' '), piece));
    else lines.push(join(line(indent), piece));
  }
  return lines;
}

export function fitsIn(lines: readonly Line[], { columns, rows }: Size): boolean {
  return lines.length <= rows && lines.every((each) => widthOf(each) <= columns);
}
