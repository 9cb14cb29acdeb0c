/**
 * Records step 08's walkthrough. The simulator would bypass that step's runtime, so its members run on a scripted
 * `World` instead. The last node joins through `seeds`, of which the first is down. The others are a cluster already.
 */
import type { CreateNode, Message, NodeId, StoringNode, World } from '../../../src/gossip/types.ts';
import { memberOfKey } from '../../../src/host/node/membership.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import type { Card } from '../../../src/recording/cards/card.ts';
import { nodeKnobs } from '../../../src/sim/knobs.ts';
import { readSettings, scenarioOf, type Attributes } from '../run/settings.ts';
import type { Entry } from './record.ts';

export interface Runtime {
  readonly createNode: CreateNode;
  run(node: StoringNode, world: World): { join(seeds: readonly string[]): void; leave(): void };
}

const ROUND_MS = 1_000;
const LATENCY_MS = 10;
/** The existing members have this long to find each other before round 1. */
const WARM_UP_MS = 10 * ROUND_MS;
const GARBAGE = new TextEncoder().encode('{"type":"pu');

/** The attributes `join`, `garbage` and `leave` give the round in which each happens to the last node. */
export function recordMembers(attributes: Attributes, runtime: Runtime): Entry[] {
  const scenario = scenarioOf(readSettings(attributes));
  const seeds = attributes.getAttribute('seeds')!.split(' ');
  const newcomer = scenario.nodes - 1;
  const down = new Set([Number(seeds[0])]);
  const listeners = new Map<NodeId, Parameters<World['listen']>[0]>();
  const entries: Entry[] = [];
  let queue: { readonly at: number; readonly run: () => void }[] = [];
  let now = -WARM_UP_MS;
  let handling: Entry | undefined;

  const time = (): { round: number; at: number } => ({ round: Math.floor(now / ROUND_MS) + 1, at: now });

  function schedule(at: number, run: () => void): () => void {
    const task = { at, run };
    queue = [...queue, task].sort((a, b) => a.at - b.at);
    return () => {
      queue = queue.filter((each) => each !== task);
    };
  }
  function record(event: Entry['event'], action?: () => void, cause?: Entry): void {
    handling = { event, cause, role: undefined, cards: [], sent: [], timers: [] };
    action?.();
    handling.cards = nodes.map((node) => cardOf(node, down.has(node.id)));
    if (now >= 0) entries.push(handling);
  }
  function send(from: NodeId, to: NodeId, bytes: Uint8Array, cause?: Entry): void {
    // The label has only the type, because the cards show what a message changes.
    const { type } = bytes === GARBAGE ? { type: 'garbage' } : (JSON.parse(new TextDecoder().decode(bytes)) as Message);
    schedule(now + LATENCY_MS, () => {
      const flight = { ...time(), from, to, message: { type } };
      if (down.has(to)) record({ ...flight, type: 'lost', reason: 'crash' }, undefined, cause);
      else record({ ...flight, type: 'delivered', news: 0 }, () => listeners.get(to)?.(from, bytes), cause);
    });
  }
  function inRound(attribute: string, run: () => void): void {
    const round = Number(attributes.getAttribute(attribute));
    if (round > 0) schedule((round - 1) * ROUND_MS + 1, run);
  }

  const nodes = Array.from({ length: scenario.nodes }, (_, id) => {
    const random = new SeededRandom(scenario.seed, id);
    return runtime.createNode({ ...nodeKnobs(scenario), id, members: [id], random }) as StoringNode;
  });
  const members = nodes.map((node) =>
    runtime.run(node, {
      random: new SeededRandom(scenario.seed, scenario.nodes + node.id),
      send: (to, bytes) => send(node.id, Number(to), bytes, handling),
      listen: (listener) => void listeners.set(node.id, listener),
      after: (delay, run) => schedule(now + delay, () => record({ ...time(), type: 'turn', node: node.id }, run)),
    }),
  );
  for (const [id, member] of members.slice(0, -1).entries()) {
    if (!down.has(id)) member.join(seeds.slice(1).filter((seed) => Number(seed) !== id));
  }
  for (let round = 0; round <= scenario.rounds; round++)
    schedule(round * ROUND_MS, () => record({ ...time(), type: 'round' }));
  inRound('join', () => record({ ...time(), type: 'join', node: newcomer }, () => members[newcomer]!.join(seeds)));
  inRound('garbage', () => send(newcomer - 1, newcomer, GARBAGE));
  inRound('leave', () => {
    down.add(newcomer);
    record({ ...time(), type: 'leave', node: newcomer }, () => members[newcomer]!.leave());
  });
  while (queue[0] !== undefined && queue[0].at <= scenario.rounds * ROUND_MS) {
    now = queue[0].at;
    queue.shift()!.run();
  }
  return entries;
}

function cardOf(node: StoringNode, isDown: boolean): Card {
  if (isDown) return { node: node.id, entries: [], isDown };
  const known = node.readAll().flatMap(({ key }) => memberOfKey(key) ?? []);
  const peers = known.filter((id) => id !== node.id && node.beliefs?.get(id) !== 'dead').sort((a, b) => a - b);
  return {
    node: node.id,
    entries: [{ name: 'peers', text: peers.length === 0 ? 'no peers' : `peers: ${peers.join(', ')}` }],
  };
}
