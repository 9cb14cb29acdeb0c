import type { Merge, NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { DEFAULTS, defineScenario } from '../../src/sim/scenario.ts';
import { Simulation } from '../../src/sim/simulate.ts';
import { createNode, push, type Push } from '../../steps/02-push/push.ts';
import { batchesOf } from '../support/batches.ts';
import { limited } from '../support/limited.ts';
import { LARGE_ID, ENOUGH_PICKS, ensureEveryQuarter } from '../support/large-values.ts';
import { oneNode, told, type OneNode, type Sent } from '../support/one-node.ts';
import { replayOf } from '../support/run.ts';
import { seed, seeded } from '../support/seed.ts';
import { KEEP_SELF, listed, numbered } from '../support/show.ts';
import { deferInputChanges, guardInput, reportInputChanges } from '../support/guard-inputs.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure } from '../support/step-test.ts';
import { NO_EVENT } from '../support/test-input.ts';
import { EventLog, checkSequences, type Choice } from '../support/event-sequences.ts';
import { messageText, updatesText, updateText } from '../../src/host/node/notation.ts';
import { traced } from '../support/traced.ts';

deferInputChanges();

const RED: Update = { key: 'color', value: 'red', version: 1, writer: 4 };
const LARGE: Update = { key: 'size', value: 'large', version: 3, writer: 5 };

const pushOf = (...updates: Update[]): Push => ({ type: 'push', updates: updates.map((update) => ({ ...update })) });

/** Calls `push` with this very list, for node 0 of ten, unless `changes` says otherwise. */
function pushed(updates: readonly Update[], changes: Partial<NodeSetup> = {}): Sent<Push>[] {
  const setup = { ...DEFAULTS, id: 0, members: numbered(10), random: seeded(1), ...changes };
  const call = () => traced({ push }).push(setup, updates);
  const effects = guardInput('setup.members', setup.members, () => guardInput('updates', updates, call));
  ensure(Array.isArray(effects) && effects.every((effect) => effect?.type === 'send'), () => ({
    did: `returned ${brief(effects)}`,
    expected: "an array of effects like { type: 'send', to: 7, message: … }, possibly empty",
    general: ['expected'],
    because: 'the caller loops over the array and sends the messages',
  }));
  return effects.flatMap((effect) => (effect.type === 'send' ? [effect] : []));
}

/** A node on which a client has written `updates`. */
function knowing(updates: readonly Update[], changes: Partial<NodeSetup> = {}): OneNode<Push> {
  const one = oneNode<Push>(createNode, changes);
  for (const update of updates) one.write(update);
  return one;
}

/** The same things in another order, or in objects whose fields stand in another order, are the same. */
function same(a: readonly Update[] | undefined, b: readonly Update[]): boolean {
  const text = (updates: readonly Update[]): string =>
    updates.map((update) => JSON.stringify([update?.key, update?.value, update?.version, update?.writer])).sort().join();
  return Array.isArray(a) && text(a) === text(b);
}

const toWhom = (sent: readonly Sent<Push>[]): string => listed(sent.map(({ to }) => to).sort((a, b) => a - b));

exercises('push');

check('sends one message to each chosen peer, with all the updates in it', () => {
  for (const fanout of [1, 3, 0]) {
    const sent = pushed([RED, LARGE], { fanout });
    const whole = sent.every(({ message }) => message?.updates?.length === 2);
    ensure(sent.length === fanout && whole, () => ({
      did: told(sent),
      expected: fanout === 0 ? 'no message' : `${fanout === 1 ? 'one message' : `${fanout} messages`}, with both updates`,
      because: !whole
        ? 'each chosen peer needs every update, and one message with all of them is the cheapest way'
        : 'the fanout is exact: with fewer peers a rumor spreads more slowly, and each extra one adds traffic',
    }));
  }
});

check('forwards updates unchanged', () => {
  // To all nine others, so that the writers are among them.
  for (const sent of pushed([RED, LARGE], { fanout: 9 })) {
    // As it arrives over a real network, which carries bytes.
    const { to, message } = JSON.parse(JSON.stringify(sent)) as Sent<Push>;
    ensure(message.type === 'push' && same(message.updates, [RED, LARGE]), () => ({
      did: told([{ to, message }]),
      expected: messageText(pushOf(RED, LARGE)),
      because: 'only the writer sets the fields. You just pass them on',
    }));
  }
});

check('sends to `fanout` distinct peers, never to itself', () => {
  const [toFour, toZero] = [4, 0].map((peer) => toWhom(pushed([RED], { id: 2, fanout: 1, members: [2, peer] })));
  ensure(toFour !== '4' || toZero !== '', {
    given: 'its only peer is node 0',
    did: 'sent nothing, although it does send if that peer is node 4',
    expected: 'a message to node 0',
    because: '0 is a valid node ID, but `if (peer)` and `filter(Boolean)` treat it as false',
  });
  for (const n of numbered(10)) {
    const sent = pushed([RED], { id: 2, fanout: 4, members: numbered(7), random: seeded(n) });
    const peers = new Set(sent.map(({ to }) => to));
    ensure(sent.length === 4 && peers.size === 4 && !peers.has(2), () => ({
      did: `sent to ${toWhom(sent) || 'no peers'}`,
      expected: 'four distinct peers, not including 2',
      because: 'a push goes to `fanout` other nodes. A second message to the same peer, or one to yourself, is wasted',
    }));
  }
  // Code that picks too few peers still reaches node 0 with some seed, and a later test has its diagnosis.
  const tries = numbered(30).map((n) => pushed([RED], { id: 2, fanout: 3, members: numbered(4), random: seeded(n) }));
  const reachesFirst = tries.flat().some(({ to }) => to === 0);
  ensure(reachesFirst, () => ({
    did: `sent to ${toWhom(tries[0]!) || 'no peers'}`,
    expected: 'one message each to nodes 0, 1 and 3',
    because: 'every member but yourself must be a possible peer, wherever it is in `setup.members`',
  }));
});

exercises('push', 'handle');

check('sends nothing when there are no updates', () => {
  for (const send of [() => pushed([], { fanout: 3 }), () => knowing([], { fanout: 3 }).round()]) {
    const sent = send();
    ensure(sent.length === 0, () => ({
      given: 'no updates',
      did: told(sent),
      expected: 'no message',
      because: 'an empty message still costs a packet, and every node would send them forever',
    }));
  }
});

check('gives every message its own copies', () => {
  for (const fanout of [1, 3]) {
    const given = [{ ...RED }, { ...LARGE }];
    const messages = pushed(given, { fanout }).map(({ message }) => message);
    const lists = messages.map((message) => message.updates);
    const updates = lists.flat();
    const repeats = (objects: readonly unknown[]): boolean => new Set(objects).size < objects.length;
    const shared = [
      ['put the original array into a message', lists.includes(given)],
      ['put the original update objects into a message', updates.some((update) => given.includes(update))],
      ['sent one message object to two peers', repeats(messages)],
      ['put the same array of updates into two messages', repeats(lists)],
      ['put one update object into two messages', repeats(updates)],
    ] as const;
    for (const [did, wrong] of shared) {
      ensure(!wrong, {
        did,
        general: ['did', 'expected'],
        about: NO_EVENT,
        expected: 'a new message for each peer, with a new array and { ...update } for each update',
        because: SHARED,
      });
    }
  }
});

const SHARED = 'if one node changes a shared object, it changes for the other nodes too';

exercises('handle', 'push');

check('pushes what a client wrote', () => {
  const sent = knowing([RED]).round();
  ensure(sent.length === 1 && same(sent[0]!.message.updates, [RED]), () => ({
    given: [`a client wrote ${updateText(RED)}`, 'a round began'],
    did: told(sent),
    expected: 'one message, with that update',
    because: 'a rumor spreads only if the first node sends it',
  }));
});

check('returns a new array and new copies in each round', () => {
  const node = knowing([RED]);
  const [first, second] = [node.handle({ type: 'round' }), node.handle({ type: 'round' })];
  ensure(first !== second, {
    did: 'returned the same array of effects as last round',
    general: ['did', 'expected'],
    about: NO_EVENT,
    expected: 'a new array in each round',
    because: 'the caller may still be using the old array when the next round starts',
  });
  const sent = first.flatMap((effect) => (effect.type === 'send' ? effect.message.updates : []));
  ensure(!sent.includes(node.read('color')!), {
    did: 'put its stored update object into a message',
    about: NO_EVENT,
    expected: 'a copy: build the messages with your push',
    because: SHARED,
  });
});

check('picks peers and pushes again in every round', () => {
  const play = (seed: number, rounds: number): string[] => {
    const one = knowing([RED], { fanout: 3, random: seeded(seed) });
    return numbered(rounds).map((round) => {
      const sent = one.round();
      ensure(sent.length === 3 && sent.every(({ message }) => same(message.updates, [RED])), () => ({
        given: `it holds ${updateText(RED)}, and round ${round + 1} began`,
        did: told(sent),
        expected: 'three messages with that update, in every round',
        because:
          sent.length > 3
            ? 'extra messages flood the cluster'
            : 'some nodes may not have heard it yet',
      }));
      return toWhom(sent);
    });
  };
  const rounds = play(1, 120);
  const called = new Set(rounds.flatMap((peers) => peers.split(', ')));
  // One of nine peers is missed in 120 fair rounds with probability 9·(2/3)^120, below 1e-20.
  ensure(called.size === 9, () => ({
    given: '120 rounds',
    did: `sent only to ${[...called].sort().join(', ')}`,
    about: NO_EVENT,
    expected: 'each of the nine peers at least once',
    because: called.size === 8 && !called.has('9') ? `the last peer is never picked. ${KEEP_SELF}` : 'if you always pick the same peers, the rest may never hear it',
  }));
  // There are 84 ways to choose three of nine, so ten fair rounds are the same with probability 84^−10.
  ensure(rounds.slice(0, 10).join() !== play(2, 10).join(), () => ({
    did: `sent to ${rounds.slice(0, 3).join(', then ')} and so on, and did the same with another seed`,
    about: NO_EVENT,
    expected: 'different seeds to give different peers: pick them with your selectPeers',
    because: 'if every node uses a fixed order, the same nodes are always the last to hear',
  }));
  const large = knowing([RED], { members: numbered(1000), fanout: ENOUGH_PICKS / 2 });
  ensureEveryQuarter('peers', [...large.round(), ...large.round()].map(({ to }) => to), 1000);
});

check('stores incoming updates right away', () => {
  const cases = [
    { from: 7, update: RED, because: 'the updates of a message go to `this.merge` as soon as it arrives' },
    { from: 7, update: { ...RED, writer: 0 }, because: 'after a restart, a node gets its own updates back from others' },
    { id: 3, from: 0, update: RED, because: '0 is a valid node ID, but `if (event.from)` treats it as false' },
    { from: 70, update: RED, because: 'a new node may not be in your member list yet, but its updates still count' },
  ];
  for (const { id = 0, from, update, because } of cases) {
    const one = knowing([], { id });
    one.tell(from, pushOf(update));
    const known = one.node.read('color');
    ensure(known !== undefined && same([known], [update]), () => ({
      given: `it received ${updateText(update)} from node ${from}`,
      did: `then held ${updateText(known)}`,
      expected: 'to hold that update',
      because,
    }));
  }
});

check('sends nothing while it handles a message', () => {
  for (const knew of [[], [LARGE], [RED], [{ ...RED, value: 'blue', version: 2 }]]) {
    const sent = knowing(knew).tell(7, pushOf(RED));
    ensure(sent.length === 0, () => ({
      given: `it held ${updatesText(knew)}, and node 7 pushed ${updateText(RED)}`,
      did: `at once ${told(sent)}`,
      expected: 'no message before the next round',
      because: 'a rumor moves one hop per round; otherwise it would cross the whole cluster in a single round',
    }));
  }
});

check('keeps pushing after receiving a duplicate', () => {
  const one = knowing([RED]);
  one.round();
  for (const n of numbered(50)) one.tell(1 + (n % 9), pushOf(RED));
  const sent = one.round();
  ensure(sent.length === 1 && same(sent[0]!.message.updates, [RED]), () => ({
    given: [`it received ${updateText(RED)} fifty times`, 'a round began'],
    did: told(sent),
    expected: 'one message with the rumor, as before',
    because: 'you cannot tell whether every node has it',
  }));
});

check('stores every update in a message, and pushes all it knows', () => {
  const one = knowing([LARGE]);
  // A client may write an empty text, and node 0 is a writer like any other.
  const empty = { key: 'empty', value: '', version: 2, writer: 0 };
  one.tell(7, pushOf(LARGE, RED, empty));
  const sent = one.round();
  ensure(sent.length === 1 && same(sent[0]!.message.updates, [LARGE, RED, empty]), () => ({
    given: [`it held the first of ${updatesText([LARGE, RED, empty])}, received all three`, 'a round began'],
    did: told(sent),
    expected: 'one message with all three',
    because: 'an update that is not pushed stops spreading',
  }));
  one.tell(7, pushOf(...numbered(197).map((n) => ({ ...RED, key: `rumor ${n}` }))));
  const count = one.round()[0]?.message.updates.length ?? 0;
  ensure(count === 200, () => ({
    given: ['it had received 200 updates', 'a round began'],
    did: `sent a message with ${count} of them`,
    expected: 'one message with all two hundred',
    because: 'your peers never receive the updates you leave out',
  }));
});

/** Believes whatever it hears last. */
const lastHeard: Merge = (known, incoming) => {
  for (const update of incoming) known.set(update.key, update);
  return [...incoming];
};

check('lets the given merge function decide what to store', () => {
  const later = { ...RED, value: 'blue', version: 2 };
  const other = { ...RED, value: 'blue', writer: 5 };
  const cases = [
    { merge: undefined, name: 'firstHeard', second: later, right: RED },
    { merge: lastHeard, name: 'one that keeps the last arrival', second: later, right: later },
    { merge: lastHeard, name: 'one that keeps the last arrival', second: other, right: other },
  ];
  for (const { merge, name, second, right } of cases) {
    const one = oneNode<Push>((setup) => createNode(setup, merge));
    // A round after each, so that it shows when the first value goes on being told.
    const tells = [RED, second].map((update, i) => {
      one.tell(7 + i, pushOf(update));
      return one.round()[0]?.message.updates[0]?.value;
    });
    const known = one.node.read('color')?.value;
    ensure(known === right.value && tells[1] === right.value, () => ({
      given: [`this.merge is ${name}`, `it received ${updateText(RED)}`, `it received ${updateText(second)}`],
      did: `held ${updateText(one.node.read('color'))}, and sent ${tells[1] === undefined ? 'nothing' : JSON.stringify(tells[1])}`,
      expected: `to hold and send ${updateText(right)}`,
      because:
        known === right.value
          ? 'the node stores one value but sends another'
          : 'step 03 plugs in your own merge, so only `this.merge` may decide what `this.known` holds',
    }));
  }
  for (const updates of [[later, LARGE], [LARGE, later]]) {
    const one = knowing([RED]);
    one.tell(7, pushOf(...updates));
    const values = ['color', 'size'].map((key) => one.node.read(key)?.value);
    ensure(values.join() === 'red,large', () => ({
      given: ['this.merge is firstHeard', `it held ${updateText(RED)}, and received ${messageText(pushOf(...updates))}`],
      did: `then held ${updatesText(['color', 'size'].flatMap((key) => one.node.read(key) ?? []))}`,
      expected: updatesText([RED, LARGE]),
      because: 'a message can mix stale and new updates. this.merge decides for each one, and stores it for you',
    }));
  }
  for (const { updates, text } of batchesOf('color')) {
    const merged: Update[] = [];
    const recording: Merge = (known, incoming) => {
      merged.push(...incoming);
      return lastHeard(known, incoming);
    };
    oneNode<Push>((setup) => createNode(setup, recording)).tell(7, pushOf(...updates));
    ensure(updates.every((update) => merged.some((other) => same([other], [update]))), () => ({
      given: `one push with ${text}`,
      did: `passed ${merged.length === 0 ? '' : 'only '}${updatesText(merged)} to this.merge`,
      expected: 'every update goes to this.merge',
      because: 'a message can hold several versions of a key, in any order. Only the merge knows which one wins',
    }));
  }
});

/** Node 0 of three, which calls both others, and what it should know by now. */
interface Life {
  readonly story: EventLog;
  readonly one: OneNode<Push>;
  readonly knows: Map<string, Update>;
}

function begin(): Life {
  const one = oneNode<Push>((setup) => createNode(setup, lastHeard), { members: [0, 1, 2], fanout: 2 });
  return { story: new EventLog(), one, knows: new Map() };
}

/** The next version of a key, which the node should know from now on. */
function next({ knows }: Life, key: string): Update {
  const update = { ...RED, key, version: (knows.get(key)?.version ?? 0) + 1 };
  knows.set(key, update);
  return update;
}

function getsPush(life: Life, choice: Choice): void {
  const from = choice.of([1, 2]);
  const updates = choice.of([['a'], ['b'], ['b', 'a'], ['b', '__proto__']]).map((key) => next(life, key));
  life.story.happens(() => `node ${from} pushed ${updatesText(updates)}`);
  life.one.tell(from, pushOf(...updates));
  const known = updates.flatMap(({ key }) => life.one.node.read(key) ?? []);
  life.story.ensure(same(known, updates), () => ({
    did: `did not store ${updatesText(updates.filter((update) => !known.some((other) => same([other], [update]))))}`,
    expected: `to store ${updatesText(updates)}`,
    because: 'any message can carry new updates, so every message must reach `this.merge`',
  }));
}

function getsWrite(life: Life, choice: Choice): void {
  const update = next(life, choice.of(['a', 'b']));
  life.story.happens(() => `a client wrote ${updatesText([update])}`);
  life.one.write(update);
}

function playsRound({ story, one, knows }: Life): void {
  story.happens(() => 'a round began');
  const [sent, right] = [one.round(), [...knows.values()]];
  const isWhole = sent.every(({ message }) => same(message.updates, right));
  story.ensure(isWhole && toWhom(sent) === (right.length === 0 ? '' : '1, 2'), () => ({
    did: told(sent),
    expected: right.length === 0 ? 'no message' : `${messageText(pushOf(...right))} to nodes 1 and 2: the fanout is 2`,
    because:
      'in each round, every chosen peer gets everything that is in this.known right now' +
      (isWhole && toWhom(sent) === '1' ? `. ${KEEP_SELF}` : ''),
  }));
}

check('handles a random mix of messages, writes and rounds', () => {
  checkSequences({ count: 8, length: 12, begin, events: [getsPush, getsPush, getsWrite, playsRound, playsRound] });
});

exercises('push', 'handle');

check('follows changes to the member list', () => {
  const members: NodeId[] = [];
  const one = knowing([RED], { members, fanout: 10 });
  for (const group of [[0, 1, 2, 3], [0, 1, 2, 70_000], [0, LARGE_ID], [0]]) {
    members.splice(0, members.length, ...group);
    const sent = one.round();
    ensure(toWhom(sent) === listed(group.slice(1)), () => ({
      given: [`setup.members changed to [${listed(group)}]`, 'a round began'],
      did: `sent to ${toWhom(sent) || 'no peers'}`,
      expected: group.length === 1 ? 'no message: there are no peers left' : `a message to ${listed(group.slice(1))}`,
      because: 'each peer that is in `setup.members` now gets at most one push, even if there are fewer peers than `fanout`',
    }));
  }
});

// Their keys are out of alphabetical order, so that sorting in place shows.
const RUMOR: Update = { key: 'rumor', value: 'a', version: 1, writer: 4 };
const OTHER: Update = { key: 'other', value: 'b', version: 3, writer: 5 };

check('does not change its inputs', () => {
  const cases = [
    { what: 'the array passed to push', handOver: (updates: Update[]) => pushed(updates) },
    { what: 'the array in an incoming message', handOver: (updates: Update[]) => knowing([]).tell(7, { type: 'push', updates }) },
  ];
  for (const { what, handOver } of cases) {
    const list = [{ ...RUMOR }, { ...OTHER }];
    const before = brief(list, 200);
    handOver(list);
    const after = brief(list, 200);
    ensure(after === before, () => ({
      given: `${what} held ${updatesText([RUMOR, OTHER])}`,
      did: `changed it to hold ${updatesText(list)}`,
      expected: 'the array and its updates unchanged',
      because: 'the caller still uses that array: change a copy instead',
    }));
  }
  reportInputChanges();
});

exercises('handle', 'push');

check('ignores timers', () => {
  const effects = knowing([RED]).handle({ type: 'timer', id: 'anything' });
  ensure(Array.isArray(effects) && effects.length === 0, () => ({
    given: 'a timer fired',
    did: `returned ${brief(effects, 60)}`,
    about: /^timer/,
    expected: 'an empty array: this node sets no timers',
    because: 'this node sends only when a round starts, so it ignores a timer',
  }));
});

check('eventually reaches every node, even with 50% message loss', () => {
  // Once half the cluster pushes, who does not know is missed in a round with probability below
  // e^(−(1−loss)/2). 40 nodes, 280 rounds, loss 1/2: 40·e^(−70), below 1e-28.
  for (const nodes of [2, 10, 40]) {
    const changes = { nodes, rounds: 300, fanout: 1, loss: 0.5, seed: seed(1) };
    // Code that answers each message with others is told so above, and must not fill the memory here.
    const simulation = new Simulation(defineScenario(changes), limited(createNode, { most: 300 * nodes, sent: 0 }));
    const missing = (): NodeId[] => numbered(nodes).filter((id) => simulation.nodes[id]!.read('rumor') === undefined);
    simulation.run(() => missing().length === 0);
    const left = missing();
    ensure(left.length === 0, () => ({
      given: `${nodes} nodes, 50% message loss, and ${simulation.round} rounds`,
      did: `left ${left.length} of them without the rumor`,
      expected: 'every node has the rumor',
      because: 'a lost message only costs time: you send the rumor again next round',
      replay: () => replayOf(2, changes, { round: simulation.round, node: left[0] }),
    }));
  }
});

// ---- An instructor's tests without an example go below. These names are kept for them.
export { further, test };
