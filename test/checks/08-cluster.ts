import type { Belief, Effect, GossipEvent, NodeId, StoringNode, Update } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../src/sim/knobs.ts';
import type { RepairMessage } from '../../steps/07-anti-entropy/anti-entropy.ts';
import { createNode, decode, encode, run, type Member } from '../../steps/08-cluster/cluster.ts';
import { playedNode, type Part, type PlayedNode } from '../support/played-node.ts';
import { LARGE_ID, WHY_LARGE_ID } from '../support/large-values.ts';
import { seeded } from '../support/seed.ts';
import { KEEP_SELF, numbered } from '../support/show.ts';
import { SmallNetwork, type Place } from '../support/small-world.ts';
import { checkGaps } from '../support/gap-checks.ts';
import { MEMBER_CHECKS } from '../support/step-gap-checks.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure, inSituation } from '../support/step-test.ts';
import { ALMOST, anyMessage, MESSAGES, spoiled } from '../support/wire-messages.ts';
import { messageText, updatesText, updateText } from '../../src/host/node/notation.ts';
import { Explained } from '../support/ensure.ts';

checkGaps(() => alone().member, MEMBER_CHECKS);

const ROUND = 1_000;

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);
const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

/** The value in these bytes, if they are JSON in UTF-8. */
function valueIn(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch {
    return undefined;
  }
}

// ---- bytes
exercises('decode');

const MUST_NOT_THROW = 'anyone can send anything to a socket, and one datagram must not crash the process';

/** Calls `decode`, and says so if it throws. What it throws because nothing is written is for the learner to read. */
function decoded(bytes: Uint8Array, what: string): RepairMessage | undefined {
  let answer: RepairMessage | undefined;
  try {
    answer = decode(bytes);
  } catch (error) {
    if (error instanceof Error && error.message.startsWith('TODO')) throw error;
    throw new Explained({ given: what, did: `threw ${brief(error, 100)}`, expected: 'no error: undefined for anything but a valid message', because: MUST_NOT_THROW }, { cause: error });
  }
  return answer;
}

/** These bytes are no message. */
function refused(bytes: Uint8Array, what: string, because: string): void {
  const answer = decoded(bytes, what);
  ensure(answer === undefined, () => ({ given: what, did: `decode returned ${brief(answer)}`, expected: 'undefined', because }));
}

const sameValue = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b) || canonical(a) === canonical(b);

/** JSON with the fields of each object in one order. */
function canonical(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) => (typeof part === 'object' && part !== null && !Array.isArray(part) ? Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)) : part)) ?? 'undefined';
}

/** Why a message is not read: is none of them, or only this one? */
function whyUnread(): string {
  const [short] = MESSAGES.filter(({ type }) => type === 'feedback');
  return decode(encode(short!)) === undefined
    ? 'even a simple message fails. Log the text, any caught error, and the shape: it needs `type`, which SHAPES leaves out'
    : 'other messages decode. What is different about this one: its type, its length, a character, an empty array?';
}

function survives(message: RepairMessage): void {
  const bytes = encode(message);
  const answer = decoded(bytes, textOf(bytes));
  ensure(sameValue(answer, message), () => ({
    given: `m = ${brief(message, 120)}`,
    did: `decode(encode(m)) returned ${brief(answer, 120)}`,
    expected: 'm itself: the same fields, the same values',
    because: answer === undefined ? whyUnread() : 'the receiver must get exactly what was sent',
  }));
}

check('decodes every kind of message', () => {
  for (const message of MESSAGES) survives(message);
  // The digest of a large cluster. Its bytes fill more than one datagram; the sockets of this workshop see to that.
  survives({ type: 'digest', versions: numbered(200).map((n) => ({ key: `member/${n}`, version: n + 1, writer: n })) });
  // The sign for a broken byte is a character too, and somebody may write it.
  survives({ type: 'delta', updates: [], wanted: ['\uFFFD'] });
});

check('decodes only the given bytes, not the buffer around them', () => {
  const message = MESSAGES[0]!;
  const bytes = encode(message);
  const around = new Uint8Array(bytes.length + 40).fill(0x7b);
  around.set(bytes, 20);
  const answer = decoded(around.subarray(20, 20 + bytes.length), textOf(bytes));
  ensure(sameValue(answer, message), () => ({
    given: `the bytes of ${messageText(message)} in the middle of a larger buffer`,
    did: `decode returned ${brief(answer, 100)}`,
    expected: 'the message',
    because: 'a socket hands out parts of one large buffer. Decode `bytes` itself, not `bytes.buffer`',
  }));
});

check('rejects messages that are almost valid', () => {
  for (const [text, why] of ALMOST) refused(bytesOf(text), `${text === '' ? 'an empty datagram' : text} (${why})`, 'your node trusts whatever decode returns, so a message needs a known type and exactly the fields in SHAPES');
});

