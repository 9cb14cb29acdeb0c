import type { NodeId, Update } from '../gossip/types.ts';
import { valueIn } from './reading.ts';
import { CRASHED, FRESH, INFECTIVE, REMOVED, STATE_BITS, VALUE_SHIFT, type ValueCounts } from './recording.ts';

/** While there are fewer values than this, a frame needs only one byte per node. */
const VALUES_PER_BYTE = 256 >> VALUE_SHIFT;

/** Last-writer-wins: positive if `a` beats `b`, and 0 if they have the same version and writer. */
export function compareUpdates(a: Update, b: Update): number {
  return a.version - b.version || a.writer - b.writer;
}

/** Tracks what each node holds under the watched key, and whether the node is down. */
export class Values {
  readonly labels: string[] = [];
  readonly cells: Uint32Array;
  readonly #indexes = new Map<string, number>();
  readonly #byVersion: boolean;
  #latest: Update | undefined;

  /** With `byVersion`, updates with equal values stay distinct, and are labeled with their version and writer. */
  constructor(nodes: number, byVersion: boolean) {
    this.cells = new Uint32Array(nodes);
    this.#byVersion = byVersion;
  }

  /** Registers the value if it is new. */
  indexOf(update: Update): number {
    const { value, version, writer } = update;
    const identity = this.#identityOf(update);
    let index = this.#indexes.get(identity);
    if (index === undefined) {
      const label = this.#byVersion ? `v${String(version).replace(/^\d{4,}(?=\d{3})/, '..')} by ${writer}` : value;
      index = this.labels.push(String(label)) - 1;
      this.#indexes.set(identity, index);
    }
    return index;
  }

  /** Returns −1 for a value that was never written or held. */
  find(update: Update): number {
    return this.#indexes.get(this.#identityOf(update)) ?? -1;
  }

  wrote(update: Update): void {
    if (compareUpdates(update, this.#latest ?? update) >= 0) this.#latest = { ...update };
  }

  /** An index of −1 empties the node. */
  hold(node: NodeId, index: number): void {
    this.cells[node]! &= CRASHED;
    if (index !== -1) this.cells[node]! |= ((index + 1) << VALUE_SHIFT) | FRESH;
  }

  cooled(node: NodeId): void {
    if (valueIn(this.cells[node]!) !== -1) this.cells[node]! |= REMOVED;
  }

  isDown(node: NodeId): boolean {
    return (this.cells[node]! & CRASHED) !== 0;
  }

  toggleDown(node: NodeId): void {
    this.cells[node]! ^= CRASHED;
  }

  /** Ends a round. Values that were new in it are no longer new afterward. */
  close(): ValueCounts {
    const latest = this.#latest === undefined ? -1 : this.indexOf(this.#latest);
    const cells = this.labels.length < VALUES_PER_BYTE ? new Uint8Array(this.cells) : this.cells.slice();
    const states: [number, number, number, number] = [0, 0, 0, 0];
    const holders = this.labels.map(() => 0);
    let spreading = 0;
    for (let node = 0; node < cells.length; node++) {
      const state = cells[node]! & STATE_BITS;
      if (state === FRESH) this.cells[node]! += INFECTIVE - FRESH;
      if (this.isDown(node)) continue;
      states[state]!++;
      const value = valueIn(cells[node]!);
      if (value === -1) continue;
      holders[value]!++;
      if (value === latest && state !== REMOVED) spreading++;
    }
    const [susceptible, fresh, infective, removed] = states;
    const knowing = fresh + infective + removed;
    const crashed = cells.length - knowing - susceptible;
    return { cells, susceptible, fresh, infective, removed, crashed, knowing, holders, latest, spreading };
  }

  #identityOf({ value, version, writer }: Update): string {
    return this.#byVersion ? `${version} ${writer} ${value}` : value;
  }
}
