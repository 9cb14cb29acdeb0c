/** What a round looks like: each node's category, and the messages that matter. Every front end draws this. */
import type { NodeId } from '../../gossip/types.ts';
import { beliefsAbout, partitionSide, statesOf } from '../reading.ts';
import { CRASHED, type Flight, type Frame, type NodeState, type Recording } from '../recording.ts';
import { describeAnyMessage } from './messages.ts';
import type { Role } from './roles.ts';
import type { Category, Context, Outcome, SceneMessage } from './view.ts';
import { VIEWS } from './views.ts';
import { PRESENCE, presencesIn } from './members.ts';

const PAUSED_NODE: Category = { label: 'paused', role: 'paused', isRare: true };

/** What the viewer has pointed out. */
export interface Focus {
  /** All of this node's traffic is shown. */
  readonly selected?: NodeId | undefined;
  /** Show only what each node believes about this peer. */
  readonly about?: NodeId | undefined;
}

export interface RoundScene {
  readonly context: Context;
  readonly categories: readonly Category[];
  /** Each node's role as the round begins, and how the roles change during it. */
  readonly start: readonly Role[];
  readonly changes: readonly { readonly at: number; readonly node: NodeId; readonly role: Role }[];
  /** In the order of sending. Messages that the view leaves out are not here. */
  readonly messages: readonly SceneMessage[];
  /** One side of the partition, if there is one. */
  readonly side: readonly NodeId[] | undefined;
}

export function contextOf(recording: Recording, frame: Frame, { about }: Focus = {}): Context {
  const subject = about ?? VIEWS[recording.view].subject?.(recording, frame);
  return { recording, frame, subject };
}

export function categoriesOf(context: Context): Category[] {
  const { view, cluster } = context.recording;
  const gone = presencesIn(context.recording).filter((state) => ['left', 'remembered', 'absent'].includes(state));
  const down = [PRESENCE.crashed, ...gone.map((state) => PRESENCE[state])];
  return [...new Set([...VIEWS[view].legend(context), ...down, ...(cluster?.paused.length ? [PAUSED_NODE] : [])])];
}

/** Each node's role at the end of `round`, which is the context's own or the one before it. */
export function rolesAfter(context: Context, round = context.frame.round): Role[] {
  const { recording } = context;
  const roleOf = classifierOf(context, round);
  const beliefs = beliefsAfter(context, round);
  return statesOf(recording, recording.frames[round]!).map((state, node) => roleOf(state, node, beliefs[node]!));
}

/** Each node's role `at` milliseconds into the round. */
export function rolesAt({ start, changes }: RoundScene, at: number): Role[] {
  const roles = [...start];
  for (const change of changes) if (change.at <= at) roles[change.node] = change.role;
  return roles;
}

/** A playing run asks for the same scene many times, and a paused one may go back to the previous round. */
const LATEST = new WeakMap<Recording, { readonly key: string; readonly scene: RoundScene }>();

export function sceneOf(recording: Recording, round: number, focus: Focus = {}): RoundScene {
  const key = `${round} ${focus.selected} ${focus.about}`;
  const latest = LATEST.get(recording);
  if (latest?.key === key) return latest.scene;
  const frame = recording.frames[round]!;
  const split = focus.about === undefined ? VIEWS[recording.view].split?.(recording, frame) : undefined;
  const context = { ...contextOf(recording, frame, focus), split };
  const start = rolesAfter(context, Math.max(0, round - 1));
  const scene = {
    context,
    categories: categoriesOf(context),
    start,
    changes: round === 0 ? [] : roleChanges(context, start),
    messages: messagesIn(context, focus.selected),
    side: partitionSide(recording, round),
  };
  LATEST.set(recording, { key, scene });
  return scene;
}

