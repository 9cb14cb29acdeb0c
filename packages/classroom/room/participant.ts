/** Adds classroom behavior to a gossip node: its badge, injected faults, reports, and the news for its owner. */
import type { NodeId, StoringNode, World } from '../../../src/gossip/types.ts';
import { RateLimit } from '../../../src/wire/rate-limit.ts';
import type { Clock } from '../../../src/wire/transport.ts';
import type { ActivityLog } from './activity-log.ts';
import { badgeUpdate, sanitizeName, type Badge } from './badge.ts';
import { decodeMessage, encodeMessage, type Bulletin, type Report, type RoomMessage } from './bulletin.ts';
import { LUNCH_KEY, RUMOR_KEY, separates } from './notice.ts';
import type { NetworkFault, News } from './notice.ts';

/** A receipt is sent several times, because datagrams are not acknowledged. */
const RECEIPT_DELAYS_MS = [0, 1_000, 3_000];
const MAX_REPORTS_PER_SECOND = 3;
/** A question or fault ends this long after the last bulletin, so that neither outlives the room. */
const BULLETIN_LIFETIME_MS = 8_000;
const NEWS_LIFETIME_MS = 60_000;

export interface ParticipantOptions {
  readonly node: StoringNode;
  readonly world: World;
  readonly clock: Clock;
  readonly log: ActivityLog;
  /** The start time in milliseconds since the epoch. Badge versions count up from it. */
  readonly life: number;
  readonly badge: Badge;
  readonly hasOwnPush?: boolean;
  readonly isPhone?: boolean;
  /** Only the projector node receives receipts and reports. */
  readonly onMessage?: (from: NodeId, message: RoomMessage) => void;
}

export interface Participant {
  /** The `World` to run the node in. It applies the network faults of a demonstration. */
  readonly world: World;
  /** Changes the badge and gossips the new version. */
  updateBadge(changes: Partial<Badge>): void;
  follow(bulletin: Bulletin): Report;
  news(): News;
}

export function createParticipant(options: ParticipantOptions): Participant {
  const { node, world, clock, log, life, hasOwnPush, isPhone, onMessage } = options;
  const limit = new RateLimit(clock, MAX_REPORTS_PER_SECOND);
  let lastRumor = 0;
  let { badge, life: badgeVersion } = options;
  let bulletin: Bulletin | undefined;
  let bulletinAt = -Infinity;

  const hasBulletin = (lifetime = BULLETIN_LIFETIME_MS): boolean => clock.now() - bulletinAt < lifetime;

  function currentFault(): NetworkFault | undefined {
    return hasBulletin() ? bulletin!.fault : undefined;
  }

  function shouldDrop(to: NodeId | string): boolean {
    const fault = currentFault();
    if (fault === undefined || typeof to === 'string') return false;
    return 'cut' in fault ? separates(fault, node.id, to) : world.random.next() < fault.loss;
  }

  /** What the node holds, if the current demonstration wrote it. */
  function valueOf(key: string): string | undefined {
    const update = node.read(key);
    return update !== undefined && update.version === bulletin?.run ? sanitizeName(String(update.value)) : undefined;
  }

  function follow(next: Bulletin): Report {
    const { run, sentAt, subject, write } = next;
    if (run !== bulletin?.run) log.clearOutages();
    bulletin = next;
    bulletinAt = clock.now();
    log.subject = subject;
    if (write !== undefined) node.write({ key: LUNCH_KEY, value: write, version: run, writer: node.id });
    const activity = { rumor: log.rumor(run), lunch: valueOf(LUNCH_KEY), outage: log.outage() };
    return { run, sentAt, subject, now: clock.now(), life, isPhone, guess: badge.guess, hasOwnPush, ...activity };
  }

  function onBulletin(projector: NodeId, next: Bulletin): void {
    const isLate = hasBulletin() && next.run === bulletin!.run && next.sentAt < bulletin!.sentAt;
    if (isLate) return;
    const report = follow(next);
    if (limit.allows(projector)) world.send(projector, encodeMessage({ type: 'report', ...report }));
  }

  /** Tells the rumor's writer if the last message delivered a new rumor. */
  function sendReceipt(via: NodeId): void {
    const { version = 0, writer = node.id } = node.read(RUMOR_KEY) ?? {};
    if (version <= lastRumor || writer === node.id) return;
    lastRumor = version;
    const by = log.rumor(version)?.by;
    for (const delay of RECEIPT_DELAYS_MS) {
      world.after(delay, () => world.send(writer, encodeMessage({ type: 'heard', version, via, by })));
    }
  }

  function headline(): string | undefined {
    const rumor = valueOf(RUMOR_KEY);
    if (rumor !== undefined) return `You heard the rumor: "${rumor}"`;
    const lunch = valueOf(LUNCH_KEY);
    return lunch && `Your node says that lunch is ${lunch.toUpperCase()}.`;
  }

  node.write(badgeUpdate(node.id, badge, badgeVersion));
  return {
    world: {
      random: world.random,
      after: world.after,
      send(to, bytes) {
        if (!shouldDrop(to)) world.send(to, bytes);
      },
      listen: (listener) =>
        world.listen((from, bytes) => {
          const message = decodeMessage(bytes);
          if (message?.type === 'bulletin') return onBulletin(from, message);
          if (message !== undefined) return onMessage?.(from, message);
          // A partition blocks both directions. Packet loss was already applied by the sender.
          if (separates(currentFault(), node.id, from)) return;
          listener(from, bytes);
          sendReceipt(from);
        }),
    },
    updateBadge(changes) {
      badge = { ...badge, ...changes };
      node.write(badgeUpdate(node.id, badge, ++badgeVersion));
    },
    follow,
    news() {
      const question = hasBulletin() ? bulletin!.question : undefined;
      return hasBulletin(NEWS_LIFETIME_MS) ? { question, headline: headline(), lines: bulletin!.lines } : { question };
    },
  };
}
