/** A model of a last-writer-wins store. It delivers nothing by itself, so any gap between deliveries is a partition. */
import type { Update } from '../../gossip/types.ts';
import { storeOn, type Store } from '../clients/applications.ts';

/** So that `p1` is a prefix of a later process ID, and `p2` sorts after it, from the first restart on. */
const FIRST_RESTARTED_PROCESS = 11;

/** What the `Store` interface leaves open. */
export interface StoreBehavior {
  /** Versions count a key's writes, as in step 07, unless they are timestamps, as in the take-home library. */
  readonly hasTimestamps?: boolean;
  readonly listsNewestFirst?: boolean;
}

export interface Write extends Update {
  readonly node: number;
  /** The write that it replaced on its own replica. */
  readonly previous: Write | undefined;
}

/** Two writes to one key, neither of which had seen the other. */
export interface Conflict {
  readonly winner: Write;
  readonly loser: Write;
}

export class StoreModel {
  /** Every write and every conflict so far, in order. */
  readonly writes: Write[] = [];
  readonly conflicts: Conflict[] = [];
  readonly #behavior: StoreBehavior;
  readonly #replicas: Map<string, Write>[] = [];
  #lastProcess = FIRST_RESTARTED_PROCESS - 1;

  constructor(behavior: StoreBehavior = {}) {
    this.#behavior = behavior;
  }

  /** Starts or restarts a replica, empty. Start them all before restarting any. */
  start(node: number): Store {
    const process = this.#replicas[node] === undefined ? node : this.#lastProcess + 1;
    this.#lastProcess = Math.max(this.#lastProcess, process);
    const held = new Map<string, Write>();
    this.#replicas[node] = held;
    const { hasTimestamps, listsNewestFirst } = this.#behavior;
    const write = ({ key, value, version, writer }: Update): void => {
      const time = this.writes.length + 1;
      const stored = { key, value, version: hasTimestamps ? time : version, writer, node, previous: held.get(key) };
      this.writes.push(stored);
      held.set(key, stored);
    };
    const keys = (): Iterable<string> => (listsNewestFirst ? [...held.keys()].reverse() : held.keys());
    return storeOn({ read: (key) => held.get(key), write, keys }, node, process);
  }

  heldBy(node: number): Write[] {
    return [...(this.#replicas[node]?.values() ?? [])];
  }

  /** Whether a replica has received a write, or one that beats it. */
  hasReached({ key, version }: Write, node: number): boolean {
    return (this.#replicas[node]!.get(key)?.version ?? 0) >= version;
  }

  /** The writes on one replica that another lacks. */
  missing(from: number, to: number): Write[] {
    const held = this.#replicas[to]!;
    const missing: Write[] = [];
    for (const offered of this.#replicas[from]!.values()) {
      const own = held.get(offered.key);
      if (own === undefined || (offered.version - own.version || offered.writer - own.writer) > 0)
        missing.push(offered);
    }
    return missing;
  }

  /** Delivers the writes that `choose` picks from those that the recipient lacks. Returns their keys, and the rest. */
  deliver(from: number, to: number, choose = (missing: Write[]) => missing): { arrived: string[]; delayed: string[] } {
    const held = this.#replicas[to]!;
    const missing = this.missing(from, to);
    const chosen = choose(missing);
    for (const winner of chosen) {
      const loser = held.get(winner.key);
      if (loser !== undefined && !hasSeen(winner, loser)) this.conflicts.push({ winner, loser });
      held.set(winner.key, winner);
    }
    const delayed = missing.filter((write) => held.get(write.key) !== write);
    return { arrived: chosen.map(({ key }) => key), delayed: delayed.map(({ key }) => key) };
  }
}

function hasSeen(later: Write, earlier: Write): boolean {
  let write: Write | undefined = later;
  while (write !== undefined && write !== earlier) write = write.previous;
  return write !== undefined;
}
