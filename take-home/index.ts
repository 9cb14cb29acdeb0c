/**
 * Who is there, and a few values that everybody knows:
 *
 *     const gossip = await join({ name: 'anna', secret: 'any words', seeds: ['127.0.0.1:7001', '127.0.0.1:7002'] });
 *     gossip.set('colour', 'red');
 *
 * Your steps do the work. This file puts them on a network, and gives members names instead of numbers.
 */
import { createHash } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId, NodeSetup } from '../src/gossip/types.ts';
import { memberIn } from '../steps/06-suspicion/suspicion.ts';
import { createNode, decode, encode, run } from '../steps/08-cluster/cluster.ts';
import { ROOM } from './datagram.ts';
import { openWire } from './transport.ts';

export interface Options {
  /** No two members may have the same. Whoever is started again keeps it. */
  readonly name: string;
  /** What all members know. Nobody else is heard, or can read what they say. */
  readonly secret: string;
  /** Addresses at which members may be, the same list for all. Each takes the first that is free on its machine. */
  readonly seeds?: readonly string[];
  /** The address of this machine at which the others reach it. Default: 127.0.0.1, for members on one machine. */
  readonly host?: string;
  /** How long a round takes, in milliseconds, the same for all. Default: 1000. */
  readonly round?: number;
}

export interface Peer {
  readonly name: string;
  /** `suspect`: it does not answer. `dead`: nor has it denied that in time. `left`: it has said goodbye. */
  readonly state: 'alive' | 'suspect' | 'dead' | 'left';
}

interface Events {
  /** Somebody else has set a value, perhaps before you came; undefined: has deleted it. */
  change: [key: string, value: string | undefined];
  /** Somebody else is there, or its state is another one. */
  member: [peer: Peer];
}

export interface Gossip extends EventEmitter<Events> {
  /** Where this member is: a seed for others. */
  readonly address: string;
  /** Everybody that this member has heard of, itself included. */
  members(): Peer[];
  get(key: string): string | undefined;
  /** It holds here at once, and everywhere some rounds later. An empty text deletes the key. */
  set(key: string, value: string): void;
  /** Says goodbye, so that nobody takes this member for dead. */
  leave(): Promise<void>;
}

/** The settings of the workshop. What each of them means is in `src/gossip/types.ts`. */
const SETTINGS: Omit<NodeSetup, 'id' | 'members'> = {
  random: { next: Math.random, int: (below) => Math.floor(Math.random() * below) },
  ...{ fanout: 2, k: 3, decay: 'feedback-counter', repairEvery: 5, graceRounds: 30, budget: Infinity },
  ...{ pingTimeout: 300, proxies: 3, probeOrder: 'round-robin', suspicionTimeout: 4500 },
};

/** What a member says about itself is a value, too, under a key of this form. */
const OWN = /^(member|address|name)\/(\d+)$/;
/** The address of who has left. */
const NOWHERE = 'left';

/** Many updates travel as several messages, so that a lost datagram costs only its own. */
function split(bytes: Uint8Array): Uint8Array[] {
  const message = bytes.length > ROOM ? decode(bytes) : undefined;
  if ((message?.type !== 'push' && message?.type !== 'delta') || message.updates.length < 2) return [bytes];
  const half = Math.ceil(message.updates.length / 2);
  const rest = { ...message, updates: message.updates.slice(half), ...('wanted' in message && { wanted: [] }) };
  return [{ ...message, updates: message.updates.slice(0, half) }, rest].map(encode).flatMap(split);
}

