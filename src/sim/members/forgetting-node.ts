/** Removes the records of dead members from a node, as a real host must. The node's own code never does. */
import type { Belief, Effect, GossipEvent, Message, NodeId, StoringNode, Update } from '../../gossip/types.ts';
import { memberKey, memberOfKey, stateOf } from '../../host/node/membership.ts';
import { WRAPPED } from '../../host/node/wrapped.ts';

type Version = Pick<Update, 'key' | 'version'>;

export class ForgettingNode implements StoringNode {
  readonly id: NodeId;
  readonly #node: StoringNode;
  readonly #rememberDead: number;
  /** For how many rounds each listed member has been dead. */
  #deadFor = new Map<NodeId, number>();

  constructor(node: StoringNode, rememberDead: number) {
    this.id = node.id;
    this.#node = node;
    this.#rememberDead = rememberDead;
  }

  get [WRAPPED](): object {
    return this.#node;
  }

  handle(event: GossipEvent): Effect[] {
    if (event.type === 'round') this.#forgetExpired();
    return this.#node.handle(event.type === 'message' ? { ...event, message: this.#filter(event.message) } : event);
  }

  #forgetExpired(): void {
    const deadFor = new Map<NodeId, number>();
    for (const { key, value } of this.#node.readAll()) {
      const member = value === 'dead' ? memberOfKey(key) : undefined;
      if (member === undefined) continue;
      const rounds = (this.#deadFor.get(member) ?? 0) + 1;
      if (rounds > this.#rememberDead) this.#node.forget(memberKey(member));
      else deadFor.set(member, rounds);
    }
    this.#deadFor = deadFor;
  }

  /** Drops the deaths of unlisted members. Otherwise peers and newcomers would keep restarting each other's counts. */
  #filter(message: Message & { readonly versions?: readonly Version[] }): Message {
    const isWanted = ({ key, version }: Version): boolean =>
      stateOf(version) !== 'dead' || this.#node.read(key) !== undefined || memberOfKey(key) === undefined;
    const { updates, versions } = message;
    return {
      ...message,
      ...(updates && { updates: updates.filter(isWanted) }),
      ...(versions && { versions: versions.filter(isWanted) }),
    };
  }

  write(update: Update): void {
    this.#node.write(update);
  }

  read(key: string): Update | undefined {
    return this.#node.read(key);
  }

  readAll(): Update[] {
    return this.#node.readAll();
  }

  forget(key: string): void {
    this.#node.forget(key);
  }

  isHot(key: string): boolean {
    return this.#node.isHot(key);
  }

  get beliefs(): ReadonlyMap<NodeId, Belief> | undefined {
    return this.#node.beliefs;
  }
}
