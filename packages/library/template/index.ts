/** Cluster membership, failure detection and an eventually consistent key-value store. This is the public API. */
import { randomBytes } from 'node:crypto';
import type { EventEmitter } from 'node:events';
import { chooseBindHost } from './address.ts';
import { Agent } from './agent.ts';
import { ApplicationStores, type Store } from './application-store.ts';
import type { JoinResult } from './arrival.ts';
import type { Peer } from './membership.ts';
import type { Events } from './notifier.ts';
import { configure, type Options } from './options.ts';
import { TOMBSTONE } from './records.ts';
import { Seeds } from './seeds.ts';
import { UdpSocket } from './socket.ts';
import type { Stats } from './stats.ts';

export { oncePerStore } from './application-store.ts';
export type { JoinResult, Options, Peer, Stats, Store };

export interface Gossip extends EventEmitter<Events> {
  /** This member's address, which others can use as a seed. */
  readonly address: string;
  /** Whether `join` received the cluster's state, found no peer, or gave up on a stalled download. */
  readonly joinResult: JoinResult;
  /** Random, and different after each `join`. Use it in a key that no other process must write. */
  readonly process: string;
  /**
   * Resolves to true once this member has downloaded a peer's state, which is at once if `joinResult` is `synced`.
   * Resolves to false if it leaves first. While the member is alone, it keeps waiting.
   */
  caughtUp(): Promise<boolean>;
  /** All known members, including this one. Departed members stay listed for a while. */
  members(): Peer[];
  /** Reads the local replica, which may be stale. */
  get(key: string): string | undefined;
  /**
   * Takes effect locally at once, and on other members shortly after. An empty string deletes the key.
   * An isolated write is sent before this returns, but only `leave` confirms that a peer has it.
   */
  set(key: string, value: string): void;
  delete(key: string): void;
  /** The keys on the local replica that start with `prefix`, in no particular order. */
  keys(prefix?: string): string[];
  /** A separate set of keys for one application. Create that application only once. */
  store(name: string): Store;
  /** A snapshot of this member's counters and gauges. */
  stats(): Stats;
  /** Announces the departure, hands a peer whatever it lacks, and closes the socket. */
  leave(): Promise<void>;
}

/** Resolves with a peer's state, or alone if none replies within two rounds. A member that is alone keeps looking. */
export async function join(options: Options): Promise<Gossip> {
  const config = configure(options);
  const seeds = new Seeds(config.seeds);
  const agent = new Agent(config, await openSocket(config, seeds), seeds);
  const joinResult = await agent.join();

  const data = {
    process: randomBytes(8).toString('hex'),
    get: (key: string) => agent.get(key),
    set: (key: string, value: string) => agent.set(key, value),
    keys: (prefix = '') => agent.keys(prefix),
  };
  const stores = new ApplicationStores({ ...data, node: agent.id });
  let catchingUp = joinResult === 'synced' ? Promise.resolve(true) : undefined;
  let leaving: Promise<void> | undefined;
  return Object.assign(agent.events, data, {
    address: agent.address,
    joinResult,
    caughtUp: () => (catchingUp ??= agent.catchUp()),
    members: () => agent.members(),
    stats: () => agent.stats(),
    delete: (key: string) => agent.set(key, TOMBSTONE),
    store: (name: string) => stores.open(name),
    leave: () => (leaving ??= agent.leave()),
  });
}

async function openSocket({ host, port }: Options, seeds: Seeds): Promise<UdpSocket> {
  try {
    await seeds.resolve(port === undefined);
    return await UdpSocket.open(await chooseBindHost(host, seeds.endpoints()), seeds.endpoints(), port);
  } catch (error) {
    seeds.close();
    throw error;
  }
}