check('rejects truncated messages and invalid UTF-8', () => {
  for (const message of MESSAGES) {
    const whole = encode(message);
    refused(whole.slice(0, whole.length / 2), `the first half of the bytes of ${messageText(message)}`, 'a datagram may arrive truncated');
  }
  const bytes = bytesOf('{"type":"push","updates":[{"key":"rumor","value":"?","version":1,"writer":4}]}');
  bytes[textOf(bytes).indexOf('?')] = 0xff;
  const because = 'a bad byte turns into “�”, and that wrong value would spread: decode with { fatal: true }';
  refused(bytes, 'a value with the byte 0xff, which is not UTF-8', because);
});

check('decode(encode(m)) is m, and decode never throws, for any m and any bytes', () => {
  const random = seeded(8);
  for (let i = 0; i < 100; i++) {
    const message = anyMessage(random);
    survives(message);
    const text = JSON.stringify(spoiled(message, random));
    refused(bytesOf(text), text, 'one wrong field makes a message invalid: check it with SHAPES and `exactly`');
    const bytes = Uint8Array.from(numbered(random.int(20)), () => random.int(256));
    refused(bytes, `the bytes ${bytes.join(' ')}`, 'anything can arrive. Drop it unless it is a valid message');
  }
});

const ZERO = '0 is a valid node ID, but an `if` treats 0 as false';

// ---- one member, with a node that does as the test wants

interface Alone extends PlayedNode {
  readonly network: SmallNetwork;
  readonly place: Place;
  readonly member: Member;
}

/** In a network that has been used before, chance is another. */
function alone(part: Partial<Part> = {}, network = new SmallNetwork()): Alone {
  const place = network.open(part.id ?? 3);
  const played = playedNode({ id: 3, ...part });
  return { ...played, network, place, member: run(played.node, place.world) };
}

const heard = (events: readonly GossipEvent<RepairMessage>[]): string => (events.length === 0 ? 'nothing' : events.map((event) => brief(event, 70)).slice(0, 4).join(', '));

/** When the rounds of a node began. */
function roundsOf(milliseconds: number): number[] {
  const times: number[] = [];
  const network = new SmallNetwork();
  const answer = ({ type }: GossipEvent<RepairMessage>): Effect<RepairMessage>[] => {
    if (type === 'round') times.push(network.now());
    return [];
  };
  inSituation(
    {
      given: 'a member that waits for its first round',
      expected: 'one call to world.after, then nothing until the timer fires',
      because: 'waitForRound only sets a timer. The round, and the next wait, belong inside the `world.after` callback',
    },
    () => alone({ answer }, network),
  );
  network.pass(milliseconds);
  return times;
}

exercises('waitForRound', 'happen');

check('runs one round after another', () => {
  const times = roundsOf(100 * ROUND);
  ensure(times.length >= 90 && times.length <= 112, {
    did: `ran ${times.length} ${times.length === 1 ? 'round' : 'rounds'} in 100 seconds${times.length > 0 ? `, the first after ${Math.round(times[0]!)} ms` : ''}`,
    expected: 'about a hundred: each schedules the next one',
    because: times.length === 0 ? 'no round event reached the node. Does a `world.after` callback pass one on?' : times.length === 1 ? '`world.after` calls back once. For another round, call it again' : 'each wait lasts about `ROUND`, and leads to exactly one round and one next wait',
  });
});

check('waits a random 900 to 1,100 ms between rounds', () => {
  const times = roundsOf(200 * ROUND);
  const waits = times.map((time, i) => time - (times[i - 1] ?? 0));
  const odd = waits.find((wait) => wait < 899 || wait > 1_101);
  ensure(odd === undefined, {
    did: `waited ${Math.round(odd ?? 0)} ms before a round`,
    expected: 'between 900 and 1,100 ms',
    because: odd === waits[0] && waits.slice(1).every((wait) => wait >= 899 && wait <= 1_101) ? 'only the first wait is off. Nodes that start together need jitter before their first round too' : 'the timeouts in steps 05 and 06 assume rounds of about a second',
  });
  // If each wait is drawn evenly, 180 of them miss one of the outer eighths with a probability below 2 · (7/8)^180 < 1e-10.
  const [least, most] = [Math.min(...waits), Math.max(...waits)];
  ensure(least < 925 && most > 1_075, {
    did: `waited ${waits.slice(0, 4).map((wait) => Math.round(wait)).join(', ')} … ms for its rounds: from ${Math.round(least)} to ${Math.round(most)}`,
    expected: 'waits spread evenly from 900 to 1,100 ms, using world.random',
    because: most - least < 2 ? 'every wait is the same. Draw a new one for each round, so that nodes which start together drift apart' : 'the waits cover only part of that range, so nodes that start together drift apart more slowly',
  });
});

const SENT: readonly { readonly to: NodeId; readonly message: RepairMessage }[] = [
  { to: 5, message: MESSAGES[0]! },
  { to: 8, message: MESSAGES[5]! },
  { to: 0, message: MESSAGES[6]! },
  { to: 4, message: MESSAGES[3]! },
];

