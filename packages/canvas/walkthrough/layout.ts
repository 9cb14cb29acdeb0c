/** Fits a scene's nodes, cards and arrows into a box. Lengths are in units in which the font size is 14. */
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Card } from '../../../src/recording/cards/card.ts';
import type { Row, RowEvent } from '../../../src/recording/walkthrough.ts';
import type { Point } from '../run/place.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The point is its center. */
export interface Box extends Point, Size {}

export interface Line {
  readonly start: Point;
  readonly end: Point;
}

export const RADIUS = 19;
/** From a node's center to its card, and to the ends of its arrows. */
const CLEARANCE = 31;
export const LINE_HEIGHT = 19;
/** Keeps the text at 12 pixels or more. */
const MIN_SCALE = 12 / 14;
/** The preferred size in a box that is taller than it is wide. */
const UPRIGHT_SIZE = { width: 390, height: 440 };
/** Between the centers of the outermost nodes. In a narrow box, labels wrap and need more height. */
const MIN_SPREAD = { width: 190, height: 125, stackedHeight: 160 };
const MAX_SPREAD = 320;
/** The room for a label above a horizontal arrow, and above a node. */
const ARROW_MARGIN = 41;
const NODE_MARGIN = 58;
/** Between arrows that connect the same two nodes. */
const LANE_WIDTH = 16;
/** A lost message ends after this fraction of its way. */
const LOST_REACH = 0.7;

export class SceneLayout {
  /** The drawing, without the line below it that shows the round. */
  readonly size: Size;
  /** In pixels. A box of this width must be this tall to fit the scene. */
  readonly minHeight: number;
  /** The cards are above and below the nodes, instead of beside them. */
  readonly #isStacked: boolean;
  readonly #spread: Size;

  /** `box` is in pixels. Every row gets the same layout, so that the nodes stay in place. */
  constructor(rows: readonly Row[], preferred: Size, box: Size) {
    const card = sizeOfCards(rows.flatMap(cardsIn));
    const widthBeside = MIN_SPREAD.width + 2 * (CLEARANCE + card.width);
    const isNarrow = box.width < widthBeside * MIN_SCALE;
    const marginBeside = { x: CLEARANCE + card.width, y: Math.max(ARROW_MARGIN, card.height / 2) };
    const marginStacked = { x: Math.max(2 * ARROW_MARGIN, card.width / 2), y: ARROW_MARGIN + card.height };
    const heightBeside = MIN_SPREAD.height + 2 * marginBeside.y;
    const heightStacked = MIN_SPREAD.stackedHeight + 2 * marginStacked.y;
    this.minHeight = ((isNarrow ? heightStacked : heightBeside) + LINE_HEIGHT) * MIN_SCALE;
    this.#isStacked = isNarrow || box.height > box.width;

    const wanted = this.#isStacked ? UPRIGHT_SIZE : { ...preferred, width: Math.max(preferred.width, widthBeside) };
    const scale = Math.max(MIN_SCALE, Math.min(box.width / wanted.width, box.height / (wanted.height + LINE_HEIGHT)));
    const width = box.width / scale;
    const height = Math.max(box.height, this.minHeight) / scale - LINE_HEIGHT;
    this.size = { width, height };

    const margin = this.#isStacked ? marginStacked : marginBeside;
    const isShort = height - 2 * NODE_MARGIN < MIN_SPREAD.height;
    this.#spread = {
      width: Math.min(MAX_SPREAD, width - 2 * margin.x),
      height: Math.min(MAX_SPREAD, height - 2 * Math.max(margin.y, isShort ? 0 : NODE_MARGIN)),
    };
  }

  /** The nodes go clockwise from the top left, in two columns, or in two rows if the cards are stacked. */
  centerOf(node: NodeId, { cards: { length } }: Row): Point {
    const half = Math.ceil(length / 2);
    const position = this.#isStacked ? node : (node + length - 1) % length;
    const side = position < half ? 0.5 : -0.5;
    const along = position < half ? offsetOf(position, half) : -offsetOf(position - half, length - half);
    const [x, y] = this.#isStacked ? [along, -side] : [side, along];
    return { x: this.size.width / 2 + x * this.#spread.width, y: this.size.height / 2 + y * this.#spread.height };
  }

  /** The room that a node's card takes while the row plays, on the side that faces away from the other nodes. */
  cardOf(node: NodeId, row: Row): Box & { side: 'above' | 'below' | 'left' | 'right' } {
    const { x, y } = this.centerOf(node, row);
    const size = sizeOfCards(cardsIn(row).filter((card) => card.node === node));
    if (this.#isStacked) {
      const sign = Math.sign(y - this.size.height / 2);
      return { ...size, x, y: y + sign * (ARROW_MARGIN + size.height / 2), side: sign < 0 ? 'above' : 'below' };
    }
    const sign = Math.sign(x - this.size.width / 2);
    return { ...size, x: x + sign * (CLEARANCE + size.width / 2), y, side: sign < 0 ? 'left' : 'right' };
  }

  /** From a message's sender to where it arrives or is lost. Messages between the same nodes run side by side. */
  arrowOf(message: RowEvent, row: Row): Line {
    const pair = [message.from!, message.node] as const;
    const [sender, recipient] = [this.centerOf(pair[0], row), this.centerOf(pair[1], row)];
    const length = Math.hypot(recipient.x - sender.x, recipient.y - sender.y) || 1;
    const [dx, dy] = [(recipient.x - sender.x) / length, (recipient.y - sender.y) / length];
    const lanes = row.events.filter(({ from, node }) => pair.includes(from!) && pair.includes(node));
    const direction = message.from === lanes[0]!.from ? 1 : -1;
    const shift = direction * (lanes.indexOf(message) - (lanes.length - 1) / 2) * LANE_WIDTH;
    const at = (distance: number): Point => ({
      x: sender.x + dx * distance - dy * shift,
      y: sender.y + dy * distance + dx * shift,
    });
    return { start: at(CLEARANCE), end: at(CLEARANCE + (length - 2 * CLEARANCE) * (message.lost ? LOST_REACH : 1)) };
  }
}

export function pointOn({ start, end }: Line, fraction: number): Point {
  return { x: start.x + (end.x - start.x) * fraction, y: start.y + (end.y - start.y) * fraction };
}

/** The lines that a scene adds below a card's entries. */
export function notesOf({ isDown, timer }: Card): string[] {
  return [...(isDown === true ? ['down'] : []), ...(timer === undefined ? [] : ['timer running'])];
}

/** An estimate for DejaVu Sans, the widest of the usual fonts. Hidden slides have no text to measure. */
export function textWidth(text: string): number {
  const count = (characters: RegExp): number => text.match(characters)?.length ?? 0;
  return 8.8 * text.length - 3.7 * count(/[ ,.:()[\]/fijlrt-]/g) + 4 * count(/[mw]/g);
}

/** Every card that is shown while the row plays. */
function cardsIn({ cards, events }: Row): Card[] {
  return [...cards, ...events.flatMap(({ before }) => before ?? [])];
}

function sizeOfCards(cards: readonly Card[]): Size {
  const texts = cards.map((card) => [...card.entries.map(({ text }) => text), ...notesOf(card)]);
  return {
    width: Math.max(0, ...texts.flat().map((text) => textWidth(` ${text} `))),
    height: Math.max(0, ...texts.map((lines) => lines.length * LINE_HEIGHT)),
  };
}

/** Spaces `count` items evenly from −0.5 to 0.5. */
function offsetOf(index: number, count: number): number {
  return count === 1 ? 0 : index / (count - 1) - 0.5;
}
