/** Plays rounds for the examples of steps 05 and 07, and describes them for a failure. */
import { expect } from 'vitest';
import type { NodeId } from '../../src/gossip/types.ts';
import type { DetectorMessage } from '../../steps/05-failure-detection/failure-detection.ts';
import type { Digest, RepairMessage } from '../../steps/07-anti-entropy/anti-entropy.ts';
import { told } from './one-node.ts';
import { listed } from './show.ts';
import { ofType, type DrivenNode, type Outgoing } from './simulation/single-node.ts';
import { asRoutine } from './test-input.ts';
import { observe } from './transcript.ts';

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
  const digests: Outgoing<Digest>[] = [];
  for (let round = 0; round < rounds; round++) {
    const sent = node.round();
    digests.push(...ofType('digest', sent));
    for (const { to, message } of ofType('ping', sent)) {
      asRoutine(() => node.receive(to, { type: 'ack', seq: message.seq, origin: message.origin }));
    }
  }
  const did = (): string => (digests.length === 0 ? 'sent no digest' : told(digests));
  return observe(digests, { did, noun: 'digest', isSummary: rounds > 1 });
}
