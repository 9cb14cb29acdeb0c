// Step 06: suspicion. Each test shows one example, and test/checks runs further cases under the same title.
// `driveNode` creates node 0 of nodes 0 to 5, and the test plays its peers. `round` lets the current round end, with
// its timers, and starts the next. `round`, `wait` and `receive` return what the node sent, and `read` returns a value.
import { expect } from 'vitest';
import type { Update } from '../src/gossip/types.ts';
import type { Push } from '../steps/02-push/push.ts';
import * as step from '../steps/06-suspicion/suspicion.ts';
import { createNode, type State } from '../steps/06-suspicion/suspicion.ts';
import './checks/06-suspicion.ts';
import { oneNode } from './support/one-node.ts';
import { createCluster, driveNode, ofType } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';
import { traced } from './support/traced.ts';

const { statement } = traced(step); // Your function. A failure lists its calls.

/** A membership update. Alive, suspect and dead are versions 1, 2, 3 in incarnation 0, then 4, 5, 6, and so on. */
function about(member: number, value: State, version: number): Update {
  return { key: `member/${member}`, value, version, writer: member };
}

const pushOf = (...updates: Update[]): Push => ({ type: 'push', updates });

// ---- statement(member, incarnation, state)

test('builds updates whose versions increase with incarnation and state', () => {
  expect(statement(17, 0, 'alive')).toEqual({ key: 'member/17', value: 'alive', version: 1, writer: 17 });
  expect(statement(17, 0, 'suspect')).toEqual(about(17, 'suspect', 2));
  expect(statement(17, 0, 'dead')).toEqual(about(17, 'dead', 3));
  expect(statement(17, 1, 'alive')).toEqual(about(17, 'alive', 4));
});

// ---- hear

test('lets your merge decide which of two membership updates wins', () => {
  const node = driveNode(createNode);
  node.receive(1, pushOf(about(3, 'suspect', 5)));
  node.receive(1, pushOf(about(3, 'dead', 3))); // A lower version loses, as in step 03.
  expect(node.belief(3)).toBe('suspect');
  node.receive(1, pushOf(about(3, 'alive', 7)));
  expect(node.belief(3)).toBe('alive');
  node.receive(1, pushOf(about(3, 'dead', 9)));
  expect(node.belief(3)).toBe('dead');
  node.receive(1, pushOf(about(3, 'alive', 10))); // Even a death can be refuted.
  expect(node.belief(3)).toBe('alive');
});

test('gives a suspect `suspicionTimeout` to refute', () => {
  const node = oneNode(createNode, { suspicionTimeout: 2300 }); // Its `handle` returns all of your node's effects.
  const effects = node.handle({ type: 'message', from: 1, message: pushOf(about(3, 'suspect', 2)) });
  expect(
    effects.find((effect) => effect.type === 'timer'),
    'a timer of 2300 ms',
  ).toMatchObject({ after: 2300 });
});

test('contacts every peer that is not dead', () => {
  const node = driveNode(createNode, { members: [0, 3] });
  node.receive(8, pushOf(about(3, 'dead', 3))); // Any node may send a rumor, even one that is not a member.
  expect(node.round()).toEqual([]);
  node.receive(8, pushOf(about(3, 'suspect', 5))); // It came back, in a later incarnation.
  expect(ofType('ping', node.round())[0]?.to, 'a ping to node 3').toBe(3);

  const other = driveNode(createNode, { members: [0, 3] });
  other.receive(8, pushOf(about(3, 'dead', 3)));
  other.receive(8, pushOf(about(3, 'alive', 4)));
  expect(ofType('ping', other.round())[0]?.to, 'a ping to node 3').toBe(3);
});

test('refutes a suspicion with a higher incarnation', () => {
  const node = driveNode(createNode, { id: 3 });
  node.receive(1, pushOf(about(3, 'suspect', 2)));
  expect(node.stored('member/3')).toEqual(about(3, 'alive', 4));
  expect(node.belief(3), 'no entry for itself in `beliefs`').toBe('alive');
  node.receive(1, pushOf(about(3, 'dead', 6)));
  expect(node.stored('member/3')).toEqual(about(3, 'alive', 7));

  const restarted = driveNode(createNode, { id: 3 }); // It has forgotten its earlier incarnations.
  restarted.receive(1, pushOf(about(3, 'alive', 16)));
  expect(restarted.stored('member/3')).toEqual(about(3, 'alive', 16));
  restarted.receive(1, pushOf(about(3, 'suspect', 23)));
  expect(restarted.stored('member/3')).toEqual(about(3, 'alive', 25));
});

// A `property` has no single example, so only its cases in test/checks run.
// Once a peer is dead, no timer for it sets another one.
property('does not keep setting timers for a dead node');

// ---- alongWith

