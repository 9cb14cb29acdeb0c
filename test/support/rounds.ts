/** Plays rounds for the examples of steps 05 and 07, and describes them for a failure. */
import { expect } from 'vitest';
import type { NodeId } from '../../src/gossip/types.ts';
import type { DetectorMessage } from '../../steps/05-failure-detection/failure-detection.ts';
import type { Digest, RepairMessage } from '../../steps/07-anti-entropy/anti-entropy.ts';
import { only, told } from './one-node.ts';
import { listed } from './show.ts';
import { ofType, type DrivenNode, type Outgoing } from './simulation/single-node.ts';
import { asRoutine } from './test-input.ts';
import { observe } from './transcript.ts';

const MAX_ROUNDS_PER_DIGEST = 20;
const MAX_TARGETS_SHOWN = 18;

interface Probe {
  readonly target: NodeId;
  readonly seq: number;
  readonly origin: NodeId;
}

/** Starts a round, and returns the node's ping. */
export function probe(node: DrivenNode<DetectorMessage>): Probe {
  const pings = ofType('ping', node.round());
  expect(pings, 'one ping in every round').toHaveLength(1);
  const { to: target, message } = pings[0]!;
  const { seq, origin } = message;
  return observe({ target, seq, origin }, { did: () => `pinged node ${target} with seq ${seq}`, isContext: true });
}

/** The same, but the target acks at once. */
export function ackedProbe(node: DrivenNode<DetectorMessage>): Probe {
  const { target, seq, origin } = probe(node);
  node.receive(target, { type: 'ack', seq, origin });
  return { target, seq, origin };
}

/** The targets of the next few probes, which are all acked. */
export function targets(node: DrivenNode<DetectorMessage>, rounds: number): NodeId[] {
  const pinged = Array.from({ length: rounds }, () => {
    const { target, seq, origin } = probe(node);
    asRoutine(() => node.receive(target, { type: 'ack', seq, origin }));
    return target;
  });
  const did = (): string =>
    rounds === 1
      ? `pinged node ${pinged[0]}`
      : `pinged nodes ${listed(pinged.slice(0, MAX_TARGETS_SHOWN))}${rounds > MAX_TARGETS_SHOWN ? ' …' : ''}`;
  return observe(pinged, { did, isSummary: rounds > 1, isContext: true });
}

/** Runs some rounds in which every ping is acked, and returns the digests that the node sends. */
export function digestsIn(rounds: number, node: DrivenNode<RepairMessage>): Outgoing<Digest>[] {
  const digests = Array.from({ length: rounds }, () => digestsOfRound(node)).flat();
  return observe(digests, { did: digestsText, noun: 'digest', isSummary: rounds > 1 });
}

/** Runs such rounds until the node sends a digest. */
export function nextDigest(node: DrivenNode<RepairMessage>): Outgoing<Digest> {
  let digests: Outgoing<Digest>[] = [];
  for (let round = 0; round < MAX_ROUNDS_PER_DIGEST && digests.length === 0; round++) digests = digestsOfRound(node);
  const did = (): string =>
    digests.length === 0 ? `sent no digest in the last ${MAX_ROUNDS_PER_DIGEST} rounds` : told(digests);
  observe(digests, { did, isSummary: digests.length === 0 });
  expect(digests, 'a digest every `repairEvery` rounds').not.toHaveLength(0);
  return digests[0]!;
}

function digestsOfRound(node: DrivenNode<RepairMessage>): Outgoing<Digest>[] {
  const sent = node.round();
  for (const { to, message } of only('ping', sent)) {
    asRoutine(() => node.receive(to, { type: 'ack', seq: message.seq, origin: message.origin }));
  }
  return only('digest', sent);
}

function digestsText(digests: readonly Outgoing<Digest>[]): string {
  return digests.length === 0 ? 'sent no digest' : told(digests);
}
