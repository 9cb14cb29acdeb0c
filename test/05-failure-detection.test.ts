// Step 05: failure detection. Each test shows one example, and test/checks runs further cases under the same title.
// `driveNode` creates node 0 of nodes 0 to 5, and the test plays its peers. `round` lets the current round end, with
// its timers, and starts the next. `round`, `wait` and `receive` return what the node sent, and `read` returns a value.
// `probe` starts a round and returns its ping, and `ackedProbe` also acks it. `targets` repeats that to list the peers.
import { expect } from 'vitest';
import type { Push } from '../steps/02-push/push.ts';
import { createNode } from '../steps/05-failure-detection/failure-detection.ts';
import './checks/05-failure-detection.ts';
import { oneNode } from './support/one-node.ts';
import { ackedProbe, probe, targets } from './support/rounds.ts';
import { createCluster, driveNode, ofType } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';

/** The rumor that a node is dead. */
const deathOf = (peer: number): Push => ({
  type: 'push',
  updates: [{ key: `dead/${peer}`, value: 'dead', version: 1, writer: peer }],
});

// ---- startProbe, which needs `nextTarget`

test('pings one other node when a round begins (round-robin)', () => {
  const node = driveNode(createNode, { id: 3, members: [3, 0] });
  expect(ofType('ping', node.round())).toMatchObject([{ to: 0, message: { type: 'ping', origin: 3 } }]);
});

test('pings one other node when a round begins (random)', () => {
  const node = driveNode(createNode, { id: 3, members: [3, 0], probeOrder: 'random' });
  expect(ofType('ping', node.round())).toMatchObject([{ to: 0, message: { type: 'ping', origin: 3 } }]);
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
  const node = driveNode(createNode, { nodes: 10 });
  const { target, seq, origin } = probe(node);
  node.receive(target, { type: 'ack', seq, origin });
  expect(ofType('ping-req', node.round())).toEqual([]); // The timer fires, but no indirect probe follows.
  expect(node.belief(target)).toBe('alive');
});

test('gives every ping its own sequence number', () => {
  const node = driveNode(createNode, { nodes: 10 });
  const first = ackedProbe(node);
  const second = probe(node);
  expect(second.seq, 'a new sequence number').not.toBe(first.seq);
  expect(second.seq, 'an integer').toSatisfy(Number.isInteger);
});

// ---- nextTarget

test('probes every peer once before probing any twice', () => {
  const node = driveNode(createNode, { id: 3, nodes: 7, seed: 3 });
  for (let pass = 1; pass <= 4; pass++) {
    expect(new Set(targets(node, 6)).size, 'each of the six peers once').toBe(6);
  }
});

test('reshuffles after each pass', () => {
  const node = driveNode(createNode, { nodes: 10, seed: 4 });
  const pinged = targets(node, 12 * 9); // Each round needs a ping, even if a shuffle puts the node's own ID last.
  expect(pinged.slice(9, 18), 'a new order for each pass of nine').not.toEqual(pinged.slice(0, 9));
});

test('keeps its probe order when a peer dies, and skips that peer', () => {
  const node = driveNode(createNode, { nodes: 10, fanout: 1 });
  const probed = targets(node, 4);
  const [dead, ...due] = [1, 2, 3, 4, 5, 6, 7, 8, 9].filter((peer) => !probed.includes(peer));
  node.receive(9, deathOf(dead!));
  expect(node.belief(dead!)).toBe('dead');
  const next = targets(node, 3);
  expect(due, `three of nodes ${due.join(', ')}`).toEqual(expect.arrayContaining(next));

  const last = due.find((peer) => !next.includes(peer))!;
  node.receive(9, deathOf(last)); // Only a dead peer is left in this pass.
  expect(probe(node).target, 'a live peer, from a new pass').not.toBe(last);
});

