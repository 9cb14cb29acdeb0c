import type { NodeId, StoringNode, Update } from '../gossip/types.ts';
import { Observer } from '../host/node/observer.ts';
import { SeededRandom } from '../host/node/random.ts';
import type { TraceEvent } from '../host/node/trace.ts';
import type { NodeKnobs } from '../sim/knobs.ts';
import { withBatchedReplies } from '../wire/batched-replies.ts';
import { DoubtingNode } from '../wire/doubting-node.ts';
import { LocalHealth } from '../wire/local-health.ts';
import type { Unfit } from '../wire/guard.ts';
import { GuardedNode } from '../wire/guarded-node.ts';
import { type Cipher, MAX_LOCAL_PAYLOAD_BYTES } from '../datagram/codec.ts';
import type { Clock, Transport } from '../wire/transport.ts';
import { WatchedNode } from '../wire/watched-node.ts';
import { openWorld, type Dropped, type WiredWorld } from '../wire/world.ts';
import type { ClusterCode } from './code.ts';
import { recordsForStaleJoiner, withAddressReclaim } from './restart.ts';

const ADDRESS = /^address\/(\d+)$/;
const [NODE_STREAM, WORLD_STREAM] = [1, 2];

export interface Parts {
  readonly id: NodeId;
  readonly code: ClusterCode;
  readonly knobs: NodeKnobs;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly seal: Cipher;
  /** When this life began: milliseconds since 1970. */
  readonly life: number;
  readonly seed: number;
  readonly listener?: (event: TraceEvent) => void;
  readonly onDropped?: (why: Dropped | Unfit, from: string | NodeId) => void;
}

/** Puts the node of step 08, which is not run yet, and its world together. What it hears of addresses, the world hears. */
export function assemble({ id, code, knobs, transport, clock, seal, life, seed, listener, onDropped = () => {} }: Parts): { readonly node: StoringNode; readonly world: WiredWorld } {
  const health = new LocalHealth(clock);
  const onStaleJoin = (joiner: NodeId, address: string): void => {
    world.send(address, code.encode({ type: 'push', updates: recordsForStaleJoiner(node, joiner) }));
  };
  const world = openWorld({ id, transport, clock: health, seal, random: new SeededRandom(seed, WORLD_STREAM), life, onDropped, onStaleJoin });
  const observer = new Observer(
    1,
    (event) => {
      listener?.(event);
      if (event.type === 'learned') hearOfAddress(world, event.update);
    },
    id,
  );
  const bare = code.createNode({ ...knobs, id, members: [id], random: new SeededRandom(seed, NODE_STREAM) }) as StoringNode;
  const node = new GuardedNode(new WatchedNode(bare, observer), { sizeOf: (message) => code.encode(message).length, room: MAX_LOCAL_PAYLOAD_BYTES, onUnfit: onDropped });
  return { node: new DoubtingNode(node, () => health.isDegraded()), world: withBatchedReplies(withAddressReclaim(world, node)) };
}

/** The update by which a node states where it can be reached. */
export function statedAddresses(id: NodeId, value: string, life: number): Update {
  return { key: `address/${id}`, value, version: life, writer: id };
}

/** The address of who has left: so others can tell it from who has died. */
const NOWHERE = 'left';

/** Has the member with this address said goodbye? */
export function hasLeft(address: Update | undefined): boolean {
  return address?.value === NOWHERE;
}

/** Tells everybody of whom `node` has heard that it leaves. */
export function sayGoodbye(node: StoringNode, world: WiredWorld, encode: ClusterCode['encode'], life: number): void {
  handOffWrites(node, world, encode);
  const version = Math.max(life, node.read(`address/${node.id}`)?.version ?? 0) + 1;
  const bytes = encode({ type: 'push', updates: [statedAddresses(node.id, NOWHERE, version)] });
  for (const { key } of node.readAll()) {
    const id = ADDRESS.exec(key)?.[1];
    if (id !== undefined && Number(id) !== node.id) world.send(Number(id), bytes);
  }
}

const HANDOFF_PEERS = 3;

/** A write made just before leaving has not been gossiped yet, so push it to a few live peers. */
function handOffWrites(node: StoringNode, world: WiredWorld, encode: ClusterCode['encode']): void {
  const known = node.readAll();
  const writes = known.filter(({ key, writer }) => writer === node.id && !/^(member|address)\//.test(key) && node.isHot(key));
  const peers = known.filter((update) => ADDRESS.test(update.key) && !hasLeft(update)).map(({ writer }) => writer);
  const live = peers.filter((peer) => peer !== node.id && !node.beliefs?.has(peer));
  for (const peer of live.slice(0, HANDOFF_PEERS)) {
    for (const update of writes) world.send(peer, encode({ type: 'push', updates: [update] }));
  }
}

function hearOfAddress(world: WiredWorld, { key, value, version }: Update): void {
  const id = ADDRESS.exec(key)?.[1];
  if (id !== undefined) world.addresses.stated(Number(id), value, version);
}
