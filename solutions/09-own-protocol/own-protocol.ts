/**
 * Step 09: Your own protocol
 *
 * Build a replicated key-value store. The state and the messages are yours to design.
 * You may add types, functions and classes anywhere in this file.
 */
import type { NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';

/** A round starts, a message arrives, or a timer fires. `M` is your message type, which can be any JSON value. */
export type Input<M> =
  | { readonly type: 'round' }
  | { readonly type: 'message'; readonly from: NodeId; readonly message: M }
  | { readonly type: 'timer'; readonly id: string };

/** Send a message to another node, or set a timer. `after` is in milliseconds; a round lasts 1,000. */
export type Output<M> =
  | { readonly type: 'send'; readonly to: NodeId; readonly message: M }
  | { readonly type: 'timer'; readonly id: string; readonly after: number };

export interface Replica<M = unknown> {
  /** Handles one event, and returns the effects to carry out, or [] if there are none. */
  handle(event: Input<M>): Output<M>[];
  /** Accepts a client's write: `{ key, value, version, writer }`. It may be older than the update you hold. */
  write(update: Update): void;
  /** The winning update for `key` so far: the highest version, then the highest writer. */
  read(key: string): Update | undefined;
}

/**
 * Return an object with `write`, `read` and `handle`. After a client writes on one node, `read` must soon return that
 * update on all of them. Only `handle` sends, as JSON, to `setup.members` other than `setup.id`. Pick peers with
 * `setup.random.int(n)`. This runs again when a node restarts. Start simple: each failing level says what is missing.
 */
export function createNode(setup: NodeSetup): Replica {
  // --- your code starts here: design your protocol ---
  // Each node appends its clients' writes to its own log, and replicates all other logs.
  // A version vector holds the length of each log, so its size does not depend on the number of keys.
  type Vector = Record<string, number>;
  type Tail = { origin: string; start: number; updates: Update[] };
  type Message = { type: 'sync' | 'pull'; vector: Vector } | { type: 'tails'; tails: Tail[] };

  const peers = setup.members.filter((member) => member !== setup.id);
  const store = new Map<string, Update>();
  const logs = new Map<string, Update[]>();
  // A restarted node has forgotten how long its log was, so it starts a new one under a new name.
  const ownOrigin = setup.random.int(2 ** 32).toString(36);

  function lengthOf(origin: string): number {
    return logs.get(origin)?.length ?? 0;
  }

  function ownVector(): Vector {
    return Object.fromEntries([...logs].map(([origin, log]) => [origin, log.length]));
  }

  function isNewer(update: Update, current: Update | undefined): boolean {
    if (current === undefined) return true;
    if (update.version !== current.version) return update.version > current.version;
    return update.writer > current.writer;
  }

  function append(origin: string, update: Update): void {
    const log = logs.get(origin) ?? [];
    log.push(update);
    logs.set(origin, log);
    if (isNewer(update, store.get(update.key))) store.set(update.key, update);
  }

  function applyTail({ origin, start, updates }: Tail): void {
    // Accept only the next entry of a log. That skips duplicates and never leaves a hole.
    for (const [offset, update] of updates.entries()) {
      if (start + offset === lengthOf(origin)) append(origin, update);
    }
  }

  function tailsAfter(vector: Vector): Tail[] {
    return [...logs].flatMap(([origin, log]) => {
      const start = vector[origin] ?? 0;
      return start < log.length ? [{ origin, start, updates: log.slice(start) }] : [];
    });
  }

  function receive(message: Message): Message[] {
    if (message.type === 'tails') {
      message.tails.forEach(applyTail);
      return [];
    }
    const replies: Message[] = [];
    const tails = tailsAfter(message.vector);
    if (tails.length > 0) replies.push({ type: 'tails', tails });
    // Only a sync triggers a pull, so every exchange ends.
    const isBehind = Object.entries(message.vector).some(([origin, length]) => length > lengthOf(origin));
    if (message.type === 'sync' && isBehind) replies.push({ type: 'pull', vector: ownVector() });
    return replies;
  }

  function handle(event: Input<Message>): Output<Message>[] {
    if (event.type === 'message') {
      return receive(event.message).map((message) => ({ type: 'send', to: event.from, message }));
    }
    const peer = peers[setup.random.int(peers.length)];
    if (peer === undefined) return [];
    return [{ type: 'send', to: peer, message: { type: 'sync', vector: ownVector() } }];
  }

  return { handle, write: (update) => append(ownOrigin, update), read: (key) => store.get(key) };
  // --- your code ends here ---
}
