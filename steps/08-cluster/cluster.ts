/**
 * Step 08: a real cluster.
 *
 * Your node leaves the simulator. A `World` lets it send and receive datagrams and set timers. The rest is up to you:
 * validate untrusted input, schedule rounds, join and leave.
 */
import type { GossipEvent, NodeId, NodeSetup, StoringNode, World } from '../../src/gossip/types.ts';
import { selectPeers } from '../01-peer-selection/select-peers.ts';
import { memberIn, statement } from '../06-suspicion/suspicion.ts';
import { createNode as createRepairNode, type RepairMessage } from '../07-anti-entropy/anti-entropy.ts';

/** A running cluster member. It feeds events to a node and carries out the node's effects. */
export interface Member {
  /** Joins a cluster. `seeds` are the addresses of seed nodes: members that are already in it. */
  join(seeds: readonly string[]): void;
  /** Leaves gracefully: notifies a few peers, then stops for good. */
  leave(): void;
}

/** The length of a round, in milliseconds. */
const ROUND = 1_000;
/** How many peers a node notifies when it leaves. */
const TOLD = 3;

/** Encodes a message as UTF-8 JSON. */
export function encode(message: RepairMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(message));
}

/**
 * Decode a datagram with `TextDecoder` and `JSON.parse`, or return undefined if it isn't a valid message. Expect any
 * input, even invalid UTF-8, and never throw. A valid message has a `type` that `isText`, plus `exactly` the fields
 * that `SHAPES` lists for it.
 */
export function decode(bytes: Uint8Array): RepairMessage | undefined {
  // --- your code starts here: parse and validate a datagram ---
  throw new Error('TODO step 08: parse and validate a datagram');
  // --- your code ends here ---
}

class ClusterMember implements Member {
  private readonly node: StoringNode<RepairMessage>;
  private readonly world: World;
  /** True once a valid message from another node has arrived. */
  private answered = false;
  private left = false;

  constructor(node: StoringNode<RepairMessage>, world: World) {
    this.node = node;
    this.world = world;
    world.listen((from, bytes) => this.receive(from, bytes));
    this.waitForRound();
  }

  /**
   * Wait with `this.world.after`, pass a round event to `this.happen`, and repeat. Each wait is between 0.9 and 1.1
   * times `ROUND`, picked with `this.world.random`. This jitter keeps nodes from all sending at once. Stop once you
   * have `left`.
   */
  private waitForRound(): void {
    // --- your code starts here: schedule the next round ---
    throw new Error('TODO step 08: schedule the next round');
    // --- your code ends here ---
  }

  /**
   * Pass an event to `this.node.handle`, and carry out its effects: `encode` each message for `this.world.send`, and
   * set each timer with `this.world.after`. When a timer fires, that is another event. Once you have `left`, do
   * nothing.
   */
  private happen(event: GossipEvent<RepairMessage>): void {
    // --- your code starts here: dispatch the event and carry out its effects ---
    throw new Error('TODO step 08: dispatch the event and carry out its effects');
    // --- your code ends here ---
  }

  private receive(from: NodeId, bytes: Uint8Array): void {
    const message = from === this.node.id ? undefined : decode(bytes);
    if (message === undefined) return;
    this.answered = true;
    this.happen({ type: 'message', from, message });
  }

  /**
   * Announce yourself: pass `this.node.write` a `statement` that you are alive in incarnation 0. At once, `encode` a
   * digest of `this.node.readAll()` and send it to the first of `seeds`, if any, with `this.world.send`. Use
   * `this.world.after` to try the next seed node every `ROUND`, with a new digest. Keep cycling until a peer has
   * `answered` or you have `left`.
   */
  join(seeds: readonly string[]): void {
    // --- your code starts here: announce yourself and contact the seed nodes ---
    throw new Error('TODO step 08: announce yourself and contact the seed nodes');
    // --- your code ends here ---
  }

  /**
   * Leave gracefully, so peers don't have to detect a failure. `encode` a push with a `statement` that you are dead in
   * `this.incarnation()`. Pick `TOLD` peers from `this.living()` with `selectPeers` and `this.world.random`, and
   * notify each with `this.world.send`. Then set `this.left`.
   */
  leave(): void {
    // --- your code starts here: notify a few peers and stop ---
    throw new Error('TODO step 08: notify a few peers and stop');
    // --- your code ends here ---
  }

  /** This node's current incarnation. */
  private incarnation(): number {
    const { version = 1 } = this.node.read(`member/${this.node.id}`) ?? {};
    return Math.floor((version - 1) / 3);
  }

  /** Every member this node has heard of and doesn't consider dead, including itself. */
  private living(): NodeId[] {
    const heardOf = this.node.readAll().flatMap((update) => memberIn(update) ?? []);
    return [...new Set([this.node.id, ...heardOf])].filter((member) => this.node.beliefs?.get(member) !== 'dead');
  }
}

type Check = (value: unknown) => boolean;
type Shape = Readonly<Record<string, Check>>;

const isText: Check = (value) => typeof value === 'string';
const isNumber: Check = (value) => Number.isSafeInteger(value);
const isId: Check = (value) => isNumber(value) && (value as number) >= 0;
const isVersion: Check = (value) => isNumber(value) && (value as number) >= 1;
const isYesOrNo: Check = (value) => typeof value === 'boolean';
const listOf = (is: Check): Check => (value) => Array.isArray(value) && value.every(is);
const perhaps = (is: Check): Check => (value) => value === undefined || is(value);
/** Checks that a value is an object with these fields and no others. */
const exactly = (shape: Shape): Check => (value) => {
  if (typeof value !== 'object' || value === null) return false;
  const fields = new Map<string, unknown>(Object.entries(value));
  return [...Object.keys(shape), ...fields.keys()].every((name) => Object.hasOwn(shape, name) && shape[name]!(fields.get(name)));
};

const VERSION: Shape = { key: isText, version: isVersion, writer: isId };
const updates = listOf(exactly({ ...VERSION, value: isText }));

/** The fields of each message type, apart from `type`. */
const SHAPES: ReadonlyMap<unknown, Shape> = new Map<unknown, Shape>([
  ['push', { updates }],
  ['feedback', { ...VERSION, news: isYesOrNo }],
  ['ping', { seq: isNumber, origin: isId, updates: perhaps(updates) }],
  ['ping-req', { seq: isNumber, target: isId, updates: perhaps(updates) }],
  ['ack', { seq: isNumber, origin: isId, updates: perhaps(updates) }],
  ['digest', { versions: listOf(exactly(VERSION)) }],
  ['delta', { updates, wanted: listOf(isText) }],
]);

/** Your node from step 07. In a real cluster it starts with no peers: `setup.members` holds only its own ID. */
export function createNode(setup: NodeSetup): StoringNode<RepairMessage> {
  return createRepairNode(setup);
}

/** Starts running `node` in `world`. */
export function run(node: StoringNode<RepairMessage>, world: World): Member {
  return new ClusterMember(node, world);
}