/** Whatever has happened to a node, what it answers is carried out. */
const HAPPENINGS = ['round', 'message', 'timer'] as const;
type Happening = (typeof HAPPENINGS)[number];

interface Answering extends Alone {
  /** When timers went off, in milliseconds after that answer. */
  readonly due: readonly number[];
}

/** A member whose node answers the first round, message or timer with these effects, and nothing else with anything. */
function answering(on: Happening, effects: readonly Effect<RepairMessage>[]): Answering {
  let begun: number | undefined;
  const due: number[] = [];
  const one: Alone = alone({
    beliefs: new Map([[5, 'dead'], [8, 'suspect']]),
    answer: ({ type }) => {
      if (type === 'timer' && begun !== undefined) due.push(Math.round(one.network.now() - begun));
      if (on === 'timer' && type === 'round' && begun === undefined) return [{ type: 'timer', id: 'first', after: 100 }];
      if (type !== on || begun !== undefined) return [];
      begun = one.network.now();
      return [...effects];
    },
  });
  if (on === 'message') one.place.hear(5, encode(MESSAGES[3]!));
  else one.network.pass(1.3 * ROUND);
  return { ...one, due };
}

/** Why all that a node answers counts, also to this. */
const WHY_CARRIED_OUT = {
  round: 'the node only returns effects: you have to carry them out',
  message: 'the node only returns effects: you have to carry them out',
  timer: 'a timer is an event like any other: `this.happen` carries out the effects the node returns',
} as const;

/** Fails unless what the node answered to this was sent. */
function ensureCarriedOut(on: Happening): void {
  const effects = SENT.map((one) => ({ type: 'send', ...one }) as const);
  const { place } = answering(on, effects);
  const sent = place.sent.map(({ to, bytes }) => ({ to, message: valueIn(bytes) }));
  const without = (id: NodeId): boolean => sent.length > 0 && sameValue(sent, SENT.filter(({ to }) => to !== id));
  const left = without(0) ? ZERO : without(5) || without(8) ? 'the node picks the receivers. Your step 07 syncs with dead peers, and your step 06 pings suspects' : undefined;
  const failsOnlyForRounds = on === 'round' && sent.length === 0 && answering('message', effects).place.sent.length > 0;
  ensure(sameValue(sent, SENT), {
    gap: failsOnlyForRounds ? 'waitForRound' : undefined,
    given: `the node answered a ${on} with messages to 5 (dead), 8 (suspect), 0 and 4`,
    did: `sent ${sent.map(({ to, message }) => `a ${(message as RepairMessage | undefined)?.type} to ${brief(to)}`).join(', ') || 'nothing'}`,
    expected: 'all four, immediately and in that order: world.send(to, encode(message))',
    because: failsOnlyForRounds ? 'this works for other events. Does `waitForRound` pass its round event to `this.happen`?' : (left ?? (sent.length === 0 ? WHY_CARRIED_OUT[on] : 'each send effect becomes one datagram to its `to`, with its encoded message, in order')),
  });
}

exercises('happen');

check("encodes and sends the node's messages", () => {
  for (const on of ['round', 'message'] as const) ensureCarriedOut(on);
  const { place } = answering('round', [{ type: 'send', to: LARGE_ID, message: MESSAGES[3]! }]);
  ensure(place.sent[0]?.to === LARGE_ID, {
    given: `the node returned a message for node ${LARGE_ID}`,
    did: lines(place.sent),
    expected: `one datagram to ${LARGE_ID}`,
    because: WHY_LARGE_ID,
  });
});

check('passes each message and sender to the node', () => {
  const { place, events } = alone();
  for (const message of MESSAGES) place.hear(5, encode(message));
  const expected = MESSAGES.map((message) => ({ type: 'message', from: 5, message }));
  ensure(sameValue(events, expected), {
    did: `${events.length} of ${expected.length} messages reached the node; it received ${heard(events)}`,
    expected: 'each message once, in the order in which they arrived',
    because: 'messages go in through this.node.handle',
  });
});

check('passes each timer to the node when it is due, with the right ID', () => {
  const due: [string, number][] = [];
  let begun = 0;
  const { network } = alone({
    answer: (event) => {
      if (event.type === 'timer') due.push([event.id, Math.round(network.now() - begun)]);
      if (event.type !== 'round' || begun > 0) return [];
      begun = network.now();
      return [{ type: 'timer', id: 'late', after: 4_500 }, { type: 'timer', id: 'soon', after: 300 }, { type: 'timer', id: 'same', after: 300 }];
    },
  });
  network.pass(8 * ROUND);
  const expected: [string, number][] = [['soon', 300], ['same', 300], ['late', 4_500]];
  ensure(sameValue(due, expected), {
    given: 'the node asked for the timers late (4,500 ms), soon (300 ms) and same (300 ms)',
    did: due.length === 0 ? 'fired none' : `fired ${due.slice(0, 5).map(([id, after]) => `${id} after ${after} ms`).join(', ')}`,
    expected: 'soon and same after 300 ms, late after 4,500, each once: { type: \'timer\', id }',
    because: 'each timer effect comes back to the node once, after `effect.after`, as a timer event with the same ID',
  });
});

