import type { NodeId, Random, SelectPeers } from '../../src/gossip/types.ts';
import { selectPeers } from '../../steps/01-peer-selection/select-peers.ts';
import { countingReads } from '../support/counting-reads.ts';
import { LARGE_ID, WHY_LARGE_ID, ensureEveryQuarter } from '../support/large-values.ts';
import { EXTREMES, stuckAt } from '../support/scripted-random.ts';
import { seeded } from '../support/seed.ts';
import { call, listed, numbered } from '../support/show.ts';
import { deferInputChanges, guardInput, reportInputChanges } from '../support/guard-inputs.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure } from '../support/step-test.ts';
import { chiSquareBound } from '../support/statistics.ts';
import { traced } from '../support/traced.ts';
import { brief } from '../../src/platform/text/brief.ts';

deferInputChanges();

const recorded = traced({ selectPeers });
const guardedSelect: SelectPeers = (self, members, fanout, random) =>
  guardInput('members', members, () => recorded.selectPeers(self, members, fanout, random));

/** Randomness of every kind: stuck at the ends of its range and between, and free. */
const KINDS: readonly (() => Random)[] = [
  ...EXTREMES.map((fraction) => () => stuckAt(fraction)),
  ...numbered(20).map((n) => () => seeded(n)),
];

/** Calls `selectPeers` with a list of its own, and says so if the answer is no list. `did` tells of the call. */
function select(self: NodeId, members: readonly NodeId[], fanout: number, random: Random = seeded(1)): { peers: NodeId[]; did: () => string } {
  const peers = guardedSelect(self, [...members], fanout, random);
  const did = (): string => `returned ${brief(peers, 120)}`;
  ensure(Array.isArray(peers), () => ({
    did: did(),
    expected: 'an array of node IDs',
    general: ['expected'],
    because: 'the caller loops over the result',
  }));
  return { peers, did };
}

/** Calls at the sizes that the lessons run, with random numbers that keep pointing at the caller or at one peer. */
function* inLargeClusters(): Generator<{ self: NodeId } & ReturnType<typeof select>> {
  for (const size of [40, 1000]) {
    for (const self of [0, size / 2]) yield { self, ...select(self, numbered(size), 3, stuckAt(0.5)) };
  }
}

const ANY_SIZE = 'a wasted pick is rarer in a large cluster, but it still happens';

exercises('selectPeers');

check('returns as many peers as the fanout asks for', () => {
  // The last one takes some 1,600 draws, if each is repeated until it is somebody new.
  const cases = [...[1, 2, 3, 6, 7, 8].map((fanout) => ({ self: 4, size: 10, fanout, kinds: KINDS })), { self: 501, size: 1000, fanout: 3, kinds: [() => stuckAt(0.5)] }, { self: 5, size: 300, fanout: 298, kinds: KINDS.slice(-1) }];
  for (const { self, size, fanout, kinds } of cases) {
    // Without 0: who takes that for nobody is told so below.
    const members = numbered(size + 1).slice(1);
    for (const random of kinds) {
      const { peers, did } = select(self, members, fanout, random());
      ensure(peers.length === fanout, () => ({
        did: did(),
        expected: `${fanout} of the ${size - 1} others, not ${peers.length}`,
        because: 'the fanout is exact: with fewer peers a rumor spreads more slowly, and each extra one adds traffic',
      }));
    }
  }
});

check('returns only IDs from the member list', () => {
  const members = [11, 22, 33, 70_000];
  for (const random of KINDS) {
    const { peers, did } = select(22, members, 2, random());
    ensure(peers.every((peer) => members.includes(peer)), () => ({
      did: did(),
      expected: 'two of 11, 33 and 70000',
      because: strange(peers),
      rule: 'a peer is an ID from the member list. An index is not, and an index past the end gives undefined',
    }));
  }
  const large = numbered(4).map((n) => LARGE_ID + n);
  const { peers, did } = select(LARGE_ID, large, 2);
  ensure(peers.every((peer) => large.includes(peer)), () => ({
    did: did(),
    expected: 'IDs from the member list, unchanged',
    because: WHY_LARGE_ID,
  }));
});

