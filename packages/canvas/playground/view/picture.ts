/** Draws the playground's network, with the colors and shapes of the tour and the slides. */
import type { Belief, NodeId } from '../../../../src/gossip/types.ts';
import type { Role } from '../../../../src/recording/views/roles.ts';
import { lookOf, type Look } from '../../drawing/looks.ts';
import { paintLines, paintMessages, reachOf, type DrawnMessage } from '../../drawing/messages.ts';
import { paintChoice, paintCut } from '../../drawing/network.ts';
import { GROUND, INK, MUTED } from '../../drawing/palette.ts';
import { paintShape } from '../../drawing/shapes.ts';
import { toScreen, viewOf, type Viewport } from '../../drawing/viewport.ts';
import { sides } from '../../run/place.ts';
import type { Across } from '../../run/run-state.ts';
import { marksOf, subjectsOf } from '../beliefs.ts';
import { PLACES, type Transfer } from '../cluster.ts';
import { shownValues, VALUES, type PlaygroundState } from '../state.ts';
import { labelSizeOf } from '../../drawing/surface.ts';
import { calloutsOf } from '../callouts.ts';
import { paintCallouts, type Box } from './callouts.ts';

/** Role 2 is a triangle, which means a suspicion. */
const VALUE_ROLES: readonly Role[] = [0, 1, 3];
const VALUE_LOOKS = VALUES.map((label, index) => lookOf({ label, role: VALUE_ROLES[index]! }));
const OTHER_VALUE = lookOf({ label: 'another value', role: 7 });
const EMPTY = lookOf({ label: 'has not heard', role: 'empty' });
const DOWN = lookOf({ label: 'crashed', role: 'down' });
const BELIEF_ROLES: Readonly<Record<Belief, Role>> = { suspect: 'suspect', dead: 'aware' };
/** A node's radius, as a share of the network's. */
const NODE_SIZE = 0.072;
const GIVEN_UP_ALPHA = 0.22;

export interface Overlay {
  /** How far the round's messages have come, from 0 to 1. */
  readonly progress: number;
  readonly dragged: Across | undefined;
  /** The node that the keyboard points at. */
  readonly cursor: NodeId | undefined;
  /** Where text or a button lies on the picture. */
  readonly covered: readonly Box[];
}

export function looksOf(state: PlaygroundState): Look[] {
  return shownValues(state).map((value, node) => (state.down.includes(node) ? DOWN : lookOfValue(value)));
}

/** One look for each thing that the legend counts, in the legend's order. */
export function legendOf(state: PlaygroundState): Look[] {
  const { viewer, topic, down, nodes } = state;
  const beliefLooks = (beliefs: readonly (Belief | undefined)[], suspect: string, dead: string): Look[] =>
    (['suspect', 'dead'] as const).flatMap((wanted) => {
      const look = lookOf({ label: wanted === 'dead' ? dead : suspect, role: BELIEF_ROLES[wanted] });
      return beliefs.filter((belief) => belief === wanted).map(() => look);
    });
  if (viewer !== undefined) {
    const { beliefs } = nodes[viewer]!;
    const up = { ...EMPTY, word: 'it thinks are up' };
    const trusted = nodes.flatMap((_, node) => (node !== viewer && beliefs[node] === undefined ? up : []));
    return [...trusted, ...beliefLooks(beliefs, 'it suspects', 'it thinks are down')];
  }
  const order = [...VALUE_LOOKS, OTHER_VALUE, EMPTY, DOWN];
  const subject = topic === 'crash' ? `node ${down.at(-1)}` : 'a working node';
  return [
    ...looksOf(state).sort((a, b) => order.indexOf(a) - order.indexOf(b)),
    ...beliefLooks(marksOf(state), `suspects ${subject}`, `thinks ${subject} is down`),
  ];
}

export function paintCluster(
  context: CanvasRenderingContext2D,
  width: number,
  height: number,
  state: PlaygroundState,
  { progress, dragged, cursor, covered }: Overlay,
): void {
  const usual = viewOf(width, height, PLACES.length, labelSizeOf(context));
  const view = { ...usual, radius: NODE_SIZE * usual.scale };
  context.clearRect(0, 0, width, height);
  if (state.viewer === undefined) {
    const messages = progress === 0 ? [] : messagesOf(state, progress);
    const lines = messages.filter(({ isFaint, role }) => !isFaint || role === 'probe');
    paintLines(context, { ...view, radius: 0 }, PLACES, lines);
    if (progress < 1) paintMessages(context, { ...view, radius: 0.6 * view.radius }, PLACES, messages);
    const cut = dragged ?? state.cut;
    if (cut !== undefined) paintCut(context, view, extended(cut));
    else if (state.lastCut !== undefined) paintHealedCut(context, view, extended(state.lastCut));
    paintNodes(context, view, state);
    const colorOf = (value: string | undefined): string => (value === undefined ? INK : lookOfValue(value).color);
    paintCallouts(
      context,
      view,
      calloutsOf(state).map((callout) => ({ ...callout, color: colorOf(callout.value) })),
      covered,
    );
  } else {
    paintBeliefs(context, view, state, state.viewer);
    if (dragged !== undefined) paintCut(context, view, extended(dragged));
  }
  if (cursor !== undefined) paintChoice(context, { ...view, radius: 1.3 * view.radius }, PLACES[cursor]!);
}

