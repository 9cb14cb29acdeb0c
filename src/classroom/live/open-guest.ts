import { setTimeout as sleep } from 'node:timers/promises';
import { assemble, sayGoodbye, statedAddresses } from '../../cluster/assemble.ts';
import type { ClusterCode } from '../../cluster/code.ts';
import type { NodeId, StoringNode } from '../../gossip/types.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../sim/knobs.ts';
import { writeAddresses } from '../../wire/address-book.ts';
import { sealWith } from '../../wire/encryption.ts';
import { machineClock, type Address, type Clock } from '../../wire/transport.ts';
import type { WiredWorld } from '../../wire/world.ts';
import { enterRoom, type Guest, type GuestSetup } from './guest.ts';
import type { Ways } from './transports.ts';

/** Other clusters with the same secret do not hear this one. */
const LABEL = 'the class on the wall';

/** What was sent last is still on its way to the network for so many milliseconds. */
const GOODBYE = 100;

/** How the nodes of a room are set up. Everybody is told everything anyway, so they compare less often than usual. */
export const KNOBS = nodeKnobs({ ...KNOB_DEFAULTS, fanout: 2, k: 3, repairEvery: 10 });

export interface OpenGuest extends Guest {
  readonly id: NodeId;
  readonly node: StoringNode;
  readonly wired: WiredWorld;
  /** Says goodbye, and closes its sockets. */
  leave(): Promise<void>;
}

export interface OpenGuestSetup extends Pick<GuestSetup, 'badge' | 'onNotice' | 'onRumor' | 'onHeard'> {
  readonly id: NodeId;
  readonly code: ClusterCode;
  readonly secret: string;
  readonly ways: Ways;
  /** Where others are; none for the first member. */
  readonly seeds: readonly Address[];
  /** Without one, that of this machine. */
  readonly clock?: Clock;
}

/** A member of the room in this process. */
export function openGuest({ id, code, secret, ways, seeds, clock, ...setup }: OpenGuestSetup): OpenGuest {
  const life = Date.now();
  const time = { clock: clock ?? machineClock, life, seed: life + id };
  const parts = { ...time, id, code, knobs: KNOBS, seal: sealWith(secret, LABEL) };
  const { node, world } = assemble({ ...parts, transport: ways.transport });
  const guest = enterRoom({ node, world, life, ...setup });
  const member = code.run(node, guest.world);
  node.write(statedAddresses(id, writeAddresses(ways.addresses), life));
  member.join(seeds);
  return {
    ...{ ...guest, id, node, wired: world },
    async leave() {
      sayGoodbye(node, world, code.encode, life);
      member.leave();
      await sleep(GOODBYE);
      await world.close();
    },
  };
}
