import { setTimeout as sleep } from 'node:timers/promises';
import { assemble, sayGoodbye, statedAddresses } from '../../../src/cluster/assemble.ts';
import type { ClusterCode } from '../../../src/cluster/code.ts';
import type { NodeId, StoringNode } from '../../../src/gossip/types.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../../src/sim/knobs.ts';
import { writeAddresses } from '../../../src/wire/address-book.ts';
import { sealWith } from '../../../src/datagram/codec.ts';
import { machineClock, type Address, type Clock } from '../../../src/wire/transport.ts';
import type { WiredWorld } from '../../../src/wire/world.ts';
import { ActivityLog } from './activity-log.ts';
import { createParticipant, type Participant, type ParticipantOptions } from './participant.ts';
import type { Transports } from './transports.ts';

/** Separates the room from other clusters that use the same secret. It is part of the wire format. */
const LABEL = 'the class on the wall';

/** Time for the last datagrams to be sent before the sockets close. */
const FLUSH_DELAY_MS = 100;

/** Node settings for a room. Rumors reach almost every member anyway, so anti-entropy runs less often than usual. */
export const KNOBS = nodeKnobs({ ...KNOB_DEFAULTS, fanout: 2, k: 3, repairEvery: 10 });

export interface RunningParticipant extends Participant {
  readonly id: NodeId;
  readonly node: StoringNode;
  readonly log: ActivityLog;
  readonly wired: WiredWorld;
  /** Announces that the member is leaving, and closes its sockets. */
  leave(): Promise<void>;
}

export interface StartParticipantOptions extends Pick<
  ParticipantOptions,
  'badge' | 'hasOwnPush' | 'isPhone' | 'onMessage'
> {
  readonly id: NodeId;
  readonly code: ClusterCode;
  readonly secret: string;
  readonly transports: Transports;
  /** Addresses to join through. Empty for the first member. */
  readonly seeds: readonly Address[];
  /** Defaults to the system clock. */
  readonly clock?: Clock;
}

/** Starts a member of the room in this process. */
export function startParticipant({
  id,
  code,
  secret,
  transports,
  seeds,
  clock = machineClock,
  ...setup
}: StartParticipantOptions): RunningParticipant {
  const life = Date.now();
  const time = { clock, life, seed: life + id };
  const parts = { ...time, id, code, knobs: KNOBS, seal: sealWith(secret, LABEL) };
  const log = new ActivityLog(id, () => clock.now());
  const { node, world } = assemble({
    ...parts,
    transport: transports.transport,
    listener: (event) => log.record(event),
  });
  const participant = createParticipant({ node, world, clock, log, life, ...setup });
  const member = code.run(node, participant.world);
  node.write(statedAddresses(id, writeAddresses(transports.addresses), life));
  member.join(seeds);
  return {
    ...{ ...participant, id, node, log, wired: world },
    async leave() {
      sayGoodbye(node, world, code.encode, life);
      member.leave();
      await sleep(FLUSH_DELAY_MS);
      await world.close();
    },
  };
}
