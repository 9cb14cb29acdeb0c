import type { NodeId, StoringNode, World } from '../../gossip/types.ts';
import { fieldsIn, worn, type Badge } from './badge.ts';
import { FAULT_BEGINS, FAULT_LASTS, NOTICE, noticeIn, parts, RUMOR, type Fault, type Notice } from './notice.ts';

/*
 * What a member of the room does beside gossip. It is the same in a laptop, in a page on a phone and in a member
 * that is only played, so it knows neither Node nor a browser.
 */

/** So many milliseconds after the rumor has come, the wall is told: nobody says whether a datagram arrives. */
const TELL_AGAIN = [0, 1_000, 3_000];

/** "I have heard version 3 of the rumor, so many milliseconds ago": to the wall alone, which draws the curve. */
export interface Heard {
  readonly version: number;
  readonly ago: number;
  /** The peer that sent it. Members of earlier releases omit this. */
  readonly via?: NodeId;
}

export interface GuestSetup {
  readonly node: StoringNode;
  readonly world: World;
  /** When this life began, in milliseconds since 1970. What it wears counts from there. */
  readonly life: number;
  readonly badge: Badge;
  readonly onNotice?: (notice: Notice) => void;
  readonly onRumor?: (via: NodeId) => void;
  /** Only the wall is told this. */
  readonly onHeard?: (from: NodeId, heard: Heard) => void;
}

export interface Guest {
  /** The world for its node: what an act does to the network happens here. */
  readonly world: World;
  /** Changes what is on its badge, and tells everybody. */
  wear(changes: Partial<Badge>): void;
}

export function enterRoom({ node, world, life, badge, onNotice = () => {}, onRumor, onHeard }: GuestSetup): Guest {
  let [wearing, version] = [badge, life];
  let fault: Fault | undefined;
  const seen = { notice: 0, rumor: 0 };

  const isLost = (other: NodeId | string): boolean => {
    if (fault === undefined || typeof other === 'string') return false;
    return 'cut' in fault ? parts(fault, node.id, other) : world.random.next() < fault.loss;
  };
  const send: World['send'] = (to, bytes) => void (isLost(to) || world.send(to, bytes));

  const suffer = (next: Fault): void => {
    world.after(FAULT_BEGINS, () => (fault = next));
    world.after(FAULT_BEGINS + FAULT_LASTS, () => {
      // Another may have begun meanwhile.
      if (fault === next) fault = undefined;
    });
  };
  const tellWall = (wall: NodeId, heard: number, via: NodeId): void => {
    for (const ago of TELL_AGAIN) {
      world.after(ago, () =>
        send(wall, new TextEncoder().encode(JSON.stringify({ type: 'heard', version: heard, ago, via }))),
      );
    }
  };
  /** Has a message brought something for this member? */
  const look = (from: NodeId): void => {
    const [notice, rumor] = [node.read(NOTICE), node.read(RUMOR)];
    if (notice !== undefined && notice.version > seen.notice) {
      seen.notice = notice.version;
      const read = noticeIn(notice);
      if (read.fault !== undefined) suffer(read.fault);
      onNotice(read);
    }
    if (rumor !== undefined && rumor.version > seen.rumor) {
      seen.rumor = rumor.version;
      if (rumor.writer !== node.id) tellWall(rumor.writer, rumor.version, from);
      onRumor?.(from);
    }
  };

  node.write(worn(node.id, wearing, version));
  return {
    world: {
      random: world.random,
      after: world.after,
      send,
      listen: (hear) =>
        world.listen((from, bytes) => {
          const heard = onHeard === undefined ? undefined : heardIn(bytes);
          if (heard !== undefined) return onHeard!(from, heard);
          // A cut works both ways; what a bad network loses was lost when it was sent.
          if (parts(fault, node.id, from)) return;
          hear(from, bytes);
          look(from);
        }),
    },
    wear(changes) {
      wearing = { ...wearing, ...changes };
      node.write(worn(node.id, wearing, ++version));
    },
  };
}

/** No message of a node looks like that. */
function heardIn(bytes: Uint8Array): Heard | undefined {
  if (bytes.length > 100) return undefined;
  const { type, version, ago, via } = fieldsIn(new TextDecoder().decode(bytes));
  if (type !== 'heard' || typeof version !== 'number' || typeof ago !== 'number') return undefined;
  return {
    version,
    ago: Math.min(Math.max(0, ago), TELL_AGAIN.at(-1)!),
    via: typeof via === 'number' ? via : undefined,
  };
}
