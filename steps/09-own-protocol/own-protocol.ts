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
  throw new Error('TODO step 09: design your protocol');
  // --- your code ends here ---
}
