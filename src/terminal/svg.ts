import type { Line, Span, Style } from '../platform/text/line.ts';
import { PALETTE } from './paint.ts';
import { columnsOf } from '../platform/text/width.ts';
import type { TimedFrame } from './cast.ts';
import { escapeMarkup } from '../platform/text/markup.ts';

/** The size of one character, in pixels. */
const CELL = { width: 8, height: 18 };
const MARGIN = 14;
/** How far the line that letters stand on lies below the top of a row. */
const BASELINE = 13;
/** A dark terminal with an edge of its own, so that it can be read on a light page and on a dark one. */
const SCREEN = { back: '#161b22', edge: '#6e7681' };
const PLAIN = '#e6edf3';
const DIM = '#9198a1';
/** The background is known to be dark, so these can be brighter than in a terminal. */
const ORANGE = '#E69F00';
const BLUE = '#56B4E9';

const COLOURS: Record<Style, string> = {
  infective: ORANGE,
  removed: BLUE,
  dead: PALETTE.dead.hex,
  suspect: PALETTE.suspect.hex,
  other: PALETTE.other.hex,
  accent: PALETTE.accent.hex,
  plain: PLAIN,
  bold: PLAIN,
  marked: SCREEN.back,
  dim: DIM,
  faint: DIM,
  fresh: ORANGE,
  good: PALETTE.other.hex,
  bad: PALETTE.dead.hex,
  place: PALETTE.removed.hex,
};
const BOLD: readonly Style[] = ['bold', 'fresh', 'good', 'bad', 'marked'];

/**
 * The lines of a terminal as an SVG picture. It names no font that must be there: every piece of
 * text is told where it starts and how wide it is.
 *
 * @param columns how wide the terminal is, in characters
 * @param title   what the picture shows, for those who cannot see it
 */
export function toSvg(lines: readonly Line[], columns: number, title: string): string {
  return framedIn(merged(lines.flatMap(drawRow)), lines.length, columns, title, '');
}

/** How many seconds the last frame stays. */
const HELD = 4;

/**
 * Frames one after the other, for ever, with no more than CSS; frame `still` for whoever asked for less
 * movement. What stays the same from frame to frame is there once.
 */
export function toMovingSvg(frames: readonly TimedFrame[], still: number, columns: number, title: string, opensOnEnd = false): string {
  const pieces = lives(frames.map(({ lines }) => lines.flatMap(drawRow)));
  const whole = frames.at(-1)!.seconds + HELD;
  const share = (frame: number): string => `${Math.round((frames[frame]!.seconds / whole) * 10_000) / 100}%`;
  // It opens on the frame that stands still elsewhere. Whoever wants the last one wants to see how it comes about.
  const opening = still === frames.length - 1 && !opensOnEnd ? 0 : still;
  const groups = new Map<string, { from: number; to: number; pieces: string[] }>();
  for (const { piece, from, to } of pieces) {
    const name = `f${from}-${to}`;
    if (!groups.has(name)) groups.set(name, { from, to, pieces: [] });
    groups.get(name)!.pieces.push(piece);
  }
  const spans: string[] = [];
  const drawn = [...groups].flatMap(([name, { from, to, pieces: together }]) => {
    if (from === 0 && to === frames.length) return merged(together);
    const ends = to === frames.length ? '' : ` ${share(to)} { visibility: hidden }`;
    spans.push(`@keyframes ${name} { 0% { visibility: ${from === 0 ? 'visible' : 'hidden'} } ${share(from)} { visibility: visible }${ends} } .${name} { animation-name: ${name} }`);
    return [`<g class="m ${name}${from <= still && still < to ? ' still' : ''}">${merged(together).join('')}</g>`];
  });
  const style = [
    `.m { visibility: hidden; animation-duration: ${tenths(whole)}s; animation-delay: -${tenths(frames[opening]!.seconds)}s; animation-timing-function: step-end; animation-iteration-count: infinite }`,
    // Also for programs that show pictures, and let nothing in them move.
    '.still { visibility: visible }',
    ...spans,
    '@media (prefers-reduced-motion: reduce) { .m { animation: none } }',
  ];
  return framedIn(drawn, Math.max(...frames.map(({ lines }) => lines.length)), columns, title, `\n${style.join('\n')}\n`);
}

/** Puts all dots of one style into one path, which keeps an animation small. */
function merged(pieces: readonly string[]): string[] {
  const paths = new Map<string, string>();
  const others = pieces.filter((piece) => {
    const [, style, dots] = /^<path class="(\w+)" d="(.*)"\/>$/.exec(piece) ?? [];
    if (style !== undefined) paths.set(style, (paths.get(style) ?? '') + dots);
    return style === undefined;
  });
  return [...[...paths].map(([style, dots]) => `<path class="${style}" transform="${DOT_SCALE}" d="${dots}"/>`), ...others];
}