test('piggybacks the latest update about the target on every ping', () => {
  const node = driveNode(createNode, { id: 3, k: 1 });
  const [first] = ofType('ping', node.receive(1, { type: 'ping-req', seq: 6, target: 5 }));
  expect(first?.message.updates, 'no update: the node has none about node 5').toBeUndefined();
  node.receive(1, pushOf(about(5, 'suspect', 8)));
  const ping = { to: 5, message: { type: 'ping', updates: [about(5, 'suspect', 8)] } };
  expect(node.receive(1, { type: 'ping-req', seq: 7, target: 5 })).toMatchObject([ping]);
  node.receive(1, { type: 'feedback', key: 'member/5', version: 8, writer: 5, news: false }); // The rumor cools.
  expect(node.receive(1, { type: 'ping-req', seq: 8, target: 5 })).toMatchObject([ping]);
});

test('piggybacks the latest update about itself on every ack', () => {
  const node = driveNode(createNode, { id: 3 });
  const sent = node.receive(4, { type: 'ping', seq: 9, origin: 4, updates: [about(3, 'suspect', 8)] });
  expect(ofType('ack', sent)).toMatchObject([{ message: { updates: [about(3, 'alive', 10)] } }]);
});

// ---- suspect

test('suspects an unresponsive peer instead of declaring it dead', () => {
  const node = driveNode(createNode, { members: [0, 1] });
  node.round(); // This ping gets no ack.
  node.round();
  expect(node.belief(1)).toBe('suspect');
});

test("spreads a suspicion with the suspect's latest incarnation", () => {
  const node = driveNode(createNode, { members: [0, 4] });
  node.round();
  node.receive(8, pushOf(about(4, 'alive', 13)));
  const [push] = ofType('push', node.round());
  expect(push?.message.updates).toContainEqual(about(4, 'suspect', 14));
});

test('pings the suspect again right away, piggybacking the suspicion', () => {
  const node = driveNode(createNode, { members: [0, 1] });
  node.round();
  const ping = { to: 1, message: { updates: [about(1, 'suspect', 2)] } };
  expect(ofType('ping', node.round())).toMatchObject([ping, ping]); // This round's probe, and one more.
  expect(ofType('ping', node.round())).toMatchObject([ping, ping]); // Again, after another failed probe.
});

// ---- condemn

test('declares a suspect dead when the timeout expires, and not before', () => {
  const node = driveNode(createNode, { members: [0, 1], suspicionTimeout: 700 });
  node.round();
  node.round(); // Node 1 is now suspect.
  node.wait(699);
  expect(node.belief(1)).toBe('suspect');
  node.wait(1);
  expect(node.belief(1)).toBe('dead');
  expect(node.stored('member/1')).toEqual(about(1, 'dead', 3));
});

test('does not let an old timer end a new suspicion', () => {
  const node = driveNode(createNode, { suspicionTimeout: 2300 });
  node.receive(1, pushOf(about(3, 'suspect', 2)));
  node.wait(1000);
  node.receive(1, pushOf(about(3, 'suspect', 5))); // It refuted, and was suspected again.
  node.wait(1800); // The first timer has fired.
  expect(node.belief(3)).toBe('suspect');
  node.wait(500);
  expect(node.stored('member/3')).toEqual(about(3, 'dead', 6));
});

// ---- the whole node

// After any sequence of events, `beliefs` agrees with the newest update about each peer, and has no entry for a peer
// that is alive. Every ping and ack carries the right update, and only an unrefuted suspicion ends in "dead".
// A member that the node first hears of in an update becomes a peer.
test('handles a random mix of membership updates, pings and timeouts', () => {
  const node = driveNode(createNode, { suspicionTimeout: 700 });
  node.receive(1, pushOf(about(3, 'suspect', 2)));
  node.receive(1, pushOf(about(3, 'alive', 4))); // It refutes in time.
  node.wait(700);
  expect(node.belief(3)).toBe('alive');
});

test('ignores membership updates that are inconsistent or cannot be refuted', () => {
  const node = driveNode(createNode);
  const inconsistent = about(3, 'dead', 2); // Version 2 means "suspect".
  node.receive(1, pushOf(inconsistent, about(5, 'suspect', 2)));
  expect(node.belief(3)).toBe('alive');
  expect(node.belief(5)).toBe('suspect');
});

test('a slow node refutes suspicions in a small cluster', () => {
  const cluster = createCluster(createNode, { nodes: 6 });
  cluster.run(1);
  cluster.setLatency(600, { from: [3] }); // Its acks now arrive after the round has ended.
  cluster.run(11);
  // `beliefsAbout` returns the distinct beliefs of all other nodes.
  expect(cluster.beliefsAbout(3), 'none of them to consider it dead').not.toContain('dead');
});

// The node never modifies `setup.members` or a message that it receives.
property('leaves its inputs unchanged in all of the tests above');

remainingChecks(); // Any in test/checks that have no title above.
