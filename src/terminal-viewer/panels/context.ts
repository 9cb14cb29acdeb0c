import type { NodeId } from '../../gossip/types.ts';
import { chart } from '../../terminal/chart.ts';
import { cut, cutMark, line, widthOf, type Line, type Size } from '../../platform/text/line.ts';
import type { Recording, Frame } from '../../recording/recording.ts';
import { isDown, opinionOf, strongestBelief } from '../../recording/reading.ts';
import { contextOf, type Focus } from '../../recording/views/scene.ts';
import { MOVING, roundAt } from '../../recording/warp.ts';
import { glyphsOf, type Glyphs } from '../../view/glyphs.ts';
import type { Marks } from './grid.ts';
import { orderFor, wayTo, type Order, type Stop } from '../../view/order.ts';
import { drawOverview, drawRaster, planRaster, rasterHeading } from './raster.ts';
import { topicOf } from '../../view/topics/topics.ts';
import type { Figure, Topic } from '../../view/topics/topic.ts';
import type { Cue } from '../../playback/player.ts';

export interface FrameOptions extends Omit<Cue, 'position'> {
  /** Dots for curves; letters otherwise. */
  readonly unicode: boolean;
  /** A node to point out. */
  readonly mark?: NodeId | undefined;
  /** A word on the right of the first row: PAUSED, say. */
  readonly status?: string;
  /** The run is playing, and has not been paused or stepped to this frame. */
  readonly playing?: boolean;
  /** How fast it plays, in words. */
  readonly speed?: string;
  /** What stands beside the title, in place of the run's own numbers. */
  readonly facts?: readonly string[] | undefined;
  /** What the keys do, each as `k kill`, the most important first, and how to leave last. */
  readonly keys?: readonly string[];
  /** A sentence for the reader, in place of the keys. */
  readonly notice?: string | undefined;
  /** How the columns of the raster are put in order; as the topic has it, unless told. */
  readonly order?: Order | undefined;
  /** Show the timeline and the chart in place of the network. */
  readonly timeline?: boolean;
  /** List every message of the round, in place of raster and chart. */
  readonly messages?: boolean;
  /** Leave out who told whom: nobody can read that in a picture that cannot be paused. */
  readonly brief?: boolean;
  /** The frame is part of another screen, so it needs no header, and its timeline shows the whole run. */
  readonly isInset?: boolean;
}

/** What the layout of one frame is made from. */
export interface FrameContext {
  readonly marks: Marks;
  /** How the news came to the node that is pointed out. */
  readonly way: readonly Stop[];
  readonly film: Recording;
  readonly frame: Frame;
  readonly position: number;
  /** How far that round has played, from 0 to 1. */
  readonly phase: number;
  /** The last round that has ended. Totals come from it, so that they do not run ahead of the messages. */
  readonly settled: number;
  readonly focus: Focus;
  /** The network is drawn, so the timeline beside it uses its shapes. */
  readonly isNetwork: boolean;
  readonly size: Size;
  readonly options: FrameOptions;
  readonly topic: Topic;
  readonly about: NodeId | undefined;
  readonly order: Order;
  readonly glyphs: Glyphs;
}

export function frameContext(film: Recording, position: number, size: Size, options: FrameOptions): FrameContext {
  const { round: at, phase } = roundAt(Math.min(film.frames.length - 1, position));
  const frame = film.frames[at]!;
  const topic = topicOf(film);
  const { subject } = contextOf(film, frame);
  const chosen = topic.about?.(film, frame, options.mark);
  const about = chosen === options.mark ? chosen : (subject ?? chosen);
  const way = options.mark === undefined ? [] : wayTo(film, options.mark, frame.round, about ?? -1);
  const marks = { mark: options.mark, way: new Set(way.map(({ node }) => node)) };
  // Selecting a bystander must not take the picture away from the node that the run is about.
  const isDoubted =
    about !== undefined && (isDown(frame, about) || strongestBelief(opinionOf(film, frame, about)) !== 'alive');
  // Neither must the selection in a real cluster, which cannot be cleared.
  const isNewSubject = about === options.mark && about !== subject && isDoubted && film.cluster === undefined;
  const focus = { selected: options.mark, about: isNewSubject ? about : undefined };
  const glyphs = glyphsOf(contextOf(film, frame, focus), false);
  return {
    film,
    frame,
    marks,
    way,
    position: at,
    phase,
    settled: phase < MOVING ? at - 1 : at,
    focus,
    isNetwork: false,
    size,
    options,
    topic,
    about,
    order: options.order ?? topic.order,
    glyphs,
  };
}

/** While the network plays, its legend counts ahead of the figures, so those that say the same are left out. */
export function figuresOf({ film, settled, phase, about, topic, options, isNetwork }: FrameContext): Figure[] {
  const figures = topic
    .figures(film, settled, about)
    .filter(({ isDetail }) => !(isDetail === true && (options.brief === true || isNetwork)));
  if (!isNetwork || (options.playing !== true && phase >= 1)) return figures;
  const kept = figures.filter(({ repeatsLegend }) => repeatsLegend !== true);
  return figures.map((_, row) => kept[row] ?? { words: [] });
}

/** The raster below its heading, in at most so many rows; nothing where there is no room. */
export function rasterBlock(
  { film, frame, settled: position, focus, isNetwork, order, way, options }: FrameContext,
  columns: number,
  rows: number,
): { lines: Line[]; columns: number } {
  const { subject } = contextOf(film, frame, focus);
  const plan = planRaster(film, orderFor(film, order, subject), columns, rows - 1);
  if (plan === undefined) return { lines: [], columns: 0 };
  const pointed = {
    mark: options.mark,
    way,
    about: subject,
    hasShapes: isNetwork && options.unicode,
  };
  const heading = cut(rasterHeading(film, plan, pointed), columns - 1, cutMark(options.unicode));
  // As wide as its heading would be without a node pointed out, so that nothing moves when there is one.
  const words = rasterHeading(film, plan, { ...pointed, mark: undefined });
  // The last rounds of a finished run are usually uneventful, so its final frame sums up the whole run.
  const isFinal =
    film.ending !== undefined &&
    position === film.frames.length - 1 &&
    film.frames.length > plan.rows &&
    options.mark === undefined;
  // An overview in one row would stay blank until the last round.
  const isOverview = (options.isInset === true && plan.rows > 1) || isFinal;
  return {
    lines: [heading, ...(isOverview ? drawOverview : drawRaster)(film, position, plan, pointed)],
    columns: Math.min(columns, Math.max(plan.label + plan.columns, widthOf(words))),
  };
}

/** The chart below its title, in so many rows; nothing where there is no room. */
export function chartBlock(
  { film, settled: position, topic, options }: FrameContext,
  columns: number,
  rows: number,
): Line[] {
  if (topic.curves === undefined) return [];
  const { title, series, axes } = topic.curves(film, position, options.unicode);
  const titles: Line[] = [[]];
  for (const span of title) {
    if (widthOf([...titles.at(-1)!, ...line(span.text.trimEnd())]) <= columns) titles.push([...titles.pop()!, span]);
    else titles.push(line(span.text.trimStart(), span.style));
  }
  const drawn = chart(series, axes, columns, rows - titles.length, options.unicode);
  return drawn.length === 0 ? [] : [...titles, ...drawn];
}
