import type * as Standalone from '../../../../solutions/rumor-mongering.ts';
import type { Belief, CreateNode, Effect, Message, NodeId, Update } from '../../../../src/gossip/types.ts';
import { ROUND } from '../../../../src/host/node/round.ts';

export type StandaloneModule = Pick<typeof Standalone, 'createNode'>;

/** Declared here because the file's driver needs Node's types, which the deck lacks. A test compares the two. */
export interface ReliableModule {
  readonly createNode: (
    id: NodeId,
    peers: readonly NodeId[],
    send: (to: NodeId, message: Message) => void,
    settings: { fanout: number; k: number; suspectRounds: number; randomInt: (below: number) => number },
  ) => ReliableNode;
}

interface ReliableNode extends Pick<Standalone.Node, 'store' | 'hot' | 'merge'> {
  stateOf(member: NodeId): Belief | 'alive';
  receive(from: NodeId, message: Message): void;
  detect(): void;
  push(): void;
  sync(): void;
}

type Push = { readonly type: 'push'; readonly updates: readonly Update[] };
type Feedback = { readonly type: 'feedback'; readonly about: Update; readonly news: boolean };

/**
 * Runs the standalone file's node in the simulator, where each push and reply is a message that can be lost. It never
 * reports that it is idle, so a run goes on after the rumor has cooled, and the speaker can still change it.
 */
export function simulatedNode({ createNode }: StandaloneModule): CreateNode {
  return ({ id, members, fanout, k, random }) => {
    const peers = members.filter((member) => member !== id);
    const node = createNode(peers, { fanout, k, randomInt: (below) => random.int(below) });

    function receive(from: number, message: Push | Feedback): Effect[] {
      if (message.type === 'push') {
        return message.updates.map((update) =>
          send(from, { type: 'feedback', about: update, news: node.merge(update) }),
        );
      }
      // The node identifies a rumor by the object that it stored, and a message may carry a copy.
      const stored = node.store.get(message.about.key);
      if (stored?.version === message.about.version && stored.writer === message.about.writer) {
        node.decay(stored, message.news);
      }
      return [];
    }

    return {
      id,
      handle(event) {
        if (event.type === 'message') return receive(event.from, event.message as Push | Feedback);
        const effects: Effect[] = [];
        node.push((peer, update) => effects.push(send(peer, { type: 'push', updates: [update] })));
        return effects;
      },
      write: (update) => void node.merge(update),
      read: (key) => node.store.get(key),
      isHot: (key) => [...node.hot.keys()].some((update) => update.key === key),
    };
  };
}

function send(to: number, message: Push | Feedback): Effect<Message> {
  return { type: 'send', to, message };
}

/** Runs reliable-gossip.ts in the simulator, with only the named additions: `sync`, `probes` or both. */
export function simulatedReliableNode({ createNode }: ReliableModule, additions: readonly string[]): CreateNode {
  if (additions.some((name) => name !== 'sync' && name !== 'probes')) {
    throw new Error(`<gossip-sim additions="${additions.join(' ')}">: expected sync, probes or both`);
  }
  return ({ id, members, fanout, k, random, repairEvery, suspicionTimeout }) => {
    const peers = members.filter((member) => member !== id);
    const outbox: Effect[] = [];
    const suspectRounds = Math.ceil(suspicionTimeout / ROUND);
    const node = createNode(id, peers, enqueue, { fanout, k, suspectRounds, randomInt: (below) => random.int(below) });
    let round = 0;

    function enqueue(to: NodeId, message: Message & { update?: Update }): void {
      // The trace looks for a message's payload in `updates`.
      const traced = message.type === 'push' ? { ...message, updates: [message.update!] } : message;
      outbox.push({ type: 'send', to, message: traced });
    }

    function playRound(): void {
      round++;
      if (additions.includes('probes')) node.detect();
      node.push();
      // Real nodes start at different times, so they do not all sync in the same round.
      if (additions.includes('sync') && (round + id) % repairEvery === 0) node.sync();
    }

    return {
      id,
      handle(event) {
        if (event.type === 'message') node.receive(event.from, event.message);
        else playRound();
        return outbox.splice(0);
      },
      write: (update) => void node.merge(update),
      read: (key) => node.store.get(key),
      isHot: (key) => [...node.hot.keys()].some((update) => update.key === key),
      get beliefs() {
        const beliefs = new Map<NodeId, Belief>();
        for (const peer of peers) {
          const state = node.stateOf(peer);
          if (state !== 'alive') beliefs.set(peer, state);
        }
        return beliefs;
      },
    };
  };
}