test("with probeOrder 'random', can ping any peer in any round, even twice in a row", () => {
  const node = driveNode(createNode, { nodes: 5, probeOrder: 'random', seed: 5 });
  const pinged = targets(node, 100);
  // Round-robin would never repeat a peer within a pass of four rounds.
  const repeats = pinged.filter((peer, round) => round % 4 !== 0 && peer === pinged[round - 1]);
  expect(repeats, 'the same peer twice in a row, now and then').not.toEqual([]);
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
  expect(targets(node, 3), `node ${peer} among them`).toContain(peer);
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
  node.receive(0, { type: 'ping-req', seq: 7, target: 5 }); // Two nodes may use the same seq.
  expect(node.receive(5, { type: 'ack', seq: 7, origin: 4 })).toMatchObject([
    { to: 4, message: { type: 'ack', seq: 7, origin: 4 } },
  ]);
});

test('never modifies a message it received or sent', () => {
  const node = oneNode(createNode, { id: 3 }); // Its `handle` passes your node this very object.
  const ping = { type: 'ping', seq: 7, origin: 4 } as const;
  node.handle({ type: 'message', from: 4, message: ping });
  expect(ping, 'the received object unchanged').toEqual({ type: 'ping', seq: 7, origin: 4 });
});

// ---- askOthers

test('starts an indirect probe after the timeout, and not before', () => {
  const node = driveNode(createNode, { nodes: 10, pingTimeout: 300 });
  const { target } = probe(node);
  expect(node.wait(299)).toEqual([]);
  expect(ofType('ping-req', node.wait(1)), 'ping-reqs: the timeout has expired').not.toHaveLength(0);
  expect(node.belief(target)).toBe('alive');
});

test('keeps responsive peers in `this.alive`', () => {
  const node = driveNode(createNode, { id: 3, nodes: 5, fanout: 4, pingTimeout: 300 });
  const [ping] = ofType('ping', node.round());
  node.wait(300);
  // The ack is late, so the node has already picked proxies. (Without a ping, an earlier test fails.)
  if (ping) node.receive(ping.to, { ...ping.message, type: 'ack' });
  // Picking proxies must not have changed the live list, which decides where rumors go.
  node.write({ key: 'color', value: 'red', version: 1, writer: 3 });
  expect(ofType('push', node.round()), 'a push to all four peers').toHaveLength(4);
});

test('sends ping-reqs to up to `proxies` peers, never to the target', () => {
  const small = driveNode(createNode, { nodes: 4, proxies: 3, seed: 0 });
  const { target, seq } = probe(small);
  const requests = small.wait(999);
  expect(
    requests.map(({ to }) => to),
    `nothing to node ${target}, the target`,
  ).not.toContain(target);
  const request = { message: { type: 'ping-req', seq, target } };
  expect(requests).toMatchObject([request, request]); // Only two other peers exist.

  const large = driveNode(createNode, { nodes: 10, proxies: 8, seed: 0 });
  probe(large);
  expect(large.wait(999), 'one ping-req to each of the eight other peers').toHaveLength(8);

  const limited = driveNode(createNode, { nodes: 10, proxies: 3, seed: 0 });
  probe(limited);
  expect(limited.wait(999), 'three ping-reqs').toHaveLength(3);
});

test('ignores the timer of an earlier ping', () => {
  // A round lasts 1,000 ms, so this timeout expires in the next one.
  const node = driveNode((setup) => createNode({ ...setup, pingTimeout: 1050 }), { nodes: 3 });
  ackedProbe(node);
  probe(node);
  expect(node.wait(50), "no message: pingTimeout is 1050, so that was the first ping's timer").toEqual([]);
});

// A `property` has no single example, so only its cases in test/checks run.
// Over many indirect probes, the node asks many different sets of proxies, from all over the cluster.
property('picks proxies at random');

// ---- declareDead, and which acks prevent it

test('gives a peer until the next round to answer', () => {
  const node = driveNode(createNode, { members: [0, 1] });
  const { target } = probe(node);
  node.wait(999);
  expect(node.belief(target)).toBe('alive');
  node.round();
  expect(node.belief(target)).toBe('dead');
});

