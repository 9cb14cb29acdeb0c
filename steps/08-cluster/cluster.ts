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
 * Return the message in a datagram, or undefined if it has none. Any bytes can arrive, and none may make this throw or
 * change a value. A message is UTF-8 JSON with a `type`, plus exactly the fields that `SHAPES` lists for it.
 *
 * You can use `exactly`, `isText`, `JSON.parse`, `SHAPES` and `TextDecoder`.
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
   * The constructor calls this once. The node must get a round event after each wait, including the first. Nodes that
   * start together must not keep sending at the same instant, so each wait is anywhere from 0.9 to 1.1 times `ROUND`.
   * Once `this.left` is true, set no more timers, so that the process can exit.
   *
   * You can use `this.happen`, `this.world.after` and `this.world.random`.
   */
  private waitForRound(): void {
    // --- your code starts here: schedule the next round ---
    throw new Error('TODO step 08: schedule the next round');
    // --- your code ends here ---
  }

  /**
   * Do the simulator's job for one event: the node handles it, and its effects really happen, in order. Once
   * `this.left` is true, do nothing.
   *
   * You can use `encode`, `this.node.handle`, `this.world.after` and `this.world.send`.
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
   * Write to your node that it is alive in incarnation 0, even if there are no `seeds`. To get into the cluster, send
   * one seed node a digest of all that the node holds: the first seed at once, and then one seed per `ROUND`. That
   * must succeed if any of them ever becomes reachable. Stop once `this.answered` or `this.left` is true.
   *
   * You can use `encode`, `statement`, `this.node.readAll`, `this.node.write`, `this.world.after` and
   * `this.world.send`.
   */
  join(seeds: readonly string[]): void {
    // --- your code starts here: announce yourself and contact the seed nodes ---
    throw new Error('TODO step 08: announce yourself and contact the seed nodes');
    // --- your code ends here ---
  }

  /**
   * Peers must not have to detect a failure. Send `TOLD` random live peers a push which says that you are dead, in
   * your current incarnation. From then on, `this.left` is true.
   *
   * You can use `encode`, `selectPeers`, `statement`, `this.incarnation`, `this.left`, `this.living`,
   * `this.world.random` and `this.world.send`.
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
