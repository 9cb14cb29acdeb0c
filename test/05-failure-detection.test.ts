// Step 05: failure detection. Each test shows one example, and test/checks runs more cases under the same title.
// `driveNode` creates node 0 of nodes 0 to 5, and the test plays its peers. `round` lets the current round end, with
// its timers, and starts the next. `round`, `wait` and `receive` return what the node sent, and `read` returns a value.
import { expect } from 'vitest';
import type { Push } from '../steps/02-push/push.ts';
import { createNode, type DetectorMessage } from '../steps/05-failure-detection/failure-detection.ts';
import './checks/05-failure-detection.ts';
import { createCluster, createSetup, driveNode, ofType, type DrivenNode } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';

type Node = DrivenNode<DetectorMessage>;

/** Starts a round, and returns whom the node pings, and with which sequence number. */
function probe(node: Node) {
  const [ping] = ofType('ping', node.round());
  return { target: ping!.to, seq: ping!.message.seq };
}

/** The same, but the target acks at once. */
function ackedProbe(node: Node) {
  const { target, seq } = probe(node);
  node.receive(target, { type: 'ack', seq, origin: 0 });
  return { target, seq };
}

/** The targets of the next few probes, which are all acked. */
const targets = (node: Node, rounds: number) => Array.from({ length: rounds }, () => ackedProbe(node).target);

/** The rumor that a node is dead. */
const deathOf = (peer: number): Push => ({
  type: 'push',
  updates: [{ key: `dead/${peer}`, value: 'dead', version: 1, writer: peer }],
});

// ---- startProbe, which needs `nextTarget`

test('pings one other node when a round begins (round-robin)', () => {
  const node = driveNode(createNode, { id: 3, members: [3, 4] });
  expect(ofType('ping', node.round())).toMatchObject([{ to: 4, message: { type: 'ping', origin: 3 } }]);
});

test('pings one other node when a round begins (random)', () => {
  const node = driveNode(createNode, { id: 3, members: [3, 4], probeOrder: 'random' });
  expect(ofType('ping', node.round())).toMatchObject([{ to: 4, message: { type: 'ping', origin: 3 } }]);
});

test('sends nothing when no peer is alive (round-robin)', () => {
  const node = driveNode(createNode, { id: 3, members: [3] });
  expect(node.round()).toEqual([]);
});

test('sends nothing when no peer is alive (random)', () => {
  const node = driveNode(createNode, { id: 3, members: [3], probeOrder: 'random' });
  expect(node.round()).toEqual([]);
});

// From here on, the tests ack the node's pings, so they also need `answer`.
test('ends a probe when its ack arrives', () => {
  const node = driveNode(createNode);
  const { target, seq } = probe(node);
  node.receive(target, { type: 'ack', seq, origin: 0 });
  expect(ofType('ping-req', node.round())).toEqual([]); // The timer fires, but no indirect probe follows.
  expect(node.belief(target)).toBe('alive');
});

test('gives every ping its own sequence number', () => {
  const node = driveNode(createNode);
  const first = ackedProbe(node);
  const second = ackedProbe(node);
  expect(second.seq).not.toBe(first.seq);
});

// ---- nextTarget

test('probes every peer once before probing any twice', () => {
  const node = driveNode(createNode, { members: [0, 1, 2, 3, 4, 5, 6] });
  expect(new Set(targets(node, 6))).toEqual(new Set([1, 2, 3, 4, 5, 6]));
  expect(new Set(targets(node, 6))).toEqual(new Set([1, 2, 3, 4, 5, 6]));
});

test('reshuffles after each pass', () => {
  const node = driveNode(createNode, { nodes: 16 });
  const firstPass = targets(node, 15);
  expect(targets(node, 15)).not.toEqual(firstPass);
});

test('keeps its probe order when a peer dies, and skips that peer', () => {
  const node = driveNode(createNode, { members: [0, 1, 2, 3, 4] });
  const probed = targets(node, 2);
  const [dead, last] = [1, 2, 3, 4].filter((peer) => !probed.includes(peer));
  node.receive(probed[0]!, deathOf(dead!));
  expect(probe(node).target).toBe(last);
});

test("with probeOrder 'random', can ping any peer in any round, even twice in a row", () => {
  const node = driveNode(createNode, { members: [0, 1, 2], probeOrder: 'random' });
  // Round-robin would probe both peers in each pair of rounds.
  const pairs = Array.from({ length: 30 }, () => targets(node, 2));
  expect(pairs.some(([first, second]) => first === second)).toBe(true);
});

// ---- answer

test('answers a ping with an ack that has the same seq and origin', () => {
  const node = driveNode(createNode, { id: 3 });
  // Node 4 is a proxy for node 5.
  expect(node.receive(4, { type: 'ping', seq: 7, origin: 5 })).toMatchObject([
    { to: 4, message: { type: 'ack', seq: 7, origin: 5 } },
  ]);
});

test('still probes a peer that has pinged it', () => {
  const node = driveNode(createNode, { members: [0, 1, 2, 3, 4] });
  const { target } = ackedProbe(node);
  const peer = target === 1 ? 2 : 1; // One that is still to be probed.
  node.receive(peer, { type: 'ping', seq: 7, origin: peer }); // This shows that it can send, not that it can receive.
  expect(targets(node, 3)).toContain(peer);
});

test('pings the target of a ping-req', () => {
  const node = driveNode(createNode, { id: 3 });
  expect(node.receive(4, { type: 'ping-req', seq: 7, target: 5 })).toMatchObject([
    { to: 5, message: { type: 'ping', seq: 7, origin: 4 } },
  ]);
});

