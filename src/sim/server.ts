/** The design that gossip is compared with: one server sends each write to every node, and retries until it replies. */
import type { CreateNode, Effect, GossipEvent, GossipNode, NodeId, NodeSetup, Update } from '../gossip/types.ts';
import type { Scenario } from './scenario.ts';

export const SERVER: NodeId = 0;

type ServerMessage =
  | { readonly type: 'push'; readonly updates: readonly Update[] }
  | { readonly type: 'feedback'; readonly key: string; readonly news: boolean };

/** The nodes of a run: those of the step, unless its scenario has a server. */
export function nodesFor({ server }: Scenario, ofStep: CreateNode): CreateNode {
  return server === 0 ? ofStep : (setup) => new ServerNode(setup, server);
}

/** The server, or one of its clients. Like step 02, it keeps the first update for each key. */
class ServerNode implements GossipNode<ServerMessage> {
  readonly id: NodeId;
  readonly known = new Map<string, Update>();
  /** The keys that each node has yet to acknowledge. The node that has waited longest comes first. */
  readonly unacknowledged = new Map<NodeId, Set<string>>();
  readonly #members: readonly NodeId[];
  readonly #perRound: number;

  constructor({ id, members }: NodeSetup, perRound: number) {
    this.id = id;
    this.#members = members;
    this.#perRound = perRound;
  }

  handle(event: GossipEvent<ServerMessage>): Effect<ServerMessage>[] {
    if (event.type === 'round') return this.#sendBatch();
    if (event.type === 'timer') return [];
    const { from, message } = event;
    if (message.type === 'feedback') {
      this.unacknowledged.get(from)?.delete(message.key);
      if (this.unacknowledged.get(from)?.size === 0) this.unacknowledged.delete(from);
      return [];
    }
    return message.updates.map((update) => {
      const news = this.#store(update, from);
      return { type: 'send', to: from, message: { type: 'feedback', key: update.key, news } };
    });
  }

  write(update: Update): void {
    this.#store(update, this.id);
  }

  read(key: string): Update | undefined {
    return this.known.get(key);
  }

  isHot(key: string): boolean {
    return this.known.has(key);
  }

  get idle(): boolean {
    return this.unacknowledged.size === 0;
  }

  /** A client passes its own write to the server, and the server passes every write to the other clients. */
  #store(update: Update, source: NodeId): boolean {
    if (this.known.has(update.key)) return false;
    this.known.set(update.key, update);
    const recipients = this.id === SERVER ? this.#members : [SERVER];
    for (const node of recipients) {
      if (node === this.id || node === source) continue;
      this.unacknowledged.set(node, (this.unacknowledged.get(node) ?? new Set<string>()).add(update.key));
    }
    return true;
  }

  #sendBatch(): Effect<ServerMessage>[] {
    const batch: [NodeId, Set<string>][] = [];
    for (const entry of this.unacknowledged) {
      if (batch.push(entry) === this.#perRound) break;
    }
    return batch.map(([to, keys]) => {
      // A node that does not reply goes to the back, so it holds up no other.
      this.unacknowledged.delete(to);
      this.unacknowledged.set(to, keys);
      const updates = [...keys].map((key) => ({ ...this.known.get(key)! }));
      return { type: 'send', to, message: { type: 'push', updates } };
    });
  }
}