/** Why an answer that is not made of members will not do, as far as the answer shows it. */
function strange(peers: readonly unknown[]): string {
  if (peers.includes(undefined)) return 'you get undefined when an index is out of bounds';
  if (peers.every((peer) => [0, 1, 2, 3].includes(peer as number))) return 'these look like indexes. Return the IDs at those indexes';
  return 'you can only gossip to nodes in the member list';
}

check('never returns self', () => {
  const members = [50, 40, 30, 20, 10];
  for (const self of members) {
    for (const random of KINDS) {
      const { peers, did } = select(self, members, 3, random());
      ensure(!peers.includes(self), () => ({
        did: did(),
        expected: `other nodes only, not ${self}`,
        because: 'a message to yourself spreads nothing',
      }));
    }
  }
  for (const { self, peers, did } of inLargeClusters()) {
    ensure(!peers.includes(self), () => ({ did: did(), expected: `other nodes only, not ${self}`, because: ANY_SIZE }));
  }
});

check('never returns a peer twice, even when random numbers repeat', () => {
  // Of several sizes: who walks through the list in equal steps comes back to the start in some of them only.
  const groups = [[50, 40, 30, 20, 10, 0], [50, 40, 30, 20, 10], [70, 60, 50, 40, 30, 20, 10]];
  for (const members of groups) {
    for (const random of KINDS) {
      for (const fanout of [2, 3, 4]) {
        const { peers, did } = select(30, members, fanout, random());
        ensure(new Set(peers).size === peers.length, () => ({
          did: did(),
          expected: `${fanout} different peers`,
          because: 'the second message to the same peer is wasted, and another peer gets none',
        }));
      }
    }
  }
  for (const { peers, did } of inLargeClusters()) {
    ensure(new Set(peers).size === peers.length, () => ({ did: did(), expected: 'different peers', because: ANY_SIZE }));
  }
});

check('uses only the randomness it is given', () => {
  const draw = (n: number): string => listed(select(9, [6, 7, 8, 9], 1, seeded(n)).peers);
  const drawn = numbered(30).map(draw);
  for (const n of numbered(30).reverse()) {
    const again = draw(n);
    ensure(drawn[n] === again, () => ({
      given: `selectPeers(9, [6, 7, 8, 9], 1, seeded(${n})) twice, with other calls in between`,
      did: `returned [${drawn[n]}], then [${again}]`,
      expected: 'the same peers for the same seed, regardless of earlier calls',
      because: 'all nodes share this function, and you cannot debug a run that you cannot reproduce',
    }));
  }
  // Thirty fair draws among three are all the same with probability (1/3)^29, below 2e-14.
  ensure(new Set(drawn).size > 1, () => ({
    given: 'selectPeers(9, [6, 7, 8, 9], 1, seeded(n)), for n from 0 to 29',
    did: `returned [${drawn[0]}] every time`,
    expected: 'different seeds to give different peers',
    because: 'if the choice never varies, the rest of the cluster never hears from you',
  }));
});

check('can pick every peer', () => {
  // One of four others is missed by 100 fair calls with probability (3/4)^100, so one of all with 40·(3/4)^100, below 2e-11.
  for (const members of [[40, 10, 50, 20, 30], [3, 2, 0, 7, 1]]) {
    for (const self of members) {
      const random = seeded(self);
      const called = new Set(numbered(100).flatMap(() => guardedSelect(self, [...members], 1, random)));
      const missed = members.filter((peer) => peer !== self && !called.has(peer));
      ensure(missed.length === 0, () => ({
        did: `never returned ${missed.join(' or ')}`,
        expected: 'each of the four others, about 25 times',
        because: missed.join() === '0' ? '0 is a valid ID, and a node you never pick never hears from you' : 'a node you never pick never hears from you',
      }));
    }
  }
});

