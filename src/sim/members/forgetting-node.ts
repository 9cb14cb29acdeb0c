/** Removes the records of dead members from a node, as a real host must. The node's own code never does. */
import type { Effect, GossipEvent, Message, NodeId, StoringNode, Update } from '../../gossip/types.ts';
import { memberKey, memberOfKey, stateOf } from '../../host/node/membership.ts';
import { WRAPPED } from '../../host/node/wrapped.ts';
import { OuterNode } from '../../host/node/outer-node.ts';
import { watchClass } from '../../host/watchdog/leftovers.ts';

type Version = Pick<Update, 'key' | 'version'>;

export class ForgettingNode extends OuterNode<Message> {
  readonly #rememberDead: number;
  /** For how many rounds each listed member has been dead. */
  #deadFor = new Map<NodeId, number>();

  constructor(node: StoringNode, rememberDead: number) {
    super(node);
    this.#rememberDead = rememberDead;
  }

  get [WRAPPED](): object {
    return this.inner;
  }

  handle(event: GossipEvent): Effect[] {
    if (event.type === 'round') this.#forgetExpired();
    return this.inner.handle(event.type === 'message' ? { ...event, message: this.#filter(event.message) } : event);
  }

  #forgetExpired(): void {
    const deadFor = new Map<NodeId, number>();
    for (const { key, value } of this.inner.readAll()) {
      const member = value === 'dead' ? memberOfKey(key) : undefined;
      if (member === undefined) continue;
      const rounds = (this.#deadFor.get(member) ?? 0) + 1;
      if (rounds > this.#rememberDead) this.inner.forget(memberKey(member));
      else deadFor.set(member, rounds);
    }
    this.#deadFor = deadFor;
  }

  /** Drops the deaths of unlisted members. Otherwise peers and newcomers would keep restarting each other's counts. */
  #filter(message: Message & { readonly versions?: readonly Version[] }): Message {
    const isWanted = ({ key, version }: Version): boolean =>
      stateOf(version) !== 'dead' || this.inner.read(key) !== undefined || memberOfKey(key) === undefined;
    const { updates, versions } = message;
    return {
      ...message,
      ...(updates && { updates: updates.filter(isWanted) }),
      ...(versions && { versions: versions.filter(isWanted) }),
    };
  }
}

watchClass(ForgettingNode);
