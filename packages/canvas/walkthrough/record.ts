/** Records a walkthrough's run: every event, what caused it, and the cards after it. */
import { findStep } from '../../../src/course/content/course-steps.ts';
import type { CreateNode, NodeId } from '../../../src/gossip/types.ts';
import type { TraceEvent } from '../../../src/host/node/trace.ts';
import { withoutRoutine, type Card, type CardField } from '../../../src/recording/cards/card.ts';
import { readCard, roleOfUpdate } from '../../../src/recording/cards/read-card.ts';
import type { Role } from '../../../src/recording/views/roles.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import { simulate, Simulation } from '../../../src/sim/simulate.ts';
import { readSettings, scenarioOf, type Attributes } from '../run/settings.ts';
import { everydayCard } from './everyday.ts';
import type { Cue } from './script.ts';

/** The trace has no event for one node's start of a round, or for step 08's calls of `join` and `leave`. */
type Turn = Pick<TraceEvent, 'round' | 'at'> & { readonly type: 'turn' | 'join' | 'leave'; readonly node: NodeId };

export interface Entry {
  readonly event: Exclude<TraceEvent, { type: 'sent' | 'doubled' | 'learned' }> | Turn;
  /** The event that sent this message, or that led to this belief or cooling. */
  readonly cause: Entry | undefined;
  /** The role of the first update that the message carries. */
  readonly role: Role | undefined;
  cards: readonly Card[];
  /** The recipients of the messages that the node sent in this event. */
  readonly sent: NodeId[];
  /** The timers that the node set in this event. */
  readonly timers: { readonly node: NodeId; readonly id: string; readonly after: number }[];
}

/** The first entry has the initial cards. Each round starts with an entry, and one more closes the last round. */
export function recordRun(attributes: Attributes, cues: readonly Cue[], createNode: CreateNode): Entry[] {
  const settings = readSettings(attributes);
  const scenario = scenarioOf(settings);
  const topic = {
    keys: [...new Set(scenario.writes.map(({ key }) => key))],
    values: scenario.writes.map(({ value }) => value),
  };
  const members = subjectOf(scenario, createNode);
  const fields = selected(fieldsOf(attributes, cues), attributes.getAttribute('card'));
  const otherFields = selected(fields, attributes.getAttribute('others'));
  const everyday = attributes.getAttribute('everyday');
  const entries: Entry[] = [];
  const senders = new Map<string, Entry>();
  let handling: Entry;

  function add(event: Entry['event'], cause?: Entry): Entry {
    const update = 'message' in event ? event.message.updates?.[0] : undefined;
    const role = update && roleOfUpdate(update, topic);
    const cards = entries.at(-1)?.cards ?? [];
    entries.push({ event: structuredClone(event), cause, role, cards, sent: [], timers: [] });
    return entries.at(-1)!;
  }
  function refresh(node: NodeId, isDown = false): void {
    const isFollowed = (settings.node ?? node) === node;
    const read = readCard(simulation.nodes[node]!, isFollowed ? fields : otherFields, topic, members);
    const all = everyday === null ? read : everydayCard(read, simulation.nodes[node]!, everyday === 'versions');
    const card = { node, entries: isFollowed ? all : withoutRoutine(all), ...(isDown && { isDown }) };
    handling.cards = handling.cards.toSpliced(node, 1, card);
  }
  function note(event: TraceEvent): void {
    const route = 'message' in event ? JSON.stringify([event.from, event.to, event.message]) : '';
    if (event.type === 'sent') {
      senders.set(route, handling);
      handling.sent.push(event.to);
    } else if (event.type === 'lost') add(event, senders.get(route));
    else if (event.type === 'believes' || event.type === 'cooled') add(event, handling);
    else if (event.type !== 'doubled' && event.type !== 'learned') handling = add(event, senders.get(route));
    if (event.type === 'crashed' || event.type === 'recovered' || event.type === 'restarted') {
      refresh(event.node, event.type === 'crashed');
    }
  }

  const simulation = new Simulation(scenario, createNode, note);
  simulation.onHandled = (node, event, effects = []) => {
    if (event?.type === 'round') handling = add({ type: 'turn', node, round: simulation.round, at: simulation.now });
    refresh(node);
    handling.timers.push(...effects.flatMap((effect) => (effect?.type === 'timer' ? { ...effect, node } : [])));
  };
  handling = add({ type: 'round', round: 0, at: 0 });
  for (let node = 0; node < scenario.nodes; node++) refresh(node);
  while (simulation.round < scenario.rounds) simulation.playRound();
  add({ type: 'round', round: scenario.rounds + 1, at: simulation.now });
  return entries;
}

/** The step's card, and anything else that the script is about. */
function fieldsOf(attributes: Attributes, cues: readonly Cue[]): CardField[] {
  // The one-file protocols store no membership updates.
  const isStandalone = attributes.getAttribute('standalone') !== null;
  const declared = isStandalone ? (['belief'] as const) : (findStep(readSettings(attributes).step)?.card ?? []);
  const implied: CardField[] = cues.some(({ event }) => event === 'cooled') ? ['update', 'heat'] : ['update'];
  return [...new Set([...implied, ...declared])];
}

function selected(fields: readonly CardField[], names: string | null): CardField[] {
  return fields.filter((field) => names?.split(' ').includes(typeof field === 'string' ? field : field.field) ?? true);
}

/** The member that the cards are about: the first one that crashes, or else the first one that a peer doubts. */
function subjectOf(scenario: Scenario, createNode: CreateNode): NodeId[] {
  const subjects = scenario.faults.flatMap((fault) => (fault.type === 'link' ? [] : fault.node));
  simulate(scenario, createNode, (event) => {
    if (event.type === 'believes') subjects.push(event.peer);
  });
  return subjects.slice(0, 1);
}