check("sends the node's messages when a timer fires", () => ensureCarriedOut('timer'));

check('sets every timer the node asks for, after any kind of event', () => {
  for (const on of HAPPENINGS) {
    const { network, due } = answering(on, [{ type: 'timer', id: 'now', after: 0 }, { type: 'timer', id: 'twice', after: 300 }, { type: 'timer', id: 'twice', after: 700 }]);
    network.pass(ROUND);
    ensure(sameValue(due, [0, 300, 700]), {
      given: `the node answered a ${on} with timers: "now" in 0 ms, "twice" in 300 ms and in 700 ms`,
      did: due.length === 0 ? 'fired none' : `fired timers after ${due.join(' and ')} ms`,
      expected: 'all three, each after its own delay',
      because: due.length === 0 ? WHY_CARRIED_OUT[on] : 'every timer needs its own world.after, even with 0 ms or an ID that is already in use',
    });
  }
});

// ---- joining
exercises('join');

const OWN = { key: 'member/3', value: 'alive', version: 1, writer: 3 };
const RED = { key: 'color', value: 'red', version: 2, writer: 3 };
const lines = (sent: Place['sent']): string => (sent.length === 0 ? 'sent nothing' : sent.slice(0, 2).map(({ at, to, bytes }) => `sent ${messageText(valueIn(bytes))} to ${brief(to)} after ${Math.round(at)} ms`).join('; ') + (sent.length > 2 ? `, and ${sent.length - 2} more` : ''));

check('announces itself when it joins', () => {
  for (const [id, seeds, pinged] of [[3, ['a']], [3, []], [0, ['a']], [3, ['a'], true]] as const) {
    const { member, place, written } = alone({ id });
    if (pinged) place.hear(5, encode(MESSAGES[3]!));
    member.join(seeds);
    const own = { ...OWN, key: `member/${id}`, writer: id };
    ensure(sameValue(written, [own]), {
      given: `node ${id} joined with ${seeds.length === 0 ? 'no seed nodes' : 'a seed node'}${pinged ? ', just after a ping from node 5' : ''}`,
      did: `wrote ${updatesText(written)} to its node`,
      expected: `${updateText(own)}: statement(its own ID, 0, 'alive')`,
      because: id === 0 ? ZERO : 'one update, alive in incarnation 0, tells the other members that there is a new node to contact',
    });
  }
});

check('sends its digest to a seed node immediately', () => {
  const { member, place } = alone({ known: [RED] });
  member.join(['a', 'b']);
  const versions = [RED, OWN].map(({ key, version, writer }) => ({ key, version, writer }));
  const [first] = place.sent;
  const message = first && (valueIn(first.bytes) as RepairMessage | undefined);
  const right = place.sent.length === 1 && first!.to === 'a' && message?.type === 'digest' && sameValue(new Set(message.versions.map(canonical)).size, 2) && versions.every((one) => message.versions.some((other) => sameValue(one, other)));
  ensure(right, {
    given: `node 3 holds ${updateText(RED)}, and joins with seed nodes 'a' and 'b'`,
    did: lines(place.sent),
    expected: `only ${messageText({ type: 'digest', versions })} to 'a'`,
    because: whyOtherFirstAttempt(place.sent),
  });
});

function whyOtherFirstAttempt(sent: Place['sent']): string {
  const message = sent[0] && (valueIn(sent[0].bytes) as RepairMessage | undefined);
  if (message === undefined) return 'until a seed node hears from it, the node is a cluster of one. The first attempt need not wait';
  if (message.type !== 'digest') return 'only a digest makes the seed node reply with all that you are missing, including the member list';
  if (sent.length > 1) return 'one reply is enough, and each may carry the whole state. Ask one seed node per round';
  if (sent[0]!.to !== 'a') return 'the seed nodes are listed in order of preference, so start with the first';
  if (message.versions.some((entry) => 'value' in entry)) return 'a digest has no values, and the seed node drops a message with extra fields';
  if (!message.versions.some(({ key }) => key === OWN.key)) return 'the seed node learns of you by asking for your membership update, so write that before you build the digest';
  return 'the seed node can only ask for keys that are in your digest';
}

