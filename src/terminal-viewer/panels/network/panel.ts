/** The network at one moment of a run, with its legend. */
import { isFinal, latestPartitionSide } from '../../../recording/reading.ts';
import type { Recording } from '../../../recording/recording.ts';
import { outcomeOf, rolesAt, sceneOf, type RoundScene } from '../../../recording/views/scene.ts';
import type { SceneMessage } from '../../../recording/views/view.ts';
import { warpOf, type Warp } from '../../../recording/warp.ts';
import { inline, type Line, type Size } from '../../../platform/text/line.ts';
import { Sketch } from '../../../terminal/sketch.ts';
import { badgeOf, legendOf, lostSymbol, symbolOf, valueTags, type Entry, type Key } from '../../../view/glyphs.ts';
import type { FrameContext } from '../context.ts';
import { drawAxis, drawLinks, drawMessage, drawNodes, drawPartition, sampleLinks, sampleMessages } from './draw.ts';
import { arcs, ring, seatingOf, type Geometry, type Seating } from './geometry.ts';
import { placementOf } from '../../../recording/views/placement.ts';
import { placementLegend } from './placement.ts';
import { tree } from './tree.ts';
import { spotlightMessages, type MovingMessage } from '../../../recording/story/spotlight.ts';

const MIN_OUTCOME_ROWS = 9;

export interface Area extends Size {
  readonly form: 'ring' | 'arcs';
  /** A row of nodes has its numbers below it. */
  readonly hasLabels?: boolean;
}

export interface NetworkPanel {
  readonly lines: Line[];
  readonly nodes: readonly Entry[];
  /** What the marks in the nodes' labels mean. */
  readonly marks: readonly Key[];
  /** The kinds of messages on screen. They have no counts, because the picture shows only some of the traffic. */
  readonly messages: readonly Key[];
  /** What the picture shows, once the run has finished. */
  readonly title?: string | undefined;
}

export function drawNetwork(context: FrameContext, area: Area): NetworkPanel {
  const { film, frame, phase, focus, options } = context;
  const round = sceneOf(film, frame.round, focus);
  if (restsOnOutcome(context)) return drawResult(context, round, area);

  const { geometry, shown, warp } = stageOf(round, area);
  const sketch = new Sketch(area.columns, area.rows, options.unicode);
  const { spotlight, hidesMessages = false } = options;
  const at = spotlight?.at ?? warp.timeOf(phase);
  const roles = rolesAt(round, at);
  const routine = hidesMessages
    ? []
    : shown.map((each) => ({ ...each, progress: warp.progressOf(each.flight, phase) }));
  // Where lines overlap, the earlier one stays visible, because it causes the others. A moment features its latest.
  const moving = spotlight === undefined ? routine.toReversed() : spotlightMessages(round, spotlight);
  if (round.side !== undefined) drawPartition(sketch, geometry, false);
  else if (shown.some(({ role, isFaint }) => role === 'sync' && !isFaint) && hasHadPartition(context)) {
    drawPartition(sketch, geometry, true);
  }
  for (const message of moving) drawMessage(sketch, geometry, message);
  const marks = { selected: options.mark, subject: round.context.subject, named: spotlight?.moment.nodes };
  drawNodes(sketch, geometry, roles, {
    ...marks,
    isReordered: false,
    placement: placementOf(film.scenario, frame.round),
    values: film.cluster && valueTags(film, frame.round, at),
  });
  return {
    lines: sketch.lines(),
    nodes: legendOf(round.categories, roles, options.unicode),
    marks: placementLegend(placementOf(film.scenario, frame.round)),
    messages: spotlight === undefined ? messageLegend(routine, options.unicode) : [],
  };
}

/** Selecting a node asks for its traffic instead. */
export function restsOnOutcome({ film, frame, phase, options }: FrameContext): boolean {
  if (options.spotlight !== undefined) return false;
  return isFinal(film, frame) && phase >= 1 && options.mark === undefined;
}

