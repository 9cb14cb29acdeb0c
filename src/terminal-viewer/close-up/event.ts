/** Draws one recorded event of the learner's node: its card, what reached it, and what it sent to whom. */
import { withPast, type Card } from '../../recording/cards/card.ts';
import { asWalkthrough, exchangesIn, type Exchange, type FailingEvent } from '../../recording/events/failing-event.ts';
import { ascii, beside, inline, join, line, type Line, type Size } from '../../platform/text/line.ts';
import { wrapLine } from '../../platform/text/wrap.ts';
import { drawBox, drawInRow, fitsIn, flow, naturalSize, onlyChanges, strokesOf } from './cards.ts';
import { drawMessages } from './walkthrough.ts';

const INDENT = '  ';
const MIN_EXCHANGE_COLUMNS = 30;
const MIN_CARD_COLUMNS = 19;

/** Returns nothing if even its shortest form does not fit, because a part of an event could mislead. */
export function drawEvent(event: FailingEvent, size: Size, unicode: boolean): Line[] {
  const { card, owner: title } = event;
  const walkthrough = asWalkthrough(event, Math.floor(size.columns / MIN_CARD_COLUMNS));
  const diagram = walkthrough === undefined ? [] : drawMessages(walkthrough, card.node, { ...size, unicode });
  if (diagram.length > 0) return diagram;
  const exchanges = exchangesIn(event).map((exchange) => drawExchange(exchange, unicode));
  const [input, ...outputs] = exchanges;
  const inRows = [true, false].map((showsPast) =>
    flow([drawInRow(onlyChanges(card), { title, showsPast }), input!, ...outputs], size.columns, INDENT),
  );
  const boxed = [{ ...card, entries: withPast(card.entries) }, card].map((each) =>
    besideBox(each, title, exchanges, size.columns, unicode),
  );
  return [...boxed, ...inRows].find((lines) => lines !== undefined && fitsIn(lines, size)) ?? [];
}

function besideBox(
  card: Card,
  title: string,
  exchanges: readonly Line[],
  columns: number,
  unicode: boolean,
): Line[] | undefined {
  const size = naturalSize(card, title);
  const room = columns - size.columns - INDENT.length - 1;
  if (room < MIN_EXCHANGE_COLUMNS) return undefined;
  const lines = exchanges.flatMap((each) => wrapLine(each, room));
  const box = drawBox(card, { ...size, rows: Math.max(size.rows, lines.length), title, unicode });
  const gap = lines.length < box.length ? [[]] : [];
  return beside(
    { lines: box.map((each) => join(line(INDENT), each)), columns: size.columns + INDENT.length + 1 },
    { lines: [...gap, ...lines], columns: room },
  );
}

function drawExchange({ kind, text }: Exchange, unicode: boolean): Line {
  const { across, left, right } = strokesOf(unicode);
  const printable = unicode ? inline(text) : ascii(text.replaceAll('→', '->'));
  if (kind === 'input') return line(`${left}${across} ${printable}`, 'infective');
  if (kind === 'output') return line(`${across}${right} ${printable}`, 'infective');
  return line(printable, kind === 'problem' ? 'bad' : 'plain');
}
