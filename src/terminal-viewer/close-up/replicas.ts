/** Draws step 10's replicas side by side: what each shows its user, and below that its keys. */
import type { CardEntry } from '../../recording/cards/card.ts';
import { keyEntries, replicaTitle, type ReplicaFrame } from '../../recording/replicas/frame.ts';
import { beside, cut, inline, join, line, textOf, type Line, type Size } from '../../platform/text/line.ts';
import { columnsOf } from '../../platform/text/width.ts';
import { wrapLine } from '../../platform/text/wrap.ts';
import { boxRows, drawBox, strokesOf } from './cards.ts';

const MAX_COLUMNS = 48;
/** The borders, and what the user sees. */
const FIXED_ROWS = 3;
export const MIN_REPLICA_ROWS = FIXED_ROWS + 1;

interface Options extends Size {
  readonly unicode: boolean;
  readonly selected?: number | undefined;
}

/** The cards, with the event and the verdict below them. */
export function drawReplicaFrame(frame: ReplicaFrame, options: Options): Line[] {
  const sentences = [
    line(` ${inline(frame.caption)}`, 'bold'),
    line(` ${inline(frame.verdict)}`, frame.isWrong ? 'bad' : 'plain'),
  ];
  const text = sentences.flatMap((each) => wrapLine(each, options.columns - 1));
  return [...drawReplicas(frame, { ...options, rows: options.rows - text.length }), ...text];
}

export function drawReplicas({ cards }: ReplicaFrame, { columns, rows, unicode, selected }: Options): Line[] {
  if (cards.length === 0 || rows < FIXED_ROWS) return [];
  const width = Math.min(MAX_COLUMNS, Math.floor((columns - 1) / cards.length) - 1);
  const { across, right, left } = strokesOf(unicode);
  const rule: CardEntry[] =
    rows > FIXED_ROWS + 3
      ? [{ name: 'rule', text: `${across.repeat(3)} store ${across.repeat(3)}`, role: 'empty' }]
      : [];
  const boxes = cards.map((card) => {
    const shows: CardEntry = { name: 'shows', text: card.shows, role: card.state === 'wrong' ? 'wrong' : 'counted' };
    const whole = { ...card, entries: [shows, ...rule, ...keyEntries(card, rows - FIXED_ROWS - rule.length)] };
    if (boxRows(whole, width) <= rows) return whole;
    return {
      ...card,
      entries: whole.entries.map((entry) => ({ ...entry, text: inOneRow(entry.text, width - 2) })),
    };
  });
  // A few spare rows keep the caption in place while the first keys are written.
  const height = Math.max(Math.min(rows, 8), ...boxes.map((card) => boxRows(card, width)));
  const blocks = boxes.map((card) => {
    const title = card.node === selected ? `${right} ${replicaTitle(card)} ${left}` : replicaTitle(card);
    const isIdle = selected !== undefined && card.node !== selected;
    return { lines: drawBox(card, { columns: width, rows: height, unicode, title, isIdle }), columns: width + 1 };
  });
  return beside(...blocks).map((row) => join(line(' '), row));
}

/** Cuts out the middle, because an entry ends with its value. */
export function inOneRow(text: string, columns: number): string {
  const whole = inline(text);
  if (columnsOf(whole) <= columns) return whole;
  const end = `...${Array.from(whole)
    .slice(-Math.max(1, Math.floor(columns / 3)))
    .join('')}`;
  return textOf(cut(line(whole), Math.max(0, columns - columnsOf(end)))) + end;
}