check('tries one seed node per round until it gets a reply', () => {
  for (const seeds of [['a', 'b', 'c'], ['a']]) {
    const { network, member, place } = alone();
    member.join(seeds);
    network.pass(20 * ROUND + 500);
    const asked = place.sent.map(({ at, to }) => `${to} after ${Math.round(at)} ms`);
    ensure(asked.length >= 15 && asked.length <= 42, {
      given: `seed nodes ${seeds.join(', ')}, and no reply for 20 seconds`,
      did: `tried ${asked.length} ${asked.length === 1 ? 'time' : 'times'}: ${asked.slice(0, 4).join(', ')}${asked.length > 4 ? ' …' : ''}`,
      expected: 'one attempt per round, until a peer answers',
      because: asked.length > 42 ? 'a reply takes time to arrive, so wait a round between attempts' : 'a seed node may be down, or a datagram lost: try once per round until you get a reply',
    });
    const apart = place.sent.map(({ at }, i) => at - (place.sent[i - 1]?.at ?? at)).slice(1);
    ensure(apart.every((wait) => wait >= 500 && wait <= 2_000), {
      given: `seed nodes ${seeds.join(', ')}, and no reply`,
      did: `tried ${asked.slice(0, 7).join(', ')} …`,
      expected: 'about 1,000 ms between digests',
      because: 'attempts are one round apart',
    });
  }
  const { network, member, place } = alone();
  const seeds = ['a', 'b', 'c'];
  member.join(seeds);
  network.pass(150 * ROUND);
  ensure((place.sent.at(-1)?.at ?? 0) > 145 * ROUND, {
    did: `gave up after ${place.sent.length} attempts without a reply`,
    expected: 'an attempt in every round, until a peer answers or you leave',
    because: 'a seed node may start minutes later. A node that gives up stays alone forever',
  });
  // Any order will do. Random picks miss one of three seeds in 60 attempts with probability 3·(2/3)^60 < 1e-10.
  const recent = place.sent.slice(-60).map(({ to }) => to);
  const neglected = seeds.filter((seed) => !recent.includes(seed));
  ensure(neglected.length === 0, {
    given: 'seed nodes a, b, c, and no reply for 150 seconds',
    did: `tried ${place.sent.slice(0, 5).map(({ to }) => to).join(', ')} …, and ${neglected.join(' and ')} not once in the last 60 attempts`,
    expected: 'every seed node, again and again',
    because: 'you cannot tell which seed node is down for good, and which has yet to start',
  });
});

check('stops retrying after a reply', () => {
  const { network, member, place } = alone();
  member.join(['a']);
  network.pass(ROUND / 2);
  place.hear(5, encode({ type: 'delta', updates: [], wanted: [] }));
  network.pass(5 * ROUND);
  ensure(place.sent.length === 1, {
    given: 'node 5 replied within half a second',
    did: `kept retrying: ${place.sent.length} digests in 5.5 seconds`,
    expected: 'one digest',
    because: 'one reply is enough, and your step 07 takes over. It may arrive while the next attempt is waiting',
  });
});

check('builds a new digest for each attempt', () => {
  const { network, member, node, place } = alone();
  member.join(['a']);
  node.write(RED);
  network.pass(1.5 * ROUND);
  const second = place.sent[1] && (valueIn(place.sent[1].bytes) as RepairMessage | undefined);
  ensure(second?.type === 'digest' && second.versions.some(({ key }) => key === RED.key), {
    given: `a client wrote ${updateText(RED)} after the first digest`,
    did: `retried with ${second === undefined ? 'nothing' : messageText(second)}`,
    expected: 'a digest that includes that key',
    because: "the seed node can only ask for keys that are in your digest, so read the node's state on each attempt",
  });
});

check('sends nothing when there are no seed nodes', () => {
  const { network, member, place } = alone();
  member.join([]);
  network.pass(5 * ROUND);
  ensure(place.sent.length === 0, {
    given: 'a node joined without seed nodes',
    did: lines(place.sent),
    expected: 'nothing sent',
    because: 'the first node in a cluster has no one to contact, so it waits for others to join',
  });
});

// ---- leaving
exercises('leave');

const about = (id: NodeId, value: string, version: number): Update => ({ key: `member/${id}`, value, version, writer: id });
const others = (count: number): Update[] => numbered(count).map((id) => about(10 + id, 'alive', 1));
const PEOPLE = [about(3, 'alive', 1), ...others(7)];
const DEAD = new Map<NodeId, Belief>([[11, 'dead'], [12, 'dead'], [13, 'suspect']]);

/** Lets a node leave, and returns what it sent. */
function left(part: Partial<Part>, network?: SmallNetwork): { readonly sent: readonly { readonly to: unknown; readonly message: unknown }[] } & Alone {
  const one = alone(part, network);
  one.member.leave();
  return { ...one, sent: one.place.sent.map(({ to, bytes }) => ({ to, message: valueIn(bytes) })) };
}

const OWN_NODE_REFUTES = 'your own node would not spread that update: step 06 refutes it, and announces that the node is alive';

function whyOtherLeave(sent: { readonly message: unknown } | undefined): string {
  if (sent === undefined) return 'without a graceful leave, peers take many rounds to detect that the node is gone';
  const { type, updates } = Object(sent.message) as { type?: string; updates?: Update[] };
  if (type !== 'push') return 'a leave message is a rumor, so send it as an encoded push';
  if (updates?.length !== 1) return 'a leave message has only that one update, so that it fits a datagram in a cluster of any size';
  if (updates[0]?.key !== OWN.key || updates[0].value !== 'dead') return 'a leave message must say that this node itself is dead';
  return 'peers would ignore an older incarnation, and a newer one would count against the node when it rejoins';
}

