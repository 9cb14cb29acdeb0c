/** Divides the rows of a frame between its picture and the text around it. */
import type { Recording } from '../../recording/recording.ts';
import { fitMenu } from '../../terminal/bindings.ts';
import { cut, cutMark, inline, line, type Line, type Size, type Style } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { figuresOf, frameContext, type FrameContext, type FrameOptions } from '../panels/context.ts';
import { figureRow } from '../../view/figures.ts';
import { header } from '../panels/header.ts';
import { filled } from '../panels/messages.ts';
import { cueOf, type Player } from '../../playback/player.ts';
import type { Body } from './body.ts';
import { tabularBody } from './grid.ts';
import { networkBodies } from './network.ts';
import { restsOnOutcome } from '../panels/network/panel.ts';
import { narrow } from '../../view/glyphs.ts';

/** Most sentences of a story fit in this many columns. */
const CAPTION_COLUMNS = 80;
/** A lower frame cannot spare a second row for every caption. */
const ROWS_FOR_LONG_CAPTIONS = 12;
/** A period inside a quoted value does not end a sentence. */
const SENTENCE = /(?:"(?:\\.|[^"\\])*"|.)+?(?:\.(?= )|$)/g;

/** What a player shows now. A caption in `options` replaces the story's. */
export function drawPlayer(player: Player, size: Size, options: FrameOptions): Line[] {
  const { position, ...cue } = cueOf(player);
  const { caption = cue.caption } = options;
  return drawFrame(player.recording, position, size, { ...options, ...cue, caption, playing: player.isPlaying });
}

/**
 * Returns at most `rows` − 1 lines, none wider than `columns`. Position 3.5 is halfway through round 4. The layout
 * depends on the run and the size, so that nothing jumps from one round to the next.
 */
export function drawFrame(recording: Recording, position: number, size: Size, options: FrameOptions): Line[] {
  if (size.rows < 2 || size.columns < 1) return [];
  return layOut(frameContext(recording, position, size, options))
    .slice(0, size.rows - 1)
    .map((row) => (options.unicode ? row : row.map(({ text, style }) => ({ text: narrow(inline(text)), style }))))
    .map((row) => cut(row, size.columns, cutMark(options.unicode)));
}

function layOut(context: FrameContext): Line[] {
  const moving = { ...context, isNetwork: true };
  for (const body of networkBodies(moving)) {
    const lines = arrange(moving, body);
    if (lines !== undefined) return lines;
  }
  // The other pictures show whole rounds.
  const settled = { ...context, phase: 1, settled: context.position };
  return arrange(settled, tabularBody(settled)) ?? [];
}

/** Returns undefined if the body does not fit beside the text that must be shown. */
function arrange(context: FrameContext, body: Body): Line[] | undefined {
  const { film, frame, size, options, isNetwork } = context;
  const { columns } = size;
  let rows = size.rows - 1;
  const take = (lines: readonly Line[], reserved: number): Line[] => {
    const taken = lines.slice(0, Math.max(0, rows - reserved));
    rows -= taken.length;
    return taken;
  };

  // Rows are handed out in order of importance.
  const least = isNetwork ? 0 : body.minRows;
  const heading = [header(film, frame, options, columns)];
  const top = options.isInset === true ? [] : take(heading, 0);
  const fault = take(paragraph(film.fault?.sentence, 'dead', columns), least);
  const keys = take(keyRows(options, columns), least);
  const { urgent, optional } = factRows(context);
  const facts = take(urgent, least);
  // What a step has gained matters more than the picture. Half a sentence would mislead.
  const reserved = film.gain !== undefined && restsOnOutcome(context) ? 0 : least;
  const sentence = captionRows(context, rows - body.minRows, rows - (isNetwork ? body.minRows : reserved));
  const caption = take(isNetwork || sentence.length <= rows - reserved ? sentence : [], reserved);
  if (isNetwork && rows < body.minRows) return undefined;
  if (options.isInset === true && !isNetwork) top.push(...take(heading, least));
  facts.push(...take(optional, body.wantedRows));
  const picture = rows === 0 && !isNetwork ? [] : body.draw(rows);
  return picture && [...top, ...picture.slice(0, rows), ...caption, ...facts, ...fault, ...keys];
}

/** The selected node and the counters. */
function factRows(context: FrameContext): { urgent: Line[]; optional: Line[] } {
  const { film, topic, settled, size, options, isNetwork } = context;
  const words = options.mark === undefined ? [] : topic.nodeWords(film, film.frames[settled]!, options.mark);
  const node = words.map((text, row) => cut(line(` ${text}`, row === 0 ? 'bold' : 'plain'), size.columns - 1, '...'));
  const figures = figuresOf(context).map((figure) => figureRow(figure, size.columns));
  // A real cluster always has a selected node, and its caption says more.
  const urgent = film.cluster === undefined ? node.splice(0, 1) : [];
  if (!isNetwork)
    return { urgent: [...urgent, ...figures.slice(0, 1)], optional: [...node.slice(0, 1), ...figures.slice(1)] };
  // Inside another screen, the caption replaces the counters.
  if (options.isInset === true) return { urgent, optional: [] };
  // A selected node takes the rows of the counters, so that the network keeps its size.
  const height = size.rows > 31 ? 3 : options.caption === undefined || film.cluster !== undefined ? 2 : 1;
  return { urgent, optional: filled([...node.slice(0, 1), ...figures], height - urgent.length) };
}

/**
 * As many whole sentences as fit, and always the first. A caption keeps its rows while it is short or empty, so that
 * the picture stays in place. A conclusion may take up to `most` rows, and its detail only the `spare` ones.
 */
function captionRows({ options: { caption, unicode }, size }: FrameContext, spare: number, most: number): Line[] {
  if (caption === undefined) return [];
  const { columns } = size;
  const usual = (columns < CAPTION_COLUMNS ? 2 : 1) + (size.rows < ROWS_FOR_LONG_CAPTIONS ? 0 : 1);
  const rowsOf = (text: string, style: Style): Line[] =>
    paragraph(unicode ? text : narrow(inline(text)), style, columns);
  const sentences = inline(caption.text).match(SENTENCE) ?? [''];
  const choices = sentences.map((_, last) =>
    rowsOf(sentences.slice(0, last + 1).join(''), caption.isCurrent ? 'bold' : 'dim'),
  );
  const room = caption.isConclusion === true ? most : usual;
  const lines = choices.findLast(({ length }) => length <= room) ?? choices[0]!;
  const detail = caption.detail === undefined ? [] : rowsOf(caption.detail, 'plain');
  if (lines === choices.at(-1) && lines.length + detail.length <= spare) lines.push(...detail);
  return filled(lines, Math.max(lines.length, usual));
}

function keyRows({ keys = [], notice }: FrameOptions, columns: number): Line[] {
  if (notice !== undefined) return paragraph(notice, 'bold', columns);
  return keys.length === 0 ? [] : [line(` ${fitMenu(keys, columns).join('  ')}`, 'dim')];
}

function paragraph(text: string | undefined, style: Style, columns: number): Line[] {
  return text === undefined ? [] : wrap(inline(text), columns - 1).map((row) => line(` ${row}`, style));
}
