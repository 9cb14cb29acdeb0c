import type { NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { sortsAfter } from '../../src/platform/tuple-order.ts';
import type { Fault } from '../../src/sim/scenario.ts';
import { Simulation } from '../../src/sim/simulate.ts';
import { createNode, type Delta, type Digest, type RepairMessage, type Version } from '../../steps/07-anti-entropy/anti-entropy.ts';
import { manyUpdates, ENOUGH_PICKS, ensureEveryQuarter } from '../support/large-values.ts';
import { oneNode, only, told, type OneNode, type Sent } from '../support/one-node.ts';
import { replayOf, scenarioOf } from '../support/run.ts';
import { seeded } from '../support/seed.ts';
import { KEEP_SELF, lostInAnObject, numbered, snapshot } from '../support/show.ts';
import { deferInputChanges, reportInputChanges } from '../support/guard-inputs.ts';
import { checkGaps } from '../support/gap-checks.ts';
import { REPAIR_CHECKS } from '../support/step-gap-checks.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure } from '../support/step-test.ts';
import { EventLog, checkSequences, type Choice } from '../support/event-sequences.ts';
import { asRoutine, NO_EVENT } from '../support/test-input.ts';
import { keyText, messageText, updatesText, updateText, versionText } from '../../src/host/node/notation.ts';

deferInputChanges();
checkGaps(() => start().node, REPAIR_CHECKS);

type Node = OneNode<RepairMessage>;

/** So long that nobody comes to a verdict, unless a test is about that. */
const PATIENCE = 600_000;

const USUAL = { fanout: 2, repairEvery: 3, budget: 10_000, graceRounds: 1000, suspicionTimeout: PATIENCE };

const start = (changes: Partial<NodeSetup> = {}): Node => oneNode<RepairMessage>(createNode, { ...USUAL, ...changes }, { nodes: 10, ...changes });

const updateOf = (key: string, version = 1, writer: NodeId = 4): Update => ({ key, value: `${key} ${version}`, version, writer });

/** A node that has known `updates` for a while, so that nothing of them is hot any more. */
function knowing(updates: readonly Update[], changes: Partial<NodeSetup> = {}): Node {
  const one = start(changes);
  for (const update of updates) one.write(update);
  cool(one, updates);
  return one;
}

/** Tells a node that what it spreads is old news, until it spreads nothing. */
function cool(one: Node, updates: readonly Update[]): void {
  for (const { key, version, writer } of updates) {
    for (let i = 0; i < 4; i++) one.tell(5, { type: 'feedback', key, version, writer, news: false });
  }
}

/** Does `one` have these fields and no others, in whatever order, and with the values of `other`? */
function isSame<T extends Version>(fields: readonly (keyof T)[], one: T, other: T): boolean {
  return Reflect.ownKeys(one).length === fields.length && fields.every((name) => one[name] === other[name]);
}

const digestOf = (...versions: Version[]): Digest => ({ type: 'digest', versions: versions.map(({ key, version, writer }) => ({ key, version, writer })) });

const deltaOf = (updates: readonly Update[], wanted: readonly string[] = []): Delta => ({ type: 'delta', updates: updates.map((update) => ({ ...update })), wanted: [...wanted] });

/** The one delta that was sent; an empty one when there was none. */
function delta(sent: readonly Sent<RepairMessage>[]): Delta {
  return only('delta', sent)[0]?.message ?? { type: 'delta', updates: [], wanted: [] };
}

const ZERO = '0 is a valid node ID, but an `if` treats 0 as false';

const keys = (list: readonly { readonly key: string }[]): string => names(list.map(({ key }) => key));
const names = (list: readonly string[]): string => (list.length === 0 ? 'nothing' : [...list].sort().map(keyText).join(', '));

/** Begins a round, and lets its probe be answered. */
function round(one: Node): Sent<RepairMessage>[] {
  const sent = one.round();
  for (const { to, message } of only('ping', sent)) {
    asRoutine(() => one.tell(to, { type: 'ack', seq: message.seq, origin: message.origin }));
  }
  return sent;
}

/** Plays rounds until a digest is sent. */
function nextDigest(one: Node): { readonly to: NodeId; readonly message: Digest } | undefined {
  for (let i = 0; i < 20; i++) {
    const [digest] = only('digest', round(one));
    if (digest !== undefined) return digest;
  }
  return undefined;
}

/** The same, where there must be one. */
function comparison(one: Node): { readonly to: NodeId; readonly message: Digest } {
  const digest = nextDigest(one);
  ensure(digest !== undefined, {
    did: 'sent no digest in 20 rounds',
    about: NO_EVENT,
    expected: 'one every `this.setup.repairEvery` rounds, even if you know nothing yet',
    because: 'a sync starts with a digest, every `repairEvery` rounds, whatever the node holds',
  });
  return digest!;
}

const ORDINARY_KEY = 'color';

/** Runs with an ordinary key first, so that a failure shows the odd one only if that is its cause. */
const withOddKey = (odd: string, body: (key: string) => void) => (): void => {
  body(ORDINARY_KEY);
  body(odd);
};

// ---- offered
exercises('repair', 'offered');

check('puts every known key in the digest, without values', withOddKey('__proto__', (odd) => {
  const known = [updateOf('news'), updateOf('old', 7, 2), updateOf(odd), { key: 'member/3', value: 'suspect', version: 2, writer: 3 }, updateOf('its own', 1, 0), { key: 'member/0', value: 'alive', version: 4, writer: 0 }];
  const { versions } = comparison(knowing(known)).message;
  const missing = known.map(({ key }) => key).filter((key) => !versions.some((entry) => entry.key === key));
  ensure(missing.length === 0, {
    given: `it held the keys ${keys(known)}`,
    did: `sent a digest without ${names(missing)}`,
    expected: 'an entry for every key, including membership updates and your own writes',
    because: lostInAnObject(missing) ?? 'a peer can miss any update, and can only ask for the keys in your digest',
  });
  const wrong = versions.find((entry) => !known.some((update) => isSame(['key', 'version', 'writer'], entry, update)));
  ensure(wrong === undefined, () => ({
    did: `put ${snapshot(wrong!)} into a digest`,
    expected: 'just the key, version and writer of the stored update',
    because: 'value' in wrong! ? 'a digest is small because it has no values' : 'those fields decide which of two updates is newer',
  }));
  if (odd === ORDINARY_KEY) return;
  const many = manyUpdates();
  const one = start();
  for (const update of many) one.write(update);
  const count = comparison(one).message.versions.length;
  ensure(count === many.length, {
    given: `it held ${many.length} keys`,
    did: `sent a digest with ${count} entries`,
    about: NO_EVENT,
    expected: 'an entry for every key',
    because: 'if you leave a key out, the other node thinks you need it and sends it',
  });
  const changing = start();
  for (const update of [updateOf('a', 9), updateOf('a', 10), updateOf('a', 10, 5)]) {
    changing.write(update);
    const entries = comparison(changing).message.versions;
    ensure(versionsOf(entries) === versionText(update), {
      given: `it stored ${updateText(update)}, which replaced any earlier version`,
      did: `then sent a digest with ${versionsOf(entries)}`,
      expected: versionText(update),
      because: 'a key can be overwritten while the number of keys stays the same. Build a new digest for each sync',
    });
  }
}));

// ---- repair
exercises('repair');

check('sends a digest to one other node every `repairEvery` rounds', () => {
  const [four, zero] = [4, 0].map((peer) => round(start({ id: 2, members: [2, peer], repairEvery: 1 })));
  const toFour = only('digest', four!).some(({ to }) => to === 4);
  ensure(!toFour || only('digest', zero!).some(({ to }) => to === 0), {
    given: 'its only peer is node 0, and a sync is due',
    did: `${only('digest', zero!).length === 0 ? 'sent no digest' : told(only('digest', zero!))}, although it does if that peer is node 4`,
    expected: 'a digest to node 0, the only peer',
    because: ZERO,
  });
  for (const [repairEvery, members] of [[3, [2, 5]], [1, numbered(10)], [4, numbered(3)]] as const) {
    const one = knowing([updateOf('news')], { repairEvery, id: 2, members });
    const when: number[] = [];
    for (let at = 1; at <= 4 * repairEvery; at++) {
      const digests = only('digest', round(one));
      when.push(...digests.map(() => at));
    }
    const right = when.length === 4 && when.every((at, i) => i === 0 || at - when[i - 1]! === repairEvery);
    const digests = when.length === 0 ? 'no digest' : `${when.length === 1 ? 'a digest in round' : 'digests in rounds'} ${when.slice(0, 12).join(', ')}`;
    ensure(right, () => ({
      given: `${4 * repairEvery} rounds`,
      did: `sent ${digests}`,
      about: NO_EVENT,
      expected: `four digests, ${repairEvery === 1 ? 'one per round' : `${repairEvery} rounds apart`}`,
      because: countsRoundsTwice() ? COUNTED : whyOtherRounds(repairEvery, when),
    }));
  }
});

const COUNTED = '`handle` already increments `this.round`, so each round is counted twice. Only read it';

/** Only selects a message: no result depends on the private field. */
function countsRoundsTwice(): boolean {
  const one = start();
  round(one);
  return 'round' in one.node && one.node.round === 2;
}

function whyOtherRounds(repairEvery: number, when: readonly number[]): string {
  if (repairEvery === 1 && when.length === 0) return 'with repairEvery: 1, a sync is due in every round. Any round number % 1 is 0';
  if (when.length === 0) return `a sync is due every \`repairEvery\` rounds, even with a single peer. ${KEEP_SELF}`;
  if (when.length < 4 && when.every((at) => at % repairEvery === 0)) {
    return 'a digest was due but not sent. Do you skip it when nothing has changed, or when you happen to pick yourself?';
  }
  if (new Set(when).size < when.length) return 'a digest goes to one peer; `this.setup.fanout` is for rumors';
  if (when.length === 4) return 'syncs are exactly `repairEvery` rounds apart';
  return `a sync is due once every \`repairEvery\` rounds. ${when.length > 4 ? 'More of them waste traffic' : 'With fewer, replicas stay stale for longer'}`;
}

check('eventually syncs with every peer, and never with itself', () => {
  const one = start({ members: numbered(4), repairEvery: 1 });
  const chosen = new Set(numbered(60).map(() => comparison(one).to));
  ensure(!chosen.has(0), {
    given: 'a sync is due on node 0',
    did: 'sent a digest to node 0',
    about: /^send digest to 0 /,
    expected: 'a digest to a peer: selectPeers excludes the ID that you pass as `self`',
    because: 'a node learns nothing from itself',
  });
  // One of three missing in 60 draws: 3·(2/3)^60 = 8e-11.
  ensure(chosen.size === 3, {
    given: '60 syncs',
    did: `picked only ${[...chosen].sort().join(', ')}`,
    about: NO_EVENT,
    expected: 'each of the three peers at least once: pick one with `selectPeers(…, 1, …)`',
    because: chosen.size === 2 && !chosen.has(3) ? `you never repair a peer you never pick. Do you pick just one? ${KEEP_SELF}` : 'you never repair a peer you never pick. Each sync needs a new random choice among all members',
  });
  // Two random sequences of 12 picks among 29 peers match with probability below 1e-16.
  const [first, second] = [1, 2].map((n) => {
    const node = start({ members: numbered(30), repairEvery: 1, random: seeded(n) });
    return numbered(12).map(() => comparison(node).to).join(', ');
  });
  ensure(first !== second, {
    did: `synced with ${first}, and in the same order with another seed`,
    about: NO_EVENT,
    expected: 'a random peer for each sync',
    because: 'in a fixed order, all nodes send their digests to the same peer at once',
  });
  const large = start({ members: numbered(200), repairEvery: 1 });
  ensureEveryQuarter('peers', numbered(ENOUGH_PICKS).map(() => comparison(large).to), 200);
});

check('also syncs with peers it considers dead', () => {
  for (const [state, version] of [['dead', 3], ['suspect', 2]] as const) {
    const one = start({ members: [0, 3] });
    one.write({ key: 'member/3', value: state, version, writer: 3 });
    const to = nextDigest(one)?.to;
    ensure(to === 3, {
      given: `it considered its only peer, node 3, ${state}`,
      did: `sent ${to === undefined ? 'no digest in 20 rounds' : `a digest to node ${to}`}`,
      about: NO_EVENT,
      expected: 'a digest to node 3 every `repairEvery` rounds, as usual',
      because: state === 'dead' ? 'after a partition, each side considers the other dead. Only syncing with dead peers can fix that' : 'a suspect has to hear about the suspicion before it can refute it',
    });
  }
  // Code may favor live peers. If one sync in ten goes to a dead one, 300 all miss it with probability 2e-14.
  const one = start({ members: [0, 3, 4], repairEvery: 1 });
  one.write({ key: 'member/3', value: 'dead', version: 3, writer: 3 });
  ensure(syncsWith(one, 3), {
    given: `it considered node 3 dead and node 4 alive, for ${MAX_SYNCS} syncs`,
    did: 'never sent node 3 a digest',
    about: NO_EVENT,
    expected: 'a digest to node 3 now and then',
    because: ONLY_LIVE_PEERS,
  });
});

const MAX_SYNCS = 300;
const ONLY_LIVE_PEERS = 'after a partition, each node still has live peers on its own side. If it syncs only with those, the sides never meet';

/** Whether the node picks this peer sooner or later. */
function syncsWith(one: Node, peer: NodeId): boolean {
  for (let syncs = 0; syncs < MAX_SYNCS; syncs++) if (nextDigest(one)?.to === peer) return true;
  return false;
}

check('syncs with members it learned about through gossip', () => {
  // It begins alone, as each node of a real cluster does.
  const one = start({ members: [0], repairEvery: 1 });
  one.write({ key: 'member/3', value: 'alive', version: 1, writer: 3 });
  ensure(nextDigest(one) !== undefined, {
    given: ['it started alone', 'it heard of node 3'],
    did: 'sent no digest in 20 rounds',
    about: NO_EVENT,
    expected: 'a digest to node 3: every membership update names a member',
    because: 'members come and go; the list that a node starts with is soon out of date',
  });
  one.write({ key: 'member/42', value: 'dead', version: 3, writer: 42 });
  for (const peer of [42, 3]) {
    ensure(syncsWith(one, peer), () => ({
      given: ['it knew node 3', 'it heard that node 42 is dead'],
      did: `never picked node ${peer} in ${MAX_SYNCS} syncs`,
      about: NO_EVENT,
      expected: 'syncs with both',
      because: peer === 3 ? 'live nodes can miss updates too' : picksNewMember(one) ? ONLY_LIVE_PEERS : 'members come and go, so list them again for each sync',
    }));
  }
});

/** Only selects a message. */
function picksNewMember(one: Node): boolean {
  one.write({ key: 'member/43', value: 'alive', version: 1, writer: 43 });
  return syncsWith(one, 43);
}

check('sends no digest when it is alone', () => {
  const one = start({ members: [0], repairEvery: 1 });
  const sent = [...one.round(), ...one.round()];
  ensure(sent.length === 0, {
    given: 'it has no peers, and a sync is due',
    did: told(sent),
    expected: 'nothing',
    because: 'with no peers, there is no node to sync with, and selectPeers returns an empty array',
  });
});

// ---- compare
exercises('compare', 'answer', 'delta');

/** The deltas of this test are too long to read, and their contents do not matter here. */
const outline = (sent: readonly Sent<RepairMessage>[]): string =>
  `sent ${sent.map(({ to, message }) => `a ${message.type} to node ${brief(to)}`).slice(0, 3).join(', and ') || 'nothing'}${sent.length > 3 ? `, and ${sent.length - 3} more` : ''}`;

/** Why a comparison has missed these keys. */
function whyOthers(missed: readonly string[]): string {
  const lost = lostInAnObject(missed);
  if (lost !== undefined) return lost;
  if (missed.includes('mine')) return 'the peer needs every key that its digest lacks';
  return ONLY_NEWER;
}

const EXCHANGE = 'a delta has each update that the digest lacks or has older, and wants each key that this node lacks or has older. The writer breaks a tie';
const ONCE = 'a delta names each key at most once';
const ONLY_NEWER =
  'only the newer side sends. As in step 03, the higher version wins, then the higher writer ID, and anything beats a missing key';

check('answers a digest with its newer updates, and requests the ones it lacks', withOddKey('constructor', (odd) => {
  const same = updateOf('same', 3);
  const newer = [updateOf('mine'), updateOf(odd), updateOf('newer-here', 5), updateOf('tie-won', 2, 9)];
  const known = [same, ...newer, updateOf('newer-there', 2), updateOf('tie-lost', 2, 1)];
  const one = knowing(known);
  const older = [updateOf('newer-here', 4), updateOf('tie-won', 2, 5)];
  const digest = digestOf(same, ...older, updateOf('theirs'), updateOf('newer-there', 4), updateOf('tie-lost', 2, 5));
  const sent = one.tell(6, digest);
  const { updates, wanted } = delta(sent);
  ensure(sent.length === 1 && sent[0]!.to === 6 && sent[0]!.message.type === 'delta', {
    given: `it held ${versionsOf(known)}, and node 6 sent ${messageText(digest)}`,
    did: outline(sent),
    about: NO_EVENT,
    gap: 'answer',
    expected: 'one message, a delta to node 6',
    because: sent.length > 1 ? 'one delta has room for both directions: your newer updates, and the keys that you want' : 'the replicas differ, and only a delta to the sender of the digest can tell it how',
  });
  const newerHere = [odd, 'mine', 'newer-here', 'tie-won'];
  /** The first key on which the answer is wrong, with what each side has of it. */
  const firstWrong = (got: readonly string[], right: readonly string[]) => {
    const key = [...right.toReversed(), ...got].find((each) => got.filter((other) => other === each).length !== Number(right.includes(each)))!;
    const [here, there] = [known, digest.versions].map((side) => {
      const entry = side.find((each) => each.key === key);
      return entry === undefined ? 'nothing' : `v${entry.version} by ${entry.writer}`;
    });
    const how = !got.includes(key) ? 'lacks' : right.includes(key) ? 'repeats' : 'has';
    return { key, how, given: [`it held several keys, with ${here} for ${brief(key)}`, `node 6 sent a digest with ${there} for that key`], times: right.includes(key) ? 'once' : 'not' };
  };
  ensure(keys(updates) === names(newerHere), () => {
    const { key, how, given, times } = firstWrong(updates.map((update) => update.key), newerHere);
    return { given, did: `sent a delta whose \`updates\` ${how} that key`, about: NO_EVENT, expected: `${brief(key)} ${times} in \`updates\``, rule: EXCHANGE, because: how === 'repeats' ? ONCE : whyOthers([key]) };
  });
  ensure(updates.every((update) => known.some((each) => isSame(['key', 'value', 'version', 'writer'], update, each))), {
    did: `put ${brief(updates.find((update) => !known.some((each) => isSame(['key', 'value', 'version', 'writer'], update, each))))} into a delta`,
    about: NO_EVENT,
    expected: 'the full stored updates, including values',
    because: 'the other node stores what you send, so it needs whole updates, with their values',
  });
  const newerThere = ['newer-there', 'theirs', 'tie-lost'];
  ensure(names(wanted) === names(newerThere), () => {
    const { key, how, given, times } = firstWrong(wanted, newerThere);
    return { given, did: `sent a delta whose \`wanted\` ${how} that key`, about: NO_EVENT, expected: `${brief(key)} ${times} in \`wanted\``, rule: EXCHANGE, because: how === 'repeats' ? ONCE : key === 'theirs' ? 'you need every key that you have no entry for' : ONLY_NEWER };
  });
  // Node 2, so that node 0 is a peer.
  const other = knowing(known, { id: 2 });
  for (const from of [6, 0]) {
    const answer = other.tell(from, digest);
    ensure(answer.length === 1 && answer[0]!.to === from, {
      given: `node ${from} sent a digest that lacks some of its keys`,
      did: outline(answer),
      about: NO_EVENT,
      expected: `one delta to node ${from}, as to any other peer`,
      because: from === 0 ? ZERO : 'a delta goes to the sender of the digest',
    });
  }
}));

// ---- answer
exercises('answer', 'delta');

check('stores the updates in a delta, and sends the wanted ones', () => {
  const one = knowing([updateOf('mine', 2), updateOf('color', 1), updateOf('shape', 9), updateOf('tie', 2, 1)]);
  // It has asked somebody else for something, too; that exchange is still under way.
  one.tell(7, digestOf(updateOf('asked of 7')));
  const brought = [updateOf('color', 3), updateOf('size', 1), updateOf('shape', 4), updateOf('tie', 2, 5)];
  const sent = one.tell(6, deltaOf(brought, ['mine', 'nobody knows this']));
  for (const [key, before, received] of [['color', 1, 3], ['size', undefined, 1], ['shape', 9, 4]] as const) {
    const after = one.node.read(key)?.version;
    const newest = Math.max(before ?? 0, received);
    const [held, got] = [before, received].map((version) => updateText(version === undefined ? undefined : updateOf(key, version)));
    ensure(after === newest, {
      given: `it held ${held}, and a delta brought ${got}`,
      did: `${after === before ? 'still' : 'then'} held ${updateText(one.node.read(key))}`,
      about: NO_EVENT,
      expected: `${updateText(updateOf(key, newest))}, the newest one`,
      because: "each update in a delta must reach your step 06 node's `write`, which keeps the newer version",
    });
  }
  ensure(one.node.read('tie')?.writer === 5, {
    given: `it held ${updateText(updateOf('tie', 2, 1))}, and a delta brought ${updateText(updateOf('tie', 2, 5))}`,
    did: `then held ${updateText(one.node.read('tie'))}`,
    about: NO_EVENT,
    expected: 'writer 5 wins: write every update in a delta, and let your node from step 06 merge',
    because: 'if the versions are equal, the higher writer ID wins, as in step 03',
  });
  const { updates, wanted } = delta(sent);
  ensure(sent.length === 1 && sent[0]!.to === 6 && keys(updates) === 'mine' && wanted.length === 0, {
    given: `it held ${updateText(updateOf('mine', 2))}, and node 6 sent a delta that wants that key, and one that it has since lost`,
    did: told(sent),
    about: NO_EVENT,
    expected: `${messageText(deltaOf([updateOf('mine', 2)]))} to node 6`,
    because: whyOtherReply(sent),
  });
});

function whyOtherReply(sent: readonly Sent<RepairMessage>[]): string {
  const { updates, wanted } = delta(sent);
  if (sent.length > 1 || sent.some(({ message }) => message.type !== 'delta')) return 'a sync has at most three messages, and the last is one delta';
  if (!updates.some(({ key }) => key === 'mine')) return 'the peer is behind on the keys that it wants, and stays behind unless you send them';
  if (sent[0]!.to !== 6) return 'the reply goes to the node that sent the delta';
  return wanted.length > 0 ? 'this is the last message of the sync. If it wants keys, the peer has to send a fourth' : 'the peer has compared already, and needs only the keys that it wants';
}

check('applies the membership updates in a delta', () => {
  const one = start({ id: 2, suspicionTimeout: 2000 });
  one.tell(6, deltaOf([{ key: 'member/3', value: 'dead', version: 3, writer: 3 }, { key: 'member/4', value: 'suspect', version: 2, writer: 4 }, { key: 'member/2', value: 'dead', version: 6, writer: 2 }]));
  const own = one.node.read('member/2');
  const beliefs = [...(one.node.beliefs ?? [])].map(([peer, belief]) => `node ${peer} ${belief}`).sort().join(' and ');
  ensure(beliefs === 'node 3 dead and node 4 suspect' && own?.value === 'alive' && own.version === 7, {
    given: 'node 2 got a delta that marks node 3 dead, node 4 suspect, and itself dead (inc 1)',
    did: `considered ${beliefs || 'every peer alive'}, and held ${updateText(own)} about itself`,
    expected: 'node 3 dead, node 4 suspect, and 2 is alive (inc 2, v7)',
    because: one.node.read('member/3') === undefined ? 'none of the updates in the delta was stored. A delta carries updates even if it wants none' : 'your step 06 acts on every membership update that you pass to its `write`',
  });
  for (let i = 0; i < 4; i++) round(one);
  ensure(one.node.beliefs?.get(4) === 'dead', {
    given: ['a delta marked node 4 suspect', 'four rounds passed'],
    did: `considered node 4 ${one.node.beliefs?.get(4) ?? 'alive'}`,
    about: /^delta from/,
    expected: "dead: your step 06 node's `write` also sets the suspicion timer",
    because: 'without its timer, a suspicion never ends',
  });
  // By now it believes node 3 dead.
  for (const [i, value] of ['alive', 'suspect', 'dead'].entries()) {
    one.tell(3, deltaOf([{ key: 'member/7', value, version: i + 1, writer: 7 }]));
    ensure(one.node.read('member/7')?.value === value, {
      given: `node 3, which it considered dead, sent a delta that marks node 7 ${value}`,
      did: 'did not store that update',
      expected: 'every update in a delta is written, no matter who sent it',
      because: 'after a partition, the nodes you consider dead have the updates you missed',
    });
  }
});

// ---- delta
exercises('delta', 'compare', 'answer');

check('sends nothing when the replicas already match', () => {
  for (const known of [[updateOf('a', 2), updateOf('b', 1)], [], [updateOf('__proto__'), updateOf('constructor', 3)]]) {
    const sent = knowing(known).tell(6, digestOf(...known));
    ensure(sent.length === 0, {
      given: `node 6 sent a digest that matched its own state (${keys(known)})`,
      did: told(sent),
      expected: 'nothing: there is nothing to send or ask for',
      because: keys(delta(sent).updates) === 'nothing' && delta(sent).wanted.length === 0 ? 'most syncs find no difference, so they should cost one message' : (lostInAnObject(known.map(({ key }) => key)) ?? 'an update with the same version and writer is not news to either side'),
    });
  }
});

exercises('answer', 'delta');

check('ends a sync after three messages', () => {
  const one = knowing([updateOf('a')]);
  const sent = one.tell(6, deltaOf([updateOf('b')]));
  ensure(sent.length === 0, {
    given: `it received ${messageText(deltaOf([updateOf('b')]))}`,
    did: told(sent),
    expected: 'nothing',
    because: 'a delta that wants nothing is the last message of a sync. If you answer it, the sync may never end',
  });
});

const GONE = (key: string, version: number): Update => ({ key, value: '', version, writer: 4 });

// ---- all of it
exercises('answer', 'compare', 'delta', 'repair', 'offered');

/** A node, and what it knows by now. */
interface Life {
  readonly story: EventLog;
  readonly one: Node;
  readonly setup: Pick<NodeSetup, 'id' | 'members' | 'repairEvery'>;
  readonly knows: Map<string, Update>;
  /** Everybody else that it has heard of. */
  readonly others: Set<NodeId>;
  rounds: number;
  /** The round in which it sent its last digest. */
  compared: number;
}

function begin(choice: Choice): Life {
  const id = choice.of([0, 3]);
  const others = numbered(5).filter((peer) => peer !== id).slice(0, 1 + choice.int(3));
  const setup = { id, members: [id, ...others], repairEvery: choice.of([1, 2, 3]) };
  return { story: new EventLog(), one: start(setup), setup, knows: new Map(), others: new Set(others), rounds: 0, compared: 0 };
}

/** Any update, about anything. The same version by the same writer has the same value, and each third one deletes. */
function anyUpdate({ setup }: Life, choice: Choice): Update {
  const version = 1 + choice.int(3);
  const member = choice.of([setup.id, 1, 2, 7]);
  if (choice.int(3) === 0) {
    return { key: `member/${member}`, value: ['alive', 'suspect', 'dead'][version - 1]!, version, writer: member };
  }
  const key = choice.of(['a', 'b', 'constructor']);
  return { key, value: (version + member) % 3 === 0 ? '' : `${key} ${version}`, version, writer: member };
}

/** Some updates, each about something else. */
const someUpdates = (life: Life, choice: Choice): Update[] =>
  [...new Map(numbered(choice.int(4)).map(() => anyUpdate(life, choice)).map((one) => [one.key, one])).values()];

const isLater = (one: Version, other: Version | undefined): boolean =>
  other === undefined || sortsAfter([one.version, one.writer], [other.version, other.writer]);

function learns({ setup, knows, others }: Life, update: Update): void {
  const { key, version, writer } = update;
  if (!isLater(update, knows.get(key))) return;
  const isAccused = key === `member/${setup.id}` && update.value !== 'alive';
  // Step 06 denies, in the next incarnation.
  const denial = { key, value: 'alive', version: 3 * Math.ceil(version / 3) + 1, writer };
  knows.set(key, isAccused ? denial : update);
  if (key.startsWith('member/') && writer !== setup.id) others.add(writer);
}

const versionsOf = (list: readonly Version[]): string => list.map(versionText).join(', ') || 'no entries';

/** Says what an empty value means. */
const withNote = (text: string, updates: readonly Update[]): string =>
  updates.some(({ value }) => value === '') ? `${text} ("" is a tombstone)` : text;

const LEFT_OUT = 'Why is an update missing?';

/** What it sends is one delta to `to`, with just these updates and wishes; or nothing, if there is nothing to say. */
function ensureDelta({ story, one }: Life, sent: readonly Sent<RepairMessage>[], to: NodeId, right: readonly Update[], wanted: readonly string[], because: string): void {
  const { updates, wanted: asked } = delta(sent);
  const count = right.length + wanted.length === 0 ? 0 : 1;
  const same = keys(updates) === keys(right) && names(asked) === names(wanted);
  const known = updates.every((update) => right.some((each) => isSame(['key', 'value', 'version', 'writer'], update, each)));
  story.ensure(sent.length === count && sent.every((each) => each.to === to) && same && known, () => ({
    did: told(sent),
    expected: count === 0 ? 'nothing sent' : `${messageText(deltaOf(right, wanted))} to node ${to}`,
    because: sent.length === 0 && right.length === 0 ? 'a delta is needed even if it has only wanted keys' : right.some(({ key }) => !updates.some((update) => update.key === key)) ? `${because}. ${LEFT_OUT}` : because,
  }));
  story.ensure(updates.every((update) => update !== one.node.read(update.key)), () => ({
    did: 'put a stored update object into a delta',
    general: ['did', 'expected'],
    gap: 'delta',
    expected: 'a copy of each update: `{ ...update }`',
    because: 'two nodes must not share an object',
  }));
}

const COMPARED = "send your newer updates and request the peer's. Do that for every digest, from any node";
const WANTED_ONLY = 'a delta gets the keys that it wants, if you hold them, and nothing else';

const HAPPENINGS = {
  round(life: Life): void {
    const { story, one, setup, knows, others } = life;
    life.rounds++;
    const number = life.rounds;
    story.happens(() => 'a round began');
    const sent = only('digest', round(one));
    // The first may come sooner: which rounds they are is for the node to choose.
    const rest = life.compared + setup.repairEvery - number;
    const isRight = sent.length === 0 ? rest > 0 : sent.length === 1 && others.has(sent[0]!.to) && (rest === 0 || life.compared === 0);
    if (sent.length > 0) {
      life.compared = number;
      story.amend(() => `in a round, it sent a digest to node ${sent[0]!.to}`);
    }
    story.ensure(isRight, () => ({
      did: told(sent),
      gap: 'repair',
      expected: `one digest every ${setup.repairEvery === 1 ? 'round' : `${setup.repairEvery} rounds`}, to node ${[...others].join(' or ')}`,
      because: sent.every(({ to }) => others.has(to)) ? 'only the round number decides when a digest is due' : 'a digest goes to another member',
    }));
    const versions = sent[0]?.message.versions ?? [...knows.values()];
    const same = versions.length === knows.size && versions.every((entry) => !isLater(entry, knows.get(entry.key)) && !isLater(knows.get(entry.key)!, entry));
    story.ensure(same, () => ({
      did: `sent a digest with ${versionsOf(versions)}`,
      gap: 'repair',
      expected: versionsOf([...knows.values()]),
      because: 'a digest lists the current version of every key that you hold, including a recent tombstone',
    }));
  },

  /** Somebody has written, and it comes as a rumor. */
  rumor(life: Life, choice: Choice): void {
    const update = anyUpdate(life, choice);
    life.story.happens(() => withNote(`it received ${updateText(update)}`, [update]));
    learns(life, update);
    life.one.write(update);
  },

  digest(life: Life, choice: Choice): void {
    const { story, one, knows } = life;
    const from = choice.of([1, 2, 7, 8].filter((peer) => peer !== life.setup.id));
    const there = new Map((choice.int(2) === 0 ? [...knows.values()] : []).concat(someUpdates(life, choice)).map((update) => [update.key, update]));
    const wanted = [...there.values()].filter((update) => isLater(update, knows.get(update.key)));
    const right = [...knows.values()].filter((update) => isLater(update, there.get(update.key)));
    story.happens(() => `node ${from} sent ${messageText(digestOf(...there.values()))}`);
    ensureDelta(life, one.tell(from, digestOf(...there.values())), from, right, wanted.map(({ key }) => key), COMPARED);
  },

  delta(life: Life, choice: Choice): void {
    const { story, one, knows } = life;
    const from = choice.of([1, 2, 7, 8].filter((peer) => peer !== life.setup.id));
    const updates = someUpdates(life, choice);
    // A peer is never both ahead and behind on a key, and sends no empty delta.
    const wanted = someUpdates(life, choice).map(({ key }) => key).filter((key) => updates.every((update) => update.key !== key));
    if (updates.length + wanted.length === 0) return;
    story.happens(() => withNote(`node ${from} sent ${messageText(deltaOf(updates, wanted))}`, updates));
    for (const update of updates) learns(life, update);
    const sent = one.tell(from, deltaOf(updates, wanted));
    for (const update of knows.values()) {
      story.ensure(isSame(['key', 'value', 'version', 'writer'], one.node.read(update.key) ?? GONE('', 0), update), () => ({
        did: `then held ${updateText(one.node.read(update.key))}`,
        expected: updateText(update),
        because: 'your step 06 node does the merging. Do you write every update in the delta to it?',
      }));
    }
    ensureDelta(life, sent, from, wanted.flatMap((key) => knows.get(key) ?? []), [], WANTED_ONLY);
  },

  cooling({ story, one, knows }: Life): void {
    story.happens(() => 'all its rumors cooled');
    cool(one, [...knows.values()]);
  },
} as const;

check('handles a random mix of digests, deltas and rounds', () => {
  const { round: begins, rumor, digest, delta: brings, cooling } = HAPPENINGS;
  checkSequences({ count: 14, length: 20, begin, events: [begins, begins, rumor, digest, digest, brings, brings, cooling] });
});

/**
 * By this round everything is mended. Each fifth round, two nodes of four compare with each other with probability
 * 1 − (2/3)^2 = 5/9. After two comparisons neither believes the other dead, whatever the rumors do. In 36 such
 * rounds there are fewer than two for one of the six pairs with probability 6·(1 + 36·5/4)·(4/9)^36 = 6e-11.
 */
const LONG = 200;

check('converges after a partition heals', () => {
  const faults: Fault[] = [{ type: 'link', from: [0, 1], to: [2, 3], loss: 1, at: 2, until: 12 }];
  const changes = { nodes: 4, rounds: LONG, writes: [], faults };
  const simulation = new Simulation<RepairMessage>(scenarioOf(7, changes), createNode);
  const buried = (): NodeId[] =>
    simulation.nodes.flatMap(({ beliefs = [] }) => [...beliefs].flatMap(([id, belief]) => (belief === 'dead' ? [id] : [])));
  simulation.run(() => simulation.round > 12 && buried().length === 0);
  const [example] = buried();
  ensure(example === undefined, () => ({
    given: 'four nodes, partitioned from round 2 to 12',
    did: `still considered node ${example} dead in round ${LONG}`,
    expected: 'every node considered alive, about ten rounds after the partition heals',
    because: 'each side has declared the other dead; one sync between them starts the repair',
    replay: () => replayOf(7, { ...changes, rounds: 40 }, { round: 40, node: example }),
  }));
});

check('leaves its inputs unchanged in all of the tests above', () => {
  start().round();
  reportInputChanges();
});

// ---- further tasks
exercises('offered', 'repair');

check('bonus: deletes: offers a tombstone until it is older than `graceRounds`', () => {
  const one = knowing([updateOf('other')], { graceRounds: 6, repairEvery: 1 });
  one.write(GONE('list', 2));
  const ages: number[] = [];
  for (let at = 1; at <= 12; at++) {
    const inDigest = comparison(one).message.versions.some(({ key }) => key === 'list');
    const inDelta = delta(one.tell(6, digestOf())).updates.some(({ key }) => key === 'list');
    ensure(inDigest === inDelta, {
      did: `${inDigest ? 'had' : 'did not have'} the tombstone in its digest in round ${at}, and ${inDelta ? 'sent' : 'did not send'} it to an empty replica`,
      expected: 'both or neither',
      because: 'otherwise peers send back the update you left out',
    });
    // It was written before the first round: that is the round of its age 0.
    if (inDigest) ages.push(at - 1);
  }
  ensure(ages.join() === '0,1,2,3,4,5,6', {
    given: ['it stored a tombstone', '12 rounds passed'],
    did: `offered a tombstone ${ages.length === 0 ? 'at no age' : `at ages ${ages.join(', ')}`}`,
    expected: 'at ages 0 to 6: left out once its age is greater than `this.setup.graceRounds`',
    because: 'a node that was away for `graceRounds` rounds must still get the tombstone. After that, it expires',
  });
});

exercises('compare', 'answer');

check('bonus: deletes: does not ask for a key it still knows but no longer offers', () => {
  const one = knowing([], { graceRounds: 6, repairEvery: 1 });
  one.write(GONE('list', 2));
  for (let at = 1; at <= 10; at++) round(one);
  for (const there of [updateOf('list', 1), GONE('list', 2)]) {
    const { updates, wanted } = delta(one.tell(6, digestOf(there)));
    ensure(updates.length === 0, {
      given: `it held a tombstone of age 9, and a digest had ${versionText(there)}`,
      did: `sent ${updatesText(updates)}`,
      expected: 'nothing: it is no longer offered',
      because: 'a tombstone that is offered forever can never be dropped',
    });
    ensure(wanted.length === 0, {
      given: `it held ${updateText(GONE('list', 2))}, a tombstone of age 9, and a digest had ${versionText(there)}`,
      did: `asked for ${names(wanted)}`,
      expected: 'nothing: compare each entry with what you hold, not with what you offer',
      because: 'otherwise you ask for it every time, though you already have it',
    });
  }
});

/** An update that was left out although a later one of its writer was not. */
function gapIn(chosen: readonly Update[], known: readonly Update[]): Update | undefined {
  const isLater = (one: Update, other: Update): boolean => one.writer === other.writer && one.version > other.version;
  return known.find((left) => !chosen.some(({ key }) => key === left.key) && chosen.some((update) => isLater(update, left)));
}

exercises('delta', 'compare');

check('bonus: budget: sends at most `budget` updates in a message, oldest first for each writer', () => {
  const known = numbered(30).map((n) => updateOf(`key ${n}`, 1 + ((n * 7) % 30), n % 2));
  // Statements and deletes wait for their turn like any other update.
  known.push({ key: 'member/1', value: 'alive', version: 31, writer: 1 }, { ...GONE('list', 32), writer: 0 });
  const one = start({ budget: 8 });
  one.tell(6, deltaOf(known));
  const stored = known.filter(({ key }) => one.node.read(key) !== undefined).length;
  ensure(stored === known.length, {
    given: `a delta with ${known.length} updates`,
    did: `stored ${stored} of them`,
    expected: 'all of them',
    because: 'the budget only limits what you send. The other node may have a larger one',
  });
  cool(one, known);
  for (const request of [digestOf(), deltaOf([], known.map(({ key }) => key))]) {
    const sent = delta(one.tell(6, request));
    ensure(sent.updates.length === 8, {
      given: `it held ${known.length} updates, and node 6 needed them all`,
      did: `sent ${sent.updates.length} updates in one delta`,
      expected: '8: the rest follow in later syncs',
      because: 'a datagram holds about 1,400 bytes',
    });
    const gap = gapIn(sent.updates, known);
    ensure(gap === undefined, () => ({
      did: `left out ${updateText(gap)}, but sent ${updateText(sent.updates.find(({ writer, version }) => writer === gap!.writer && version > gap!.version)!)}`,
      expected: 'the lowest versions of each writer first, without a gap',
      because:
        "send each writer's lowest versions first. Scuttlebutt's digest has only the last one, and would never notice a gap",
    }));
  }
});

/** Plays an exchange between two nodes. */
function exchange(a: Node, b: Node): void {
  let under: Sent<RepairMessage>[] = [comparison(a)];
  let [from, to] = [a, b];
  let messages = 0;
  while (under.length > 0 && messages < 10) {
    messages += under.length;
    const next = under.flatMap(({ message }) => to.tell(from.node.id, message));
    [from, to] = [to, from];
    under = next.filter(({ message }) => message.type === 'digest' || message.type === 'delta');
  }
}

check('bonus: budget: skips no version when it asks for updates', () => {
  // In the order in which they are known, versions go up and down.
  const known = numbered(30).map((n) => updateOf(`key ${n}`, 1 + ((n * 7) % 30), n % 2));
  const [a, b] = [0, 1].map((id) => start({ id, members: [0, 1], budget: 8 })) as [Node, Node];
  for (const update of known) a.write(update);
  exchange(a, b);
  const come = known.filter(({ key }) => b.node.read(key) !== undefined);
  ensure(come.length === 8, {
    given: 'a sync of a full replica with an empty one',
    did: `transferred ${come.length} of 30 updates`,
    expected: '8: use the whole budget',
    because: 'a datagram holds about 1,400 bytes; the rest follow in the next sync',
  });
  const gap = gapIn(come, known);
  ensure(gap === undefined, () => ({
    given: 'a sync of a full replica with an empty one',
    did: `skipped ${updateText(gap)}, but transferred a higher version by that writer`,
    expected: 'no gaps: the lowest versions of each writer come first, in both directions',
    because: '`this.setup.budget` limits updates, not wanted keys: request them all, and the peer sends the oldest first',
  }));
});

// ---- An instructor's tests without an example go below. These names are kept for them.
export { further, test };
