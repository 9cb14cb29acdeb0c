/** Which messages explain failure detection. */
import type { NodeId } from '../../gossip/types.ts';
import { isDown, latestPartitionSide } from '../reading.ts';
import { BELIEF_CODES, WATCHED_KEY, type Flight } from '../recording.ts';
import {
  bright,
  bringsWatchedKey,
  crosses,
  describeAnyMessage,
  faint,
  isIndirect,
  isSync,
  SYNC,
  threadOf,
} from './messages.ts';
import type { Category, Context, MessageLook } from './view.ts';

/** By belief code. */
const MEMBERSHIP_NEWS: readonly Category[] = [
  { label: 'refutation', role: 'refutation' },
  { label: 'suspicion', role: 'suspect' },
  { label: 'news of death', role: 'aware' },
];
const OTHER_NEWS: Category = { label: 'news of a peer', role: 'message' };
const REJECTED: Category = { label: 'dropped by decode', role: 'message' };
const WRITE: Category = { label: 'write', role: 'hot' };
/** With more failed probes in a round, their proxies would hide everything else. */
const MAX_INDIRECT_PROBES = 3;

/**
 * With a subject, the story is the failed probes of that node and the news about it. Without one, it is every failed
 * probe, and the syncs across a partition. A round with none of these shows its routine probes faintly.
 */
export function describeMembership(
  flights: readonly Flight[],
  context: Context,
): (flight: Flight) => MessageLook | undefined {
  const { recording, frame } = context;
  const side = new Set(latestPartitionSide(recording, frame.round));
  // Where nodes refute, the news about a slow node shows the mechanism, whatever the nodes' symbols are about.
  const slow =
    recording.features.includes('suspicion') && side.size === 0
      ? recording.followed.find((node) => recording.faulty.includes(node))
      : undefined;
  const subject = context.subject ?? slow;
  const failed = failedProbes(flights, { ...context, subject });
  const needsRepair = (recording.frames[frame.round - 1]?.falsePositives ?? 0) > 0;

  const describeSubject = (flight: Flight): MessageLook | undefined => {
    const news = flight.news.findLast(({ about }) => about === subject);
    if (news !== undefined) return bright(MEMBERSHIP_NEWS[news.belief]!, flight);
    if (flight.loss === 'rejected') return bright(REJECTED, flight);
    if (bringsWatchedKey(flight)) return bright(WRITE, flight);
    if (isSync(flight) && crosses(flight, side) && (needsRepair || flight.loss === 'cut')) return bright(SYNC, flight);
    if (flight.probe === undefined || !failed.has(threadOf(flight))) return undefined;
    const isDirect = flight.from === flight.probe.origin && !isIndirect(flight);
    return isDirect || failed.size <= MAX_INDIRECT_PROBES ? describeAnyMessage(flight) : undefined;
  };
  const describeBackground = (flight: Flight): MessageLook | undefined => {
    const isRefutation = ({ about, belief }: Flight['news'][number]): boolean =>
      about === flight.from && belief === BELIEF_CODES.alive;
    if (subject === undefined && flight.news.some(isRefutation)) return faint(MEMBERSHIP_NEWS[0]!, flight);
    if (flight.news.some(({ about }) => about !== WATCHED_KEY)) return faint(OTHER_NEWS, flight);
    return flight.probe === undefined ? undefined : faint({ label: 'routine probe', role: 'message' }, flight);
  };

  return flights.some(describeSubject) ? describeSubject : describeBackground;
}

/** The threads of the probes whose direct ping got no ack in time, and whose target the picture is about. */
function failedProbes(flights: readonly Flight[], { frame, subject }: Context): Set<number> {
  const isOfInterest = (target: NodeId | undefined): boolean =>
    target !== undefined && (subject === undefined || target === subject || isDown(frame, target));
  const hasFailed = (flight: Flight): boolean => isIndirect(flight) || flight.outcome === 'lost';
  return new Set(flights.filter((flight) => isOfInterest(flight.probe?.target) && hasFailed(flight)).map(threadOf));
}
