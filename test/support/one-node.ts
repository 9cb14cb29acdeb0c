import type { CreateNode, Effect, GossipEvent, GossipNode, Message, NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { ROUND } from '../../src/host/node/round.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../src/sim/knobs.ts';
import { guardInput, guardMembers } from './guard-inputs.ts';
import { seeded } from './seed.ts';
import { numbered } from './show.ts';
import { effectsOf } from './sound.ts';
import { trackNode } from './test-input.ts';
import { deliveriesText, messageText, updateText, writeText } from '../../src/host/node/notation.ts';
import { membersText, settingsText, settingTexts, Transcript } from './transcript.ts';

/** A message that a node has sent. */
export interface Sent<M extends Message> {
  readonly to: NodeId;
  readonly message: M;
}

/** One node without a world: a test hands it events, and sees exactly what it sends. */
export interface OneNode<M extends Message> {
  readonly node: GossipNode<M>;
  /** Lets the rest of this round pass, and begins the next. */
  round(): Sent<M>[];
  /** Lets some milliseconds pass. Timers that are due go off. */
  wait(milliseconds: number): Sent<M>[];
  /** Delivers a message. */
  tell(from: NodeId, message: M): Sent<M>[];
  /** Applies a client's write. */
  write(update: Update): void;
  read(key: string): Update | undefined;
  /** Passes an event straight to the node, and returns its effects as they are. */
  handle(event: GossipEvent<M>): Effect<M>[];
  readonly transcript: Transcript;
  /** The simulated time, in milliseconds. */
  now(): number;
  /** The ids of all timers that it has set so far, and of those that have gone off. */
  readonly timers: { readonly set: readonly string[]; readonly gone: readonly string[] };
}

/** Node 0 of ten, unless `changes` says otherwise. A failure names the settings in `shown`. */
export function oneNode<M extends Message>(createNode: CreateNode<M>, changes: Partial<NodeSetup> = {}, shown: object = { nodes: 10, ...changes }): OneNode<M> {
  const standard = { id: 0, members: numbered(10), random: seeded(1), ...nodeKnobs(KNOB_DEFAULTS) };
  const setup = { ...standard, ...changes };
  let timers: { readonly id: string; readonly due: number }[] = [];
  const ids: { set: string[]; gone: string[] } = { set: [], gone: [] };
  let now = 0;
  /** The target of this round's ping, until any ack arrives. */
  let unacked: NodeId | undefined;
  // The code or the test may change the member list.
  const atStart = 'members' in shown ? { ...shown, members: [...setup.members] } : shown;
  const transcript = new Transcript(() => setupText(setup.id, atStart));
  const { node, noteEvent } = transcript.record(undefined, () => trackNode(setup.id, () => createNode(setup), () => now));

  const handle = (event: GossipEvent<M>): Sent<M>[] => {
    const effects = guardMembers(setup.members, () => {
      noteEvent();
      return effectsOf(node, event);
    });
    const sent: Sent<M>[] = [];
    for (const effect of effects) {
      if (effect.type === 'send') sent.push({ to: effect.to, message: effect.message });
      if (effect.type !== 'timer') continue;
      timers.push({ id: effect.id, due: now + effect.after });
      ids.set.push(effect.id);
    }
    return sent;
  };
  const wait = (milliseconds: number): Sent<M>[] => {
    const end = now + milliseconds;
    const sent: Sent<M>[] = [];
    for (;;) {
      const next = timers.filter(({ due }) => due <= end).sort((a, b) => a.due - b.due)[0];
      if (next === undefined) break;
      timers = timers.filter((timer) => timer !== next);
      now = next.due;
      ids.gone.push(next.id);
      sent.push(...handle({ type: 'timer', id: next.id }));
    }
    now = end;
    return sent;
  };
  const round = (): Sent<M>[] => {
    // What is due at the very start of a round comes after the round event, as in the simulator.
    const sent = wait(ROUND - (now % ROUND) - 1);
    now++;
    return [...sent, ...handle({ type: 'round' })];
  };
  const handleDirectly = (event: GossipEvent<M>): Effect<M>[] => {
    noteEvent();
    return node.handle(event);
  };
  return {
    node,
    transcript,
    now: () => now,
    timers: ids,
    round() {
      const silent = unacked;
      const event = (): string => (silent === undefined ? 'a round began' : `a round began with no ack from node ${brief(silent)}`);
      const sent = transcript.record(event, round, SENT);
      unacked = sent.findLast(({ message }) => message.type === 'ping')?.to;
      return sent;
    },
    wait(milliseconds) {
      const due = timers.filter((timer) => timer.due <= now + milliseconds);
      const event = (): string => [`${milliseconds} ms passed`, ...due.map(({ id }) => `its timer ${brief(id)} fired`)].join(' and ');
      return transcript.record(event, () => wait(milliseconds), SENT);
    },
    tell(from, message) {
      if (message.type === 'ack') unacked = undefined;
      const before = JSON.stringify(message);
      const deliver = (): Sent<M>[] => handle({ type: 'message', from, message });
      return transcript.record(arrivalText(from, before), () => guardInput('an incoming message', message, deliver, before), SENT);
    },
    handle: (event) => transcript.record(eventText(event), () => handleDirectly(event), { did: effectsText }),
    write: (update) => transcript.record(() => writeText(update), () => node.write({ ...update })),
    read: (key) => transcript.record(undefined, () => node.read(key), { did: (update) => `then held ${updateText(update)}` }),
  };
}

export const SENT = { did: (sent: readonly Sent<Message>[]): string => told(sent), noun: 'message' };

function setupText(id: NodeId, shown: Partial<NodeSetup> & { readonly nodes?: number }): string {
  const { id: _id, members, nodes, ...others } = shown;
  const settings = settingTexts(others);
  if (members !== undefined) settings.unshift(`members: ${membersText(members)}`);
  else if (nodes !== undefined) settings.unshift(`nodes: ${nodes}`);
  return `your node ${id} started${settingsText(settings)}`;
}

function eventText(event: GossipEvent): () => string {
  if (event.type === 'round') return () => 'a round began';
  if (event.type === 'timer') return () => `the timer ${brief(event.id)} fired`;
  return arrivalText(event.from, JSON.stringify(event.message));
}

/** Takes the message as JSON, because the code may change the object. */
function arrivalText(from: NodeId, json: string): () => string {
  return () => `node ${from} sent ${messageText(JSON.parse(json))}`;
}

function effectsText(effects: unknown): string {
  const isValid = Array.isArray(effects) && effects.every((effect) => effect?.type === 'send' || effect?.type === 'timer');
  if (!isValid) return `returned ${brief(effects)}`;
  const timers = effects.filter(({ type }) => type === 'timer').map(({ id, after }) => `the timer ${brief(id)} of ${after} ms`);
  return `${told(effects.filter(({ type }) => type === 'send'))}, and set ${timers.join(' and ') || 'no timer'}`;
}

/** What was sent, as a failure says it. Equal messages are written once, and at most `most` different ones. */
export function told(sent: readonly Sent<Message>[], most = 3): string {
  const texts = deliveriesText(sent.map(({ to, message }) => ({ text: messageText(message), to: brief(to) })));
  if (texts.length > most) texts.push(`${texts.splice(most).length} more`);
  return `sent ${texts.length < 2 ? (texts[0] ?? 'nothing') : `${texts.slice(0, -1).join(', ')}, and ${texts.at(-1)}`}`;
}

/** Those of the messages that are of one type. */
export function only<M extends Message, T extends M['type']>(type: T, sent: readonly Sent<M>[]): Sent<Extract<M, { type: T }>>[] {
  return sent.filter((one): one is Sent<Extract<M, { type: T }>> => one.message?.type === type);
}