/** Comes back when a seed has answered, or when all were asked in vain: then you are alone so far. */
export async function join({ name, secret, seeds = [], host = '127.0.0.1', round = 1000 }: Options): Promise<Gossip> {
  if (!name || !secret) throw new TypeError('join needs a unique name and a shared secret');
  const addresses = seeds.map((seed) => seed.replace(/^localhost:/, '127.0.0.1:'));
  const wrong = addresses.find((seed) => !/^[^/:\s]+:\d+$/.test(seed));
  if (wrong !== undefined) throw new TypeError(`invalid seed ${wrong}: expected host:port, such as 127.0.0.1:7001`);
  const ports = addresses.filter((seed) => seed.startsWith(`${host}:`)).map((seed) => Number(seed.split(':')[1]));

  // Your steps know members by numbers.
  const id = createHash('sha256').update(name).digest().readUIntBE(0, 6);
  const life = Date.now();
  const wire = await openWire({ id, secret, host, ports: [...ports, 0], life });
  const node = createNode({ ...SETTINGS, id, members: [id] });
  const everybody = () => node.readAll().flatMap((update) => memberIn(update) ?? []);
  const gone = new Set<NodeId>(); // Since a goodbye. Whoever comes back is believed dead until it denies that.
  const peer = (about: NodeId): Peer => {
    const believed = node.beliefs?.get(about) ?? 'alive';
    if (node.read(`address/${about}`)?.value === NOWHERE) gone.add(about);
    else if (believed !== 'dead') gone.delete(about);
    return { name: node.read(`name/${about}`)?.value ?? `${about}`, state: gone.has(about) ? 'left' : believed };
  };

  // Your node tells nobody what it has learned. So after whatever happens to it, look what is new.
  const events = new EventEmitter<Events>();
  const seen = new Map<string, string>();
  const isNews = (key: string, now: string) => (seen.get(key) ?? '') !== now && seen.set(key, now).size > 0;
  let isHeard = false; // Nobody can listen before `join` is done. What is there by then is told afterwards.
  const look = () => {
    for (const { key } of node.readAll()) {
      const { value = '', version = 0 } = node.read(key) ?? {}; // A listener may have set it a moment ago.
      const [, kind, digits] = OWN.exec(key) ?? [];
      const about = Number(digits);
      if (kind === 'address' && value !== NOWHERE && isNews(key, value)) wire.stated(about, value, version);
      if (isHeard && kind === undefined && isNews(key, value)) events.emit('change', key, value || undefined);
      if (!isHeard || kind !== 'member' || about === id || node.read(`address/${about}`) === undefined) continue;
      if (isNews(key, JSON.stringify(peer(about)))) events.emit('member', peer(about));
    }
  };

  const write = (key: string, value: string, version: number) => {
    seen.set(key, value);
    node.write({ key, value, version, writer: id });
  };
  const member = run(node, {
    random: SETTINGS.random,
    send: (to, bytes) => split(bytes).forEach((part) => wire.send(to, part)),
    listen: (listener) => wire.listen((from, bytes) => (listener(from, bytes), look())),
    // To your steps, a round is a second.
    after: (milliseconds, then) => wire.after((milliseconds * round) / 1000, () => (then(), look())),
  });
  write(`address/${id}`, wire.address, life);
  write(`name/${id}`, name, life);
  const others = addresses.filter((seed) => seed !== wire.address);
  member.join(others);
  for (let i = 0; i < 20 * others.length && everybody().length < 2; i++) await sleep(round / 20);
  setImmediate(() => ((isHeard = true), look()));

  const sayGoodbye = async () => {
    const goodbye = { key: `address/${id}`, value: NOWHERE, version: life + 1, writer: id };
    for (const to of everybody()) wire.send(to, encode({ type: 'push', updates: [goodbye] }));
    member.leave();
    await sleep(100); // What was said last is still on its way out.
    wire.close();
  };
  let left: Promise<void> | undefined;
  return Object.assign(events, {
    address: wire.address,
    members: () => everybody().map(peer),
    get: (key: string) => node.read(key)?.value || undefined,
    set(key: string, value: string) {
      if (typeof value !== 'string') throw new TypeError(`${key}: the value must be a string; use JSON.stringify`);
      if (key.length > 200) throw new RangeError(`${key}: a key has at most 200 characters`);
      if (value.length > 1000) throw new RangeError(`${key}: a value has at most 1,000 characters`);
      if (OWN.test(key)) throw new RangeError(`${key}: this key is reserved for membership`);
      // Versions are times, so what is set after a restart is newer than what was set before.
      write(key, value, Math.max(Date.now(), (node.read(key)?.version ?? 0) + 1));
    },
    leave: () => (left ??= sayGoodbye()),
  });
}
