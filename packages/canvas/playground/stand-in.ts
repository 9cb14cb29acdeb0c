/**
 * The protocol that the playground runs where the solutions are withheld. It solves no step: it picks peers with
 * replacement, spreads a rumor for a fixed time, breaks ties by the value, and detects failures with heartbeats.
 */
import type {
  Belief,
  CreateNode,
  Effect,
  GossipEvent,
  GossipNode,
  Message,
  NodeId,
  NodeSetup,
  Update,
} from '../../../src/gossip/types.ts';
import type { Feature } from '../../../src/recording/recording.ts';

const HOT_ROUNDS = 4;
/** A heartbeat takes about five rounds to reach every node, and a lossy network should cause false positives. */
const SILENT_ROUNDS = 13;

interface Heartbeats extends Message {
  /** For each member, the latest round in which it is known to have been up. */
  readonly heartbeats?: readonly number[];
}

export function standInFor(features: readonly Feature[]): CreateNode {
  return (setup) => createStandIn(setup, features);
}

/** Step 01 only picks peers, so the stand-in pushes to the ones that it has picked. */
export function pushingTo(createPicker: CreateNode): CreateNode {
  return (setup) => createStandIn(setup, [], createPicker(setup));
}

function createStandIn(setup: NodeSetup, features: readonly Feature[], picker?: GossipNode): GossipNode<Heartbeats> {
  const { id, members, random, fanout, repairEvery } = setup;
  const heartbeats = members.map(() => 0);
  const beliefs = new Map<NodeId, Belief>();
  let rumor: Update | undefined;
  let roundsLeft = 0;
  let round = 0;

  function hear(update: Update): void {
    const order = update.version - (rumor?.version ?? 0) || update.value.localeCompare(rumor!.value, 'en');
    if (order <= 0) return;
    rumor = update;
    roundsLeft = features.includes('decay') ? HOT_ROUNDS : Infinity;
  }

  function toAnyPeer(message: Heartbeats): Effect<Heartbeats> {
    return { type: 'send', to: (id + 1 + random.int(members.length - 1)) % members.length, message };
  }

  function checkHeartbeats(): Effect<Heartbeats>[] {
    heartbeats[id] = round;
    beliefs.clear();
    for (const peer of members) if (round - heartbeats[peer]! > SILENT_ROUNDS) beliefs.set(peer, 'dead');
    return [1, 2].map(() => toAnyPeer({ type: 'ping', heartbeats: [...heartbeats] }));
  }

  function startRound(event: GossipEvent): Effect<Heartbeats>[] {
    // A node that was down catches up with the others' clock.
    round = Math.max(round, ...heartbeats) + 1;
    const effects = features.includes('probes') ? checkHeartbeats() : [];
    const updates = rumor === undefined ? [] : [rumor];
    if (features.includes('sync') && round % repairEvery === 0) effects.push(toAnyPeer({ type: 'digest', updates }));
    const picked = picker?.handle(event);
    if (roundsLeft === 0) return effects;
    roundsLeft--;
    const message = { type: 'push', updates };
    const pushes =
      picked?.map((call) => ({ ...call, message })) ?? Array.from({ length: fanout }, () => toAnyPeer(message));
    return [...effects, ...pushes];
  }

  return {
    id,
    beliefs,
    write: hear,
    read: () => rumor,
    isHot: () => roundsLeft > 0,
    handle(event) {
      if (event.type !== 'message') return startRound(event);
      const { type, updates = [], heartbeats: heard = [] } = event.message;
      for (const [peer, latest] of heard.entries()) heartbeats[peer] = Math.max(heartbeats[peer]!, latest);
      updates.forEach(hear);
      if (type !== 'digest' || rumor === undefined || rumor === updates[0]) return [];
      return [{ type: 'send', to: event.from, message: { type: 'delta', updates: [rumor] } }];
    },
  };
}
