/** Reads from a trace who is running, who lists whom, and what those lists cost. */
import type { NodeId } from '../../gossip/types.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import { foundersOf, type Scenario } from '../scenario.ts';
import { bytesOf } from '../uplinks.ts';

/**
 * - `absent`: it has not started yet, or no running node lists it anymore.
 * - `joining`: it is new, and a member does not list it yet. After that, it has `joined`.
 * - `shunned`: it is running, but a running node has declared it dead.
 * - `left`: it has just left, or a running node still takes it for alive. After that, it is `remembered`.
 * - `crashed`: it has crashed, and is not forgotten yet.
 */
export type Presence = 'absent' | 'member' | 'joining' | 'joined' | 'shunned' | 'left' | 'crashed' | 'remembered';

/** The cluster at the end of a round. */
export interface MemberCounts {
  readonly presence: readonly Presence[];
  /** The nodes that are gone, but that a running node still takes for alive. */
  readonly unnoticed: readonly NodeId[];
  readonly running: number;
  /** The members that the average running node lists, and those of them that are gone. */
  readonly listed: number;
  readonly listedGone: number;
  /** The pairs of running nodes in which the first does not know that the second is a live member. */
  readonly missing: number;
  /** What all nodes sent in this round: bytes, digests, and digests to nodes that are gone. */
  readonly bytes: number;
  readonly syncs: number;
  readonly wastedSyncs: number;
}

type Life = 'absent' | 'member' | 'joining' | 'joined' | 'left' | 'crashed';

const LISTED = 1;
const DEAD = 2;
/** In a small cluster, all know of a leave within its round, which is too brief to see. */
const RECENT_ROUNDS = 4;

export class Census {
  readonly #lives: Life[];
  /** For each node, what it holds about each peer. */
  readonly #views: Uint8Array[];
  readonly #goneSince = new Map<NodeId, number>();
  #round = 0;
  #traffic = { bytes: 0, syncs: 0, wastedSyncs: 0 };

  constructor(scenario: Scenario) {
    const founders = new Set(foundersOf(scenario));
    this.#lives = Array.from({ length: scenario.nodes }, (_, node) => (founders.has(node) ? 'member' : 'absent'));
    this.#views = this.#lives.map((_, node) =>
      Uint8Array.from(this.#lives, (_life, peer) => (founders.has(node) && founders.has(peer) ? LISTED : 0)),
    );
  }

  readonly listen = (event: TraceEvent): void => {
    switch (event.type) {
      case 'round':
        this.#round = event.round;
        break;
      case 'sent':
        this.#traffic.bytes += bytesOf(event.message);
        if (event.message.type !== 'digest') break;
        this.#traffic.syncs++;
        if (!this.#isRunning(event.to)) this.#traffic.wastedSyncs++;
        break;
      case 'lists':
        this.#mark(event.node, event.peer, LISTED, event.isListed);
        break;
      case 'believes':
        this.#mark(event.node, event.peer, DEAD, event.belief === 'dead');
        break;
      case 'joined':
      case 'restarted':
        this.#lives[event.node] = 'joining';
        break;
      case 'recovered':
        this.#lives[event.node] = 'member';
        break;
      case 'left':
      case 'crashed':
        this.#lives[event.node] = event.type;
        this.#goneSince.set(event.node, event.round);
    }
  };

  /** Ends a round. */
  close(): MemberCounts {
    const ids = [...this.#lives.keys()];
    const running = ids.filter((node) => this.#isRunning(node));
    const settled = running.filter((node) => this.#lives[node] !== 'joining');
    const counts = { listed: 0, listedGone: 0, missing: 0 };
    for (const peer of ids) {
      const isRunning = this.#isRunning(peer);
      for (const node of running) {
        const view = this.#views[node]![peer]!;
        counts.listed += view & LISTED;
        if (!isRunning) counts.listedGone += view & LISTED;
        else if (node !== peer && view !== LISTED) counts.missing++;
      }
      const isKnown = settled.length > 0 && settled.every((node) => this.#views[node]![peer] === LISTED);
      if (this.#lives[peer] === 'joining' && isKnown) this.#lives[peer] = 'joined';
    }
    // With no member left to join, the newcomers are the cluster as soon as they know each other.
    if (settled.length === 0 && counts.missing === 0) for (const node of running) this.#lives[node] = 'joined';
    const perNode = (count: number): number => count / Math.max(1, running.length);
    const traffic = this.#traffic;
    this.#traffic = { bytes: 0, syncs: 0, wastedSyncs: 0 };
    return {
      ...traffic,
      presence: ids.map((peer) => this.#presenceOf(peer, running)),
      unnoticed: ids.filter(
        (peer) => !this.#isRunning(peer) && running.some((node) => this.#views[node]![peer] === LISTED),
      ),
      running: running.length,
      listed: perNode(counts.listed),
      listedGone: perNode(counts.listedGone),
      missing: counts.missing,
    };
  }

  #presenceOf(peer: NodeId, running: readonly NodeId[]): Presence {
    const life = this.#lives[peer]!;
    const views = running.map((node) => this.#views[node]![peer]!);
    if (life === 'absent' || life === 'joining') return life;
    if (this.#isRunning(peer)) return views.some((view) => view >= DEAD) ? 'shunned' : life;
    const isRecent = this.#round - this.#goneSince.get(peer)! < RECENT_ROUNDS;
    if (isRecent || views.length === 0 || views.includes(LISTED)) return life;
    if (!views.includes(LISTED | DEAD)) return 'absent';
    return life === 'left' ? 'remembered' : life;
  }

  #isRunning(node: NodeId): boolean {
    const life = this.#lives[node];
    return life === 'member' || life === 'joining' || life === 'joined';
  }

  #mark(node: NodeId, peer: NodeId, bit: number, isSet: boolean): void {
    const view = this.#views[node]!;
    view[peer] = isSet ? view[peer]! | bit : view[peer]! & ~bit;
  }
}

/** How many rounds an average of the traffic covers. */
const WINDOW = 20;

/** The cost of membership over the last of `rounds`: bytes per node and round, and the percentage of wasted syncs. */
export function recentCost(rounds: readonly MemberCounts[]): { readonly bytes: number; readonly wasted: number } {
  const sum = (name: 'running' | 'bytes' | 'syncs' | 'wastedSyncs'): number =>
    rounds.slice(-WINDOW).reduce((total, counts) => total + counts[name], 0);
  return {
    bytes: Math.round(sum('bytes') / Math.max(1, sum('running'))),
    wasted: Math.round((100 * sum('wastedSyncs')) / Math.max(1, sum('syncs'))),
  };
}
