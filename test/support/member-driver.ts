/** Runs step 08's members on a simulated clock, for the examples in its specification. */
import type { Effect, GossipEvent, NodeId, StoringNode, Update, World } from '../../src/gossip/types.ts';
import type { RepairMessage } from '../../steps/07-anti-entropy/anti-entropy.ts';
import type * as Step from '../../steps/08-cluster/cluster.ts';
import { playedNode, type Part } from './played-node.ts';
import { createSetup } from './simulation/single-node.ts';
import { SmallNetwork } from './small-world.ts';
import { messageText, updatesText, writeText } from '../../src/host/node/notation.ts';
import { SENT } from './one-node.ts';
import { literal, observe, Transcript } from './transcript.ts';

type Event = GossipEvent<RepairMessage>;

interface MemberOptions extends Pick<Part, 'known' | 'beliefs'> {
  /** The effects that the node returns for its first event of each type. */
  readonly replies?: Partial<Record<Event['type'], readonly Effect<RepairMessage>[]>>;
}

interface Datagram {
  readonly to: NodeId | string;
  readonly message: RepairMessage;
}

/** Each action returns the datagrams that the member sent during it, decoded. */
export interface DrivenMember {
  join(seeds: readonly string[]): Datagram[];
  leave(): Datagram[];
  wait(milliseconds: number): Datagram[];
  receive(from: NodeId, message: RepairMessage): Datagram[];
  /** Lets time pass, and counts the calls of `world.after`. */
  timersSetIn(milliseconds: number): number;
  /** A client's write to the node. */
  write(update: Update): void;
  /** The updates that the node has been given to write. */
  readonly written: readonly Update[];
  /** The events of one type that the node has handled, each with its time in milliseconds. */
  events(type: Event['type']): { readonly at: number; readonly event: Event }[];
}

/** Runs a member around a fake node 3, which records its events and returns only what `replies` says. */
export function driveMember(run: typeof Step.run, { replies = {}, ...part }: MemberOptions = {}): DrivenMember {
  const network = new SmallNetwork();
  const place = network.open(3);
  const events: { at: number; event: Event }[] = [];
  const eventsOf: DrivenMember['events'] = (type) => events.filter(({ event }) => event.type === type);
  const seen = new Set<string>();
  function answer(event: Event): Effect<RepairMessage>[] {
    events.push({ at: Math.round(network.now()), event });
    const isFirst = !seen.has(event.type);
    seen.add(event.type);
    return isFirst ? [...(replies[event.type] ?? [])] : [];
  }
  const { node, written } = playedNode({ id: 3, answer, ...part });
  const transcript = new Transcript(() => setupText({ replies, ...part }));
  const member = transcript.record(undefined, () => run(node, place.world));

  function sentBy(event: string, action: () => void): Datagram[] {
    const before = place.sent.length;
    transcript.record(() => event, action);
    const sent = place.sent.slice(before).map(({ to, bytes }) => ({ to: to as NodeId, message: parse(bytes) }));
    return observe(sent, SENT);
  }

  return {
    join: (seeds) => sentBy(`join(${literal(seeds)})`, () => member.join(seeds)),
    leave: () => sentBy('leave()', () => member.leave()),
    wait: (milliseconds) => sentBy(`${milliseconds} ms passed`, () => network.pass(milliseconds)),
    receive: (from, message) =>
      sentBy(`node ${from} sent ${messageText(message)}`, () =>
        place.hear(from, new TextEncoder().encode(JSON.stringify(message))),
      ),
    timersSetIn(milliseconds) {
      const before = place.asked();
      sentBy(`${milliseconds} ms passed`, () => network.pass(milliseconds));
      return observe(place.asked() - before, { did: (count) => `called world.after ${count} more times` });
    },
    write: (update) =>
      transcript.record(
        () => writeText(update),
        () => node.write(update),
      ),
    get written() {
      return observe(written, { did: () => `wrote ${updatesText(written)} to its node`, expected: updatesText });
    },
    events: (type) => observe(eventsOf(type), { did: (handled) => `gave its node ${eventsText(type, handled)}` }),
  };
}