check('picks from every part of a large cluster', () => {
  const [random, size, calls] = [seeded(6), 1000, 100];
  const members = numbered(size);
  // A preference for low or high positions, as from ties between sort keys, is strongest at the smallest fanout.
  const picks = numbered(calls).flatMap(() => selectPeers(0, [...members], 1, random));
  ensureEveryQuarter('peers', picks, size);
  // A uniform pick is sub-Gaussian with deviation size/√12, so the mean exceeds 6.6 standard errors below 1e-9 of the time.
  const mean = picks.reduce((sum, peer) => sum + peer, 0) / calls;
  ensure(Math.abs(mean - size / 2) <= (6.6 * size) / Math.sqrt(12 * calls), () => ({
    given: `${calls} calls of selectPeers(0, [0, 1, 2 … ${size - 1}], 1, …)`,
    did: `picked peers with an average ID of ${Math.round(mean)}`,
    expected: `an average near ${size / 2}`,
    because: 'the choice has to be uniform in a cluster of any size',
  }));
  // Forty fair picks of half the cluster miss some node with probability 1000·2^-40, below 1e-9.
  const missed = new Set(members.slice(1));
  for (let call = 0; call < 40 && missed.size > 0; call++) {
    for (const peer of guardedSelect(0, [...members], size / 2, random)) missed.delete(peer);
  }
  ensure(missed.size === 0, () => ({
    did: `never picked node ${[...missed][0]}${missed.size > 1 ? ` or ${missed.size - 1} others` : ''} in 40 calls for ${size / 2} of ${size} nodes`,
    expected: 'each node in about half of the calls',
    because: 'a node you never pick never hears from you',
  }));
});

check('does not modify the member list', () => {
  for (const random of KINDS) {
    for (const fanout of [1, 4]) guardedSelect(3, [6, 2, 9, 0, 3, 8, 1, 4], fanout, random());
  }
  reportInputChanges();
});

check('keeps no state between calls', () => {
  // Each group differs from the one before in one way: in the caller, in who is there, in how many they are.
  const groups = [
    { self: 70, now: [70, 71, 72, 73, 74] },
    { self: 71, now: [70, 71, 72, 73, 74] },
    { self: 71, now: [70, 71, 90, 73, 74] },
    { self: 71, now: [70, 71, 90, 73] },
  ];
  const members: NodeId[] = [];
  for (const [i, { self, now }] of groups.entries()) {
    members.splice(0, members.length, ...now);
    // One of four is missed by 40 fair calls for two of them with probability 2^-40: below 2e-11 for all of them.
    const called = sorted([...new Set(numbered(40).flatMap((n) => guardedSelect(self, members, 2, seeded(n))))]);
    const others = sorted(now.filter((id) => id !== self));
    const before = groups[i - 1];
    ensure(called === others, () => ({
      given: (before ? [before, { self, now }] : [{ self, now }]).map((group) => `40 calls of selectPeers(${group.self}, [${listed(group.now)}], 2, …)`),
      did: `chose ${called} in the last 40`,
      expected: `${others}: the other nodes in the current member list`,
      because: 'membership changes between calls, and all nodes share this function: rely only on the arguments',
    }));
  }
});

// From here on the fanout may cover the cluster. Code that draws until it is somebody new then waits for a peer
// that does not exist, and all that can be said of it is that it did not come back: so this comes late.
check('returns all other members when the fanout is at least the cluster size', () => {
  for (const self of numbered(4)) {
    for (const fanout of [3, 4, 5, 100]) {
      const { peers, did } = select(self, numbered(4), fanout);
      const others = sorted(numbered(4).filter((id) => id !== self));
      ensure(sorted(peers) === others, () => ({
        did: did(),
        expected: `the three others, ${others}, once each`,
        because: 'every cluster starts small, so small groups have to work',
      }));
    }
  }
});

check('returns an empty array when there are no peers or the fanout is 0', () => {
  const cases = [
    { self: 7, members: [7], fanout: 3, because: 'the first node of a cluster is alone' },
    ...[5, 2].map((size) => ({ self: 0, members: numbered(size), fanout: 0, because: 'with fanout 0, a node only listens' })),
  ];
  for (const { self, members, fanout, because } of cases) {
    const { peers, did } = select(self, members, fanout);
    ensure(peers.length === 0, () => ({ did: did(), expected: 'an empty array', because }));
  }
});

check('returns a new array each time', () => {
  const first = guardedSelect(0, numbered(50), 3, seeded(1));
  const asReturned = listed(first);
  guardedSelect(1, numbered(50), 3, seeded(2));
  ensure(listed(first) === asReturned, () => ({
    did: 'changed the array that the first call returned, during the second',
    general: ['did', 'expected'],
    expected: 'earlier results to stay unchanged',
    because: "the first caller still holds that array, and would gossip to another node's peers",
  }));
});

