/**
 * Reliable gossip in one file: rumor-mongering.ts, plus two additions.
 *
 * 1. Anti-entropy repairs whatever a rumor missed, so the replicas converge after packet loss or a partition.
 * 2. Probes detect a crashed node. It is suspected first, so that a node that was only slow can refute.
 *
 * Run `npx tsx reliable-gossip.ts 9001` in this folder, and the same with 9002 and 9003 in two more terminals. Type
 * `color=red` in one. Stop another with Ctrl+C, wait until it is declared dead, and start it again.
 *
 * Left out: joining and leaving (the members are fixed), deletes, digests (a sync sends the whole store, which must fit
 * in one datagram), batching and piggybacking, round-robin probes, adaptive timeouts, persistence and authentication.
 */

export type Update = { key: string; value: string; version: number; writer: number };
type Push = { type: 'push'; update: Update };
type Feedback = { type: 'feedback'; update: Update; wasNew: boolean };
type Sync = { type: 'sync' | 'sync-reply'; updates: Update[] };
type Probe = { type: 'ping' | 'ack'; origin: number; target: number; round: number };
export type Message = Push | Feedback | Sync | Probe;
export type Node = {
  store: ReadonlyMap<string, Update>;
  hot: ReadonlyMap<Update, number>;
  merge: (update: Update) => boolean;
  stateOf: (member: number) => State;
  receive: (from: number, message: Message) => void;
  // Call `detect` and `push` once per round, and `sync` every few rounds.
  detect: () => void;
  push: () => void;
  sync: () => void;
};
type State = 'alive' | 'suspect' | 'dead';
type Send = (peer: number, message: Message) => void;
type Settings = { fanout: number; k: number; suspectRounds: number; randomInt: (below: number) => number };

