import type { Message, NodeId, Update } from '../gossip/types.ts';
import { incarnationOf, memberKey } from '../host/node/membership.ts';
import type { TraceEvent } from '../host/node/trace.ts';
import type { Scenario } from '../sim/scenario.ts';
import type { FalseDeath, Refutation } from './recording.ts';

/** How far the updates about one member have spread. */
interface Spread {
  /** The incarnation of the member's latest refutation. */
  refuted: number;
  /** By node: the update that it stored last, and the highest incarnation that was delivered to it. */
  readonly stored: Map<NodeId, Update>;
  readonly delivered: Map<NodeId, number>;
  readonly hot: Set<NodeId>;
}

/** Follows each refutation through the cluster, to tell why it did not prevent a false death. */
export class Refutations {
  readonly all: Refutation[] = [];
  /** By key, from the member's first refutation on. */
  readonly #spreads = new Map<string, Spread>();
  readonly #isDown: (node: NodeId) => boolean;
  readonly #scenario: Scenario;
  /** When each node's latest suspicion of each peer may expire. */
  readonly #deadlines = new Map<number, number>();

  constructor(scenario: Scenario, isDown: (node: NodeId) => boolean) {
    this.#scenario = scenario;
    this.#isDown = isDown;
  }

  delivered(node: NodeId, { updates = [] }: Message): void {
    if (this.#spreads.size === 0) return;
    for (const { key, version } of updates) {
      const delivered = this.#spreads.get(key)?.delivered;
      delivered?.set(node, Math.max(delivered.get(node) ?? 0, incarnationOf(version)));
    }
  }

  suspected(at: number, node: NodeId, peer: NodeId): void {
    this.#deadlines.set(node * this.#scenario.nodes + peer, at + this.#scenario.suspicionTimeout);
  }

  /** `message` is the one that the node is handling. */
  learned({ round, at, node, update }: Extract<TraceEvent, { type: 'learned' }>, message: Message | undefined): void {
    const { key, writer, value, version } = update;
    const incarnation = incarnationOf(version);
    if (value === 'suspect') this.suspected(at, node, writer);
    if (writer === node && value === 'alive' && key === memberKey(node) && incarnation > 0) {
      const heard = message?.updates?.find((each) => each.key === key)?.value;
      const accusation = heard === 'suspect' || heard === 'dead' ? heard : undefined;
      this.all.push({ round, node, incarnation, accusation });
      const known = this.#spreads.get(key) ?? { stored: new Map(), delivered: new Map(), hot: new Set() };
      this.#spreads.set(key, { ...known, refuted: incarnation });
    }
    const spread = this.#spreads.get(key);
    spread?.stored.set(node, update);
    spread?.hot.add(node);
  }

  cooled(node: NodeId, key: string): void {
    this.#spreads.get(key)?.hot.delete(node);
  }

  restarted(node: NodeId): void {
    for (const { stored, delivered } of this.#spreads.values()) {
      stored.delete(node);
      delivered.delete(node);
    }
  }

  /** Call this as `node` declares `peer` dead. `wasSuspect` is whether it suspected the peer until then. */
  explain(at: number, node: NodeId, peer: NodeId, wasSuspect: boolean): Pick<FalseDeath, 'cause' | 'informed'> {
    if (wasSuspect && at < this.#deadlines.get(node * this.#scenario.nodes + peer)!) return { cause: 'early' };
    const spread = this.#spreads.get(memberKey(peer));
    if (spread === undefined) return wasSuspect ? { cause: 'unrefuted' } : {};
    const { refuted, stored, delivered, hot } = spread;
    if (!wasSuspect) return stored.get(node)?.value === 'alive' ? { cause: 'ignored' } : {};
    const incarnationAt = (id: NodeId): number => incarnationOf(stored.get(id)?.version ?? 1);
    const suspected = incarnationAt(node);
    if (refuted <= suspected) return { cause: 'unrefuted' };
    if ((delivered.get(node) ?? 0) > suspected) return { cause: 'ignored' };
    const informed = [...stored.keys()].filter((id) => incarnationAt(id) > suspected && !this.#isDown(id));
    return { cause: informed.some((id) => hot.has(id)) ? 'spreading' : 'cooled', informed: informed.length };
  }
}
