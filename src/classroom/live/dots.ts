import { hasLeft } from '../../cluster/assemble.ts';
import type { NodeId, StoringNode } from '../../gossip/types.ts';
import { badgeOf } from './badge.ts';
import type { Dot } from './view-parts.ts';

/** Who has told no name yet, or one that the instructor has hidden. */
const NAMELESS = 'anonymous';
/** Who has been believed dead for so long leaves the picture, in milliseconds. */
const BURIED = 30_000;
const MEMBER = /^member\/(\d+)$/;

/** The members as the wall's own node believes them to be, and the dot that the keys are about. */
export class Dots {
  readonly #node: StoringNode;
  readonly #died = new Map<NodeId, number>();
  readonly #hidden = new Set<NodeId>();
  #chosen: NodeId | undefined;

  constructor(node: StoringNode) {
    this.#node = node;
  }

  /** All but the wall, in the order of their ids. Who was believed dead long before `act` began is not among them. */
  at(now: number, act = now): Dot[] {
    const read = this.#node.read.bind(this.#node);
    const ids = this.#node.readAll().flatMap(({ key }) => MEMBER.exec(key)?.[1] ?? []);
    const isGone = (id: NodeId): boolean => act - this.#deadSince(id, now) > BURIED || hasLeft(read(`address/${id}`));
    return ids
      .map(Number)
      .filter((id) => id !== this.#node.id && !isGone(id))
      .sort((a, b) => a - b)
      .map((id) => {
        const { name = NAMELESS, steps, help } = badgeOf(id, read) ?? {};
        const belief = this.#node.beliefs?.get(id) ?? 'alive';
        return { id, name: this.#hidden.has(id) ? NAMELESS : name, belief, steps, help };
      });
  }

  get chosen(): NodeId | undefined {
    return this.#chosen;
  }

  choose(id: NodeId | undefined): void {
    this.#chosen = id;
  }

  /** Chooses the next dot of these, or with -1 the one before. */
  step(by: 1 | -1, dots: readonly Dot[]): void {
    const at = dots.findIndex(({ id }) => id === this.#chosen);
    const next = at < 0 && by < 0 ? dots.length - 1 : (at + by + dots.length) % Math.max(1, dots.length);
    this.#chosen = dots[next]?.id;
  }

  /** Shows no name at the chosen dot, or its name again. False where none is chosen. */
  hide(): boolean {
    const id = this.#chosen;
    if (id !== undefined && !this.#hidden.delete(id)) this.#hidden.add(id);
    return id !== undefined;
  }

  #deadSince(id: NodeId, now: number): number {
    if (this.#node.beliefs?.get(id) !== 'dead') this.#died.delete(id);
    else if (!this.#died.has(id)) this.#died.set(id, now);
    return this.#died.get(id) ?? Infinity;
  }
}
