/**
 * Rumor mongering in one file. Run it with `npx tsx solutions/rumor-mongering.ts`.
 *
 * In each round, a node pushes its hot rumors to a few random peers. A peer keeps an update if it is newer than its
 * own, and replies whether it was. After k redundant pushes in a row, the sender stops spreading that rumor.
 */

export type Update = { key: string; value: string; version: number; writer: number };
export type Node = {
  store: ReadonlyMap<string, Update>;
  hot: ReadonlyMap<Update, number>;
  push: (send: Send) => void;
  merge: (update: Update) => boolean;
  decay: (update: Update, wasNew: boolean) => void;
};
type Send = (peer: number, update: Update) => void;
type Settings = { fanout: number; k: number; randomInt: (below: number) => number };

export function createNode(peers: readonly number[], settings: Settings): Node {
  const { fanout, k, randomInt } = settings;

  // The store holds the newest update for each key. Each hot rumor has a count of its redundant pushes in a row.
  const store = new Map<string, Update>();
  const hot = new Map<Update, number>();

  // Peer selection: draw until there are `count` different peers. With fewer peers than that, take them all.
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
  function push(send: Send): void {
    for (const peer of pickPeers(peers)) {
      for (const update of hot.keys()) {
        send(peer, update);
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

  return { store, hot, push, merge, decay };
}

// One push and its reply. On a real network, these are two messages.
function deliver(from: Node, to: Node, update: Update): void {
  const wasNew = to.merge(update);
  from.decay(update, wasNew);
}

// The driver: one write, on a simulated cluster. Change these settings and run it again.
const NODES = 1000;
const FANOUT = 2;
const K = 2;
let seed = 1; // Any positive integer below 2,147,483,647.

// A seeded generator, so that the same settings always give the same run.
function seededInt(below: number): number {
  seed = (seed * 48271) % 2147483647;
  return seed % below;
}

const ids = Array.from({ length: NODES }, (_, id) => id);
const nodes = ids.map((id) => {
  const peers = ids.filter((other) => other !== id);
  return createNode(peers, { fanout: FANOUT, k: K, randomInt: seededInt });
});

nodes[0]!.merge({ key: 'greeting', value: 'hello', version: 1, writer: 0 });

for (let round = 1; nodes.some((node) => node.hot.size > 0); round++) {
  // Collect every push before delivering any, so that a rumor travels one hop per round.
  const pushes: { sender: Node; receiver: Node; update: Update }[] = [];
  for (const sender of nodes) {
    sender.push((peer, update) => pushes.push({ sender, receiver: nodes[peer]!, update }));
  }
  for (const { sender, receiver, update } of pushes) deliver(sender, receiver, update);

  const reached = nodes.filter((node) => node.store.has('greeting')).length;
  const bar = '#'.repeat(Math.ceil((40 * reached) / NODES)).padEnd(40, '.');
  console.log(`round ${String(round).padStart(2)}  ${bar}  ${reached} of ${NODES} reached`);
}