test('spreads the same membership update, whichever node detects the failure', () => {
  function rumorAboutNode1(id: number) {
    const node = driveNode(createNode, { id, members: [id, 1, 5] });
    // Node 5 acks its pings, and node 1 does not.
    for (let round = 1; round < 100; round++) {
      const { target, seq, origin } = probe(node);
      if (target === 1) break;
      node.receive(target, { type: 'ack', seq, origin });
    }
    const updates = ofType('push', node.round()).flatMap(({ message }) => message.updates);
    expect(updates, 'a push that says that node 1 is dead').not.toHaveLength(0);
    return updates[0];
  }
  const fromNode0 = rumorAboutNode1(0);
  expect(rumorAboutNode1(2), 'the update that node 0 pushes in the same situation').toEqual(fromNode0);
});

test('accepts an ack from any node until the round is over', () => {
  const node = driveNode(createNode, { nodes: 10, pingTimeout: 300 });
  const { target, seq, origin } = probe(node);
  const [request] = ofType('ping-req', node.wait(300));
  expect(request, 'a ping-req').toBeDefined();
  node.receive(request!.to, { type: 'ack', seq, origin }); // The proxy forwards the ack.
  node.round();
  expect(node.belief(target)).toBe('alive');
});

test('keeps its probe order after it declares a node dead', () => {
  const node = driveNode(createNode, { nodes: 10, fanout: 1 });
  const before = targets(node, 4);
  const silent = probe(node).target;
  const after = targets(node, 4);
  expect(new Set([...before, silent, ...after]), 'the peers not yet probed in this pass').toEqual(
    new Set([1, 2, 3, 4, 5, 6, 7, 8, 9]),
  );
});

test('ignores an ack for an earlier ping', () => {
  const node = driveNode(createNode, { members: [0, 1] });
  const earlier = ackedProbe(node);
  probe(node);
  expect(node.receive(1, { type: 'ack', seq: earlier.seq, origin: earlier.origin })).toEqual([]);
  node.round();
  expect(node.belief(1)).toBe('dead');
});

test("does not count another node's ack as its own", () => {
  const node = driveNode(createNode, { nodes: 4 });
  const { target, seq } = probe(node);
  // Another node happens to use the same sequence number, and this node is its proxy.
  const [origin, other] = [1, 2, 3].filter((peer) => peer !== target) as [number, number];
  node.receive(origin, { type: 'ping-req', seq, target: other });
  node.receive(other, { type: 'ack', seq, origin });
  node.round();
  expect(node.belief(target)).toBe('dead');
});

// ---- the whole node

// After any sequence of events, the node has answered every ping and ping-req, even from a peer that it considers
// dead. It has pinged one live peer per round, and considers a peer dead only after a failed probe or a rumor.
// It pushes each death that it detects, and never asks a dead peer to be a proxy.
test('handles a random mix of pings, acks, timers and deaths', () => {
  const node = driveNode(createNode, { nodes: 3 });
  node.receive(1, deathOf(2));
  expect(node.receive(2, { type: 'ping', seq: 7, origin: 2 })).toMatchObject([{ to: 2, message: { type: 'ack' } }]);
  // With one live peer, every shuffle ends on that peer or on the node's own ID.
  expect(new Set(targets(node, 10)), 'node 1 in every round').toEqual(new Set([1]));
  probe(node); // This ping gets no ack.
  expect(node.wait(999), 'no ping-req: the only possible proxy is dead').toEqual([]);
  expect(node.round(), 'no message: both peers are dead now').toEqual([]);
});

test('one broken link causes no false positives', () => {
  const cluster = createCluster(createNode, { nodes: 6 });
  cluster.partition([2], [4]); // The other nodes still reach both.
  while (cluster.round < 12) {
    cluster.run(1);
    expect(cluster.beliefsAbout(2)).toEqual(['alive']); // The distinct beliefs of all other nodes.
    expect(cluster.beliefsAbout(4)).toEqual(['alive']);
  }
});

// The node never modifies `setup.members` or a message that it receives.
property('leaves its inputs unchanged in all of the tests above');

remainingChecks(); // Any in test/checks that have no title above.
