/** The sockets and timers around a {@link SerfBridge}: UDP for probes and gossip, TCP for push-pull. */
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { CreateNode, Random } from '../../../src/gossip/types.ts';
import { ROUND } from '../../../src/host/node/round.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { machineClock, type Address, type Transport } from '../../../src/wire/transport.ts';
import { openUdp, whyNotListening } from '../../../src/wire/udp.ts';
import { SerfBridge } from './bridge.ts';
import { decodeState, encodeState, ZERO_CLOCKS, type ClusterState, type MemberRecord } from './codec.ts';
import { addressOf } from './directory.ts';

const SYNC_INTERVAL = 30_000;
const SYNC_TIMEOUT = 10_000;
const MAX_CONNECTIONS = 16;
/** memberlist processes its newest message first, so the intent needs a head start. Repeating it covers packet loss. */
const LEAVE_INTENTS = 3;
const LEAVE_INTENT_INTERVAL = 200;
/** Time for the leave packets to reach the network before the socket closes. */
const LEAVE_DELAY = 100;
/** Advertising at most memberlist protocol 2 tells peers not to expect nacks or TCP pings. */
const PROTOCOL_VERSIONS = Uint8Array.of(1, 2, 2, 2, 5, 4);
/** Serf's marker byte and an empty MessagePack map. Serf reads metadata without the marker as a `role` tag. */
const NO_TAGS = Uint8Array.of(0xff, 0x80);

const JOIN_FAILURES = {
  unreachable: 'no Serf agent responded. To start one here, run: serf agent -bind=127.0.0.1:7946',
  encrypted: 'the cluster is encrypted, which is not supported. Start the agent without -encrypt.',
  invalid: "the reply is not a Serf member list. Use the agent's -bind address, not its -rpc-addr.",
};

class JoinError extends Refusal {}

type SyncResult = ClusterState | keyof typeof JOIN_FAILURES;

export interface SerfOptions {
  readonly createNode: CreateNode;
  readonly random: Random;
  /** Defaults to `rumor-PORT`. */
  readonly name: string | undefined;
  /** The IPv4 address to listen on and advertise. */
  readonly host: string;
  readonly port: number;
  readonly seed: Address;
  /** Abort to leave the cluster. */
  readonly signal: AbortSignal;
  /** Wraps every call into the learner's code, so that the caller can stop an infinite loop. */
  guard<T>(action: () => T): T;
  /** Called after joining and after each round. */
  onView(members: readonly MemberRecord[]): void;
}

/** Runs a member until it leaves. Rejects with a {@link Refusal} if it cannot join, or with the node's own error. */
export async function runSerfMember(options: SerfOptions): Promise<void> {
  const { udp, server } = await listen(options.host, options.port);
  try {
    await new SerfAgent(options, udp, server).run();
  } finally {
    server.close();
    await udp.close();
  }
}

class SerfAgent {
  readonly #options: SerfOptions;
  readonly #bridge: SerfBridge;
  readonly #failure = new AbortController();
  #isStopped = false;