check('declares itself dead on leaving, in its current incarnation', () => {
  for (const [known, version] of [[1, 3], [4, 6], [2, 3], [undefined, 3]] as const) {
    const own = known === undefined ? [] : [about(3, ['alive', 'suspect', 'dead'][(known - 1) % 3]!, known)];
    const { sent, written, events } = inSituation(
      {
        given: `node 3 holds ${updatesText(own)} about itself, and leaves`,
        expected: 'a leave message',
        because: known === undefined ? 'a node may leave before it has joined, and `this.node.read` then returns undefined. That is incarnation 0' : 'leaving must not fail, or peers have to detect that the node is gone',
      },
      () => left({ known: [...own, ...others(7)] }),
    );
    const gone = { type: 'push', updates: [about(3, 'dead', version)] };
    ensure(sent.length > 0 && sent.every(({ message }) => sameValue(message, gone)), {
      given: `node 3 holds ${own.length === 0 ? 'nothing about itself yet' : `{${updatesText(own)}}`}, and leaves`,
      did: sent.length === 0 ? `${written.length > 0 ? `wrote {${updatesText(written)}} to its own node, and ` : ''}sent nothing` : `sent ${messageText((sent.find(({ message }) => !sameValue(message, gone)) ?? sent[0]!).message)}`,
      expected: messageText(gone),
      because: sent.length === 0 && written.length > 0 ? OWN_NODE_REFUTES : whyOtherLeave(sent.find(({ message }) => !sameValue(message, gone))),
    });
    // Writing it is harmless only if the node gets no chance to send its refutation.
    ensure(written.length === 0 || events.length === 0, {
      did: `wrote {${updateText(written[0])}} to its own node when it left, and passed it ${heard(events)}`,
      expected: 'only the pushes that you send yourself',
      because: OWN_NODE_REFUTES,
    });
  }
});

check('notifies three live peers when it leaves', () => {
  const network = new SmallNetwork();
  const ever = new Set<NodeId>();
  for (let i = 0; i < 30; i++) {
    const told = left({ known: PEOPLE, beliefs: DEAD }, network).sent.map(({ to }) => to as NodeId);
    for (const to of told) ever.add(to);
    ensure(told.length === 3 && new Set(told).size === 3, {
      given: 'a node leaves a cluster of eight',
      did: `notified ${told.join(', ') || 'no peers'}`,
      expected: 'three distinct peers: selectPeers(…, this.living(), TOLD, …)',
      because: new Set(told).size < told.length ? 'a second push to the same peer tells no one new' : told.length > 3 ? '`TOLD` peers are enough to start a rumor, whatever the size of the cluster' : 'a datagram may be lost, so `TOLD` peers are told',
    });
    ensure(told.every((to) => to >= 10 && DEAD.get(to) !== 'dead'), {
      given: 'node 3 considers 11 and 12 dead, and leaves',
      did: `notified ${told.join(', ')}`,
      expected: 'three alive or suspect peers, and not itself: this.living() lists them',
      because: 'neither a dead node nor one that has left can spread the update',
    });
  }
  // One of five is never among three with probability 5 · (2/5)^30 < 1e-11.
  ensure(ever.size === 5, {
    given: 'node 3 considers 11 and 12 dead and 13 suspect, and leaves',
    did: `notified only ${[...ever].sort().join(', ')} in thirty runs`,
    expected: 'each of 10, 13, 14, 15 and 16 at least once',
    because: ever.size === 4 && !ever.has(16) ? `the last peer is never picked. ${KEEP_SELF}` : 'if every leaving node picks the same peers, they are a single point of failure',
  });
  const pair = left({ known: [about(3, 'alive', 1), ...others(2)] }).sent;
  ensure(pair.length !== 1, {
    did: 'notified only one of its two peers when it left',
    expected: 'both peers',
    because: `one peer is missing. Do you send to each one that you chose? ${KEEP_SELF}`,
  });
  const two = left({ known: [about(3, 'alive', 1), about(0, 'alive', 1), about(4, 'alive', 1)] }).sent.map(({ to }) => to);
  ensure(two.includes(0) || !two.includes(4), {
    given: 'node 3 leaves a cluster of 0, 3 and 4',
    did: `notified ${two.join(', ')}`,
    expected: 'both peers',
    because: ZERO,
  });
  const accused = left({ known: [about(3, 'alive', 1), ...others(3)], beliefs: new Map([[10, 'suspect'], [11, 'suspect'], [12, 'suspect']]) }).sent;
  ensure(accused.length === 3, {
    did: `notified ${accused.length} of its three peers, all of them suspect, when it left`,
    expected: 'all three: this.living() includes suspects',
    because: 'a suspect may well be alive: most refute within a round',
  });
  const few = left({ known: [about(3, 'alive', 1), ...others(2)] }).sent;
  ensure(few.length === 2, { did: `notified ${few.length} when it left a cluster of three`, expected: 'both peers', because: 'with fewer than three peers, notify them all' });
});

