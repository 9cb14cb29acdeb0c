/** Cluster membership, failure detection and an eventually consistent key-value store. This is the public API. */
import type { EventEmitter } from 'node:events';
import { chooseBindHost } from './address.ts';
import { Agent } from './agent.ts';
import type { JoinResult } from './arrival.ts';
import type { Peer } from './membership.ts';
import type { Events } from './notifier.ts';
import { configure, type Options } from './options.ts';
import { TOMBSTONE } from './records.ts';
import { Seeds } from './seeds.ts';
import { UdpSocket } from './socket.ts';

export type { JoinResult, Options, Peer };

export interface Gossip extends EventEmitter<Events> {
  /** This member's address, which others can use as a seed. */
  readonly address: string;
  /** Whether `join` received the cluster's state, found no peer, or gave up on a stalled download. */
  readonly joinResult: JoinResult;
  /** All known members, including this one. Departed members stay listed for a while. */
  members(): Peer[];
  /** Reads the local replica, which may be stale. */
  get(key: string): string | undefined;
  /** Takes effect locally at once, and on other members shortly after. An empty string deletes the key. */
  set(key: string, value: string): void;
  delete(key: string): void;
  /** Announces the departure, hands a peer whatever it lacks, and closes the socket. */
  leave(): Promise<void>;
}

/** Resolves with a peer's state, or alone if none replies within two rounds. A member that is alone keeps looking. */
export async function join(options: Options): Promise<Gossip> {
  const config = configure(options);
  const seeds = new Seeds(config.seeds);
  await seeds.resolve();
  const host = await chooseBindHost(config.host, seeds.endpoints());
  const agent = new Agent(config, await UdpSocket.open(host, seeds.endpoints(), config.port), seeds);
  const joinResult = await agent.join();

  let leaving: Promise<void> | undefined;
  return Object.assign(agent.events, {
    address: agent.address,
    joinResult,
    members: () => agent.members(),
    get: (key: string) => agent.get(key),
    set: (key: string, value: string) => agent.set(key, value),
    delete: (key: string) => agent.set(key, TOMBSTONE),
    leave: () => (leaving ??= agent.leave()),
  });
}