const MAX_EVENTS_SHOWN = 4;

function eventsText(type: string, events: ReturnType<DrivenMember['events']>): string {
  if (events.length === 0) return `no ${type} event`;
  const texts = events
    .slice(0, MAX_EVENTS_SHOWN)
    .map(({ at, event }) => `${type === 'round' ? '' : `${literal(event)} `}at ${at} ms`);
  const count = `${events.length} ${type} ${events.length === 1 ? 'event' : 'events'}`;
  return `${count}: ${texts.join(', ')}${events.length > MAX_EVENTS_SHOWN ? ' …' : ''}`;
}

function setupText({ replies = {}, known = [], beliefs = new Map() }: MemberOptions): string {
  const effectText = (effect: Effect): string =>
    effect.type === 'send'
      ? `${messageText(effect.message)} to node ${effect.to}`
      : `the timer '${effect.id}' of ${effect.after} ms`;
  const [own, peers] = [known.filter(({ writer }) => writer === 3), known.filter(({ writer }) => writer !== 3)];
  const facts = [
    ...own.map((update) => `holds ${updatesText([update])}`),
    ...(peers.length > 0 ? [`knows nodes ${literal(peers.map(({ writer }) => writer))}`] : []),
    ...Array.from(beliefs, ([peer, belief]) => `considers node ${peer} ${belief}`),
    ...Object.entries(replies).map(
      ([type, effects]) => `answers its first ${type} with ${effects.map(effectText).join(' and ')}`,
    ),
  ];
  return `your node 3 ${facts.join(', and ') || 'started'}`;
}

/** Bytes that are not JSON count as an undefined message. */
function parse(bytes: Uint8Array): RepairMessage {
  try {
    return JSON.parse(new TextDecoder().decode(bytes)) as RepairMessage;
  } catch {
    return undefined as never;
  }
}

/** A member with a real node, as if in a process of its own. */
export interface Process {
  readonly node: StoringNode<RepairMessage>;
  write(update: Update): void;
  read(key: string): string | undefined;
  belief(peer: NodeId): 'unknown' | 'alive' | 'suspect' | 'dead';
  leave(): void;
  kill(): void;
}

export interface Network {
  /** Starts node `id` at the address `host-ID`, and joins through `seeds`. */
  start(id: NodeId, seeds: readonly string[]): Process;
  wait(milliseconds: number): void;
}

/** A network on which each datagram takes 20 ms. */
export function createNetwork(step: Pick<typeof Step, 'createNode' | 'run'>, { loss = 0 } = {}): Network {
  const network = new SmallNetwork();
  network.loss = loss;
  const transcript = new Transcript(() => `a network with ${100 * loss}% loss`);
  const nodeIn = (id: NodeId, { random }: World): StoringNode<RepairMessage> =>
    step.createNode(createSetup({ id, members: [id], random, fanout: 2, k: 3 }));
  return {
    start(id, seeds) {
      const place = network.open(id);
      const node = nodeIn(id, place.world);
      const member = transcript.record(undefined, () => step.run(node, place.world));
      transcript.record(
        () => `node ${id} joined through ${literal(seeds)}`,
        () => member.join(seeds),
      );
      return {
        node,
        write: (update) =>
          transcript.record(
            () => `node ${id} wrote ${updatesText([update])}`,
            () => node.write(update),
          ),
        read: (key) => observe(node.read(key)?.value, { did: (value) => `left node ${id} holding ${literal(value)}` }),
        belief(peer) {
          const belief = node.read(`member/${peer}`) ? (node.beliefs?.get(peer) ?? 'alive') : 'unknown';
          return observe(belief, { did: () => `left node ${id} considering node ${peer} ${belief}`, expected: String });
        },
        leave: () =>
          transcript.record(
            () => `node ${id} left`,
            () => member.leave(),
          ),
        kill: () =>
          transcript.record(
            () => `node ${id} was killed`,
            () => place.kill(),
          ),
      };
    },
    wait: (milliseconds) =>
      transcript.record(
        () => `${milliseconds} ms passed`,
        () => network.pass(milliseconds),
      ),
  };
}