export function createNode(id: number, peers: readonly number[], send: Send, settings: Settings): Node {
  const { fanout, k, suspectRounds, randomInt } = settings;

  // ---- Rumor mongering. `pickPeers`, `merge`, `isNewer` and `decay` are unchanged. ----

  // The store holds the newest update for each key. Each hot rumor has a count of its redundant pushes in a row.
  const store = new Map<string, Update>();
  const hot = new Map<Update, number>();

  // Peer selection: draw until there are `count` different peers.
  function pickPeers(among: readonly number[], count = fanout): Set<number> {
    const n = Math.min(count, among.length);
    const picked = new Set<number>();
    while (picked.size < n) {
      const i = randomInt(among.length);
      picked.add(among[i]!);
    }
    return picked;
  }

  // Push: once per round, send the hot rumors and nothing else.
  function push(): void {
    for (const peer of pickPeers(livePeers())) {
      for (const update of hot.keys()) {
        send(peer, { type: 'push', update });
      }
    }
  }

  // Merge: keep an update only if it is newer, and start spreading it. The result is the reply to the sender.
  function merge(update: Update): boolean {
    const old = store.get(update.key);
    if (!isNewer(update, old)) return false;
    if (old) hot.delete(old);
    store.set(update.key, update);
    hot.set(update, 0);
    return true;
  }

  // Last-writer-wins: the higher version wins, and the writer ID breaks a tie.
  function isNewer(a: Update, b: Update | undefined): boolean {
    if (b === undefined) return true;
    if (a.version === b.version) {
      return a.writer > b.writer;
    }
    return a.version > b.version;
  }

  // Decay: a peer has replied to a push. A rumor cools after k redundant pushes in a row, but stays in the store.
  function decay(update: Update, wasNew: boolean): void {
    const count = hot.get(update);
    if (count === undefined) return;
    const next = wasNew ? 0 : count + 1;
    if (next < k) hot.set(update, next);
    else hot.delete(update);
  }

  function onPush(from: number, { update }: Push): void {
    send(from, { type: 'feedback', update, wasNew: merge(update) });
  }

  // Feedback carries a copy of the update, so look up the stored one. It may have been replaced in the meantime.
  function onFeedback({ update, wasNew }: Feedback): void {
    const stored = store.get(update.key);
    if (stored && !isNewer(stored, update)) decay(stored, wasNew);
  }

  // ---- Addition 1: anti-entropy ----

  // Send everything, hot or not, to one peer, even a dead one: after a partition, each side thinks the other is dead.
  function sync(): void {
    const updates = [...store.values()];
    for (const peer of pickPeers(peers, 1)) {
      send(peer, { type: 'sync', updates });
    }
  }

  // The peer replies with its own store, so one exchange repairs both. Whatever was news becomes a hot rumor again.
  function onSync(from: number, message: Sync): void {
    message.updates.forEach(merge);
    if (message.type === 'sync-reply') return;
    const updates = [...store.values()];
    send(from, { type: 'sync-reply', updates });
  }

  // ---- Addition 2: probes, suspicion and refutation ----

  let round = 0;
  // The ping that is waiting for an ack, and the round in which each suspicion was first seen.
  let unacked: Probe | undefined;
  const since = new WeakMap<Update, number>();

  function detect(): void {
    round++;
    refute();
    expireSuspects();
    probe();
  }

  // Ping a random peer. After one round without an ack, ask proxies to try. After two, suspect the peer.
  function probe(): void {
    if (!unacked) {
      pingRandomPeer();
    } else if (unacked.round === round - 1) {
      askProxies(unacked);
    } else {
      announce(unacked.target, 'suspect');
      pingRandomPeer();
    }
  }

  function pingRandomPeer(): void {
    unacked = undefined;
    for (const target of pickPeers(livePeers(), 1)) {
      unacked = { type: 'ping', origin: id, target, round };
      send(target, unacked);
    }
  }

  function askProxies(ping: Probe): void {
    for (const proxy of pickPeers(livePeers(ping.target))) send(proxy, ping);
  }

  // The target of a ping answers it, and a proxy forwards it.
  function onPing(from: number, message: Probe): void {
    const { target } = message;
    if (target !== id) send(target, message);
    else send(from, { ...message, type: 'ack' });
  }

  // A proxy relays the ack. A late ack from an earlier probe must not complete the current one.
  function onAck(ack: Probe): void {
    if (ack.origin !== id) send(ack.origin, ack);
    else if (ack.round === unacked?.round) unacked = undefined;
  }

  // A suspect that has not refuted in time is declared dead.
  function expireSuspects(): void {
    for (const peer of peers) {
      if (stateOf(peer) !== 'suspect') continue;
      if (suspicionAge(peer) >= suspectRounds) {
        announce(peer, 'dead');
      }
    }
  }

  // In rounds, counted from the first call for this suspicion.
  function suspicionAge(peer: number): number {
    const suspicion = store.get(`member/${peer}`)!;
    if (!since.has(suspicion)) since.set(suspicion, round);
    return round - since.get(suspicion)!;
  }

  // A node that hears that it is suspect or dead objects. This is also how it rejoins after a restart.
  function refute(): void {
    if (stateOf(id) !== 'alive') {
      announce(id, 'alive');
    }
  }

  // A member's state is an ordinary key, so pushes and syncs spread it. Within an incarnation, dead beats suspect,
  // which beats alive. Only a refutation starts the next incarnation, which beats all three.
  function announce(member: number, value: State): void {
    const key = `member/${member}`;
    const old = store.get(key)?.version ?? 1;
    let incarnation = Math.floor((old - 1) / 3);
    if (value === 'alive') incarnation++;
    const rank = { alive: 1, suspect: 2, dead: 3 }[value];
    const version = 3 * incarnation + rank;
    merge({ key, value, version, writer: member });
  }

  function stateOf(member: number): State {
    return (store.get(`member/${member}`)?.value ?? 'alive') as State;
  }

  // Suspects count as live, or they would never hear that they have something to refute.
  function livePeers(except?: number): number[] {
    return peers.filter((peer) => peer !== except && stateOf(peer) !== 'dead');
  }

  // ---- Every message arrives here. ----

  function receive(from: number, message: Message): void {
    switch (message.type) {
      case 'push':
        return onPush(from, message);
      case 'feedback':
        return onFeedback(message);
      case 'sync':
      case 'sync-reply':
        return onSync(from, message);
      case 'ping':
        return onPing(from, message);
      case 'ack':
        return onAck(message);
    }
  }

  return { store, hot, merge, stateOf, receive, detect, push, sync };
}