function hasHadPartition({ film, frame }: FrameContext): boolean {
  return latestPartitionSide(film, frame.round) !== undefined;
}

/** The nodes as they end, without the last round's messages. With enough room, it also shows how they got there. */
function drawResult(context: FrameContext, round: RoundScene, area: Area): NetworkPanel {
  const { film, frame, options } = context;
  const sketch = new Sketch(area.columns, area.rows, options.unicode);
  const outcome = area.rows >= MIN_OUTCOME_ROWS ? outcomeOf(film) : undefined;
  const upright = outcome?.kind === 'tree' ? tree(film.scenario.nodes, outcome.links, area) : undefined;
  const geometry = upright ?? geometryOf(seatingIn(film, frame.round), area);
  const roles = rolesAt(round, Infinity);
  const isCrossing = outcome?.kind === 'crossing';
  if (upright !== undefined) {
    drawAxis(sketch, upright.axis);
    drawLinks(sketch, geometry, outcome!.links, false);
  }
  if (isCrossing) drawLinks(sketch, geometry, sampleLinks(outcome.links, area), true);
  if (round.side !== undefined || isCrossing || (hasHadPartition(context) && new Set(roles).size > 1)) {
    drawPartition(sketch, geometry, round.side === undefined);
  }
  drawNodes(sketch, geometry, roles, {
    selected: undefined,
    subject: round.context.subject,
    isReordered: upright !== undefined,
    placement: placementOf(film.scenario, frame.round),
  });
  return {
    lines: sketch.lines(),
    nodes: legendOf(round.categories, roles, options.unicode),
    marks: placementLegend(placementOf(film.scenario, frame.round)),
    messages: [],
    title: isCrossing || upright !== undefined ? outcome?.title : undefined,
  };
}

/** What stays the same during a round. */
interface Stage {
  readonly key: string;
  readonly geometry: Geometry;
  readonly shown: readonly SceneMessage[];
  readonly warp: Warp;
}

const STAGES = new WeakMap<RoundScene, Stage>();

function stageOf(round: RoundScene, area: Area): Stage {
  const key = `${area.form} ${area.columns} ${area.rows} ${area.hasLabels}`;
  const known = STAGES.get(round);
  if (known?.key === key) return known;
  const { recording, frame } = round.context;
  const shown = sampleMessages(round.messages, area);
  const geometry = geometryOf(seatingIn(recording, frame.round), area, recording.cluster !== undefined);
  const stage = { key, geometry, shown, warp: warpOf(shown.map(({ flight }) => flight)) };
  STAGES.set(round, stage);
  return stage;
}

/** The nodes sit for a later partition from the start, so that they do not move when it begins. */
function seatingIn(recording: Recording, round: number): Seating {
  const side = latestPartitionSide(recording, round) ?? latestPartitionSide(recording, Infinity);
  return seatingOf(recording.scenario.nodes, side);
}

function geometryOf(seating: Seating, area: Area, hasTags = false): Geometry {
  return area.form === 'ring' ? ring(seating, area) : arcs(seating, area, area.hasLabels === true, hasTags);
}

function messageLegend(messages: readonly MovingMessage[], unicode: boolean): Key[] {
  const sent = messages.filter(({ progress }) => progress > 0);
  const [shaft, head, dots] = unicode ? ['⠒', '▸', '⠂⠂'] : ['-', '>', '::'];
  const keys: Key[] = sent
    .filter(({ isFaint }) => !isFaint)
    .map((each) => ({
      text: (badgeOf(each, unicode) ?? shaft) + head,
      style: symbolOf(each.role, unicode).style,
      meaning: inline(each.label),
    }));
  if (sent.some(({ flight, progress }) => progress >= 1 && flight.outcome === 'lost'))
    keys.push({ ...lostSymbol(unicode), meaning: 'lost' });
  for (const { label, isFaint } of sent) if (isFaint) keys.push({ text: dots, style: 'dim', meaning: inline(label) });
  return keys.filter((key, i) => keys.findIndex(({ meaning }) => meaning === key.meaning) === i);
}