  constructor(options: SerfOptions, udp: Transport, server: Server) {
    const { createNode, random, host, name } = options;
    this.#options = options;
    const { port } = splitAddress(udp.address);
    const self = {
      Node: name ?? `rumor-${port}`,
      Addr: Uint8Array.from(host.split('.'), Number),
      Port: port,
      Meta: NO_TAGS,
      Vsn: PROTOCOL_VERSIONS,
    };
    const after = this.#after.bind(this);
    this.#bridge = options.guard(() => new SerfBridge({ createNode, self, random, send: udp.send, after }));
    udp.listen((from, packet) => this.#attempt(() => this.#bridge.receive(from, packet)));
    server.on('connection', (socket) => void this.#sync(socket));
  }

  async run(): Promise<void> {
    try {
      await this.#runUntilInterrupted();
      await this.#leave();
    } finally {
      this.#isStopped = true;
    }
  }

  async #runUntilInterrupted(): Promise<void> {
    const stopped = Promise.race([once(this.#options.signal, 'abort'), once(this.#failure.signal, 'abort')]);
    await Promise.race([this.#join(), stopped]);
    this.#every(ROUND, () => {
      this.#bridge.startRound();
      this.#options.onView(this.#bridge.members());
    });
    this.#every(SYNC_INTERVAL, () => this.#syncWithRandomPeer());
    await stopped;
    this.#failure.signal.throwIfAborted();
  }

  /** The node keeps answering probes until it has left. */
  async #leave(): Promise<void> {
    for (let count = 0; count < LEAVE_INTENTS; count++) {
      this.#bridge.announceIntent('leave');
      await delay(LEAVE_INTENT_INTERVAL);
    }
    this.#isStopped = true;
    this.#bridge.announceLeft();
    await delay(LEAVE_DELAY);
  }

  async #join(): Promise<void> {
    const { seed, onView } = this.#options;
    // Send an empty list first, so that a name conflict is found before it can disturb the name's owner.
    const state = await exchange(this.#connect(seed), encodeState({ members: [], clocks: ZERO_CLOCKS }, true));
    if (typeof state === 'string') throw new JoinError(`cannot join ${seed}: ${JOIN_FAILURES[state]}`);

    const [self] = this.#bridge.members();
    const owner = state.members.find(({ Node, status }) => Node === self?.Node && status !== 'left');
    if (self !== undefined && owner !== undefined && addressOf(owner) !== addressOf(self)) {
      throw new JoinError(`cannot join ${seed}: that name belongs to ${addressOf(owner)}; choose another with --name`);
    }
    if (this.#options.signal.aborted) return;
    this.#attempt(() => {
      this.#bridge.merge(state);
      this.#bridge.announceJoin();
      onView(this.#bridge.members());
    });
  }

  /** Dead peers are included, so that the cluster reunites after a partition or a restart. */
  #syncWithRandomPeer(): void {
    const [, ...peers] = this.#bridge.members().filter(({ status }) => status !== 'left');
    const addresses = peers.flatMap((peer) => addressOf(peer) ?? []);
    void this.#sync(this.#connect(addresses[this.#options.random.int(addresses.length)] ?? this.#options.seed));
  }

  async #sync(socket: Socket): Promise<void> {
    const state = await exchange(socket, encodeState(this.#bridge.sharedState(), false));
    if (typeof state !== 'string') this.#attempt(() => this.#bridge.merge(state));
  }

  #connect(address: Address): Socket {
    return connect({ ...splitAddress(address), family: 4, localAddress: this.#options.host });
  }

  #every(interval: number, action: () => void): void {
    this.#after(interval, () => {
      action();
      this.#every(interval, action);
    });
  }

  #after(milliseconds: number, action: () => void): void {
    machineClock.after(milliseconds, () => this.#attempt(action));
  }

  #attempt(action: () => void): void {
    if (this.#isStopped || this.#failure.signal.aborted) return;
    try {
      this.#options.guard(action);
    } catch (error) {
      this.#failure.abort(error);
    }
  }
}

/** memberlist uses one port number for both protocols. */
async function listen(host: string, port: number): Promise<{ udp: Transport; server: Server }> {
  const server = createServer().listen(port, host);
  server.maxConnections = MAX_CONNECTIONS;
  try {
    await once(server, 'listening');
  } catch (error) {
    throw new JoinError(`cannot listen on ${host}:${port}: ${whyNotListening(error as Error)}`);
  }
  try {
    return { server, udp: await openUdp({ host, port: (server.address() as { port: number }).port }) };
  } catch (error) {
    server.close();
    throw new JoinError((error as Error).message);
  }
}

/** One push-pull: sends the local state and reads the peer's. */
function exchange(socket: Socket, localState: Uint8Array): Promise<SyncResult> {
  return new Promise((resolve) => {
    let received = Buffer.alloc(0);
    const onData = (chunk: Buffer): void => {
      received = Buffer.concat([received, chunk]);
      const state = decodeState(received);
      if (state === 'incomplete') return;
      resolve(state);
      socket.off('data', onData).end();
    };
    machineClock.after(SYNC_TIMEOUT, () => socket.destroy());
    socket.on('data', onData);
    socket.on('end', () => resolve('invalid'));
    socket.on('error', () => resolve('unreachable'));
    socket.on('close', () => resolve('unreachable'));
    socket.unref().write(localState);
  });
}

function splitAddress(address: Address): { host: string; port: number } {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon), port: Number(address.slice(colon + 1)) };
}
