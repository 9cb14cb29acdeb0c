import type { NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import type { Fault } from '../../src/sim/scenario.ts';
import type { Push } from '../../steps/02-push/push.ts';
import type { Feedback } from '../../steps/04-rumor-decay/rumor-decay.ts';
import {
  createNode,
  type Ack,
  type Detector as DetectorNode,
  type Ping,
  type PingReq,
} from '../../steps/05-failure-detection/failure-detection.ts';
import { oneNode, only, told, type OneNode, type Sent } from '../support/one-node.ts';
import { LARGE_ID, WHY_LARGE_ID, ENOUGH_PICKS, ensureEveryQuarter } from '../support/large-values.ts';
import { run } from '../support/run.ts';
import { seeded } from '../support/seed.ts';
import { numbered, snapshot } from '../support/show.ts';
import { deferInputChanges, reportInputChanges } from '../support/guard-inputs.ts';
import { checkGaps } from '../support/gap-checks.ts';
import { DETECTOR_CHECKS } from '../support/step-gap-checks.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure, inSituation } from '../support/step-test.ts';
import { EventLog, checkSequences, type Choice } from '../support/event-sequences.ts';
import { RoundRobinCheck } from '../support/round-robin.ts';
import { asRoutine, NO_EVENT } from '../support/test-input.ts';
import { messageText, updateText } from '../../src/host/node/notation.ts';

deferInputChanges();
checkGaps(() => start().node, DETECTOR_CHECKS);

type AnyMessage = Ping | PingReq | Ack | Push | Feedback;
type Detector = OneNode<AnyMessage>;

const TIMEOUT = 300;

const start = (changes: Partial<NodeSetup> = {}): Detector => oneNode<AnyMessage>(createNode, changes);

/** Starts a round and returns its single ping. */
function probe(one: Detector): { readonly target: NodeId; readonly ping: Ping } {
  const sent = one.round();
  const pings = only('ping', sent);
  const { to, message } = pings[0] ?? {};
  const { id } = one.node;
  ensure(pings.length === 1 && to !== undefined && to !== id && typeof message?.seq === 'number', () => ({
    did: told(sent),
    expected: 'one ping to one peer, with a sequence number',
    because: whyOtherPings(one, pings),
  }));
  // Copy the message, in case the code mutates it later.
  return { target: to!, ping: { ...message! } };
}

function whyOtherPings({ node, timers }: Detector, pings: readonly Sent<Ping>[]): string {
  const [ping] = pings;
  if (pings.length > 1) return 'a node probes one peer per round, so that its load stays the same in any cluster';
  if (ping?.to === node.id) return 'the live list includes the node itself';
  if (ping?.to !== undefined) return 'the sequence number tells which ping an ack is for';
  if (timers.set.length === 0 || ping !== undefined)
    return 'while any peer is alive, every round needs a ping to one of them';
  return 'every round needs a ping. A pass that has only dead peers or your own ID left is over';
}

/** The expected ack for a ping. */
const ackOf = ({ seq, origin }: Ping): Ack => ({ type: 'ack', seq, origin });

const answered = (one: Detector, from: NodeId, ping: Ping): Sent<AnyMessage>[] => one.tell(from, ackOf(ping));

/** The first `count` targets of a node that always gets an answer. */
function targets(one: Detector, count: number): NodeId[] {
  return numbered(count).map(() => {
    const { target, ping } = probe(one);
    asRoutine(() => answered(one, target, ping));
    return target;
  });
}

const deadFor = ({ node }: Detector): NodeId[] =>
  [...(node.beliefs ?? [])].filter(([, belief]) => belief === 'dead').map(([peer]) => peer);

const list = (nodes: readonly NodeId[]): string =>
  nodes.length === 0 ? 'no node' : `${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`;

// ---- startProbe
exercises('startProbe', 'nextTarget');

for (const probeOrder of ['round-robin', 'random'] as const) {
  check(`pings one other node when a round begins (${probeOrder})`, () => {
    // Code that can pick itself will do so in one of 30 two-node clusters, except with probability 2^−30.
    for (const n of numbered(30)) {
      const { ping } = probe(start({ probeOrder, id: 3, members: [3, 4], random: seeded(n) }));
      ensure(ping.origin === 3, {
        did: `sent ${messageText(ping)}`,
        expected: 'a ping with origin: 3, your own ID',
        because: 'the origin says which node is waiting for the ack',
      });
    }
    const sent = start({ probeOrder, id: 3, members: [3, 0] }).round();
    ensure(
      only('ping', sent).some(({ to }) => to === 0),
      {
        did: `${told(sent)}, although it does ping if that peer is node 4`,
        expected: 'a ping to node 0, the only peer',
        because: '0 is a valid node ID, but an `if` treats 0 as false',
      },
    );
  });
}

for (const probeOrder of ['round-robin', 'random'] as const) {
  check(`sends nothing when no peer is alive (${probeOrder})`, () => {
    const one = start({ probeOrder, id: 3, members: [3] });
    const given = 'a round began with no live peers: the live list is [3], the node itself';
    const expected = 'no probe: there is no target, so no ping and no timer';
    const sent = inSituation({ given, expected, because: 'trying again will not find a peer' }, () => one.round());
    const set = one.timers.set.map((id) => `'${id}'`).join(', ');
    ensure(sent.length === 0 && set === '', {
      given,
      did: `${told(sent)}${set === '' ? '' : `, and set the timer ${set}`}`,
      expected,
      because: 'with no live peer there is no target, so there is no probe',
    });
  });
}

// The tests below ack each ping to keep its target alive, so a failure to handle that ack must show here first.
exercises('answer', 'askOthers', 'startProbe');

check('ends a probe when its ack arrives', () => {
  const one = start();
  const { target, ping } = probe(one);
  answered(one, target, ping);
  const isStillProbing = only('ping-req', one.round()).length > 0;
  const ends = 'answer' in one.node ? '`answer` must end the probe' : 'a probe is over';
  ensure(!isStillProbing && !deadFor(one).includes(target), {
    given: `it pinged node ${target}, whose ack arrived in time`,
    did: `still ${isStillProbing ? 'sent ping-reqs for it' : 'declared it dead'}`,
    about: /^ack from/,
    expected: `the ack to end the probe, so that node ${target} stays alive`,
    because: `${ends} once an ack has that probe's seq, and your ID as its origin`,
  });
});

exercises('startProbe', 'nextTarget');

check('gives every ping its own sequence number', () => {
  const one = start();
  const numbers = numbered(40).map(() => {
    const { target, ping } = probe(one);
    answered(one, target, ping);
    return ping.seq;
  });
  const again = numbers.findIndex((seq, i) => numbers.indexOf(seq) < i);
  ensure(again === -1, {
    did: `numbered its pings ${numbers.slice(0, 6).join(', ')} …, and used ${numbers[again]} twice`,
    about: new RegExp(`^send ping .*seq: ${numbers[again]}\\b`),
    expected: 'a new sequence number for every ping',
    because: 'acks can be late. If two pings share a number, the ack for the first counts for the second',
  });
  const odd = numbers.find((seq) => !Number.isSafeInteger(seq) || seq === -1);
  ensure(odd === undefined, {
    did: `gave a ping the sequence number ${odd}`,
    about: /^send ping /,
    expected: 'increasing integers: 1, 2, 3 …',
    because: 'step 06 uses -1 for a special ping, and step 08 accepts only integers',
  });
});

// ---- nextTarget
exercises('nextTarget');

check('probes every peer once before probing any twice', () => {
  // Node 3, so that node 0 is one of the others.
  const one = start({ id: 3, members: numbered(7), random: seeded(3) });
  for (let pass = 0; pass < 4; pass++) {
    const order = targets(one, 6);
    const twice = order.find((peer, i) => order.indexOf(peer) < i);
    const left = numbered(7).filter((peer) => peer !== 3 && !order.includes(peer));
    ensure(twice === undefined, {
      given: ['every ping was acked', `rounds ${pass * 6 + 1} to ${(pass + 1) * 6}`],
      did: `pinged ${list(order)}: node ${twice} twice, but not ${list(left)}`,
      about: new RegExp(`^send ping to ${twice} `),
      expected: 'each of the six peers once in every pass of six rounds',
      because: 'a pass gives each peer one turn, which limits how long a failure can go unnoticed',
    });
  }
  for (const size of [3, 40]) {
    const count = new Set(targets(start({ id: 1, members: numbered(size), random: seeded(size) }), size - 1)).size;
    ensure(count === size - 1, {
      given: `${size - 1} peers, and as many rounds`,
      did: `pinged only ${count} of them`,
      about: NO_EVENT,
      expected: 'each peer once',
      because: 'a pass covers the whole cluster, whatever its size',
    });
  }
});

check('reshuffles after each pass', () => {
  // Twelve orders of nine, with 96 pairs of neighbours, of 72 possible ones. That all of them are among
  // some 16 pairs has a probability below C(72, 16)·(9·(16/8)^8/9!)^12, which is below 1e-10.
  const turns = targets(start({ random: seeded(4) }), 12 * 9);
  const pairs = new Set(turns.flatMap((peer, i) => (i % 9 === 0 ? [] : [`${turns[i - 1]} ${peer}`])));
  ensure(pairs.size > 16, {
    did:
      `pinged in the order ${[0, 9, 18].map((from) => turns.slice(from, from + 9).join()).join(', then ')}, ` +
      `and so on`,
    about: NO_EVENT,
    expected: 'a new, shuffled order for each pass',
    because: 'in a fixed order, all nodes may end up pinging the same peers at the same time, and missing the rest',
  });
  ensureEveryQuarter('targets', targets(start({ members: numbered(400) }), ENOUGH_PICKS), 400);
});

const OLDER = 'a peer can die after the shuffle, and pinging a dead peer wastes a round';

check('keeps its probe order when a peer dies, and skips that peer', () => {
  for (const n of numbered(4)) {
    const one = start({ random: seeded(n) });
    const before = targets(one, 4);
    const [dead, ...due] = numbered(10).filter((peer) => peer !== 0 && !before.includes(peer));
    hearsOfDeath(one, dead!);
    const after = targets(one, 3);
    const [last] = due.filter((peer) => !after.includes(peer));
    ensure(new Set(after).size === 3 && after.every((peer) => due.includes(peer)), {
      given: [`it pinged ${list(before)}`, `it heard that node ${dead} is dead`],
      did: `next pinged ${list(after)}`,
      about: new RegExp(`^send ping to (${[dead, ...before].join('|')}) `),
      expected: `three of ${list(due)}, the peers not yet probed in this pass`,
      because: after.includes(dead!) ? OLDER : 'every live peer gets its turn before a new pass begins',
    });
    hearsOfDeath(one, last!);
    const next = only('ping', one.round())[0]?.to;
    ensure(next !== undefined && next !== last, {
      given: [`only node ${last} was left in this pass`, `it heard that node ${last} is dead`, 'a round began'],
      did: `pinged ${next === undefined ? 'no peer' : `node ${next}`}`,
      expected: 'a ping to the first peer of a new pass',
      because:
        next === undefined
          ? 'a pass with only dead peers left is over, and the next one starts in the same round'
          : OLDER,
    });
  }
  const survivor = start({ members: numbered(60) });
  const [alive] = targets(survivor, 1);
  for (const peer of numbered(60)) if (peer !== 0 && peer !== alive) hearsOfDeath(survivor, peer);
  const pinged = only('ping', survivor.round()).map(({ to }) => to);
  ensure(pinged.join() === String(alive), {
    given: ['it heard that all 58 peers left in this pass are dead', 'a round began'],
    did: `pinged ${list(pinged)}`,
    expected: `a ping to node ${alive}, the only live peer`,
    because: 'a partition can take out any number of peers at once. Skip them all',
  });
});

/** Delivers a push saying that `dead` is dead. */
function hearsOfDeath(one: Detector, dead: NodeId): void {
  const update = { key: `dead/${dead}`, value: 'dead', version: 1, writer: dead };
  one.tell(9, { type: 'push', updates: [update] });
  ensure(dead === one.node.id || deadFor(one).includes(dead), {
    given: `it received push {${updateText(update)}}`,
    did: `did not mark node ${dead} dead`,
    expected: `node ${dead} dead: that is what the key 'dead/${dead}' means`,
    because: 'a node must act on this update when it arrives, and all nodes must use the same key for it',
  });
}

check("with probeOrder 'random', can ping any peer in any round, even twice in a row", () => {
  // Passes of four, which round-robin would fill with four different peers. In 100 rounds there are 75 pairs
  // within a pass: none of them is a repeat with probability (3/4)^75, which is below 1e-9. That one of
  // the four has no turn is less likely still.
  const turns = targets(start({ members: numbered(5), probeOrder: 'random', random: seeded(5) }), 100);
  const repeats = turns.filter((peer, i) => i % 4 !== 0 && peer === turns[i - 1]).length;
  ensure(repeats > 0 && new Set(turns).size === 4, {
    given: '100 rounds',
    did:
      `pinged ${turns.slice(0, 8).join(', ')} …, and ` +
      (repeats === 0 ? 'repeated no peer within a pass of four' : `only ${new Set(turns).size} different peers`),
    about: NO_EVENT,
    expected: "all four peers, with occasional repeats: 'random' picks from all of them every time",
    because: "with 'random', each pick is independent. Passes are for 'round-robin'",
  });
});

// ---- answer
exercises('answer');

check('answers a ping with an ack that has the same seq and origin', () => {
  const one = start({ id: 3, members: [0, 3] });
  for (const [from, origin, again] of [
    [4, 4, ''],
    [4, 6, ''],
    [4, 4, ' again'],
  ] as const) {
    const sent = one.tell(from, { type: 'ping', seq: 7, origin });
    const [first] = only('ack', sent);
    ensure(sent.length === 1 && first?.to === from && first.message.seq === 7 && first.message.origin === origin, {
      given: `node ${from} sent ${messageText({ type: 'ping', seq: 7, origin })}${again}`,
      did: told(sent),
      expected: `${messageText({ type: 'ack', seq: 7, origin })} to node ${from}`,
      because: whyOtherAck(sent, from, origin),
    });
  }
});

const ANYBODY = 'always reply, whether or not the sender is in your live list';

function whyOtherAck(sent: readonly Sent<AnyMessage>[], from: NodeId, origin: NodeId): string {
  const [ack] = only('ack', sent);
  if (sent.length === 0) return `without an ack, the sender takes you for dead, so ${ANYBODY}`;
  if (ack === undefined || sent.length > 1) return 'a ping gets exactly one reply, which is an ack';
  if (ack.to !== from) {
    return ack.to === origin
      ? "the sender is a proxy, and the origin's own link to you may be down: reply to the proxy"
      : 'an ack goes back to the node that sent the ping';
  }
  if (ack.message.seq !== 7) return 'seq tells the origin which of its pings this ack is for';
  return 'the origin is the node that started the probe. Keep it, so that the ack finds its way back';
}

function whyOtherProxyPing(sent: readonly Sent<AnyMessage>[], target: NodeId): string {
  const [ping] = only('ping', sent);
  if (sent.length === 0)
    return 'the sender cannot reach the target, so try for it, whether or not you know either node';
  if (sent.length > 1 || ping?.to !== target)
    return 'a proxy sends one ping to the target, and nothing else until the ack comes';
  if (ping.message.seq !== 7) return 'the node that asked is waiting for an ack with its own seq, so pass that on';
  return 'the node that asked is waiting for the ack. Make it the origin, so you need not remember who asked';
}

function whyOtherForward(sent: readonly Sent<AnyMessage>[], origin: NodeId): string {
  if (sent.length > 1) return 'one ack in, one ack out: only its origin is waiting for it';
  if (sent[0]?.to === origin) return 'the origin recognizes its ack by the seq and origin, so pass it on unchanged';
  return "an ack's origin says which node is waiting for it. Its seq and its sender do not";
}

check('still probes a peer that has pinged it', () => {
  // A peer skipped in this pass comes first in the next one with probability 1/4, so try several seeds.
  for (const n of numbered(8)) {
    const one = start({ members: numbered(5), random: seeded(n) });
    const [first] = targets(one, 1);
    const caller = first === 1 ? 2 : 1;
    one.tell(caller, { type: 'ping', seq: 7, origin: caller });
    const after = targets(one, 3);
    ensure(after.includes(caller), {
      given: [`it pinged node ${first}`, `it got a ping from node ${caller}`],
      did: `next pinged ${list(after)}`,
      about: /^ping from/,
      expected: `node ${caller} among them: it has not been probed in this pass`,
      because: 'its ping shows that it can send. Only an ack shows that it can receive',
    });
  }
});

check('pings the target of a ping-req', () => {
  const one = start({ id: 3, members: [0, 3] });
  for (const [from, target] of [
    [4, 6],
    [0, 6],
    [4, 0],
    [LARGE_ID, LARGE_ID + 1],
  ] as const) {
    const sent = one.tell(from, { type: 'ping-req', seq: 7, target });
    const [first] = only('ping', sent);
    ensure(sent.length === 1 && first?.to === target && first.message.seq === 7 && first.message.origin === from, {
      given: `node ${from} sent ${messageText({ type: 'ping-req', seq: 7, target })}`,
      did: told(sent),
      expected: `${messageText({ type: 'ping', seq: 7, origin: from })} to node ${target}`,
      because: from === LARGE_ID ? WHY_LARGE_ID : whyOtherProxyPing(sent, target),
    });
  }
});

check('forwards an ack to its origin', () => {
  const one = start({ id: 3, members: [0, 3] });
  for (const from of [4, 0]) one.tell(from, { type: 'ping-req', seq: 7, target: 6 });
  for (const origin of [4, 0]) {
    const sent = one.tell(6, { type: 'ack', seq: 7, origin });
    const [first] = only('ack', sent);
    ensure(sent.length === 1 && first?.to === origin && first.message.seq === 7 && first.message.origin === origin, {
      given: ['it had pinged node 6 for nodes 4 and 0', `it got ${messageText({ type: 'ack', seq: 7, origin })}`],
      did: told(sent),
      expected: `the same ack to node ${origin}`,
      because: whyOtherForward(sent, origin),
    });
  }
});

check('never modifies a message it received or sent', () => {
  const one = start({ id: 3, members: [3, 4] });
  const got: AnyMessage[] = [
    { type: 'ping', seq: 7, origin: 4 },
    { type: 'ping-req', seq: 7, target: 6 },
    { type: 'ack', seq: 7, origin: 4 },
  ];
  const asGot = got.map(snapshot);
  const sent = [...one.round(), ...got.flatMap((message) => one.tell(4, message))].map(({ message }) => message);
  const asSent = sent.map(snapshot);
  for (const ping of sent) if (ping.type === 'ping' && ping.origin === 3) answered(one, 4, ping);
  one.round();
  for (const message of got) one.tell(5, { ...message, seq: 8 } as AnyMessage);
  for (const [which, now, before] of [
    ['got', got, asGot],
    ['sent', sent, asSent],
  ] as const) {
    const at = now.findIndex((message, i) => snapshot(message) !== before[i]);
    ensure(at === -1, () => ({
      given: `it ${which} ${before[at]}`,
      did: `changed a message object after it ${which} it`,
      general: ['did', 'expected'],
      about: NO_EVENT,
      expected: 'a new object for each message you send',
      because: 'a message may still be in flight, or in use by other code',
    }));
  }
  reportInputChanges();
  deferInputChanges();
});

// ---- askOthers
exercises('askOthers', 'startProbe', 'answer');

check('starts an indirect probe after the timeout, and not before', () => {
  for (const pingTimeout of [TIMEOUT, 80]) {
    const one = start({ pingTimeout });
    const { target, ping } = probe(one);
    // This only selects the message: correct code may track its probe in another field.
    const isUnrecorded = 'probe' in one.node && one.node.probe === undefined;
    const early = one.wait(pingTimeout - 1);
    ensure(early.length === 0, {
      given: `it sent a ping, and ${pingTimeout - 1} ms passed without an ack`,
      did: told(early),
      gap: 'startProbe',
      expected: `nothing sent: pingTimeout is ${pingTimeout} ms`,
      because: 'the ack may still be in flight. Most arrive in time, and then you need no proxies',
    });
    const sent = one.wait(1);
    const ids = one.timers.gone.map((id) => `'${id}'`).join(', ');
    const isMisnamed = !one.timers.gone.includes(`ping ${ping.seq}`);
    const ignored = ids !== '' && sent.length === 0 && deadFor(one).length === 0;
    const sets = 'startProbe' in one.node ? 'startProbe set' : 'each ping come with';
    ensure(only('ping-req', sent).length > 0 && deadFor(one).length === 0, {
      given:
        `it sent a ping, ${pingTimeout} ms passed without an ack, ` +
        `and ${ids === '' ? 'no timer' : `its timer ${ids}`} fired`,
      did: `${told(sent)}${deadFor(one).length === 0 ? '' : `, and declared ${list(deadFor(one))} dead`}`,
      gap: ids === '' || (ignored && (isUnrecorded || isMisnamed)) ? 'startProbe' : undefined,
      expected: `ping-reqs, and no peer dead yet: pingTimeout is ${pingTimeout} ms`,
      because: ignored
        ? whyTimerIgnored(one, ping.seq, { isUnrecorded, isMisnamed })
        : ids === ''
          ? `if an ack is late, ping-reqs ask others to try. Does ${sets} a timer, with after: this.setup.pingTimeout?`
          : whyNoPingReq(sent, target),
    });
  }
});

function whyTimerIgnored(one: Detector, seq: number, found: { isUnrecorded: boolean; isMisnamed: boolean }): string {
  if (!('askOthers' in one.node)) return 'the timer of the probe in progress fired, and no ping-req followed';
  if (found.isUnrecorded) {
    return '`this.probe` was still undefined after the ping. startProbe must record the target and seq there';
  }
  return found.isMisnamed
    ? `the timer was ignored. The ping had seq ${seq}: do startProbe and askOthers both use timerId(${seq})?`
    : 'askOthers got the timer of the probe in progress, and returned no ping-req';
}

function whyNoPingReq(sent: readonly Sent<AnyMessage>[], target: NodeId): string {
  const pings = only('ping', sent);
  if (pings.length === 0 || only('ping-req', sent).length > 0) {
    return 'the problem may be just the link between these two nodes, so a proxy may get through';
  }
  return pings.every(({ to }) => to === target)
    ? 'a second ping takes the same link as the first, and that link may be the problem'
    : 'a ping is answered by its receiver. To have a proxy probe the target, send it a ping-req';
}

check('keeps responsive peers in `this.alive`', () => {
  for (const probeOrder of ['round-robin', 'random'] as const) {
    const one = start({ probeOrder, id: 3, members: numbered(5), fanout: 4 });
    let hasChangedSeq = false;
    for (let round = 1; round <= 9; round++) {
      const pings = only('ping', one.round());
      const requests = only('ping-req', one.wait(TIMEOUT));
      hasChangedSeq ||= requests.some(({ message }) => message.seq !== pings[0]?.message.seq);
      for (const { to, message } of pings) answered(one, to, message);
    }
    one.write({ key: 'rumor', value: 'a', version: 1, writer: 3 });
    const called = only('push', one.round())
      .map(({ to }) => to)
      .sort((a, b) => a - b);
    ensure(called.join() === '0,1,2,4', {
      given: 'for nine rounds, every peer acked after the timeout',
      did: `then pushed a new rumor to ${list(called)}`,
      about: /^alive removed/,
      expected: 'a push to nodes 0, 1, 2 and 4: the live list unchanged',
      because: whyPeersLost(one, hasChangedSeq),
    });
  }
});

function whyPeersLost(one: Detector, hasChangedSeq: boolean): string {
  if (deadFor(one).length === 0) {
    return 'rumors use the live list, too, so it must keep every live peer';
  }
  return hasChangedSeq
    ? "the ping-reqs had a new seq, so the target's own late ack no longer counted. A probe keeps its seq"
    : 'a peer was declared dead although it acked. An ack counts until the next round begins, even after the timeout';
}

check('sends ping-reqs to up to `proxies` peers, never to the target', () => {
  // With eight proxies among nine peers, code that includes the target, or filters it out too late, is caught in one of
  // ten clusters, except with probability (1/9)^10.
  for (const [size, proxies, groups] of [
    [10, 3, 1],
    [10, 8, 10],
    [10, 0, 1],
    [4, 3, 1],
    [3, 1, 1],
    [2, 3, 1],
    [5, 3, 1],
  ] as const) {
    for (const n of numbered(groups)) {
      const probeOrder = n % 2 === 0 ? 'round-robin' : 'random';
      const one = start({ members: numbered(size), proxies, probeOrder, random: seeded(n) });
      const { target, ping } = probe(one);
      const isBuried = size === 5;
      if (isBuried) hearsOfDeath(one, target);
      const sent = one.wait(999);
      // It is fine to give up on a peer that others have found dead.
      if (isBuried && sent.length === 0) continue;
      const asked = only('ping-req', sent).map(({ to }) => to);
      const others = numbered(size).filter((peer) => peer !== 0 && peer !== target);
      const right = Math.min(proxies, others.length);
      const given = `node ${target} did not ack${isBuried ? ', and was reported dead' : ''}`;
      ensure(
        asked.every((peer) => others.includes(peer)),
        {
          given,
          did: `asked ${list(asked)} to ping it`,
          about: /^send ping-req/,
          expected: `neither node ${target} (the target) nor node 0 (itself)`,
          because: asked.includes(target)
            ? 'the target cannot be its own proxy, and you have already pinged it directly'
            : 'a proxy is another live peer, which has its own route to the target',
        },
      );
      ensure(asked.length === right && new Set(asked).size === right && sent.length === right, {
        given,
        did: asked.length === sent.length ? `asked ${list(asked)} to ping it` : told(sent),
        about: /^timer/,
        expected:
          right === 0
            ? 'nothing sent'
            : right === others.length
              ? `a ping-req to every peer except node ${target}: ${list(others)}`
              : `a ping-req to each of ${right} distinct proxies, and nothing else`,
        because:
          proxies === 0
            ? 'proxies = 0 turns indirect probes off'
            : asked.length < sent.length
              ? 'an indirect probe consists of ping-reqs only: the direct ping has had its turn'
              : new Set(asked).size < asked.length
                ? 'asking the same proxy twice tries the same route twice'
                : asked.length === right - 1
                  ? 'one proxy is missing. Drop the target before you pick, but keep your own ID in the array'
                  : '`this.setup.proxies` says how many to ask, and every live peer but the target can be one',
      });
      ensure(
        only('ping-req', sent).every(({ message }) => message.target === target && message.seq === ping.seq),
        {
          given: `its ping to node ${target}, with seq ${ping.seq}, got no ack`,
          did: told(sent),
          expected: `target: ${target} and seq: ${ping.seq} in each`,
          because: 'the ack that comes back through a proxy must match this probe',
        },
      );
    }
  }
});

check('ignores the timer of an earlier ping', () => {
  // With two peers, half of the earlier pings had the same target. Sequence numbers 1 and 10 share a prefix.
  const one = start({ members: numbered(3) });
  for (let n = 1; n <= 12; n++) {
    const earlier = [...new Set(one.timers.set)];
    const { target, ping } = probe(one);
    const present = one.timers.set.at(-1)!;
    ensure(!/^suspect \d+ \d+$/.test(present), {
      did: `named the timer of its ping '${present}'`,
      gap: 'startProbe',
      expected: `an ID of another form, such as 'ping ${ping.seq}'`,
      because: 'step 06 uses IDs of that form for its own timers, so this one would never reach your step 05',
    });
    for (const id of earlier) {
      const sent = one.handle({ type: 'timer', id });
      ensure(sent.length === 0 && deadFor(one).length === 0, () => ({
        given:
          `its current ping has seq ${ping.seq} and timer '${present}'; ` +
          `an earlier ping's timer '${id}' fired late`,
        did: sent.length === 0 ? `declared ${list(deadFor(one))} dead` : `asked proxies to ping node ${target}`,
        gap: id === present ? 'startProbe' : undefined,
        expected: `nothing sent, and no peer declared dead: ping ${ping.seq} has not timed out yet`,
        because:
          id === present
            ? 'timers can fire late. Put the sequence number in the timer ID, so you can tell them apart'
            : 'timers can fire late. The ID says which ping this one was set for',
      }));
    }
    answered(one, target, ping);
  }
});

check('picks proxies at random', () => {
  // In 27 rounds, three of eight each time. That all of these choices are among some nine of the 84 that there
  // are has a probability below C(84, 9)·(9/56)^27, which is below 1e-9.
  const one = start({ random: seeded(6) });
  const choices = new Set<string>();
  for (let round = 1; round <= 27; round++) {
    const { target, ping } = probe(one);
    choices.add(
      only('ping-req', one.wait(TIMEOUT))
        .map(({ to }) => to)
        .sort((a, b) => a - b)
        .join(),
    );
    answered(one, target, ping);
  }
  ensure(choices.size > 9, {
    given: '27 indirect probes',
    did: `kept picking the same proxies: ${[...choices].slice(0, 4).join(' or ')}${choices.size > 4 ? ' …' : ''}`,
    about: NO_EVENT,
    expected: 'any three other peers: pick them with selectPeers each time',
    because: 'if these proxies cannot reach the target either, others might',
  });
  const large = start({ members: numbered(1000), proxies: ENOUGH_PICKS });
  probe(large);
  const proxies = only('ping-req', large.wait(TIMEOUT)).map(({ to }) => to);
  // An earlier test checks their number.
  if (proxies.length === ENOUGH_PICKS) ensureEveryQuarter('proxies', proxies, 1000);
});

// ---- declareDead
exercises('declareDead', 'answer');

check('gives a peer until the next round to answer', () => {
  for (const [where, changes] of [
    ['', {}],
    [' in a cluster of two', { members: [0, 1] }],
    [' with proxies = 0', { proxies: 0 }],
  ] as const) {
    const one = start(changes);
    const { target } = probe(one);
    one.wait(999);
    ensure(deadFor(one).length === 0, {
      given: `it pinged node ${target}, and got no ack`,
      did: `declared ${list(deadFor(one))} dead before the round was over`,
      gap: 'askOthers',
      expected: 'no peer declared dead before the next round',
      because:
        where === ''
          ? 'the proxies have only just been asked, and their acks take time'
          : 'the ack may just be slow. There are no proxies to ask, so wait for it',
    });
    // This only selects the message: correct code may track its probe in another field.
    const isForgotten = 'askOthers' in one.node && 'probe' in one.node && one.node.probe === undefined;
    one.round();
    ensure(deadFor(one).length === 1 && deadFor(one).join() === String(target), {
      given: [`it pinged node ${target}, got no ack`, 'a round began'],
      did: `considered ${list(deadFor(one))} dead`,
      gap: isForgotten ? 'askOthers' : undefined,
      expected: `node ${target}, which has not answered`,
      because: isForgotten
        ? '`this.probe` was cleared although no ack came, so the probe never failed. Only an ack ends it early'
        : deadFor(one).length > 0
          ? 'only the target of the failed probe is dead'
          : 'the probe has failed, so this node itself must consider the peer dead',
    });
  }
});

/** The update that node `id` pushes when its probe of `dead` fails, after `earlier` successful rounds. */
function deathUpdateOf(id: NodeId, dead: NodeId, earlier = 0): Update {
  const third = [5, 6, 7].find((other) => other !== id && other !== dead)!;
  const prober = start({ id, members: [id, dead, third] });
  targets(prober, earlier);
  for (let round = 1; ; round++) {
    const { target, ping } = probe(prober);
    if (target === dead) break;
    ensure(round < 1000, {
      did: `never pinged node ${dead}`,
      gap: 'nextTarget',
      expected: 'a turn for each peer',
      because: 'if a node is never probed, its failure goes unnoticed',
    });
    asRoutine(() => answered(prober, target, ping));
  }
  prober.wait(999);
  const sent = prober.round();
  const updates = only('push', sent).flatMap(({ message }) => message.updates);
  ensure(updates.length === 1, {
    given: [`node ${dead} did not ack, which left only node ${third}`, 'a round began'],
    did: told(sent),
    expected: `the ping, plus a push to node ${third} with one membership update`,
    because:
      updates.length === 0
        ? 'without this update, every node has to detect the failure itself'
        : 'one update says it all, and your step 04 decides where and how often to push it',
  });
  return { ...updates[0]! };
}

check('spreads the same membership update, whichever node detects the failure', () => {
  const text = ({ key, value, version, writer }: Update): string => JSON.stringify({ key, value, version, writer });
  const [one, other] = [deathUpdateOf(0, 1), deathUpdateOf(2, 1, 8)];
  ensure(text(one) === text(other), {
    given: 'nodes 0 and 2 each declared node 1 dead',
    did: `wrote ${updateText(one)} on node 0, and ${updateText(other)} on node 2`,
    about: NO_EVENT,
    expected: "identical updates, with the key 'dead/1' and writer 1",
    because: 'if the two differ, one replaces the other, counts as news, and spreads all over again',
    rule: 'the update names the dead peer, and is the same whichever node writes it',
  });
});

exercises('answer', 'declareDead');

check('accepts an ack from any node until the round is over', () => {
  for (const nth of [-1, 0, 1, 2]) {
    const one = start({ proxies: 3 });
    const { target, ping } = probe(one);
    const asked = only('ping-req', one.wait(TIMEOUT));
    const from = nth === -1 ? target : asked[nth]?.to;
    const buried = nth === 2 ? from : undefined;
    if (buried !== undefined) hearsOfDeath(one, buried);
    if (from !== undefined) answered(one, from, ping);
    probe(one);
    ensure(from !== undefined && deadFor(one).every((peer) => peer === buried), {
      given: [
        `its ping to node ${target} timed out`,
        ...(buried === undefined ? [] : [`it heard that node ${buried} is dead`]),
        `${nth === -1 ? `node ${target} sent` : `proxy ${from ?? '(there was none)'} forwarded`} the ack`,
      ],
      did: `declared node ${target} dead`,
      about: /^ack from/,
      expected: `node ${target} alive: one ack with the right seq is enough, from any node`,
      because: 'an ack ends the probe even after the timeout, and even if a proxy delivers it instead of the target',
    });
  }
});

exercises('declareDead', 'nextTarget');

check('keeps its probe order after it declares a node dead', () => {
  for (const n of numbered(3)) {
    const one = start({ random: seeded(n) });
    const before = targets(one, 4);
    const { target } = probe(one);
    one.wait(999);
    const after = targets(one, 4);
    const due = numbered(10).filter((peer) => ![0, target, ...before].includes(peer));
    ensure(
      due.every((peer) => after.includes(peer)),
      {
        given: [`it pinged ${list(before)}`, `it declared node ${target} dead`],
        did: `next pinged ${list(after)}`,
        about: NO_EVENT,
        expected: `${list(due)}, the peers not yet probed in this pass`,
        because: 'every live peer gets its turn before a new pass begins',
      },
    );
  }
  const one = start({ members: numbered(5), fanout: 4 });
  const { target } = probe(one);
  hearsOfDeath(one, target);
  const reached = only('push', one.round()).map(({ to }) => to);
  const living = [1, 2, 3, 4].filter((peer) => peer !== target);
  ensure(
    living.every((peer) => reached.includes(peer)),
    {
      given: [`it pinged node ${target}, heard that it is dead`, 'it declared it dead too'],
      did: `gossiped only to ${list(reached)}`,
      expected: `${list(living)} still in the live list`,
      because: 'a rumor may remove the peer first, and declaring it dead must then remove no other',
    },
  );
});

exercises('answer', 'startProbe');

check('ignores an ack for an earlier ping', () => {
  const one = start({ members: [0, 1] });
  const first = probe(one);
  answered(one, 1, first.ping);
  const second = probe(one);
  const sent = answered(one, 1, first.ping);
  ensure(sent.length === 0, {
    given: 'an ack arrived that it was no longer waiting for',
    did: told(sent),
    expected: 'nothing sent',
    because: 'an ack whose origin is your own ID has arrived. If it is late or a duplicate, drop it',
  });
  one.wait(999);
  one.round();
  ensure(deadFor(one).join() === '1', {
    given: `ping ${second.ping.seq} to node 1 was open, and the ack for ping ${first.ping.seq} arrived again`,
    did: `counted ping ${second.ping.seq} as answered`,
    about: /^ack from/,
    expected: `node 1 dead: ping ${second.ping.seq} has no ack`,
    because: 'the peer was alive when it answered the earlier ping. It may have died since',
  });
  const busy = start({ members: [0, 1] });
  const earlier = numbered(11).map(() => {
    const { ping } = probe(busy);
    answered(busy, 1, ping);
    return ping;
  });
  const latest = probe(busy).ping;
  for (const ping of earlier) answered(busy, 1, ping);
  busy.round();
  ensure(deadFor(busy).join() === '1', {
    given: `ping ${latest.seq} was open, and the acks for eleven earlier pings arrived again`,
    did: `counted ping ${latest.seq} as answered`,
    about: /^probe .* → undefined/,
    expected: `node 1 dead: ping ${latest.seq} has no ack`,
    because: "only the current probe's exact seq counts",
  });
});

check("does not count another node's ack as its own", () => {
  const one = start({ members: numbered(4) });
  const { target, ping } = probe(one);
  const [origin, from] = [1, 2, 3].filter((peer) => peer !== target) as [NodeId, NodeId];
  one.tell(origin, { type: 'ping-req', seq: ping.seq, target: from });
  one.tell(from, { type: 'ack', seq: ping.seq, origin });
  one.wait(999);
  one.round();
  ensure(deadFor(one).includes(target), {
    given: `its own ping ${ping.seq} was open, and it proxied the same seq for node ${origin}`,
    did: 'counted its own ping as answered',
    about: /^ack from/,
    expected: `node ${target} dead: the only ack had origin ${origin}, and this is node 0`,
    because: 'every node numbers its own pings, so seq alone does not say whose ack it is',
  });
});

// ---- all gaps together
exercises('answer', 'askOthers', 'startProbe', 'nextTarget', 'declareDead');

/** A node under test, and its expected state. */
interface Model {
  readonly story: EventLog;
  readonly one: Detector;
  readonly setup: Pick<NodeSetup, 'id' | 'members' | 'pingTimeout' | 'proxies' | 'probeOrder'>;
  /** Peers that failed a probe or were reported dead. */
  readonly dead: Set<NodeId>;
  /** The live peers. */
  readonly living: RoundRobinCheck;
  readonly probes: Probe[];
  /** Is this round nearly over? */
  late: boolean;
  rounds: number;
  /** Set in half of the sequences: every probe is acked at once, and this peer pings the node each round. */
  readonly caller: NodeId | undefined;
}

interface Probe {
  readonly target: NodeId;
  readonly ping: Ping;
  readonly timer: string | undefined;
  answered: boolean;
}

function begin(choice: Choice): Model {
  const id = choice.of([0, 3]);
  const others = numbered(7)
    .filter((peer) => peer !== id)
    .slice(0, 1 + choice.int(5));
  const setup = {
    id,
    members: [id, ...others],
    pingTimeout: choice.of([80, 300, 700, 1500]),
    proxies: choice.int(4),
    probeOrder: choice.of(['round-robin', 'round-robin', 'random'] as const),
  };
  const living = new RoundRobinCheck(others);
  const caller = choice.of([undefined, others[0]]);
  return {
    story: new EventLog(),
    one: start(setup),
    setup,
    dead: new Set(),
    living,
    probes: [],
    late: false,
    rounds: 0,
    caller,
  };
}

/** The probe that waits for its ack. */
const waiting = ({ probes }: Model): Probe | undefined =>
  probes.at(-1)?.answered === false ? probes.at(-1) : undefined;

/** Any other node, whether or not it is in the membership list. */
const anyPeer = ({ setup }: Model, choice: Choice, except?: NodeId): NodeId =>
  choice.of(numbered(8).filter((peer) => peer !== setup.id && peer !== except));

/** Every node numbers its pings from 1, so peers' sequence numbers collide with the node's own. */
const collidingSeq = ({ probes }: Model, choice: Choice): number => choice.of([probes.at(-1)?.ping.seq ?? 1, 1, 2]);

function dies({ setup, dead, living }: Model, peer: NodeId): void {
  if (peer === setup.id) return;
  dead.add(peer);
  living.remove(peer);
}

function ensureBeliefs({ story, one, setup, dead }: Model, because: string): void {
  const believed = deadFor(one);
  story.ensure(believed.length === dead.size && believed.every((peer) => dead.has(peer)), () => ({
    did: `considered ${list(believed)} dead`,
    expected: `${list([...dead])} dead`,
    because: believed.includes(setup.id) ? 'this is the node itself, and it is alive' : because,
  }));
}

function ensureSent({ story }: Model, sent: readonly Sent<AnyMessage>[], to: NodeId, right: Ping | Ack): void {
  const [first] = sent;
  const same =
    first !== undefined && Object.entries(right).every(([name, value]) => Reflect.get(first.message, name) === value);
  story.ensure(sent.length === 1 && first?.to === to && same, () => ({
    did: told(sent),
    expected: `${messageText(right)} to node ${to}`,
    because:
      sent.length === 0
        ? 'always ack and always act as a proxy, even while you wait for an ack yourself, or think that a node is dead'
        : 'the reply depends only on the message and its sender, never on your own probe or beliefs',
  }));
}

function ensureSilent({ story }: Model, sent: readonly object[], because: string): void {
  const did = (): string =>
    sent.every((each) => 'message' in each) ? told(sent as Sent<AnyMessage>[]) : `returned ${brief(sent, 120)}`;
  story.ensure(sent.length === 0, () => ({ did: did(), expected: 'nothing', because }));
}

const ONLY_THAT =
  "an ack counts if it has your ping's seq, and your ID as the origin. Any node can deliver it, " +
  'until the next round begins';

function getsPing(model: Model, from: NodeId, seq: number, origin = from): void {
  const ping = { type: 'ping', seq, origin } as const;
  model.story.happens(() => `node ${from} sent ${messageText(ping)}`);
  ensureSent(model, model.one.tell(from, ping), from, { ...ping, type: 'ack' });
}

function getsAck(model: Model, from: NodeId): void {
  const probe = waiting(model);
  if (probe === undefined) return;
  model.story.happens(() => `node ${from} delivered the ack with seq ${probe.ping.seq}`);
  probe.answered = true;
  ensureSilent(model, answered(model.one, from, probe.ping), 'an ack needs no reply');
}

const HAPPENINGS = {
  /** Advances past the ping timeout, almost to the end of the round. */
  timePasses(model: Model): void {
    if (model.late) return;
    model.late = true;
    const { story, one, setup, living } = model;
    const probe = waiting(model);
    const sent = one.wait(998);
    if (probe === undefined) return ensureSilent(model, sent, 'no ack is outstanding, so you need no indirect probe');
    const {
      target,
      ping: { seq },
    } = probe;
    story.now(() => `998 ms passed without an ack`);
    if (setup.pingTimeout > 998) return ensureSilent(model, sent, 'the timeout has not expired');
    // A target that was reported dead in the meantime needs no indirect probe.
    if (!living.has(target) && sent.length === 0) return;
    const helpers = living.peers.filter((peer) => peer !== target);
    const count = Math.min(setup.proxies, helpers.length);
    const right = only('ping-req', sent).filter(
      ({ to, message }) => helpers.includes(to) && message.target === target && message.seq === seq,
    );
    story.ensure(right.length === sent.length && new Set(right.map(({ to }) => to)).size === count, () => ({
      did: told(sent),
      gap: 'askOthers',
      expected:
        count === 0
          ? 'nothing sent'
          : `${messageText({ type: 'ping-req', seq, target })} to ${count} of ${list(helpers)}`,
      because:
        target === 0 && sent.length === 0
          ? 'a late ack from any peer starts an indirect probe, and 0 is a valid node ID'
          : sent.some(({ to }) => model.dead.has(to))
            ? 'a peer that you consider dead cannot be a proxy'
            : sent.length === 0
              ? 'only an ack completes a probe. The problem may be just this link, so try an indirect probe'
              : "up to `proxies` live peers, other than the target, each get one ping-req with the probe's seq",
    }));
  },

  round(model: Model): void {
    HAPPENINGS.timePasses(model);
    const { story, one, setup, living, probes } = model;
    const silent = waiting(model);
    if (silent !== undefined) {
      silent.answered = true;
      dies(model, silent.target);
    }
    model.rounds++;
    const found = silent === undefined ? '' : `declared node ${silent.target} dead, and `;
    story.now(
      () => (silent === undefined ? 'a round began' : 'a round began with no ack'),
      () => `it ${found}pinged no peer`,
    );
    const timers = one.timers.set.length;
    const sent = one.round();
    model.late = false;
    ensureBeliefs(model, ONLY_THAT);
    const pings = only('ping', sent);
    const { to: target, message: ping } = pings[0] ?? {};
    const isNew = probes.every((earlier) => earlier.ping.seq !== ping?.seq);
    const right = pings.length === 1 && living.has(target) && ping!.origin === setup.id && isNew;
    story.ensure(living.peers.length === 0 ? pings.length === 0 : right, () => ({
      did: told(pings),
      gap: target !== undefined && !living.has(target) ? 'nextTarget' : 'startProbe',
      expected:
        living.peers.length === 0
          ? 'no ping: by now it should consider all peers dead'
          : `one ping to one of ${living.peers.join(', ')}, with a new seq and origin ${setup.id}`,
      because: pings.some(({ to }) => model.dead.has(to))
        ? 'do not ping peers you consider dead'
        : pings.length === 0
          ? whyOtherPings(one, pings)
          : 'each round has one probe of a live peer, with its own seq',
    }));
    const pushes = only('push', sent);
    const isTold = pushes.some(({ message }) => message.updates.some(({ key }) => key === `dead/${silent?.target}`));
    story.ensure(
      pushes.every(({ to }) => living.has(to)) && (silent === undefined || living.peers.length === 0 || isTold),
      () => ({
        did: told(pushes),
        expected:
          living.peers.length === 0
            ? 'no push: every peer is dead'
            : `${silent ? `news of the death of ${silent.target}` : 'a push'} to some of ${list(living.peers)}`,
        because: 'spread every membership update, but only to live peers',
      }),
    );
    if (target === undefined) return;
    story.amend(() => `it ${found}pinged node ${target} with seq ${ping!.seq}`);
    probes.push({ target, ping: { ...ping! }, timer: one.timers.set[timers], answered: false });
    const passedOver = living.take(target);
    story.ensure(setup.probeOrder === 'random' || passedOver === undefined, () => ({
      did: `pinged node ${target} for the third time since node ${passedOver} was last probed`,
      gap: 'nextTarget',
      expected: 'each peer once per pass, in any order',
      because: 'if you skip a peer, its failure goes unnoticed',
    }));
    if (model.caller === undefined) return;
    getsAck(model, target);
    getsPing(model, model.caller, model.rounds);
  },

  ack(model: Model, choice: Choice): void {
    getsAck(model, choice.of([waiting(model)?.target ?? 1, ...model.living.peers, ...model.dead]));
  },

  lateAck(model: Model, choice: Choice): void {
    const old = choice.of(model.probes);
    if (old === undefined || old === waiting(model)) return;
    model.story.happens(() => `the ack with seq ${old.ping.seq} arrived late or twice`);
    ensureSilent(model, answered(model.one, old.target, old.ping), 'networks can delay and duplicate messages');
    ensureBeliefs(model, 'the peer has been declared dead and the update is spreading: one node cannot retract it');
  },

  lateTimer(model: Model, choice: Choice): void {
    const old = choice.of(model.probes);
    if (old?.timer === undefined || old === waiting(model)) return;
    model.story.happens(() => `the timer '${old.timer}', set with seq ${old.ping.seq}, fired late`);
    const effects = model.one.handle({ type: 'timer', id: old.timer });
    ensureSilent(model, effects, 'timers fire late on a busy machine');
  },

  ping(model: Model, choice: Choice): void {
    const from = choice.of([waiting(model)?.target ?? 4, anyPeer(model, choice)]);
    getsPing(model, from, collidingSeq(model, choice), choice.of([from, anyPeer(model, choice)]));
  },

  pingReq(model: Model, choice: Choice): void {
    const from = anyPeer(model, choice);
    const request = {
      type: 'ping-req',
      seq: collidingSeq(model, choice),
      target: anyPeer(model, choice, from),
    } as const;
    model.story.happens(() => `node ${from} sent ${messageText(request)}`);
    ensureSent(model, model.one.tell(from, request), request.target, { type: 'ping', seq: request.seq, origin: from });
  },

  ackForOther(model: Model, choice: Choice): void {
    const origin = anyPeer(model, choice);
    const from = choice.of([waiting(model)?.target ?? 1, anyPeer(model, choice)]);
    if (from === origin || from === model.setup.id) return;
    const ack = { type: 'ack', seq: collidingSeq(model, choice), origin } as const;
    model.story.happens(() => `node ${from} sent ${messageText(ack)}`);
    ensureSent(model, model.one.tell(from, { ...ack }), origin, ack);
  },

  verdict(model: Model, choice: Choice): void {
    const peer = choice.of(model.setup.members);
    model.story.happens(() => `it heard that node ${peer} is dead`);
    dies(model, peer);
    hearsOfDeath(model.one, peer);
    ensureBeliefs(model, 'apply the membership updates you receive about other nodes');
  },

  /** Step 06 calls `welcome` for a new member, and for one that refutes its death. */
  welcome(model: Model, choice: Choice): void {
    const { one, dead, living } = model;
    const node = one.node as Partial<DetectorNode>;
    // Older starters have no `welcome`, and do not end their last probe when all peers are dead.
    if (node.welcome === undefined || living.peers.length === 0) return;
    const peer = choice.of([...dead, 9]);
    model.story.happens(() => `welcome(${peer}) added node ${peer}, as step 06 will do`);
    node.welcome(peer);
    dead.delete(peer);
    living.add(peer);
  },
} as const;

check('handles a random mix of pings, acks, timers and deaths', () => {
  const { round, timePasses, ack, lateAck, lateTimer, ping, pingReq, ackForOther, verdict, welcome } = HAPPENINGS;
  const happenings = [
    round,
    round,
    round,
    ack,
    ack,
    timePasses,
    lateAck,
    lateTimer,
    ping,
    pingReq,
    ackForOther,
    verdict,
    welcome,
  ];
  checkSequences({ count: 26, length: 25, begin, events: happenings });
});

check('one broken link causes no false positives', () => {
  const faults: Fault[] = [{ type: 'link', from: [2], to: [4], loss: 1, at: 1 }];
  const { trace, replay } = run<AnyMessage>(5, createNode, { nodes: 6, rounds: 12, writes: [], faults });
  for (const event of trace) {
    if (event.type !== 'believes') continue;
    ensure(false, {
      given: 'only the link between nodes 2 and 4 is down',
      did: `node ${event.node} declared node ${event.peer} dead in round ${event.round}`,
      expected: 'no node declared dead',
      because: 'the proxies can reach both nodes, so the ack must come back through a proxy too',
      replay: () => replay({ round: event.round, node: event.node }),
    });
  }
});

check('leaves its inputs unchanged in all of the tests above', () => {
  start().round();
  reportInputChanges();
});

// ---- An instructor's tests without an example go below. These names are kept for them.
export { further, test };
