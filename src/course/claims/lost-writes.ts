/** Counts the writes to one key that are lost, by what their node knew when it made them. */
import type { NodeId, Update } from '../../gossip/types.ts';

/**
 * - `informed`: the node held the newest of the earlier writes.
 * - `restarted`: it did not, and had restarted since the previous write.
 * - `concurrent`: it had not heard of that write yet.
 */
export type Circumstance = 'informed' | 'restarted' | 'concurrent';

export class LostWrites {
  readonly #heldBy: (node: NodeId) => Update | undefined;
  readonly #liveNodes: () => readonly NodeId[];
  readonly #lost: Circumstance[] = [];
  readonly #restarted = new Set<NodeId>();
  #latest: { readonly update: Update; readonly circumstance: Circumstance } | undefined;

  constructor(heldBy: (node: NodeId) => Update | undefined, liveNodes: () => readonly NodeId[]) {
    this.#heldBy = heldBy;
    this.#liveNodes = liveNodes;
  }

  noteRestart(node: NodeId): void {
    this.#restarted.add(node);
  }

  /** Call this just before the node gets the write. */
  noteWrite(update: Update): void {
    this.#lost.push(...this.#latestIfLost());
    this.#latest = { update, circumstance: this.#circumstanceOf(update.writer) };
    this.#restarted.clear();
  }

  /** A write is lost if no live node holds it when the next one is made, or now. */
  count(circumstance: Circumstance): number {
    return [...this.#lost, ...this.#latestIfLost()].filter((each) => each === circumstance).length;
  }

  #circumstanceOf(writer: NodeId): Circumstance {
    const versionOn = (node: NodeId): number => this.#heldBy(node)?.version ?? 0;
    if (this.#liveNodes().every((node) => versionOn(node) <= versionOn(writer))) return 'informed';
    return this.#restarted.has(writer) ? 'restarted' : 'concurrent';
  }

  #latestIfLost(): Circumstance[] {
    if (this.#latest === undefined) return [];
    const { update, circumstance } = this.#latest;
    return this.#liveNodes().some((node) => this.#heldBy(node)?.value === update.value) ? [] : [circumstance];
  }
}
