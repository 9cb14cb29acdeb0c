import type { NodeId } from '../gossip/types.ts';
import type { Changes } from './recording.ts';

type Columns = { -readonly [K in keyof Changes]: Int32Array };

/** Builds `Changes` in typed arrays, because a large partition causes millions of them. */
export class ChangeLog {
  #length = 0;
  #columns = mapColumns(() => new Int32Array(64));

  /** Returns the index of the entry. */
  add(round: number, time: number, node: NodeId, from: NodeId, value: number, about: NodeId = -1): number {
    const index = this.#length++;
    if (index === this.#columns.rounds.length) {
      this.#columns = mapColumns((name) => {
        const grown = new Int32Array(2 * index);
        grown.set(this.#columns[name]);
        return grown;
      });
    }
    this.#columns.rounds[index] = round;
    this.#columns.times[index] = time;
    this.#columns.nodes[index] = node;
    this.#columns.froms[index] = from;
    this.#columns.values[index] = value;
    this.#columns.about[index] = about;
    return index;
  }

  get changes(): Changes {
    return mapColumns((name) => this.#columns[name].subarray(0, this.#length));
  }
}

function mapColumns(column: (name: keyof Changes) => Int32Array): Columns {
  const names = ['rounds', 'times', 'nodes', 'froms', 'values', 'about'] as const;
  return Object.fromEntries(names.map((name) => [name, column(name)])) as Columns;
}
