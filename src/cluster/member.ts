/** A member of a cluster: one process, one node, one socket. It lives as long as its parent wants it to. */
import { readSync } from 'node:fs';
import type { StoringNode, World } from '../gossip/types.ts';
import { brief } from '../platform/text/brief.ts';
import { NodeFault } from '../host/node/node-fault.ts';
import { SeededRandom } from '../host/node/random.ts';
import { ROUND } from '../host/node/round.ts';
import type { TraceEvent } from '../host/node/trace.ts';
import { withFaults, NO_FAULTS, type FaultyTransport } from '../wire/faults.ts';
import { hostOf, writeAddresses } from '../wire/address-book.ts';
import { sealWith } from '../datagram/codec.ts';
import { addressesOf } from '../wire/own-addresses.ts';
import { machineClock } from '../wire/transport.ts';
import { openUdp, SocketError } from '../wire/udp.ts';
import type { WiredWorld } from '../wire/world.ts';
import { assemble, sayGoodbye, statedAddresses } from './assemble.ts';
import { loadClusterCode, type ClusterCode } from './code.ts';
import { retrySeeds } from './seed-retry.ts';
import { startWatchdog } from './watchdog.ts';
import type { Birth, Dropping, Order, Said } from './ipc-messages.ts';
import { classifyTodo } from '../host/failure/failure.ts';
import { serveMember, reportToParent } from './member-process.ts';

/** How often the parent hears what happened, in milliseconds. */
const REPORT_EVERY = 100;
/** How much of the processor one call may take, in milliseconds. */
const PATIENCE = 5_000;
/** Those of the node and its world follow. */
const NETWORK_STREAM = 0;

interface Life {
  readonly node: StoringNode;
  readonly world: WiredWorld;
  readonly network: FaultyTransport;
  join(seeds: readonly string[]): void;
  move(addresses: readonly string[]): void;
  leave(): void;
}

let life: Life | undefined;
let events: TraceEvent[] = [];

const say = reportToParent<Said>;

async function live(birth: Birth): Promise<void> {
  const { id, seed } = birth;
  if (birth.watchdog !== undefined) startWatchdog(birth.watchdog, PATIENCE);
  const code = await loadClusterCode(birth.code);
  const network = withFaults(await openUdp(birth), machineClock, new SeededRandom(seed, NETWORK_STREAM));
  const told = new Set<string>();
  const onDropped = (why: Dropping['why'], from: Dropping['from']): void => {
    if (told.has(why)) return;
    told.add(why);
    say({ type: 'dropped', dropping: { why, from } });
  };
  const { node, world } = assemble({
    ...{ id, seed, code, onDropped },
    knobs: birth.knobs,
    transport: network,
    clock: machineClock,
    seal: sealWith(birth.secret, birth.label),
    life: birth.life,
    listener: (event) => void events.push(event),
  });
  const member = code.run(node, inProtocolTime(world, birth.round));
  const port = Number(network.address.slice(network.address.lastIndexOf(':') + 1));
  let addresses = addressesOf(birth.host, port);
  let version = birth.life;
  node.write(statedAddresses(id, writeAddresses(addresses), version));
  const move = (now: readonly string[]): void => {
    world.addresses.moved(addresses.map(hostOf), hostOf(now[0]!));
    [addresses, version] = [now, Math.max(Date.now(), (node.read(`address/${id}`)?.version ?? version) + 1)];
    node.write(statedAddresses(id, writeAddresses(addresses), version));
  };
  const leave = (): void => {
    sayGoodbye(node, world, code.encode, version);
    member.leave();
  };
  const join = (seeds: readonly string[]): void => {
    member.join(seeds);
    retrySeeds(node, inProtocolTime(world, birth.round), code.encode, seeds);
  };
  life = { node, world, network, join, move, leave };
  setInterval(report, REPORT_EVERY);
  say({ type: 'open', addresses });
}

/** The same world, in which a round takes a second. */
function inProtocolTime(world: WiredWorld, round: number): World {
  return {
    random: world.random,
    send: (to, bytes) => world.send(to, bytes),
    listen: (listener) => world.listen((from, bytes) => guarded(() => listener(from, bytes))),
    after: (milliseconds, then) => world.after((milliseconds * round) / ROUND, () => guarded(then)),
  };
}

function report(): void {
  if (events.length === 0) return;
  say({ type: 'happened', events });
  events = [];
}

function obey(order: Order): void {
  if (order.do === 'live') return void live(order.birth).catch(die);
  if (life === undefined) return;
  const { node, world, network, join, move, leave } = life;
  switch (order.do) {
    case 'join':
      return join(order.seeds);
    case 'write': {
      const { key, value, version = (node.read(key)?.version ?? 0) + 1 } = order;
      node.write({ key, value, version, writer: node.id });
      // The parent must know of the write even if this process is killed next.
      return report();
    }
    case 'suffer':
      network.faults = { ...NO_FAULTS, loss: order.faults.loss, cut: new Set(order.faults.cut) };
      return;
    case 'move':
      return move(order.addresses);
    case 'leave':
      leave();
      report();
      // What was sent last is still on its way to the network.
      return void setTimeout(() => say({ type: 'left' }, () => process.exit(0)), REPORT_EVERY);
    case 'pause':
      return void readSync(0, Buffer.alloc(1));
    case 'tell':
      report();
      return say({ type: 'mind', mind: { known: node.readAll(), beliefs: [...(node.beliefs ?? [])], traffic: world.traffic } });
  }
}

/** Runs somebody's code. If it fails, this member cannot go on, and says why. */
function guarded(run: () => void): void {
  try {
    run();
  } catch (error) {
    die(error);
  }
}

function die(error: unknown): void {
  const sentence = error instanceof NodeFault || error instanceof SocketError ? error.message : brief(error, 300);
  say({ type: 'fault', sentence, failure: classifyTodo(sentence) }, () => process.exit(1));
}

serveMember<Order>((order) => guarded(() => obey(order)), die);
