import type { NodeId } from '../gossip/types.ts';
import { ROUND } from '../host/node/round.ts';
import type { LinkFault } from './scenario.ts';

type Group = ReadonlySet<NodeId> | 'all';

interface Link {
  readonly order: number;
  readonly from: Group;
  readonly to: Group;
  readonly oneWay: boolean;
  readonly value: number;
  readonly start: number;
  readonly end: number;
}

/** A link with at most this many nodes on one side is indexed by each of them. */
const MAX_INDEXED_NODES = 64;

/** An index of the link faults that set loss, or latency. A scenario may have one for every pair of nodes. */
export class Links {
  readonly #wide: Link[] = [];
  readonly #byNode = new Map<NodeId, Link[]>();
  #current: { readonly round: number; readonly wide: readonly Link[] } | undefined;

  constructor(faults: readonly LinkFault[], setting: 'loss' | 'latency') {
    for (const [order, fault] of faults.entries()) {
      const value = fault[setting];
      if (value !== undefined) this.#add(linkOf(fault, order, value));
    }
  }

  /** The loss or latency for a message sent at `now`. If several faults apply, the last one listed wins. */
  valueFor(from: NodeId, to: NodeId, now: number): number | undefined {
    const wide = this.#wide.length === 0 ? undefined : lastOf(this.#wideAt(now), from, to, now);
    if (this.#byNode.size === 0) return wide?.value;
    const ofSender = lastOf(this.#byNode.get(from) ?? [], from, to, now, wide);
    return lastOf(this.#byNode.get(to) ?? [], from, to, now, ofSender)?.value;
  }

  /** Faults start and end on round boundaries, so the active ones are cached per round. */
  #wideAt(now: number): readonly Link[] {
    const round = Math.floor(now / ROUND);
    if (this.#current?.round !== round) {
      this.#current = { round, wide: this.#wide.filter(({ start, end }) => now >= start && now < end) };
    }
    return this.#current.wide;
  }

  #add(link: Link): void {
    const side = [link.from, link.to].find((group) => group !== 'all' && group.size <= MAX_INDEXED_NODES);
    if (side === undefined || side === 'all') return void this.#wide.push(link);
    for (const node of side) {
      if (!this.#byNode.has(node)) this.#byNode.set(node, []);
      this.#byNode.get(node)!.push(link);
    }
  }
}

function linkOf(fault: LinkFault, order: number, value: number): Link {
  return {
    order,
    from: fault.from === 'all' ? 'all' : new Set(fault.from),
    to: fault.to === 'all' ? 'all' : new Set(fault.to),
    oneWay: fault.oneWay ?? false,
    value,
    start: fault.at * ROUND,
    end: (fault.until ?? Infinity) * ROUND,
  };
}

/** The last of `links` that applies, unless `best` comes later in the scenario. */
function lastOf(links: readonly Link[], from: NodeId, to: NodeId, now: number, best?: Link): Link | undefined {
  for (let i = links.length - 1; i >= 0 && links[i]!.order > (best?.order ?? -1); i--) {
    const link = links[i]!;
    if (now >= link.start && now < link.end && joins(link, from, to)) return link;
  }
  return best;
}

function joins(link: Link, from: NodeId, to: NodeId): boolean {
  if (has(link.from, from) && has(link.to, to)) return true;
  return !link.oneWay && has(link.from, to) && has(link.to, from);
}

function has(group: Group, node: NodeId): boolean {
  return group === 'all' || group.has(node);
}