function tenths(seconds: number): number {
  return Math.round(seconds * 10) / 10;
}

/** From which frame on each piece is there, and up to which it stays. */
function lives(frames: readonly (readonly string[])[]): { piece: string; from: number; to: number }[] {
  const ended: { piece: string; from: number; to: number }[] = [];
  let open = new Map<string, number>();
  frames.forEach((pieces, at) => {
    const now = new Map(pieces.map((piece) => [piece, open.get(piece) ?? at]));
    for (const [piece, from] of open) if (!now.has(piece)) ended.push({ piece, from, to: at });
    open = now;
  });
  return [...ended, ...[...open].map(([piece, from]) => ({ piece, from, to: frames.length }))].sort((a, b) => a.from - b.from);
}

function framedIn(drawn: readonly string[], rows: number, columns: number, title: string, style: string): string {
  const [width, height] = [columns * CELL.width + 2 * MARGIN, rows * CELL.height + 2 * MARGIN];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" role="img" aria-label="${escapeMarkup(title)}">`,
    `<title>${escapeMarkup(title)}</title>`,
    `<style>text { font: 13px ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace; white-space: pre; fill: currentColor } rect.plain { fill: currentColor } ${DOT_STYLE} ${classes()}${style}</style>`,
    `<rect x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="8" fill="${SCREEN.back}" stroke="${SCREEN.edge}"/>`,
    ...drawn,
    '</svg>',
    '',
  ].join('\n');
}

function classes(): string {
  return (Object.keys(COLOURS) as Style[]).map((style) => `.${style} { color: ${COLOURS[style]}${BOLD.includes(style) ? '; font-weight: bold' : ''} }`).join(' ');
}

function drawRow(spans: Line, row: number): string[] {
  const drawn: string[] = [];
  let column = 0;
  for (const span of spans) {
    drawn.push(...drawSpan(span, column, row));
    column += columnsOf(span.text);
  }
  return drawn;
}

/** Words, and dots of Braille, each at its place; blanks need not be drawn. Inverse text has a ground of its own. */
function drawSpan({ text, style }: Span, column: number, row: number): string[] {
  const top = MARGIN + row * CELL.height;
  const ground =
    style === 'marked'
      ? [`<rect class="plain" x="${MARGIN + column * CELL.width}" y="${top}" width="${columnsOf(text) * CELL.width}" height="${CELL.height}"/>`]
      : [];
  const pieces = [...text.matchAll(/[\u2800-\u28ff]+|[^\s\u2800-\u28ff]+(?: [^\s\u2800-\u28ff]+)*/g)].map(({ 0: piece, index }) => {
    const x = MARGIN + (column + columnsOf(text.slice(0, index))) * CELL.width;
    if (piece >= '\u2800' && piece < '\u2900') return `<path class="${style}" d="${dotsOf(piece, (x - MARGIN) / CELL.width, row)}"/>`;
    return `<text class="${style}" x="${x}" y="${top + BASELINE}" textLength="${columnsOf(piece) * CELL.width}">${escapeMarkup(piece)}</text>`;
  });
  return [...ground, ...pieces];
}

/** The bits of a Braille character, from top to bottom: those on the left, and those on the right. */
const BITS = [[0x01, 0x02, 0x04, 0x40], [0x08, 0x10, 0x20, 0x80]] as const;
const DOT = { width: CELL.width / 2, height: CELL.height / 4 };
/** A path counts in dots, and each dot is a line of no length with round ends. */
const DOT_STYLE = 'path { stroke: currentColor; stroke-width: 0.72; stroke-linecap: round } path.dim { stroke-opacity: 0.6 }';
const DOT_SCALE = `translate(${MARGIN + DOT.width / 2} ${MARGIN + DOT.height / 2}) scale(${DOT.width} ${DOT.height})`;

/** Few fonts draw Braille alike, so its dots are drawn as a path. */
function dotsOf(signs: string, column: number, row: number): string {
  let path = '';
  let last: readonly [number, number] | undefined;
  [...signs].forEach((sign, i) => {
    BITS.forEach((side, right) => side.forEach((bit, down) => {
      if (((sign.charCodeAt(0) - 0x2800) & bit) === 0) return;
      const [x, y] = [2 * (column + i) + right, 4 * row + down];
      path += last === undefined ? `M${x} ${y}h0` : `m${x - last[0]} ${y - last[1]}h0`;
      last = [x, y];
    }));
  });
  return path;
}