exercises('happen', 'leave', 'waitForRound', 'join');

check('stays silent after it has left, even if timers are still set', () => {
  const answer = ({ type }: GossipEvent<RepairMessage>): Effect<RepairMessage>[] => [
    { type: 'send', to: 5, message: MESSAGES[3]! },
    ...(type === 'round' ? [{ type: 'timer', id: 'ping 1', after: 300 }, { type: 'timer', id: 'suspect 5 2', after: 4_500 }] as const : []),
  ];
  const { network, place, member, events } = alone({ known: [about(3, 'alive', 1)], answer });
  member.join(['a']);
  network.pass(2.5 * ROUND);
  member.leave();
  const before = { sent: place.sent.length, events: events.length };
  network.pass(1.5 * ROUND);
  place.hear(5, encode(MESSAGES[3]!));
  const asked = place.asked();
  network.pass(10 * ROUND);
  const after = { sent: place.sent.length, events: events.length };
  const late = place.sent.slice(before.sent);
  ensure(late.length === 0, () => ({
    given: 'the node has left',
    did: lines(late),
    gap: late.every(({ to }) => to === 'a') ? 'join' : undefined,
    expected: 'nothing sent after leave(), not even a retry to a seed node',
    because: late.every(({ to }) => to === 'a') ? '`join` keeps retrying its seed node. Do you check `this.left` before each attempt?' : 'its peers would think that it is still a member. Events must stop once `this.left` is set',
  }));
  ensure(after.events === before.events, {
    did: `passed ${after.events - before.events} events to its node after it had left: ${heard(events.slice(before.events))}`,
    expected: 'none',
    because: 'a node that has left must receive no more events',
  });
  ensure(place.asked() === asked, () => {
    const gap = schedulesRoundsAfterLeaving() ? 'waitForRound' : 'join';
    return {
      did: `called world.after ${place.asked() - asked} more times in the ten seconds after it had left`,
      gap,
      expected: `no more calls: \`${gap}\` must stop setting timers once you have left`,
      because: 'a process exits only when no timers are pending',
    };
  });
});

/** Only selects a message. This member never joins, so all of its timers are for rounds. */
function schedulesRoundsAfterLeaving(): boolean {
  const { network, place } = left({ known: [about(3, 'alive', 1)] });
  network.pass(1.5 * ROUND);
  const asked = place.asked();
  network.pass(2 * ROUND);
  return place.asked() > asked;
}

// ---- clusters of your nodes
exercises('join', 'happen', 'waitForRound');

interface Living {
  readonly id: NodeId;
  readonly place: Place;
  readonly node: StoringNode<RepairMessage>;
  readonly member: Member;
}

/** A node of yours in a process, so to say. */
function start(network: SmallNetwork, id: NodeId, seeds: readonly string[], address?: string): Living {
  const place = network.open(id, address);
  const knobs = nodeKnobs({ ...KNOB_DEFAULTS, fanout: 2, k: 3 });
  const node = createNode({ id, members: [id], random: place.world.random, ...knobs });
  const member = run(node, place.world);
  member.join(seeds);
  return { id, place, node, member };
}

/** So many nodes, which join through node 0, one every so many milliseconds. */
function cluster(size: number, apart = 0, loss = 0): { readonly network: SmallNetwork; readonly all: Living[] } {
  const network = new SmallNetwork();
  network.loss = loss;
  const all = numbered(size).map((id) => {
    const living = start(network, id, id === 0 ? [] : ['host-0']);
    network.pass(apart);
    return living;
  });
  return { network, all };
}

const believes = ({ node }: Living, other: NodeId): string => (node.read(`member/${other}`) === undefined ? 'nothing' : (node.beliefs?.get(other) ?? 'alive'));

/** Who of `all` does not believe that each of `ids` is so. */
function doubts(all: readonly Living[], ids: readonly NodeId[], so: 'alive' | 'dead'): string[] {
  return all.flatMap((one) => ids.filter((id) => id !== one.id && believes(one, id) !== so).map((id) => `node ${one.id} ${believes(one, id) === 'nothing' ? `knows nothing about ${id}` : `thinks ${id} is ${believes(one, id)}`}`));
}

/** Lets rounds pass until `still` has nothing to say; fails with what it says when they are over. */
function until(network: SmallNetwork, rounds: number, still: () => string[], { expected, because, when }: { readonly when: string; readonly expected: string; readonly because: string }): void {
  for (let round = 0; round < rounds && still().length > 0; round++) network.pass(ROUND);
  const wrong = still();
  ensure(wrong.length === 0, () => ({ given: when, did: `${rounds} rounds later, ${wrong.slice(0, 2).join(', ')}${wrong.length > 2 ? `, and ${wrong.length - 2} more` : ''}`, expected, because }));
}

