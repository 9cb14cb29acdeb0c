import type { NodeId, StoringNode, World } from '../../gossip/types.ts';
import { parseFields, badgeUpdate, type Badge } from './badge.ts';
import {
  FAULT_DELAY_MS,
  FAULT_DURATION_MS,
  NOTICE_KEY,
  parseNotice,
  separates,
  RUMOR_KEY,
  type NetworkFault,
  type Notice,
} from './notice.ts';

/*
 * Adds classroom behavior to a gossip node: its badge, injected faults and rumor receipts. Laptops, phones and
 * simulated members all share this code, so it uses no Node or browser APIs.
 */

/** A receipt is sent several times, because datagrams are not acknowledged. */
const RECEIPT_DELAYS_MS = [0, 1_000, 3_000];

/** Tells the projector node, for its chart, that a member heard this version of the rumor `ago` milliseconds ago. */
export interface RumorReceipt {
  readonly version: number;
  readonly ago: number;
  /** The peer that sent it. Members of earlier releases omit this. */
  readonly via?: NodeId;
}

export interface ParticipantOptions {
  readonly node: StoringNode;
  readonly world: World;
  /** The start time in milliseconds since the epoch. Badge versions count up from it. */
  readonly life: number;
  readonly badge: Badge;
  readonly onNotice?: (notice: Notice) => void;
  readonly onRumor?: (via: NodeId) => void;
  /** Only the projector node receives receipts. */
  readonly onHeard?: (from: NodeId, heard: RumorReceipt) => void;
}

export interface Participant {
  /** The `World` to run the node in. It applies the network faults of a demonstration. */
  readonly world: World;
  /** Changes the badge and gossips the new version. */
  updateBadge(changes: Partial<Badge>): void;
}

export function createParticipant({
  node,
  world,
  life,
  badge,
  onNotice = () => {},
  onRumor,
  onHeard,
}: ParticipantOptions): Participant {
  let [currentBadge, version] = [badge, life];
  let fault: NetworkFault | undefined;
  const seen = { notice: 0, rumor: 0 };

  const shouldDrop = (other: NodeId | string): boolean => {
    if (fault === undefined || typeof other === 'string') return false;
    return 'cut' in fault ? separates(fault, node.id, other) : world.random.next() < fault.loss;
  };
  const send: World['send'] = (to, bytes) => void (shouldDrop(to) || world.send(to, bytes));

  const scheduleFault = (next: NetworkFault): void => {
    world.after(FAULT_DELAY_MS, () => (fault = next));
    world.after(FAULT_DELAY_MS + FAULT_DURATION_MS, () => {
      // Another fault may have started in the meantime.
      if (fault === next) fault = undefined;
    });
  };
  const sendReceipt = (projector: NodeId, heard: number, via: NodeId): void => {
    for (const ago of RECEIPT_DELAYS_MS) {
      world.after(ago, () =>
        send(projector, new TextEncoder().encode(JSON.stringify({ type: 'heard', version: heard, ago, via }))),
      );
    }
  };
  /** Checks whether the last message delivered a new notice or rumor. */
  const checkForUpdates = (from: NodeId): void => {
    const [notice, rumor] = [node.read(NOTICE_KEY), node.read(RUMOR_KEY)];
    if (notice !== undefined && notice.version > seen.notice) {
      seen.notice = notice.version;
      const parsed = parseNotice(notice);
      if (parsed.fault !== undefined) scheduleFault(parsed.fault);
      onNotice(parsed);
    }
    if (rumor !== undefined && rumor.version > seen.rumor) {
      seen.rumor = rumor.version;
      if (rumor.writer !== node.id) sendReceipt(rumor.writer, rumor.version, from);
      onRumor?.(from);
    }
  };

  node.write(badgeUpdate(node.id, currentBadge, version));
  return {
    world: {
      random: world.random,
      after: world.after,
      send,
      listen: (listener) =>
        world.listen((from, bytes) => {
          const heard = onHeard === undefined ? undefined : parseReceipt(bytes);
          if (heard !== undefined) return onHeard!(from, heard);
          // A partition blocks both directions. Packet loss was already applied by the sender.
          if (separates(fault, node.id, from)) return;
          listener(from, bytes);
          checkForUpdates(from);
        }),
    },
    updateBadge(changes) {
      currentBadge = { ...currentBadge, ...changes };
      node.write(badgeUpdate(node.id, currentBadge, ++version));
    },
  };
}

/** Returns undefined for gossip messages, none of which has this shape. */
function parseReceipt(bytes: Uint8Array): RumorReceipt | undefined {
  if (bytes.length > 100) return undefined;
  const { type, version, ago, via } = parseFields(new TextDecoder().decode(bytes));
  if (type !== 'heard' || typeof version !== 'number' || typeof ago !== 'number') return undefined;
  return {
    version,
    ago: Math.min(Math.max(0, ago), RECEIPT_DELAYS_MS.at(-1)!),
    via: typeof via === 'number' ? via : undefined,
  };
}
