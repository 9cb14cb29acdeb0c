import type { CreateNode, Effect, GossipNode, Message, NodeId, NodeSetup } from '../../../../src/gossip/types.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { Simulation } from '../../../../src/sim/simulate.ts';
import { falseAccusations } from '../../../../src/sim/theory.ts';
import { play, Unfit, type Block, type Experiment, type Run } from './experiment.ts';

const NODES = 40;
/** A probe is judged when the next round begins: in so many rounds, 30 of each node are. */
const ROUNDS = 31;
const PROBES = NODES * (ROUNDS - 1);
const LOSSES = [0.05, 0.1, 0.2];

/** Step 05 is handed what to do about a silent peer, and does not bury it then. */
type CreateDetector = (setup: NodeSetup, onSilence: (peer: NodeId) => Effect<Message>[]) => GossipNode<Message>;

/** Nobody is down, so every silence is a false accusation. It has no consequences: all probes are alike. */
function* countSilences(createNode: CreateDetector, proxies: number, seed: number): Run {
  const shares: number[] = [];
  for (const loss of LOSSES) {
    const scenario = defineScenario({ nodes: NODES, rounds: ROUNDS, writes: [], loss, proxies, seed });
    let silences = 0;
    const onSilence = (): Effect<Message>[] => {
      silences++;
      return [];
    };
    const { nodes } = yield* play(() => new Simulation<Message>(scenario, (setup) => createNode(setup, onSilence)), ROUNDS);
    if (nodes.some((node) => (node.beliefs?.size ?? 0) > 0)) {
      const advice = 'if your file is from an earlier version of the workshop, `node rumor update` brings it up to date';
      throw new Unfit(`the node ignores \`onSilence\` and declares unresponsive peers dead: ${advice}`);
    }
    shares.push(silences / PROBES);
  }
  return shares;
}

function withHelpers(proxies: number): Block {
  return {
    title: `with ${proxies} ${proxies === 1 ? 'proxy' : 'proxies'}: false positives per probe`,
    rowsAre: 'loss',
    rows: LOSSES.map((loss) => `${loss * 100} %`),
    theory: { label: 'formula', values: LOSSES.map((loss) => falseAccusations(loss, proxies)) },
    series: [{ label: '05', step: 5, run: (createNode: CreateNode, seed) => countSilences(createNode as CreateDetector, proxies, seed) }],
  };
}

export const ACCUSATIONS: Experiment = {
  name: 'accusations',
  title: 'False positives caused by packet loss',
  about: [
    `Your step 05 on ${NODES} healthy nodes: ${PROBES.toLocaleString('en')} probes per run and row.`,
    'formula: (1 − (1−p)²) · (1 − (1−p)⁴)^proxies at loss rate p. A probe fails if',
    'the ping or ack is lost, and so is one of the four messages via each proxy.',
  ],
  nodes: NODES,
  trials: 50,
  blocks: [withHelpers(0), withHelpers(1), withHelpers(3)],
  notes: [`Multiply by ${PROBES.toLocaleString('en')} for the false positives among ${NODES} nodes in 30 rounds.`],
};