function lookOfValue(value: string | undefined): Look {
  return value === undefined ? EMPTY : (VALUE_LOOKS.find(({ word }) => word === value) ?? OTHER_VALUE);
}

function paintNodes(context: CanvasRenderingContext2D, view: Viewport, state: PlaygroundState): void {
  const marks = marksOf(state);
  for (const [node, look] of looksOf(state).entries()) {
    const { x, y } = toScreen(view, PLACES[node]!);
    paintShape(context, look, x, y, 0.88 * view.radius);
    const mark = marks[node];
    if (mark !== undefined) paintBadge(context, mark, x, y, view.radius);
  }
}

/** As in the tour, a thin line shows where the cut was. */
function paintHealedCut(context: CanvasRenderingContext2D, view: Viewport, line: Across): void {
  const [from, to] = line.map((end) => toScreen(view, end));
  context.strokeStyle = MUTED;
  context.lineWidth = 1;
  context.setLineDash([3, 6]);
  context.stroke(new Path2D(`M ${from!.x} ${from!.y} L ${to!.x} ${to!.y}`));
  context.setLineDash([]);
}

/** On the shoulder of the node that holds the belief. */
function paintBadge(context: CanvasRenderingContext2D, belief: Belief, x: number, y: number, radius: number): void {
  const look = lookOf({ label: '', role: BELIEF_ROLES[belief] });
  const center = [x + 0.7 * radius, y - 0.7 * radius] as const;
  paintShape(context, { ...look, color: GROUND }, ...center, 0.68 * radius);
  paintShape(context, look, ...center, 0.5 * radius);
}

/**
 * Shows only what one node knows: no cut, no crash that it has not heard of, and no value but its own. A line joins it
 * to each node that it doubts.
 */
function paintBeliefs(context: CanvasRenderingContext2D, view: Viewport, state: PlaygroundState, viewer: NodeId): void {
  const { beliefs } = state.nodes[viewer]!;
  const doubts = beliefs.flatMap((belief, to): DrawnMessage[] => {
    if (belief === undefined) return [];
    const flight = { from: viewer, to, outcome: 'news' } as const;
    return [{ flight, label: '', role: BELIEF_ROLES[belief], isFaint: false, progress: 1, reach: 1 }];
  });
  paintLines(context, { ...view, radius: 0 }, PLACES, doubts);
  for (const [node, place] of PLACES.entries()) {
    const { x, y } = toScreen(view, place);
    paintShape(context, { shape: 'disc', color: GROUND }, x, y, 0.88 * view.radius);
    context.globalAlpha = beliefs[node] === 'dead' ? GIVEN_UP_ALPHA : 1;
    paintShape(context, node === viewer ? looksOf(state)[node]! : EMPTY, x, y, 0.88 * view.radius);
    context.globalAlpha = 1;
  }
  const gravest = (['dead', 'suspect'] as const).find((belief) => beliefs.includes(belief));
  const { x, y } = toScreen(view, PLACES[viewer]!);
  paintChoice(context, view, PLACES[viewer]!);
  if (gravest !== undefined) paintBadge(context, gravest, x, y, view.radius);
}

/** Failure detection is drawn only while the picture is about it, and then only where it fails or changes a belief. */
function messagesOf(state: PlaygroundState, progress: number): DrawnMessage[] {
  const { flight, cut, down } = state;
  const side = new Set(cut && sides(PLACES, ...cut)![0]);
  const subjects = new Set(state.topic === 'spread' ? [] : subjectsOf(state));
  const shown = flight?.transfers.filter(
    ({ purpose, told, to }) => purpose !== 'checks' || subjects.has(told?.about ?? to),
  );
  return (shown ?? []).map((transfer) => {
    const { from, to, outcome } = transfer;
    const isLost = outcome === 'lost';
    const reason = side.has(from) === side.has(to) ? (down.includes(to) ? 'crash' : 'loss') : 'cut';
    const role = roleOf(transfer);
    return {
      flight: { from, to, outcome: isLost ? 'lost' : 'news' },
      label: '',
      role,
      isFaint: outcome === 'known' || (transfer.purpose === 'checks' && subjects.size > 1),
      progress,
      reach: reachOf({ from, to, loss: isLost ? reason : undefined }, PLACES, cut),
    };
  });
}

function roleOf({ purpose, value, told }: Transfer): Role {
  if (told !== undefined) return told.belief === undefined ? 'refutation' : BELIEF_ROLES[told.belief];
  if (purpose === 'checks') return 'probe';
  return purpose === 'repair' ? 'sync' : lookOfValue(value).role!;
}

/** A short drag cuts the whole network, so the line reaches across it. */
function extended([from, to]: Across): Across {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [x, y] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const toMiddle = -(from.x * x + from.y * y);
  const at = (distance: number): Across[0] => ({ x: from.x + distance * x, y: from.y + distance * y });
  return [at(toMiddle - 1.1), at(toMiddle + 1.1)];
}