test('forwards an ack to its origin', () => {
  const node = driveNode(createNode, { id: 3 });
  node.receive(4, { type: 'ping-req', seq: 7, target: 5 });
  expect(node.receive(5, { type: 'ack', seq: 7, origin: 4 })).toMatchObject([
    { to: 4, message: { type: 'ack', seq: 7, origin: 4 } },
  ]);
});

test('never modifies a message it received or sent', () => {
  const node = createNode(createSetup({ id: 3 }));
  const ping = { type: 'ping', seq: 7, origin: 4 } as const;
  node.handle({ type: 'message', from: 4, message: ping });
  expect(ping).toEqual({ type: 'ping', seq: 7, origin: 4 });
});

// ---- askOthers

test('starts an indirect probe after the timeout, and not before', () => {
  const node = driveNode(createNode, { pingTimeout: 300 });
  const { target } = probe(node);
  expect(node.wait(299)).toEqual([]);
  expect(ofType('ping-req', node.wait(1))).not.toHaveLength(0);
  expect(node.belief(target)).toBe('alive');
});

test('keeps responsive peers in `this.alive`', () => {
  const node = driveNode(createNode, { members: [0, 1, 2, 3, 4], fanout: 4, pingTimeout: 300 });
  const [ping] = ofType('ping', node.round());
  node.wait(300);
  // The ack is late, so the node has already picked proxies. (Without a ping, an earlier test fails.)
  if (ping) node.receive(ping.to, { type: 'ack', seq: ping.message.seq, origin: 0 });
  // Picking proxies must not have changed the live list, which decides where rumors go.
  node.write({ key: 'color', value: 'red', version: 1, writer: 0 });
  expect(ofType('push', node.round())).toHaveLength(4);
});

test('sends ping-reqs to up to `proxies` peers, never to the target', () => {
  const node = driveNode(createNode, { members: [0, 1, 2, 3], proxies: 3 });
  const { target, seq } = probe(node);
  const sent = node.wait(999);
  const request = { type: 'ping-req', seq, target };
  expect(sent).toMatchObject([{ message: request }, { message: request }]); // Only two other peers exist.
  expect(sent.map(({ to }) => to)).not.toContain(target);
});

test('ignores the timer of an earlier ping', () => {
  // A round lasts 1,000 ms, so this timeout expires in the next one.
  const node = driveNode((setup) => createNode({ ...setup, pingTimeout: 1050 }));
  ackedProbe(node);
  probe(node);
  expect(node.wait(50)).toEqual([]); // The timer of the first ping fires.
});

// A `property` has no single example, so only its cases in test/checks run.
// Over many indirect probes, the node asks many different sets of proxies, from all over the cluster.
property('picks proxies at random');

// ---- declareDead, and which acks prevent it

test('gives a peer until the next round to answer', () => {
  const node = driveNode(createNode, { members: [0, 1] });
  probe(node);
  node.wait(999);
  expect(node.belief(1)).toBe('alive');
  node.round();
  expect(node.belief(1)).toBe('dead');
});

test('spreads the same membership update, whichever node detects the failure', () => {
  function updateAfterFailedProbe(id: number) {
    const node = createNode(createSetup({ id, members: [id, 1] }));
    node.handle({ type: 'round' });
    node.handle({ type: 'round' });
    return node.read('dead/1');
  }
  expect(updateAfterFailedProbe(2)).toEqual(updateAfterFailedProbe(0));
});

test('accepts an ack from any node until the round is over', () => {
  const node = driveNode(createNode, { pingTimeout: 300 });
  const { target, seq } = probe(node);
  const [request] = ofType('ping-req', node.wait(300));
  node.receive(request!.to, { type: 'ack', seq, origin: 0 }); // The proxy forwards the ack.
  node.round();
  expect(node.belief(target)).toBe('alive');
});

test('keeps its probe order after it declares a node dead', () => {
  const node = driveNode(createNode, { nodes: 10 });
  const before = targets(node, 4);
  const silent = probe(node).target;
  const after = targets(node, 4);
  expect(new Set([...before, silent, ...after])).toEqual(new Set([1, 2, 3, 4, 5, 6, 7, 8, 9]));
});

test('ignores an ack for an earlier ping', () => {
  const node = driveNode(createNode, { members: [0, 1] });
  const earlier = ackedProbe(node);
  probe(node);
  expect(node.receive(1, { type: 'ack', seq: earlier.seq, origin: 0 })).toEqual([]);
  node.round();
  expect(node.belief(1)).toBe('dead');
});

test("does not count another node's ack as its own", () => {
  const node = driveNode(createNode, { members: [0, 1] });
  const { seq } = probe(node);
  // Node 2 happens to use the same sequence number, and this node is its proxy.
  node.receive(2, { type: 'ping-req', seq, target: 3 });
  node.receive(3, { type: 'ack', seq, origin: 2 });
  node.round();
  expect(node.belief(1)).toBe('dead');
});

// ---- the whole node

// After any sequence of events, the node has answered every ping and ping-req, even from a peer that it considers
// dead. It has pinged one live peer per round, and considers a peer dead only after a failed probe or a rumor.
// It pushes each death that it detects, and never asks a dead peer to be a proxy.
property('handles a random mix of pings, acks, timers and deaths');

test('one broken link causes no false positives', () => {
  const cluster = createCluster(createNode, { nodes: 6 });
  cluster.partition([2], [4]); // The other nodes still reach both.
  cluster.run(12);
  expect(cluster.beliefsAbout(2)).toEqual(['alive']); // The distinct beliefs of all other nodes.
  expect(cluster.beliefsAbout(4)).toEqual(['alive']);
});

// The node never modifies `setup.members` or a message that it receives.
property('leaves its inputs unchanged in all of the tests above');

remainingChecks(); // Any in test/checks that have no title above.