// The driver: one node over UDP on loopback. Its port is its ID. Nothing above this line does any I/O.
// It starts only when this file is run, so other code can import `createNode`.
import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const HOST = '127.0.0.1';
const ROUND_MS = 500;
const MAX_STORE_BYTES = 8000;

if (isMainModule()) main(process.argv.slice(2).map(Number));

function isMainModule(): boolean {
  try {
    return createRequire(import.meta.url).resolve(process.argv[1] ?? '') === fileURLToPath(import.meta.url);
  } catch {
    return false;
  }
}

function main(ports: readonly number[]): void {
  const self = ports[0] ?? 0;
  const members = ports.length > 1 ? [...new Set(ports)] : [9001, 9002, 9003];
  if (!members.includes(self) || !members.every((port) => Number.isInteger(port) && port > 0 && port < 65536)) {
    fail('Pass 9001, 9002 or 9003. For other ports, pass the port of this node and then those of all its peers.');
  }

  // A member becomes a peer with its first message, so one that has not started yet is never probed or suspected.
  const unheard = new Set(members.filter((port) => port !== self));
  const peers: number[] = [];
  const node = createNode(self, peers, sendDatagram, { fanout: 2, k: 3, suspectRounds: 6, randomInt });
  const printed = new WeakSet<Update>();
  const socket = createSocket('udp4');

  socket.on('error', (error) => fail(`Cannot use port ${self} (${error.message}). Is this node already running?`));
  socket.on('message', (bytes, { port }) => {
    const message = members.includes(port) ? decode(bytes, members) : undefined;
    if (!message) return;
    if (unheard.delete(port)) peers.push(port);
    node.receive(port, message);
    printChanges();
  });
  socket.bind(self, HOST, () => {
    console.log(`Node ${self} is up. Type key=value to write, or press Ctrl+C to crash it.`);
    createInterface({ input: process.stdin }).on('line', write);
    setInterval(node.sync, 4 * ROUND_MS);
    setInterval(playRound, ROUND_MS);
  });

  function playRound(): void {
    // An empty sync serves as a greeting, because it always gets a reply.
    for (const port of unheard) sendDatagram(port, { type: 'sync', updates: [] });
    node.detect();
    node.push();
    printChanges();
  }

  function write(line: string): void {
    const [, key, value] = /^([\w.-]+)\s*=\s*(.+)$/.exec(line.trim()) ?? [];
    if (!key || !value) {
      return console.log('Type key=value, such as color=red. A key may contain a-z, 0-9, _, . and -.');
    }
    // A restarted node has forgotten its versions. The clock keeps it from reusing one, which no sync could repair.
    const version = Math.max(Date.now(), (node.store.get(key)?.version ?? 0) + 1);
    const update = { key, value, version, writer: self };
    const bytes = Buffer.byteLength(JSON.stringify([...new Map(node.store).set(key, update).values()]));
    if (bytes > MAX_STORE_BYTES) return console.log(`Not written: the store must fit in ${MAX_STORE_BYTES} bytes.`);
    node.merge(update);
    printChanges();
  }

  function printChanges(): void {
    for (const update of node.store.values()) {
      if (!printed.has(update)) console.log(`${update.key} is ${update.value}`);
      printed.add(update);
    }
  }

  function sendDatagram(port: number, message: Message): void {
    socket.send(JSON.stringify(message), port, HOST, (error) => {
      if (error) console.error(`Could not send a ${message.type}: ${error.message}`);
    });
  }
}

// Any program can send to a UDP port, so drop whatever is not one of our messages.
function decode(bytes: Buffer, members: readonly number[]): Message | undefined {
  try {
    const message = JSON.parse(bytes.toString()) as Message;
    return isValid(message, members) ? message : undefined;
  } catch {
    return undefined;
  }
}

function isValid(message: Message, members: readonly number[]): boolean {
  if (message.type === 'push' || message.type === 'feedback') return isUpdate(message.update);
  if (message.type === 'sync' || message.type === 'sync-reply') return message.updates.every(isUpdate);
  return 'origin' in message && members.includes(message.origin) && members.includes(message.target);
}

function isUpdate({ key, value, version, writer }: Update): boolean {
  return typeof key === 'string' && typeof value === 'string' && [version, writer].every(Number.isSafeInteger);
}

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}
