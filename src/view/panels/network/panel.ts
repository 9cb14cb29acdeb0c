/** The network at one moment of a run, with its legend. */
import { latestPartitionSide } from '../../../recording/reading.ts';
import type { Recording } from '../../../recording/recording.ts';
import { outcomeOf, rolesAt, sceneOf, type RoundScene } from '../../../recording/views/scene.ts';
import type { Outcome, SceneMessage } from '../../../recording/views/view.ts';
import { warpOf, type Warp } from '../../../recording/warp.ts';
import { inline, type Line, type Size } from '../../../terminal/line.ts';
import { Sketch } from '../../../terminal/sketch.ts';
import { legendOf, lostSymbol, symbolOf, type Entry } from '../glyphs.ts';
import type { FrameContext } from '../context.ts';
import { drawAxis, drawLinks, drawMessage, drawNodes, drawPartition, sampleLinks, sampleMessages } from './draw.ts';
import { arcs, ring, seatingOf, type Geometry, type Seating } from './geometry.ts';
import { tree, treeSeating } from './tree.ts';
import { spotlightMessages } from '../../../recording/story/spotlight.ts';

const MIN_TREE_ROWS = 9;

export interface Area extends Size {
  readonly form: 'ring' | 'arcs';
  /** A row of nodes has its numbers below it. */
  readonly hasLabels?: boolean;
}

export interface NetworkPanel {
  readonly lines: Line[];
  readonly nodes: readonly Entry[];
  /** The messages sent so far in this round, including those that are not drawn. */
  readonly messages: readonly Entry[];
  /** What the picture shows, once the run has finished. */
  readonly title?: string;
}

export function drawNetwork(context: FrameContext, area: Area): NetworkPanel {
  const { film, frame, phase, focus, options } = context;
  const round = sceneOf(film, frame.round, focus);
  const outcome = restsOnOutcome(context) ? outcomeOf(film) : undefined;
  if (outcome !== undefined) return drawOutcome(context, round, outcome, area);

  const { geometry, shown, warp } = stageOf(round, area);
  const sketch = new Sketch(area.columns, area.rows, options.unicode);
  const { spotlight, hidesMessages = false } = options;
  const roles = rolesAt(round, spotlight?.at ?? warp.timeOf(phase));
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
  drawNodes(sketch, geometry, roles, { ...marks, isReordered: false });
  return {
    lines: sketch.lines(),
    nodes: legendOf(round.categories, roles, options.unicode),
    messages: spotlight !== undefined || hidesMessages ? [] : messageLegend(context, round, warp),
  };
}

/** Selecting a node asks for its traffic instead. */
export function restsOnOutcome({ film, frame, phase, options }: FrameContext): boolean {
  if (options.spotlight !== undefined) return false;
  return frame === film.frames.at(-1) && phase >= 1 && film.ending !== undefined && options.mark === undefined;
}

function hasHadPartition({ film, frame }: FrameContext): boolean {
  return latestPartitionSide(film, frame.round) !== undefined;
}

function drawOutcome({ film, options }: FrameContext, round: RoundScene, outcome: Outcome, area: Area): NetworkPanel {
  const { nodes } = film.scenario;
  const { kind, links, title, side, categories } = outcome;
  const sketch = new Sketch(area.columns, area.rows, options.unicode);
  const upright = kind === 'tree' && area.rows >= MIN_TREE_ROWS ? tree(nodes, links, area) : undefined;
  const geometry = upright ?? geometryOf(kind === 'tree' ? treeSeating(nodes, links) : seatingOf(nodes, side), area);
  const linked = new Set(links.map(({ to }) => to));
  const roles = rolesAt(round, Infinity).map((role, node) => categories?.[linked.has(node) ? 0 : 1].role ?? role);
  if (upright !== undefined) drawAxis(sketch, upright.axis);
  if (kind === 'crossing') drawPartition(sketch, geometry, true);
  drawLinks(sketch, geometry, kind === 'tree' ? links : sampleLinks(links, area), kind === 'crossing');
  drawNodes(sketch, geometry, roles, {
    selected: undefined,
    subject: round.context.subject,
    isReordered: kind === 'tree',
  });
  return {
    lines: sketch.lines(),
    nodes: legendOf(categories ?? round.categories, roles, options.unicode),
    messages: [],
    title,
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
  const geometry = geometryOf(seatingIn(recording, frame.round), area);
  const stage = { key, geometry, shown, warp: warpOf(shown.map(({ flight }) => flight)) };
  STAGES.set(round, stage);
  return stage;
}

/** The nodes sit for a later partition from the start, so that they do not move when it begins. */
function seatingIn(recording: Recording, round: number): Seating {
  const side = latestPartitionSide(recording, round) ?? latestPartitionSide(recording, Infinity);
  return seatingOf(recording.scenario.nodes, side);
}

function geometryOf(seating: Seating, area: Area): Geometry {
  return area.form === 'ring' ? ring(seating, area) : arcs(seating, area, area.hasLabels === true);
}

function messageLegend(
  { frame, phase, options: { unicode } }: FrameContext,
  { messages }: RoundScene,
  warp: Warp,
): Entry[] {
  const entries = new Map<string, Entry>();
  let lost = 0;
  for (const { flight, label, role, isFaint } of messages.toSorted((a, b) => Number(a.isFaint) - Number(b.isFaint))) {
    const progress = warp.progressOf(flight, phase);
    if (progress <= 0) continue;
    if (progress >= 1 && flight.outcome === 'lost') lost++;
    const text = isFaint ? (unicode ? '⠂⠂' : '::') : unicode ? '⠒▸' : '->';
    const style = isFaint ? 'dim' : symbolOf(role, unicode).style;
    const count = 1 + (entries.get(label)?.count ?? 0);
    entries.set(label, { text, style, meaning: inline(label), ...entries.get(label), count });
  }
  const omitted = frame.motion?.omitted ?? 0;
  const isBright = ({ style }: Entry): boolean => style !== 'dim';
  return [
    ...(omitted > 0 ? [{ text: '+', style: 'dim', meaning: 'not drawn', count: omitted } as const] : []),
    ...[...entries.values()].filter(isBright),
    ...(lost > 0 ? [{ ...lostSymbol(unicode), meaning: 'lost', count: lost }] : []),
    ...[...entries.values()].filter((entry) => !isBright(entry)),
  ];
}
