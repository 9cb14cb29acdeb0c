import type { NodeId } from '../gossip/types.ts';
import { isPartition } from '../sim/changes.ts';
import type { LinkFault, Scenario } from '../sim/scenario.ts';
import { reputationOf, type Reputation } from './reading.ts';
import { BELIEF_CODES, type BeliefCounts } from './recording.ts';

interface Subject {
  /** Each node's belief about the subject. */
  readonly beliefs: Uint8Array;
  /** The live nodes with each belief. */
  suspect: number;
  dead: number;
}

/** Tracks what each node believes about each peer. */
export class Beliefs {
  readonly subjects = new Map<NodeId, Subject>();
  readonly followed = new Set<NodeId>();
  readonly faulty = new Set<NodeId>();
  readonly #isDown: (node: NodeId) => boolean;
  readonly #nodes: number;
  readonly #everFalselyDead = new Set<NodeId>();

  constructor({ nodes, faults }: Scenario, isDown: (node: NodeId) => boolean) {
    this.#isDown = isDown;
    this.#nodes = nodes;
    for (const fault of faults) {
      if (fault.type !== 'link') {
        this.followed.add(fault.node);
        continue;
      }
      for (const node of impairedBy(fault, nodes)) {
        this.faulty.add(node);
        // A scenario keeps its faulty node out of the summary by listing it under `to`, as the incidents do.
        if (fault.from !== 'all' && fault.from.includes(node)) this.followed.add(node);
      }
    }
  }

  believes(node: NodeId, peer: NodeId, belief: number): void {
    const subject = this.#subject(peer);
    const weight = this.#isDown(node) ? 0 : 1;
    tally(subject, node, -weight);
    subject.beliefs[node] = belief;
    tally(subject, node, weight);
    if (this.isFirstFalseDeath(peer, belief)) this.#everFalselyDead.add(peer);
  }

  isFirstFalseDeath(peer: NodeId, belief: number): boolean {
    return belief === BELIEF_CODES.dead && !this.#isDown(peer) && !this.#everFalselyDead.has(peer);
  }

  /** Call this after `node` has gone down or come back. Its beliefs count only while it is up. */
  toggledDown(node: NodeId): void {
    this.followed.add(node);
    this.#subject(node);
    for (const subject of this.subjects.values()) tally(subject, node, this.#isDown(node) ? -1 : 1);
  }

  reputationOf(node: NodeId): Reputation {
    return reputationOf(this.subjects.get(node), this.#nodes, this.#everFalselyDead.has(node));
  }

  close(): BeliefCounts {
    const faulty = [...this.faulty].filter((node) => !this.#isDown(node));
    const counts = { falsePositives: 0, falsePositivesAtFaulty: 0, falselyDead: 0 };
    for (const [peer, { beliefs, dead }] of this.subjects) {
      if (dead === 0 || this.#isDown(peer)) continue;
      counts.falselyDead++;
      counts.falsePositives += dead;
      counts.falsePositivesAtFaulty += faulty.filter((node) => beliefs[node] === BELIEF_CODES.dead).length;
    }
    const opinions = Array.from(this.subjects.values(), ({ suspect, dead }) => ({ suspect, dead }));
    return { ...counts, opinions, everFalselyDead: this.#everFalselyDead.size };
  }

  #subject(peer: NodeId): Subject {
    let subject = this.subjects.get(peer);
    if (subject === undefined) {
      subject = { beliefs: new Uint8Array(this.#nodes), suspect: 0, dead: 0 };
      this.subjects.set(peer, subject);
    }
    return subject;
  }
}

function tally(subject: Subject, node: NodeId, weight: number): void {
  if (subject.beliefs[node] === BELIEF_CODES.suspect) subject.suspect += weight;
  if (subject.beliefs[node] === BELIEF_CODES.dead) subject.dead += weight;
}

/** The nodes that a fault separates from all others. In a partition between groups, no node is at fault. */
function impairedBy(fault: LinkFault, nodes: number): readonly NodeId[] {
  const groups = [fault.from, fault.to].filter((group) => group !== 'all');
  if (isPartition(fault, nodes)) return groups.find((group) => group.length === 1) ?? [];
  return groups.length === 1 ? groups[0]! : [];
}
