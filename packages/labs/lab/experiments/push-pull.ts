import type { CreateNode, Effect, GossipNode, Message, NodeSetup } from '../../../../src/gossip/types.ts';
import { withHandle } from '../../../../src/host/node/with-handle.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { Simulation } from '../../../../src/sim/simulate.ts';
import { play, Unfit, type Block, type Experiment, type Run } from './experiment.ts';

/** The direction in which updates travel when a node contacts a peer. */
export type ExchangeStyle = 'push' | 'pull' | 'push-pull';

const STYLES: readonly ExchangeStyle[] = ['push', 'pull', 'push-pull'];
const NODES = 1000;
/** Push, the slowest style, needs about 18 rounds. */
const MAX_ROUNDS = 60;

/**
 * Adds pull to a step 02 node. The reply to a pull request is the message the node wanted to push at the start of
 * the round, so an update travels one hop per round in every style.
 */
function withPull(node: GossipNode, { id, members, random }: NodeSetup, style: ExchangeStyle): GossipNode {
  let reply: Message | undefined;

  function startRound(): Effect[] {
    const effects = node.handle({ type: 'round' });
    // Leave an invalid return value for the simulator to report.
    if (!Array.isArray(effects)) return effects;
    const push = effects.find((effect) => effect.type === 'send');
    reply = push?.message;
    const peer = push?.to ?? (id + 1 + random.int(members.length - 1)) % members.length;
    const request: Effect = { type: 'send', to: peer, message: { type: 'pull' } };
    return style === 'pull' ? [request] : [...effects, request];
  }

  const wrapped = withHandle(node, (event) => {
    if (event.type === 'round') return startRound();
    if (event.type !== 'message' || event.message.type !== 'pull') return node.handle(event);
    if (reply === undefined) return [];
    const updates = reply.updates?.map((update) => ({ ...update }));
    return [{ type: 'send', to: event.from, message: { ...reply, updates } }];
  });
  // A node that pulls is never idle: it has to ask even when it has nothing to send.
  return Object.defineProperty(wrapped, 'idle', { value: false });
}

function* spread(createNode: CreateNode, style: ExchangeStyle, seed: number): Run {
  const scenario = defineScenario({ nodes: NODES, rounds: MAX_ROUNDS, fanout: 1, seed });
  const { key } = scenario.writes[0]!;
  const create: CreateNode = style === 'push' ? createNode : (setup) => withPull(createNode(setup), setup, style);
  let halfway: number | undefined;
  for (const simulation of play(() => new Simulation<Message>(scenario, create), MAX_ROUNDS)) {
    yield simulation;
    const { nodes, round, sent } = simulation;
    const informed = nodes.filter((node) => node.read(key) !== undefined).length;
    if (informed < NODES / 2) continue;
    halfway ??= round;
    if (informed === NODES) return [halfway, round, sent / NODES];
  }
  throw new Unfit(`with ${style}, the update has not reached every node after ${MAX_ROUNDS} rounds`);
}

const COMPARISON: Block = {
  title: 'one update, fanout 1, no packet loss',
  rowsAre: '',
  rows: ['rounds to reach half', 'rounds to reach all', 'messages per node'],
  series: STYLES.map((style) => ({
    label: style,
    step: 2,
    run: (createNode, seed) => spread(createNode, style, seed),
  })),
};

export const PUSH_PULL: Experiment = {
  name: 'push-pull',
  title: 'Push, pull and push-pull compared',
  about: [
    'push: your step 02 node sends its updates to one random peer per round.',
    "pull: the lab makes each node ask one random peer for that peer's updates.",
    'push-pull: each node does both, with the same peer.',
  ],
  nodes: NODES,
  trials: 50,
  blocks: [COMPARISON],
  notes: [
    'Push has a long tail: the last nodes must wait until a peer picks them.',
    'With pull they ask, and by then almost every peer has the update.',
    'Messages include pull requests, which are sent even when nothing has changed.',
  ],
};
