import type { Belief, NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import type { Fault } from '../../src/sim/scenario.ts';
import type { Push } from '../../steps/02-push/push.ts';
import type { Ping } from '../../steps/05-failure-detection/failure-detection.ts';
import { createNode, statement, type State, type SuspicionMessage } from '../../steps/06-suspicion/suspicion.ts';
import { oneNode, only, told, type OneNode, type Sent } from '../support/one-node.ts';
import { LARGE_ID, WHY_LARGE_ID } from '../support/large-values.ts';
import { run } from '../support/run.ts';
import { numbered } from '../support/show.ts';
import { deferInputChanges, reportInputChanges } from '../support/guard-inputs.ts';
import { checkGaps } from '../support/gap-checks.ts';
import { SUSPICION_CHECKS } from '../support/step-gap-checks.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure } from '../support/step-test.ts';
import { EventLog, checkSequences, type Choice } from '../support/event-sequences.ts';
import { RoundRobinCheck } from '../support/round-robin.ts';
import { asRoutine } from '../support/test-input.ts';
import { messageText, updatesText, updateText } from '../../src/host/node/notation.ts';
import { traced } from '../support/traced.ts';

deferInputChanges();
checkGaps(() => start().node, SUSPICION_CHECKS);

type Node = OneNode<SuspicionMessage>;

// What `suspect` and `condemn` write goes through `hear`, and what they send through `alongWith`, so those come first.

/** Differs from the round length and from every timeout in the earlier steps. */
const TIMEOUT = 2300;
/** Long enough that no suspicion expires during a test. */
const LONG = 60_000;
/** Matches the events in which a suspicion starts or times out. */
const SUSPICION = /beliefs\[|^timer '(?!ping)/;
const STATES: readonly State[] = ['alive', 'suspect', 'dead'];

const start = (changes: Partial<NodeSetup> = {}): Node =>
  oneNode<SuspicionMessage>(createNode, { suspicionTimeout: TIMEOUT, ...changes });

/** Builds a membership update as the lesson specifies, without using the learner's code. */
function memberUpdate(member: NodeId, incarnation: number, state: State): Update {
  return {
    key: `member/${member}`,
    value: state,
    version: 3 * incarnation + STATES.indexOf(state) + 1,
    writer: member,
  };
}

const pushOf = (...updates: Update[]): Push => ({ type: 'push', updates: updates.map((update) => ({ ...update })) });

/** Delivers a push from node 8. */
const hears = (one: Node, ...updates: Update[]): Sent<SuspicionMessage>[] => one.tell(8, pushOf(...updates));

const beliefOf = ({ node }: Node, peer: NodeId): Belief | 'alive' => node.beliefs?.get(peer) ?? 'alive';

/** The braces set an update apart from the sentence around it. */
const stored = (update: Update | undefined): string => (update === undefined ? 'nothing' : `{${updateText(update)}}`);
const knownOf = ({ node }: Node, member: NodeId): string => stored(node.read(`member/${member}`));

/** The suspicion timers that have fired, with their IDs, so that a wrong member or version is visible. */
function firedTimers({ timers }: Node): string {
  const ids = [...new Set(timers.gone)].filter((id) => !id.startsWith('ping')).slice(-3);
  return ids.length === 0
    ? 'no suspicion timer fired'
    : `${ids.length === 1 ? 'timer' : 'timers'} ${ids.map((id) => brief(id)).join(', ')} fired`;
}

/** The membership updates in the sent messages. */
const carried = (sent: readonly Sent<SuspicionMessage>[]): Update[] =>
  sent.flatMap(({ message }) => message.updates ?? []);

const same = (a: Update | undefined, b: Update): boolean =>
  a !== undefined && a.key === b.key && a.value === b.value && a.version === b.version && a.writer === b.writer;

/** Sends enough feedback to cool an update. */
function cool(one: Node, { key, version, writer }: Update): void {
  for (let i = 0; i < 4; i++) one.tell(8, { type: 'feedback', key, version, writer, news: false });
}

/** Begins a round, and returns the ping that belongs to its probe. */
function probe(one: Node): {
  readonly to: NodeId;
  readonly message: Ping;
  readonly sent: readonly Sent<SuspicionMessage>[];
} {
  const sent = one.round();
  const [ping] = only('ping', sent).filter(({ message }) => message.seq !== -1);
  ensure(ping !== undefined, () => ({
    given: 'a round began',
    did: told(sent),
    expected: 'a ping, as in step 05',
    because: 'your node from step 05 keeps probing. This step only changes what happens when a probe fails',
  }));
  return { to: ping!.to, message: { ...ping!.message }, sent };
}

/** Plays a round in which the probe is answered. */
function answeredRound(one: Node): readonly Sent<SuspicionMessage>[] {
  const { to, message, sent } = probe(one);
  asRoutine(() => one.tell(to, { type: 'ack', seq: message.seq, origin: message.origin }));
  return sent;
}

/** Advances time, acking every probe. */
function pass(one: Node, milliseconds: number): void {
  for (let left = milliseconds; left > 0; left -= 1000) {
    if (left < 1000) one.wait(left);
    else answeredRound(one);
  }
}

/** A node whose first probe stayed unanswered, and all that it sent when the round was over. */
function afterFailedProbe(changes: Partial<NodeSetup> = {}): {
  readonly one: Node;
  readonly silent: NodeId;
  readonly sent: Sent<SuspicionMessage>[];
} {
  const one = start(changes);
  const silent = probe(one).to;
  return { one, silent, sent: one.round() };
}

// ---- statement
exercises('statement');

check('builds updates whose versions increase with incarnation and state', () => {
  for (const [member, incarnation] of [
    [17, 0],
    [17, 1],
    [0, 0],
    [3, 2 ** 40],
    [LARGE_ID, 0],
  ] as const) {
    for (const state of STATES) {
      const right = memberUpdate(member, incarnation, state);
      const made = traced({ statement }).statement(member, incarnation, state);
      ensure(same(made, right) && Object.keys(made).length === 4, () => ({
        did: `returned ${brief(made, 100)}`,
        expected: brief(right, 100),
        because: member === LARGE_ID ? WHY_LARGE_ID : whyOtherStatement(made, right),
      }));
    }
  }
});

function whyOtherStatement(made: Update | undefined, right: Update): string {
  if (made?.key !== right.key) return 'all updates about a member share one key, so that your merge compares them';
  if (made.value !== right.value) return 'the value is the state, by its name';
  if (made.writer !== right.writer) {
    return 'the writer is the member the update is about, so nodes that agree write identical updates';
  }
  return made.version === right.version
    ? 'an update has these four fields and no others. The version already holds the incarnation'
    : 'alive, suspect and dead are versions 1, 2, 3 in incarnation 0, and 4, 5, 6 in incarnation 1';
}

// ---- hear
exercises('hear');

/** Every pair of a stored and an incoming update: all states, with a lower, equal or higher incarnation. */
const updatePairs = (peer: NodeId) =>
  STATES.flatMap((held) =>
    STATES.flatMap((heard) =>
      [0, 1, 2].map((incarnation) => [memberUpdate(peer, 1, held), memberUpdate(peer, incarnation, heard)] as const),
    ),
  );

const OWN_BELIEFS =
  "`this.beliefs` must agree with the stored update. `bury` and `welcome` change only the detector's own map";

check('lets your merge decide which of two membership updates wins', () => {
  for (const [held, heard] of [...updatePairs(3), ...updatePairs(0)]) {
    const peer = held.writer;
    const one = start({ id: peer === 0 ? 3 : 0 });
    hears(one, held);
    hears(one, heard);
    const holds = heard.version > held.version ? heard : held;
    const belief = one.node.beliefs?.get(peer);
    ensure(belief === (holds.value === 'alive' ? undefined : holds.value), () => ({
      given: [`it heard ${updateText(held)}`, `it heard ${updateText(heard)}`],
      did: `held ${knownOf(one, peer)}, with ${belief === undefined ? 'no entry' : `'${belief}'`} in \`beliefs\``,
      expected: `${stored(holds)}, with ${holds.value === 'alive' ? 'no entry' : `'${holds.value}'`} in \`beliefs\``,
      because:
        one.node.read(holds.key)?.version !== holds.version
          ? 'your merge has already picked the winner. An update about a peer calls for no update of your own'
          : (belief as string) === 'alive'
            ? '`beliefs` lists only suspect and dead peers'
            : OWN_BELIEFS,
    }));
  }
});

check('gives a suspect `suspicionTimeout` to refute', () => {
  for (const suspicionTimeout of [TIMEOUT, 700]) {
    const node = start({ suspicionTimeout, members: numbered(30) });
    const effects = node.handle({ type: 'message', from: 8, message: pushOf(memberUpdate(42, 0, 'suspect')) });
    const timers = effects.filter((effect) => effect.type === 'timer');
    ensure(timers.length > 0 && timers.every(({ after }) => after === suspicionTimeout), {
      given: `it heard ${updateText(memberUpdate(42, 0, 'suspect'))}`,
      did:
        `set ` +
        `${timers.map(({ id, after }) => `the timer ${brief(id)} of ${String(after)} ms`).join(' and ') || 'no timer'}`,
      expected: `a timer of ${suspicionTimeout} ms: \`this.setup.suspicionTimeout\``,
      because:
        timers.length === 0
          ? 'the node that first suspected it may crash and lose its timer, so every node sets its own'
          : 'a suspect gets that long to hear about the suspicion and refute it',
    });
  }
});

check('contacts every peer that is not dead', () => {
  const [suspect, dead, denial] = [
    memberUpdate(3, 0, 'suspect'),
    memberUpdate(3, 0, 'dead'),
    memberUpdate(3, 1, 'alive'),
  ];
  const stories = [
    [suspect],
    [dead],
    [dead, denial],
    [dead, memberUpdate(3, 1, 'suspect')],
    [dead, denial, memberUpdate(3, 1, 'dead')],
    [memberUpdate(42, 0, 'alive')],
    [memberUpdate(42, 0, 'suspect')],
  ];
  for (const story of stories) {
    const one = start({ members: numbered(4), fanout: 4, suspicionTimeout: LONG });
    for (const update of story) hears(one, update);
    const { value, writer: member } = story.at(-1)!;
    // There are at most four peers, so seven rounds probe them all.
    const types = new Set(
      numbered(7).flatMap(() =>
        answeredRound(one)
          .filter(({ to }) => to === member)
          .map(({ message }) => message.type),
      ),
    );
    ensure(value === 'dead' ? types.size === 0 : types.has('ping') && types.has('push'), () => ({
      given: [
        ...(member === 42 ? ['it started without node 42 in its member list'] : []),
        ...story.map((update) => `it heard ${updateText(update)}`),
      ],
      did: `sent node ${member} ${[...types].join(' and ') || 'nothing'} in the next seven rounds`,
      about: /^push from/,
      expected: value === 'dead' ? 'nothing' : 'pings and pushes',
      because: WHY_CALL[value as State],
    }));
  }
});

const WHY_CALL: Readonly<Record<State, string>> = {
  alive: "a peer that is new or alive again is contacted like any other. The detector's `welcome` sees to that",
  suspect: "a suspect that gets no messages cannot refute. The detector's `welcome` keeps it on the live list",
  dead: "messages to a dead node are wasted. The detector's `bury` takes it off the live list",
};

check('refutes a suspicion with a higher incarnation', () => {
  const one = start({ id: 3 });
  const story = [
    [memberUpdate(3, 0, 'suspect'), 1, 'you are alive, and a higher incarnation overrides the suspicion everywhere'],
    [memberUpdate(3, 1, 'dead'), 2, 'being declared dead can be a false positive too'],
    [
      memberUpdate(3, 5, 'alive'),
      5,
      'there is nothing to refute, and every node would have to spread the new incarnation',
    ],
    [
      memberUpdate(3, 700, 'suspect'),
      701,
      'that incarnation may be from before a restart. A refutation must exceed it, or it loses',
    ],
  ] as const;
  for (const [heard, incarnation, because] of story) {
    hears(one, heard);
    const right = memberUpdate(3, incarnation, 'alive');
    ensure(same(one.node.read('member/3'), right), {
      did: `then held ${knownOf(one, 3)}`,
      expected: stored(right),
      because: heard.value === 'alive' ? because : (whyOtherRefutation(one.node.read('member/3'), heard) ?? because),
      rule: 'refute both suspect and dead, by spreading alive with an incarnation one higher than the one you heard',
    });
  }
  const timers = one.timers.set.length;
  ensure(one.node.beliefs?.has(3) !== true && timers === 0, {
    given: 'node 3 heard that it is suspect',
    did: timers === 0 ? 'added itself to `beliefs`' : 'set a timer for itself',
    about: /beliefs\[3\]|^set timer/,
    expected: 'no entry for itself in `beliefs`, and no timer',
    because: 'a node knows that it is alive. Beliefs and timers are for peers',
  });
  const pushed = carried(only('push', one.round()));
  ensure(
    pushed.some((update) => same(update, memberUpdate(3, 701, 'alive'))),
    {
      given: [`node 3 heard ${updateText(memberUpdate(3, 700, 'suspect'))}`, 'a round began'],
      did: `pushed ${updatesText(pushed)}`,
      expected: `${stored(memberUpdate(3, 701, 'alive'))}: \`write\` makes it a hot rumor`,
      because: 'your peers have to hear your refutation',
    },
  );
});

/** Undefined if the case's own reason fits. */
function whyOtherRefutation(held: Update | undefined, heard: Update): string | undefined {
  if (held?.value === 'alive') return 'the next incarnation is enough to override it. Raise yours by exactly one';
  if (held?.version !== heard.version) return 'a refutation says that you are alive';
  return heard.version === 2
    ? 'a refutation is a newer update, and within one incarnation, alive loses to suspect'
    : undefined;
}

check('does not keep setting timers for a dead node', () => {
  const one = start();
  hears(one, memberUpdate(3, 0, 'dead'));
  pass(one, 5 * TIMEOUT);
  const gone = one.timers.gone.filter((id) => id.startsWith('suspect 3 '));
  // A single timer that does nothing is harmless. One that sets another would repeat forever.
  ensure(gone.length <= 1, {
    given: `it heard ${updateText(memberUpdate(3, 0, 'dead'))}, and ${5 * TIMEOUT} ms passed`,
    did: `set ${gone.length} timers for node 3, one after the other`,
    about: /^timer 'suspect/,
    expected: 'none: only a suspect is given time to refute',
    because: 'each of these timers sets another when it fires, so they never stop',
  });
});

// ---- alongWith
exercises('alongWith');

check('piggybacks the latest update about the target on every ping', () => {
  for (const state of ['suspect', 'dead'] as const) {
    const one = start({ id: 3, suspicionTimeout: LONG });
    const bare = one.tell(8, { type: 'ping-req', seq: 6, target: 0 });
    ensure(carried(bare).length === 0, {
      given: 'it held no update about node 0, and node 8 asked it to ping that node',
      did: told(bare),
      expected: 'a ping without updates',
      because: 'there is nothing to piggyback. A made-up “alive” would be news, and every node would spread it',
    });
    const right = memberUpdate(0, 2, state);
    hears(one, right);
    for (const also of ['', ', and had sent that before', ', a rumor that had cooled']) {
      if (also.endsWith('cooled')) cool(one, right);
      const sent = one.tell(8, { type: 'ping-req', seq: 7, target: 0 });
      ensure(carried(sent).length === 1 && same(carried(sent)[0], right), {
        given: [`it held ${stored(right)}${also}`, 'node 8 asked it to ping node 0'],
        did: told(sent),
        expected: 'that update on the ping',
        because:
          carried(sent).length > 0
            ? 'a ping carries the stored update about its target, which only the target can refute'
            : also !== ''
              ? 'a node can only refute what it has heard, and the rumor and earlier pings may be lost'
              : 'the target can only refute what it has heard, so a ping must tell it that it is suspect or dead',
      });
    }
  }
});

check('piggybacks the latest update about itself on every ack', () => {
  const one = start({ id: 3 });
  const right = memberUpdate(3, 3, 'alive');
  for (const also of ['', ' again', ', after its refutation had cooled']) {
    if (also.endsWith('cooled')) cool(one, right);
    const sent = one.tell(4, { type: 'ping', seq: 9, origin: 4, updates: [memberUpdate(3, 2, 'suspect')] });
    const acks = only('ack', sent);
    ensure(acks.length === 1 && carried(acks).length === 1 && same(carried(acks)[0], right), {
      given: `node 4 pinged node 3 with ${stored(memberUpdate(3, 2, 'suspect'))}${also}`,
      did: told(sent),
      expected: `an ack with ${stored(right)}`,
      because: 'an ack carries your own latest update, so that a node that suspects you gets the refutation at once',
    });
  }
});

// ---- suspect
exercises('suspect', 'hear');

check('suspects an unresponsive peer instead of declaring it dead', () => {
  const { one, silent } = afterFailedProbe();
  ensure(beliefOf(one, silent) === 'suspect', {
    given: [`its ping to node ${silent} got no ack`, 'a round began'],
    did: `considered node ${silent} ${beliefOf(one, silent)}`,
    expected: 'suspect',
    because: whyNotSuspect(one, silent),
  });
});

const NOT_APPLIED = "`beliefs` must agree with the stored update. The detector's `write` alone does not see to that";

function whyNotSuspect(one: Node, peer: NodeId): string {
  if (one.node.read(`dead/${peer}`) !== undefined) {
    return (
      'your step 05 declared it dead. If its `createNode` is given `onSilence`, it must call that instead. ' +
      'To go back: node rumor undo'
    );
  }
  const held = one.node.read(`member/${peer}`);
  if (held === undefined) return 'no membership update about that peer was stored, so no node can find out';
  return held.value === 'suspect' ? NOT_APPLIED : 'the peer may just be slow. A suspect gets time to refute';
}

check("spreads a suspicion with the suspect's latest incarnation", () => {
  const one = start({ members: [0, 4], suspicionTimeout: LONG });
  probe(one);
  for (const incarnation of [0, 4]) {
    const known = memberUpdate(4, incarnation, 'alive');
    hears(one, known);
    const sent = one.round();
    const right = memberUpdate(4, incarnation, 'suspect');
    const nothingNew = same(one.node.read(right.key), known);
    ensure(same(one.node.read(right.key), right), {
      given: [`it held ${stored(known)}`, 'node 4 failed a probe'],
      did: nothingNew
        ? 'still held that: it wrote nothing, or something that your merge saw as older'
        : `then held ${knownOf(one, 4)}`,
      expected: stored(right),
      because:
        nothingNew && incarnation === 0
          ? 'the other nodes find out only through an update, which you have to write'
          : "a suspicion uses the peer's latest known incarnation: a lower one loses, and only the peer may raise it",
    });
    const pushed = carried(only('push', sent));
    ensure(
      pushed.some((update) => same(update, right)),
      {
        given: ['node 4 failed a probe', 'a round began'],
        did: `pushed ${updatesText(pushed)}`,
        expected: `${stored(right)}: \`write\` makes it a hot rumor`,
        because: 'tell your peers too. One of them may know that the node is alive',
      },
    );
  }
});

check('pings the suspect again right away, piggybacking the suspicion', () => {
  const { one, silent, sent: first } = afterFailedProbe({ id: 3, members: [3, 0], suspicionTimeout: LONG });
  const right = memberUpdate(silent, 0, 'suspect');
  for (const [sent, time] of [
    [first, 'first'],
    [one.round(), 'second'],
  ] as const) {
    const pings = only('ping', sent).filter(({ to }) => to === silent);
    ensure(pings.length === 2 && pings.every((ping) => same(carried([ping])[0], right)), {
      given: `node ${silent}, its only peer, failed a probe for the ${time} time`,
      did: told(sent),
      expected: `the regular ping and one more, both with ${stored(right)}`,
      because: whyOtherNotice(one, sent, right, time === 'second'),
    });
  }
});

function whyOtherNotice(one: Node, sent: readonly Sent<SuspicionMessage>[], right: Update, isRepeat: boolean): string {
  const held = one.node.read(right.key);
  if (held?.value === 'dead') return 'another failed probe does not end a suspicion. Only its timeout does';
  if (!same(held, right))
    return 'a suspicion stays in the incarnation that failed the probe. Only the peer may raise that';
  const pings = only('ping', sent).filter(({ to }) => to === right.writer);
  if (pings.length > 2) return 'one extra ping is enough. If it is lost, the next failed probe sends another';
  if (pings.length === 2) return 'a ping tells the peer only if the suspicion is piggybacked on it';
  if (isRepeat) return 'the first ping may have been lost, so the peer may not know that it is suspect';
  return only('push', sent).length > 1
    ? 'a push gets only feedback. It takes a ping to bring the refutation straight back, on the ack'
    : 'the rumor may take rounds to reach a suspect. An extra ping lets it refute at once';
}

// ---- condemn
exercises('condemn', 'hear', 'suspect');

check('declares a suspect dead when the timeout expires, and not before', () => {
  for (const suspicionTimeout of [TIMEOUT, 700]) {
    const { one, silent } = afterFailedProbe({ suspicionTimeout });
    pass(one, suspicionTimeout - 1);
    ensure(beliefOf(one, silent) === 'suspect', {
      given: [`node ${silent} failed a probe`, `${suspicionTimeout - 1} ms passed, and ${firedTimers(one)}`],
      did: `considered it ${beliefOf(one, silent)}`,
      about: /beliefs\[/,
      expected: `suspect: suspicionTimeout is ${suspicionTimeout} ms`,
      because: 'a suspect gets that long to hear about the suspicion and refute it',
    });
    one.wait(1);
    const right = memberUpdate(silent, 0, 'dead');
    const written = same(one.node.read(right.key), right);
    const timers = one.timers.set.filter((id) => !id.startsWith('ping'));
    const timerId = `suspect ${silent} 2`;
    ensure(beliefOf(one, silent) === 'dead' && written, {
      given:
        `node ${silent} was suspect for ${suspicionTimeout} ms; ` +
        `${timers.length === 0 ? 'no suspicion timer was set' : firedTimers(one)}`,
      did: `considered it ${beliefOf(one, silent)}, and held ${knownOf(one, silent)}`,
      about: SUSPICION,
      gap: written || timers.includes(timerId) ? undefined : timers.length === 0 ? 'suspect' : 'hear',
      expected: `dead, and ${stored(right)}: the same incarnation`,
      because: written
        ? NOT_APPLIED
        : timers.length === 0
          ? 'your own suspicion needs a timer too. If you call the code that creates it, return its effects'
          : timers.includes(timerId) || !('condemn' in one.node)
            ? whyNotCondemned(one, silent)
            : 'the timer ID in `hear` must be `timerId` of the member and of the version of its suspicion',
    });
    const sent = numbered(9).flatMap(() => answeredRound(one));
    const wasted = sent.filter(({ to }) => to === silent);
    ensure(carried(only('push', sent)).some((update) => same(update, right)) && wasted.length === 0, {
      given: [`it declared node ${silent} dead`, 'nine rounds passed'],
      did:
        `sent it ${[...new Set(wasted.map(({ message }) => message.type))].join(' and ') || 'nothing'}, ` +
        `and pushed ${[...new Set(carried(only('push', sent)).map(updateText))].join(', ') || 'nothing'}`,
      about: SUSPICION,
      expected: `nothing to node ${silent}, and a push with ${stored(right)} to others`,
      because: wasted.length > 0 ? WHY_CALL.dead : 'the other nodes find out only if you spread the update',
    });
  }
});

function whyNotCondemned(one: Node, peer: NodeId): string {
  const held = one.node.read(`member/${peer}`);
  if (held?.value === 'dead')
    return 'only the node itself may raise its incarnation, or a refutation could lose to this';
  if (beliefOf(one, peer) === 'dead') {
    return 'the update still says suspect. A node that missed the suspicion has no timer, so it must hear of the death';
  }
  return 'the timer of an unrefuted suspicion fired, and no newer update was stored that says dead';
}

check('does not let an old timer end a new suspicion', () => {
  // One of them is 0, and one is not among the members that the node began with.
  // Incarnations 2 and 3 are suspect in versions 8 and 11, which sort the other way as strings.
  for (const [member, first] of [
    [0, 0],
    [42, 2],
    [LARGE_ID, 0],
  ] as const) {
    const one = start({ id: member === 0 ? 3 : 0 });
    const suspicions = [first, first + 1].map((each) => updateText(memberUpdate(member, each, 'suspect')));
    const story = [`it heard ${suspicions[0]}`, '1000 ms passed', `it heard ${suspicions[1]}`];
    hears(one, memberUpdate(member, first, 'suspect'));
    pass(one, 1000);
    hears(one, memberUpdate(member, first + 1, 'suspect'));
    pass(one, TIMEOUT - 1000 + 500);
    // A node without the starter's `condemn` names its timers as it likes.
    const hasTimers =
      !('condemn' in one.node) ||
      [2, 5].every((version) => one.timers.set.includes(`suspect ${member} ${3 * first + version}`));
    const whyNoTimers = hasTimers
      ? undefined
      : '`hear` must set a timer for each suspicion, with its version in the ID';
    ensure(beliefOf(one, member) === 'suspect', {
      given: [...story, firedTimers(one)],
      did: `considered node ${member} ${beliefOf(one, member)}`,
      about: /beliefs\[/,
      gap: hasTimers ? undefined : 'hear',
      expected: 'suspect: only the first suspicion has timed out',
      because:
        whyNoTimers ?? 'each suspicion gets its own time. Is the version that this timer was set for still the latest?',
    });
    pass(one, 500);
    const right = memberUpdate(member, first + 1, 'dead');
    ensure(same(one.node.read(right.key), right), {
      given: [...story, `both timed out, and ${firedTimers(one)}`],
      did: `held ${knownOf(one, member)}`,
      expected: stored(right),
      about: SUSPICION,
      gap: hasTimers ? undefined : 'hear',
      because:
        whyNoTimers ?? 'the second suspicion timed out without a refutation, so the peer is dead in that incarnation',
    });
  }
});

// ---- all gaps together
exercises('hear', 'condemn', 'suspect', 'alongWith');

/** A node under test, and its expected state. */
interface Model {
  readonly story: EventLog;
  readonly one: Node;
  readonly setup: Pick<NodeSetup, 'id' | 'members' | 'suspicionTimeout'>;
  /** The winning update for each member that has one. */
  readonly holds: Map<NodeId, Update>;
  /** When each suspicion began. */
  readonly since: Map<NodeId, number>;
  /** The peers that are not dead. */
  readonly called: RoundRobinCheck;
  /** The ping that waits for its ack. */
  probe: Sent<Ping> | undefined;
  now: number;
}

function begin(choice: Choice): Model {
  const id = choice.of([0, 3]);
  const others = numbered(5)
    .filter((peer) => peer !== id)
    .slice(0, 1 + choice.int(3));
  const setup = { id, members: [id, ...others], suspicionTimeout: choice.of([700, TIMEOUT]) };
  const [holds, since, called] = [new Map(), new Map(), new RoundRobinCheck(others)];
  return { story: new EventLog(), one: start(setup), setup, holds, since, called, probe: undefined, now: 0 };
}

const incarnationIn = ({ version }: Update): number => Math.floor((version - 1) / 3);

/** Applies a received or local update. The highest version wins, but the node refutes claims that it has failed. */
function applyToModel({ setup, holds, since, called, now }: Model, update: Update): void {
  const { writer: member, version } = update;
  if (version <= (holds.get(member)?.version ?? 0)) return;
  const isDenied = member === setup.id && update.value !== 'alive';
  holds.set(member, isDenied ? memberUpdate(member, incarnationIn(update) + 1, 'alive') : update);
  since.delete(member);
  if (member === setup.id) return;
  if (update.value === 'suspect') since.set(member, now);
  if (update.value === 'dead') called.remove(member);
  else called.add(member);
}

/** Checks the node's beliefs against the model. */
function ensureBeliefs({ story, one, setup, holds }: Model): void {
  for (const [member, update] of holds) {
    const belief = one.node.beliefs?.get(member);
    const right = update.value === 'alive' ? undefined : update.value;
    story.ensure(belief === right && same(one.node.read(update.key), update), () => ({
      did:
        `considered node ${member} ${belief ?? 'alive'}, ` +
        `and held ${knownOf(one, member)}` +
        `${one.timers.gone.every((id) => id.startsWith('ping')) ? '' : `; ${firedTimers(one)}`}`,
      expected: `${update.value}, and ${stored(update)}`,
      because:
        member === setup.id
          ? 'this is the node itself. It refutes suspect or dead by moving to the next incarnation'
          : same(one.node.read(update.key), update)
            ? 'the right update is stored, and `beliefs` must agree with it'
            : update.value === 'dead'
              ? 'a suspicion that is not refuted within suspicionTimeout always ends in dead, in the same incarnation'
              : 'the highest version wins. A suspect is declared dead only when its own suspicion times out',
    }));
  }
}

/** Advances time, and checks which suspects have been declared dead. */
function passes(model: Model, milliseconds: number): void {
  const { story, one, setup, since, holds } = model;
  model.now += milliseconds;
  one.wait(milliseconds);
  story.now(() => `${model.now} ms had passed`);
  for (const [member, from] of since) {
    const isOver = model.now - from >= setup.suspicionTimeout;
    if (!isOver) continue;
    applyToModel(model, memberUpdate(member, incarnationIn(holds.get(member)!), 'dead'));
    story.amend(() => `node ${member} did not refute within ${setup.suspicionTimeout} ms`);
  }
  ensureBeliefs(model);
}

/** Pings must tell a suspect about the suspicion, and acks must carry the refutation. */
function ensurePiggybacked({ story, setup, holds }: Model, sent: readonly Sent<SuspicionMessage>[]): void {
  for (const { to, message } of sent) {
    if (message.type !== 'ping' && message.type !== 'ack') continue;
    const subject = holds.get(message.type === 'ping' ? to : setup.id);
    const attached = message.updates ?? [];
    // A member does not need to be told that it is alive, and one that was never accused has nothing to refute.
    const isNeeded =
      subject !== undefined && (message.type === 'ping' ? subject.value !== 'alive' : subject.version > 1);
    const isHeld = (update: Update): boolean => same(holds.get(update.writer), update);
    const isRight = isNeeded ? attached.length === 1 && same(attached[0], subject) : attached.every(isHeld);
    story.ensure(isRight, () => ({
      gap: 'alongWith',
      did: `sent ${messageText(message)} to node ${to}`,
      expected: isNeeded ? `${updateText(subject)} on that ${message.type}` : 'no update, or one that it holds',
      because: !isNeeded
        ? 'a made-up or outdated update would spread like any other'
        : message.type === 'ping'
          ? `node ${to} can only refute what it has heard, so its own state comes first on a ping`
          : `node ${to} may have missed your refutation, so your own state comes first on an ack`,
    }));
  }
}

const WAYS = ['push', 'ping', 'ack', 'write'] as const;

const HAPPENINGS = {
  round(model: Model): void {
    const { story, one, called, probe, holds, since } = model;
    passes(model, 999 - (model.now % 1000));
    model.now++;
    const silent = probe?.to;
    story.now(() => 'a round began');
    if (silent !== undefined) {
      const known = holds.get(silent);
      applyToModel(model, memberUpdate(silent, known === undefined ? 0 : incarnationIn(known), 'suspect'));
      // This applies even if the suspicion is not new, because its timer may have been lost.
      if (holds.get(silent)!.value === 'suspect' && !since.has(silent)) since.set(silent, model.now);
    }
    const sent = one.round();
    ensureBeliefs(model);
    ensurePiggybacked(model, sent);
    const [ping] = only('ping', sent).filter(({ message }) => message.seq !== -1);
    const pings = only('ping', sent).filter(({ to }) => to === silent).length - (ping?.to === silent ? 1 : 0);
    story.ensure(silent === undefined || holds.get(silent)!.value !== 'suspect' || pings > 0, () => ({
      did: `${told(only('ping', sent))}, just after node ${silent} failed a probe`,
      gap: 'suspect',
      expected: `an extra ping to node ${silent} right away`,
      because: 'the sooner a suspect finds out, the sooner it can refute',
    }));
    story.ensure(
      sent.every(({ to }) => called.has(to) || to === silent) && called.has(ping?.to) === called.peers.length > 0,
      () => ({
        did: told(sent),
        expected:
          called.peers.length === 0
            ? 'nothing: all peers are dead'
            : `a ping to one of ${called.peers.join(', ')}, and nothing to any other node`,
        because: 'contact every peer that is not dead, including suspects and nodes that refuted their death',
      }),
    );
    model.probe = ping && { to: ping.to, message: { ...ping.message } };
    const so = silent === undefined ? '' : `got no ack from node ${silent}, and `;
    story.amend(() => `it ${so}pinged ${ping === undefined ? 'no peer' : `node ${ping.to}`}`);
    const passedOver = ping && called.take(ping.to);
    story.ensure(passedOver === undefined, () => ({
      did: `pinged node ${ping!.to} for the third time since node ${passedOver} was last probed`,
      expected: "a probe for every peer that is not dead: the detector's `welcome` adds it to its live list",
      because: 'a suspect that gets no messages never hears about the suspicion and cannot refute it',
    }));
  },

  ack(model: Model): void {
    const { story, one, probe } = model;
    if (probe === undefined) return;
    model.probe = undefined;
    story.happens(() => `node ${probe.to} answered its ping`);
    one.tell(probe.to, { type: 'ack', seq: probe.message.seq, origin: probe.message.origin });
    ensureBeliefs(model);
  },

  timePasses(model: Model): void {
    if (model.now % 1000 === 0) passes(model, 998);
  },

  /** Delivers a membership update in any message type that can carry one. */
  statement(model: Model, choice: Choice): void {
    const { story, one, setup } = model;
    const update = memberUpdate(choice.of([...setup.members, 9]), choice.int(3), choice.of(STATES));
    const way = choice.of(WAYS);
    const from = choice.of([8, ...numbered(5).filter((peer) => peer !== setup.id)]);
    story.happens(() => `it heard ${updateText(update)}${update.writer === setup.id ? ' about itself' : ''}`);
    applyToModel(model, update);
    if (way === 'write') one.write(update);
    const carrier = {
      ping: { type: 'ping', seq: 77, origin: from },
      // A late ack: its number is lower than that of any ping, so it ends no probe.
      ack: { type: 'ack', seq: -1, origin: setup.id },
    } as const;
    const message =
      way === 'push' ? pushOf(update) : way === 'write' ? carrier.ping : { ...carrier[way], updates: [{ ...update }] };
    const sent = one.tell(from, message);
    ensureBeliefs(model);
    ensurePiggybacked(model, sent);
  },

  /** An update stays in effect after its rumor has cooled. */
  cooling({ one, holds }: Model, choice: Choice): void {
    const update = choice.of([...holds.values()]);
    if (update !== undefined) cool(one, update);
  },

  isAskedToPing(model: Model, choice: Choice): void {
    const target = choice.of(numbered(5).filter((peer) => peer !== model.setup.id));
    model.story.now(() => `node 8 asked it to ping node ${target}`);
    ensurePiggybacked(model, model.one.tell(8, { type: 'ping-req', seq: 78, target }));
  },
} as const;

check('handles a random mix of membership updates, pings and timeouts', () => {
  const { round, ack, timePasses, statement: hears, cooling, isAskedToPing } = HAPPENINGS;
  const happenings = [round, round, round, ack, ack, timePasses, hears, hears, cooling, isAskedToPing];
  checkSequences({ count: 24, length: 25, begin, events: happenings });
});

check('ignores membership updates that are inconsistent or cannot be refuted', () => {
  const wrong: [string, Update][] = [
    ['a version above 2^53', { key: 'member/3', value: 'dead', version: 2 ** 60, writer: 3 }],
    ['the wrong state for its version', { key: 'member/3', value: 'dead', version: 2, writer: 3 }],
    ['the wrong writer', { key: 'member/3', value: 'dead', version: 3, writer: 9 }],
    ['a malformed member key', { key: 'member/03', value: 'dead', version: 3, writer: 3 }],
  ];
  for (const [what, update] of wrong) {
    const one = start();
    hears(one, update, memberUpdate(5, 0, 'suspect'));
    ensure(beliefOf(one, 3) === 'alive' && beliefOf(one, 5) === 'suspect', {
      given: `it heard ${updateText(update)}, which has ${what}, and a valid suspicion of node 5`,
      did: `considered node 3 ${beliefOf(one, 3)}, and node 5 ${beliefOf(one, 5)}`,
      expected: 'node 3 alive, and node 5 suspect',
      because: 'that update could never be refuted, so drop it. The valid ones in the same push still count',
    });
  }
});

check('a slow node refutes suspicions in a small cluster', () => {
  const faults: Fault[] = [{ type: 'link', from: [3], to: 'all', latency: 600, at: 2 }];
  const { simulation, replay } = run<SuspicionMessage>(6, createNode, { nodes: 6, rounds: 12, writes: [], faults });
  for (const { id, beliefs = [] } of simulation.nodes) {
    const dead = [...beliefs].flatMap(([peer, belief]) => (belief === 'dead' ? [peer] : []));
    ensure(dead.length === 0, {
      given: 'messages to and from node 3 took 600 ms',
      did: `in round 12, node ${id} considered node ${dead.join(' and ')} dead`,
      expected: 'no node declared dead',
      because: 'slow is not dead. A suspect is notified and has four rounds to refute',
      replay: () => replay({ round: 12, node: id }),
    });
  }
});

check('leaves its inputs unchanged in all of the tests above', () => {
  hears(start(), memberUpdate(3, 0, 'suspect'));
  reportInputChanges();
});

// ---- An instructor's tests without an example go below. These names are kept for them.
export { further, test };
