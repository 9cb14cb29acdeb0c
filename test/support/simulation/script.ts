import type { NodeId } from '../../../src/gossip/types.ts';
import type { LinkFault, NodeFailure, Scenario, Write } from '../../../src/sim/scenario.ts';

type Events = Pick<Scenario, 'writes' | 'faults'>;
export type LinkChange = Omit<LinkFault, 'type' | 'at' | 'until'>;

/** Turns a test's calls into a scenario: one round at a time for the simulator, and as a whole for a replay. */
export class Script {
  #nextRound = 1;
  readonly #pendingWrites: Write[] = [];
  readonly #pendingFailures: NodeFailure[] = [];
  readonly #writes: Write[] = [];
  readonly #failures: NodeFailure[] = [];
  /** Every link fault in the order of the calls, with the round in which it ended. */
  readonly #links = new Map<LinkFault, number | undefined>();
  readonly #activeLinks = new Map<string, LinkFault>();
  readonly #versions = new Map<string, number>();

  pendingWritesAt(node: NodeId): Write[] {
    return this.#pendingWrites.filter((write) => write.node === node);
  }

  /** By default, a write supersedes those of earlier rounds, and ties with other nodes' writes in the same round. */
  write(node: NodeId, key: string, value: string, version: number | undefined): void {
    const own = this.pendingWritesAt(node).findLast((write) => write.key === key);
    const latest = Math.max(this.#versions.get(key) ?? 0, own?.version ?? 0);
    this.#pendingWrites.push({ round: this.#nextRound, node, key, value, version: version ?? latest + 1 });
  }

  changeNode(type: NodeFailure['type'], node: NodeId): void {
    this.#pendingFailures.push({ type, node, at: this.#nextRound });
  }

  /** Replaces an earlier fault with the same `cause` on the same links. */
  changeLinks(cause: string, change: LinkChange): void {
    const id = JSON.stringify([cause, change.from, change.to, change.oneWay]);
    const fault: LinkFault = { type: 'link', ...change, at: this.#nextRound };
    this.#endLink(id);
    this.#activeLinks.set(id, fault);
    this.#links.set(fault, undefined);
  }

  heal(): void {
    for (const id of this.#activeLinks.keys()) this.#endLink(id);
  }

  /** The writes and faults of the next round only, so that a round's cost does not grow with the run. */
  takeRound(): Events {
    const writes = this.#pendingWrites.splice(0);
    const failures = this.#pendingFailures.splice(0);
    for (const { key, version } of writes) this.#versions.set(key, Math.max(version, this.#versions.get(key) ?? 0));
    this.#writes.push(...writes);
    this.#failures.push(...failures);
    this.#nextRound++;
    return { writes, faults: [...failures, ...partitionsLast([...this.#activeLinks.values()])] };
  }

  /** Everything that has taken effect so far. */
  history(): Events {
    const links = [...this.#links]
      .filter(([{ at }, until]) => at < (until ?? this.#nextRound))
      .map(([fault, until]) => (until === undefined ? fault : { ...fault, until }));
    return { writes: this.#writes, faults: [...this.#failures, ...partitionsLast(links)] };
  }

  #endLink(id: string): void {
    const fault = this.#activeLinks.get(id);
    if (fault !== undefined) this.#links.set(fault, this.#nextRound);
    this.#activeLinks.delete(id);
  }
}

/** The last fault on a link wins, and adding packet loss must not reopen a partition. */
function partitionsLast(links: readonly LinkFault[]): LinkFault[] {
  return links.toSorted((a, b) => Number(a.loss === 1) - Number(b.loss === 1));
}