check('is unbiased: every peer and every pair of peers is equally likely', () => {
  const members = numbered(10);
  const random = seeded(2);
  // How often a and b were chosen together stands at 10·a + b, and how often a was chosen at 10·a + a.
  const together = new Int32Array(100);
  for (let call = 0; call < CALLS; call++) {
    const peers = guardInput('members', members, () => selectPeers(4, members, 3, random));
    // By their places: until V8 has compiled it, a `for … of` in another takes longer than the call.
    for (let i = 0; i < peers.length; i++) for (let j = 0; j < peers.length; j++) together[10 * peers[i]! + peers[j]!]!++;
  }
  const others = members.filter((id) => id !== 4);
  const singles = others.map((id) => ({ who: `${id}`, times: together[11 * id]! }));
  const pairs = others.flatMap((a) => others.filter((b) => b > a).map((b) => ({ who: `${a} and ${b}`, times: together[10 * a + b]! })));
  // Peers that are chosen without repeats differ less than chi-square allows, so its bound errs on the learner's side.
  ensureEven('peers', singles, chiSquareBound(8), 'a neglected node hears rumors late. Is your draw as fair as picking names from a hat?');
  // Pairs that share a peer come up together. That makes the statistic larger, but by 12/7 at most: this is the greatest
  // eigenvalue of their covariance, for three out of nine, where chi-square has 1.
  ensureEven('pairs', pairs, (12 / 7) * chiSquareBound(35), 'peers that are always picked together get the same messages, so the rumor goes in circles');
});

const CALLS = 4000;

/** Compares Pearson's statistic against equal shares with a bound that fair code stays below. */
function ensureEven(what: string, chosen: readonly { readonly who: string; readonly times: number }[], bound: number, because: string): void {
  const share = chosen.reduce((sum, { times }) => sum + times, 0) / chosen.length;
  const statistic = chosen.reduce((sum, { times }) => sum + (times - share) ** 2 / share, 0);
  ensure(statistic <= bound, () => {
    const [rarest, ...more] = [...chosen].sort((a, b) => a.times - b.times);
    const commonest = more.at(-1)!;
    return {
      given: `${CALLS} calls of selectPeers(4, [0, 1, 2 … 9], 3, …)`,
      did: `${commonest.who} came up ${commonest.times} times, but ${rarest!.who} only ${rarest!.times} times`,
      expected: `each of the ${chosen.length} ${what} about ${Math.round(share)} times`,
      because,
    };
  });
}

check('bonus: costs the same in a small cluster and in a large one', () => {
  const reads = [100, 10_000].map((size) => {
    const members = countingReads(numbered(size));
    const peers = selectPeers(5, members.list, 3, seeded(3));
    ensure(new Set(peers).size === 3 && peers.every((id) => id !== 5 && id >= 0 && id < size), () => ({
      did: `selectPeers(5, members, 3, …) returned [${listed(peers)}] in a cluster of ${size}`,
      expected: 'three distinct peers from the given member list',
      because: 'a fast answer still has to be right',
    }));
    // Such code would take too long in the large cluster, and look like a loop that never ends.
    ensure(size > 100 || members.reads <= 20 * size, () => ({
      did: `read the member list ${members.reads} times in a cluster of ${size}`,
      expected: 'about as many reads as the fanout, whatever the size',
      because: 'your code scans the array repeatedly, and every node does this every round',
    }));
    return members.reads;
  });
  ensure(reads[1]! <= 2 * reads[0]! && reads[1]! <= 30, () => ({
    did: `read the member list ${reads[0]} times in a cluster of 100, and ${reads[1]} times in a cluster of 10,000`,
    expected: 'about as many reads as the fanout, whatever the size',
    because: 'every node does this every round: if each copies the array, a round costs O(n^2)',
  }));
});

/** In the order of their numbers, and shown so that the text '1' is not the number 1. */
function sorted(peers: readonly NodeId[]): string {
  return listed([...peers].sort((a, b) => a - b));
}

// ---- An instructor's tests without an example go below. These names are kept for them.
export { call, further, test };
