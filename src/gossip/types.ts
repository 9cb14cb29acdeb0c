/**
 * The types shared by the steps, the simulator and the real transport.
 *
 * Nothing in this file exists at run time. A node is a state machine that does no I/O: it has no clock, socket or
 * randomness of its own. It receives events and returns effects, and its host (the simulator or a real transport)
 * carries them out.
 */

/** A node's ID. The simulator numbers its nodes 0 … n−1; a transport maps IDs to addresses. */
export type NodeId = number;

/** The only source of randomness a protocol may use. It is seeded, so every run is reproducible. */
export interface Random {
  /** A random number from 0 (inclusive) to 1 (exclusive). */
  next(): number;
  /** A uniformly random integer from 0 to `below` − 1. For example, `int(3)` returns 0, 1 or 2. */
  int(below: number): number;
}

/** One version of one key's value. */
export interface Update {
  readonly key: string;
  readonly value: string;
  /** Increases with each write to `key`: 1, 2, 3 … */
  readonly version: number;
  /** The node that wrote this version. */
  readonly writer: NodeId;
}

/** A message from one node to another. */
export interface Message {
  /** Identifies the kind of message. */
  readonly type: string;
  /** The payload of a message that spreads state. */
  readonly updates?: readonly Update[];
}

/** A node's input: a round starts, a message arrives, or a timer fires. */
export type GossipEvent<M extends Message = Message> =
  | { readonly type: 'round' }
  | { readonly type: 'message'; readonly from: NodeId; readonly message: M }
  | { readonly type: 'timer'; readonly id: string };

/** A node's output: send a message or set a timer. `after` is in milliseconds; a round lasts 1,000. */
export type Effect<M extends Message = Message> =
  | { readonly type: 'send'; readonly to: NodeId; readonly message: M }
  | { readonly type: 'timer'; readonly id: string; readonly after: number };

/** A node's view of a peer that may have failed. */
export type Belief = 'suspect' | 'dead';

/** A node: events in, effects out, plus read-only state for the visualization. */
export interface GossipNode<M extends Message = Message> {
  readonly id: NodeId;
  /** Handles one event. The caller takes ownership of the returned effects, so don't reuse them. */
  handle(event: GossipEvent<M>): Effect<M>[];
  /** Applies a client's write to this node. */
  write(update: Update): void;
  /** This node's current update for `key`, which may be stale. */
  read(key: string): Update | undefined;
  /** Is this node still spreading its update for `key`? */
  isHot(key: string): boolean;
  /** The peers that this node considers suspect or dead. */
  readonly beliefs?: ReadonlyMap<NodeId, Belief>;
  /** True while a round would send nothing and change nothing, so the simulator can skip it. */
  readonly idle?: boolean;
}

/** A node whose updates can also be listed and removed. To add one, use `write`. */
export interface StoringNode<M extends Message = Message> extends GossipNode<M> {
  /** Every update this node holds. The caller may modify the array, but not the updates. */
  readAll(): Update[];
  /** Drops the update for `key`, as if this node had never received it. */
  forget(key: string): void;
}

/** The configuration a node is created with. */
export interface NodeSetup {
  readonly id: NodeId;
  /** Every member this node may contact, including `id` itself. The array may change between rounds. */
  readonly members: readonly NodeId[];
  readonly random: Random;
  /** How many peers to gossip to in each round. */
  readonly fanout: number;
  /** Step 04. A rumor cools after `k` redundant pushes (counter), or with probability 1/k after each (coin). */
  readonly k: number;
  /** Step 04. The rule that decides when a rumor cools. */
  readonly decay: Decay;
  /** Step 05. How long to wait for an ack before starting an indirect probe, in milliseconds. */
  readonly pingTimeout: number;
  /** Step 05. How many proxies an indirect probe uses. */
  readonly proxies: number;
  /** Step 05. The order in which peers are probed. */
  readonly probeOrder: ProbeOrder;
  /** Step 06. How long a suspect has to refute before it is declared dead, in milliseconds. */
  readonly suspicionTimeout: number;
  /** Step 07. The number of rounds between anti-entropy syncs, each with one random member. */
  readonly repairEvery: number;
  /** Step 07. The maximum age, in rounds, at which a tombstone is still offered in a sync. */
  readonly graceRounds: number;
  /** Step 07. The maximum number of updates in one delta; Infinity for no limit. */
  readonly budget: number;
}

/** Which pushes count (`feedback`: redundant ones; `blind`: all), and whether a counter or a coin flip decides. */
export type Decay = 'feedback-counter' | 'feedback-coin' | 'blind-counter' | 'blind-coin';

export type ProbeOrder = 'round-robin' | 'random';

/** Step 01: picks up to `fanout` distinct members uniformly at random, never `self`. */
export type SelectPeers = (self: NodeId, members: readonly NodeId[], fanout: number, random: Random) => NodeId[];

/** Step 03: merges `incoming` into `known`, and returns the updates it stored. */
export type Merge = (known: Map<string, Update>, incoming: readonly Update[]) => Update[];

/** The type of `createNode`, which every step from 02 on exports. */
export type CreateNode<M extends Message = Message> = (setup: NodeSetup) => GossipNode<M>;

/** Step 08. A node's environment outside the simulator: the network, timers and randomness. */
export interface World {
  /** Sends a datagram to a node, or to an address whose node ID isn't known yet. Delivery is not guaranteed. */
  send(to: NodeId | string, bytes: Uint8Array): void;
  /** Calls `then` once, after the given delay. Returns a function that cancels the timer. */
  after(milliseconds: number, then: () => void): () => void;
  /** Calls `listener` with the sender and contents of each datagram that arrives from now on. */
  listen(listener: (from: NodeId, bytes: Uint8Array) => void): void;
  readonly random: Random;
}