function messagesIn(context: Context, selected?: NodeId): SceneMessage[] {
  const { recording, frame } = context;
  const flights = recording.cluster === undefined ? (frame.motion?.flights ?? []) : liveFlights(context);
  const describe = VIEWS[recording.view].describeMessages(flights, context);
  // A real cluster always has a selected node, and selecting the subject asks for more about it, not less.
  const dimsOthers = selected !== undefined && selected !== context.subject && recording.cluster === undefined;
  // There, the selected node's probes would cover the spread of a value.
  const showsTraffic = recording.cluster === undefined || recording.view === 'beliefs';
  const messages: SceneMessage[] = [];
  for (const flight of flights) {
    const look = describe(flight);
    if (showsTraffic && (flight.from === selected || flight.to === selected)) {
      const own = look === undefined || look.isFaint ? describeAnyMessage(flight) : look;
      messages.push({ ...own, flight, isFaint: false, isSelected: true });
    } else if (look !== undefined) {
      messages.push({ ...look, flight, isFaint: look.isFaint || dimsOthers, isSelected: false });
    }
  }
  return messages;
}

const OUTCOMES = new WeakMap<Recording, { readonly outcome: Outcome | undefined }>();

/** The picture that says what happened in a finished run, if its view has one. */
export function outcomeOf(recording: Recording): Outcome | undefined {
  if (recording.ending === undefined || recording.isBelowFailure === true) return undefined;
  if (!OUTCOMES.has(recording)) {
    const outcome = VIEWS[recording.view].outcome?.(contextOf(recording, recording.frames.at(-1)!));
    OUTCOMES.set(recording, { outcome: outcome?.links.length === 0 ? undefined : outcome });
  }
  return OUTCOMES.get(recording)!.outcome;
}

function classifierOf(
  context: Context,
  round = context.frame.round,
): (state: NodeState, node: NodeId, belief: number) => Role {
  const { view, frames } = context.recording;
  const frame = frames[round]!;
  const roleOf = VIEWS[view].classify(view === 'members' ? { ...context, frame } : context);
  return (state, node, belief) => {
    if ((state.cell & CRASHED) !== 0) return PRESENCE[frame.members?.presence[node] ?? 'crashed'].role;
    return context.recording.cluster?.paused.includes(node) ? 'paused' : roleOf(state, node, belief);
  };
}

function beliefsAfter({ recording, subject }: Context, round: number): Uint8Array {
  return subject === undefined ? new Uint8Array(recording.scenario.nodes) : beliefsAbout(recording, subject, round);
}

/** Merges the changes of the nodes' states with those of their beliefs about the subject. */
function roleChanges(context: Context, start: readonly Role[]): RoundScene['changes'] {
  const { recording, frame, subject } = context;
  const { rounds, times, nodes, values, about } = recording.changes;
  const events: { at: number; node: NodeId; state?: NodeState; belief?: number }[] = [...(frame.motion?.changes ?? [])];
  for (let i = rounds.indexOf(frame.round); rounds[i] === frame.round; i++) {
    if (about[i] === subject) events.push({ at: times[i]!, node: nodes[i]!, belief: values[i]! });
  }
  const roleOf = classifierOf(context);
  const states = statesOf(recording, recording.frames[frame.round - 1]!);
  const beliefs = beliefsAfter(context, frame.round - 1);
  const roles = [...start];
  const changes: RoundScene['changes'][number][] = [];
  const change = (at: number, node: NodeId, role: Role): void => {
    if (roles[node] !== role) changes.push({ at, node, role });
    roles[node] = role;
  };
  for (const { at, node, state, belief } of events.sort((a, b) => a.at - b.at)) {
    // A live cluster has room for nodes that have not started.
    if (node >= states.length) continue;
    states[node] = state ?? states[node]!;
    beliefs[node] = belief ?? beliefs[node]!;
    change(at, node, roleOf(states[node], node, beliefs[node]));
  }
  rolesAfter(context).forEach((role, node) => change(Infinity, node, role));
  return changes;
}

/** Real processes cannot report a loss, but we know which of them are down or cut off. */
function liveFlights({ recording, frame }: Context): Flight[] {
  const side = partitionSide(recording, frame.round);
  const { nodes } = recording.scenario;
  return (frame.motion?.flights ?? []).flatMap((flight): Flight[] => {
    const { from, to, depart, outcome } = flight;
    if (from >= nodes || to >= nodes) return [];
    if (outcome !== 'under way') return [flight];
    const isCut = side !== undefined && side.includes(from) !== side.includes(to);
    if (!isCut && (frame.cells[to]! & CRASHED) === 0) return [flight];
    return [{ ...flight, arrive: depart, outcome: 'lost', loss: isCut ? 'cut' : 'crash' }];
  });
}
