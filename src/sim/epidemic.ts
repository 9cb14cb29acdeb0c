import type { CreateNode, Effect, GossipNode, Message, NodeId } from '../gossip/types.ts';
import { withHandle } from '../host/node/with-handle.ts';
import type { Scenario } from './scenario.ts';
import { Simulation } from './simulate.ts';

/** The metrics for one rumor, as in the tables of Demers et al. (1987). */
export interface Outcome {
  /** The share of nodes that never heard it: s. */
  readonly residue: number;
  /** Pushes per node: m. As in the paper, replies are not counted. */
  readonly traffic: number;
  /** The round in which the last node heard it: t_last. */
  readonly lastHeard: number;
  /** The node that heard it last. */
  readonly lastNode: NodeId;
  /** How many rounds were played. */
  readonly rounds: number;
}

/**
 * Simulates one rumor that starts at node 0. Keeps only the metrics, because a trace would have tens of thousands of
 * entries and a comparison with the paper needs many runs.
 */
export class Epidemic<M extends Message> {
  readonly simulation: Simulation<M>;
  #pushes = 0;
  #heard = 1;
  #lastHeard = 0;
  #lastNode: NodeId = 0;
  #spreader: NodeId = 0;

  constructor(scenario: Scenario, createNode: CreateNode<M>) {
    this.simulation = new Simulation<M>(scenario, (setup) => this.#instrument(createNode(setup), setup.id));
  }

  /** Whether the rumor has cooled on every node. */
  get isOver(): boolean {
    const { nodes, round } = this.simulation;
    if (round === 0) return false;
    // Start with the last known spreader. It is probably still active, which avoids a full scan.
    for (let checked = 0; checked < nodes.length; checked++) {
      if (nodes[this.#spreader]!.isHot('rumor')) return false;
      this.#spreader = (this.#spreader + 1) % nodes.length;
    }
    return true;
  }

  get outcome(): Outcome {
    const { nodes, round } = this.simulation;
    return {
      residue: (nodes.length - this.#heard) / nodes.length,
      traffic: this.#pushes / nodes.length,
      lastHeard: this.#lastHeard,
      lastNode: this.#lastNode,
      rounds: round,
    };
  }

  #instrument(node: GossipNode<M>, id: NodeId): GossipNode<M> {
    let knows = id === 0;
    return withHandle(node, (event) => {
      const effects = node.handle(event);
      if (!Array.isArray(effects)) return effects;
      this.#pushes += countPushes(effects);
      if (knows || node.read('rumor') === undefined) return effects;
      knows = true;
      this.#heard++;
      this.#lastHeard = this.simulation.round;
      this.#lastNode = id;
      return effects;
    });
  }
}

function countPushes(effects: readonly Effect[]): number {
  let pushes = 0;
  for (const effect of effects) {
    if (effect?.type === 'send' && effect.message?.type === 'push') pushes++;
  }
  return pushes;
}