/**
 * A bound for those who wait for news. Every fifth round a node compares with one of at most four others. All three
 * messages arrive with probability 0.73 where one in ten is lost. That in 200 comparisons none with a given node
 * succeeds has a probability of (1 − 0.73/4)^200 < 1e-17. Nearly always ten rounds are enough.
 */
const LONG = 1_000;

/** Lets rounds pass until all know all. */
function untilAllKnow(network: SmallNetwork, all: readonly Living[], when: string, because = SPREADS): void {
  const ids = all.map(({ id }) => id);
  until(network, LONG, () => doubts(all, ids, 'alive'), { when, expected: ALL, because });
}

const ALL = 'every node sees all others as alive';
const SPREADS = 'your digest introduces you to the seed node, which tells the others. Its reply tells you about them';

check('a cluster forms when nodes join one by one, with no false suspicions', () => {
  const { network, all } = cluster(4, 700);
  untilAllKnow(network, all, 'four nodes had joined, one every 0.7 seconds');
  for (let round = 1; round <= 10; round++) {
    network.pass(ROUND);
    const wrong = doubts(all, numbered(4), 'alive');
    ensure(wrong.length === 0, () => ({
      did: `${wrong[0]}, ${round} rounds after the cluster formed, with no message loss`,
      expected: 'every node alive throughout',
      because: 'no messages were lost and no node failed. Is each ping acked immediately, and does each ack reach the node?',
    }));
  }
});

check('a cluster forms and spreads a write when all nodes join at once, with 10% message loss', () => {
  const { network, all } = cluster(4, 0, 0.1);
  all[2]!.node.write({ key: 'rumor', value: 'a', version: 1, writer: 2 });
  const unknowing = (): string[] =>
    all.filter(({ node }) => node.read('rumor')?.value !== 'a').map(({ id }) => `node ${id} does not know the rumor`);
  until(network, LONG, () => [...doubts(all, numbered(4), 'alive'), ...unknowing()], {
    when: 'four nodes had joined at the same moment, and node 2 had written a value',
    expected: `${ALL}, and knows the rumor`,
    because: 'some messages are lost, so nodes have to retry',
  });
});

check('joins even if one seed node does not exist, one is itself, and one starts late', () => {
  const network = new SmallNetwork();
  const all = [1, 2].map((id) => start(network, id, ['nowhere', `host-${id}`, 'host-0']));
  network.pass(5 * ROUND);
  all.push(start(network, 0, []));
  const because = 'all machines share one list of seed nodes and can start in any order, so keep trying';
  untilAllKnow(network, all, 'node 0, the only working seed node for nodes 1 and 2, started', because);
});

check('all nodes see a killed node as dead, and as alive again after a restart', () => {
  const { network, all } = cluster(4);
  untilAllKnow(network, all, 'four nodes had joined');
  all[3]!.place.kill();
  const rest = all.slice(0, 3);
  until(network, LONG, () => [...doubts(rest, [3], 'dead'), ...doubts(rest, [0, 1, 2], 'alive')], {
    when: 'node 3 was killed',
    expected: 'the other three consider it dead, and each other alive',
    because: 'a round event starts a probe, and a timer event signals the timeout. Does the node get both?',
  });
  const again = [...rest, start(network, 3, ['host-0'], 'elsewhere')];
  const because = 'the seed node replies that the node is dead, and your step 06 refutes that';
  untilAllKnow(network, again, 'node 3 restarted at a new address with no state', because);
});

exercises('leave', 'happen');

check('a node that leaves gracefully is never suspected', () => {
  const { network, all } = cluster(5);
  untilAllKnow(network, all, 'five nodes had joined');
  all[2]!.member.leave();
  const rest = all.filter(({ id }) => id !== 2);
  // Its words take 20 ms. Whoever passes them on is not heard before 40.
  network.pass(30);
  const told = rest.filter((one) => believes(one, 2) === 'dead').length;
  const own = all[2]!.node.read('member/2');
  ensure(told === 3 || own?.value !== 'alive' || own.version === 1, {
    did: `wrote its death to its own node, which now holds ${updateText(own)}`,
    expected: 'a push that says that node 2 is dead',
    because: 'your step 06 refutes any death that it stores about itself, so send the statement without writing it',
  });
  ensure(told === 3, {
    did: `${told} of the four peers considered node 2 dead once its leave message arrived`,
    expected: 'three: the peers it notified',
    because: 'they apply the update immediately and spread it, so no node has to wait for a timeout',
  });
  until(network, LONG, () => [...doubts(rest, [2], 'dead'), ...doubts(rest, [0, 1, 3, 4], 'alive')], {
    when: 'node 2 had left',
    expected: 'the other four consider it dead, and each other alive',
    because: 'a leave message spreads like any other rumor',
  });
});

// ---- An instructor's tests without an example go below. These names are kept for them.
export { further, test };
export const RUMOR = { ...RED, key: 'rumor', value: 'a' };
