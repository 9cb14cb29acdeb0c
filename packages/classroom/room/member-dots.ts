import { hasLeft } from '../../../src/cluster/assemble.ts';
import type { NodeId, StoringNode } from '../../../src/gossip/types.ts';
import { badgeOf, type Badge } from './badge.ts';
import { ANONYMOUS, type Dot } from './view-types.ts';
import { memberOfKey } from '../../../src/host/node/membership.ts';

const REMOVE_DEAD_AFTER_MS = 30_000;

/** The dots in the projector view: each member as the projector node sees it, and which one is selected. */
export class Dots {
  /** Both IDs and names, because a learner who joins again may get a new ID. */
  readonly hidden: Set<NodeId | string>;
  readonly #node: StoringNode;
  readonly #died = new Map<NodeId, number>();
  #selected: NodeId | undefined;

  constructor(node: StoringNode, hidden: readonly (NodeId | string)[]) {
    this.hidden = new Set(hidden);
    this.#node = node;
  }

  /** All other members, sorted by ID. Omits those that left, or were declared dead long before `actStart`. */
  at(now: number, actStart = now): Dot[] {
    const ids = this.#node.readAll().flatMap(({ key }) => memberOfKey(key) ?? []);
    const isGone = (id: NodeId): boolean =>
      actStart - this.#deadSince(id, now) > REMOVE_DEAD_AFTER_MS || this.hasLeft(id);
    return ids
      .filter((id) => id !== this.#node.id && !isGone(id))
      .sort((a, b) => a - b)
      .map((id) => {
        const { help, solved = [] } = this.badgeOf(id) ?? {};
        const belief = this.#node.beliefs?.get(id) ?? 'alive';
        return { id, name: this.nameOf(id), belief, solved: [...new Set(solved)], help };
      });
  }

  hasLeft(id: NodeId): boolean {
    return hasLeft(this.#node.read(`address/${id}`));
  }

  nameOf(id: NodeId): string {
    if (id === this.#node.id) return 'the projector';
    return this.#isHidden(id) ? ANONYMOUS : (this.badgeOf(id)?.name ?? ANONYMOUS);
  }

  badgeOf(id: NodeId): Badge | undefined {
    return badgeOf(id, (key) => this.#node.read(key));
  }

  get selected(): NodeId | undefined {
    return this.#selected;
  }

  select(id: NodeId | undefined): void {
    this.#selected = id;
  }

  /** Selects the next dot (1) or the previous one (-1). */
  moveSelection(by: 1 | -1, dots: readonly Dot[]): void {
    const index = dots.findIndex(({ id }) => id === this.#selected);
    const next = index < 0 && by < 0 ? dots.length - 1 : (index + by + dots.length) % Math.max(1, dots.length);
    this.#selected = dots[next]?.id;
  }

  /** Toggles whether the selected dot's name is hidden. Returns false if no dot is selected. */
  toggleName(): boolean {
    const id = this.#selected;
    if (id === undefined) return false;
    const wasHidden = this.#isHidden(id);
    for (const key of [id, this.badgeOf(id)?.name ?? id]) {
      if (wasHidden) this.hidden.delete(key);
      else this.hidden.add(key);
    }
    return true;
  }

  #isHidden(id: NodeId): boolean {
    return this.hidden.has(id) || this.hidden.has(this.badgeOf(id)?.name ?? id);
  }

  #deadSince(id: NodeId, now: number): number {
    if (this.#node.beliefs?.get(id) !== 'dead') this.#died.delete(id);
    else if (!this.#died.has(id)) this.#died.set(id, now);
    return this.#died.get(id) ?? Infinity;
  }
}
