/** The terms in which views say which messages are their subject. */
import type { NodeId } from '../../gossip/types.ts';
import { WATCHED_KEY, type Flight } from '../recording.ts';
import type { Role } from './roles.ts';
import type { Category, Context, MessageLook } from './view.ts';

const SYNC_TYPES = new Set(['digest', 'delta', 'sync', 'sync-reply']);
const THREADS_PER_NODE = 2 ** 15;

export const SYNC: Category = { label: 'sync', role: 'sync' };
const REDUNDANT: Category = { label: 'redundant', role: 'message' };

export function isSync({ message }: Flight): boolean {
  return SYNC_TYPES.has(message.type);
}

/** The same for all messages of one probe, or between one pair of nodes. A sample keeps or drops them together. */
export function threadOf({ from, to, probe }: Flight): number {
  if (probe === undefined) return Math.min(from, to) * THREADS_PER_NODE + Math.max(from, to);
  return -1 - probe.origin * THREADS_PER_NODE - (probe.seq & (THREADS_PER_NODE - 1));
}

export function bright(category: Category, flight: Flight): MessageLook {
  return { label: category.label, role: category.role, isFaint: false, thread: threadOf(flight) };
}

export function faint(category: Category, flight: Flight): MessageLook {
  return { label: category.label, role: category.role, isFaint: true, thread: threadOf(flight) };
}

/** Whether a ping or ping-req is part of an indirect probe. */
export function isIndirect({ from, to, probe }: Flight): boolean {
  return probe?.target !== undefined && (from !== probe.origin || to !== probe.target);
}

/** A message by its type, whatever the view. */
export function describeAnyMessage(flight: Flight): MessageLook {
  if (isIndirect(flight)) return bright({ label: 'indirect ping', role: 'indirect' }, flight);
  if (isSync(flight)) return bright(SYNC, flight);
  return bright({ label: flight.message.type, role: flight.probe === undefined ? 'message' : 'probe' }, flight);
}

export function bringsWatchedKey({ news }: Flight): boolean {
  return news.some(({ about }) => about === WATCHED_KEY);
}

export function crosses({ from, to }: Flight, side: ReadonlySet<NodeId>): boolean {
  return side.has(from) !== side.has(to);
}

/**
 * For views of one key. The subject is every message that brings its news or is lost with it, and every sync that does
 * so. Other messages with the key are faint, and the rest are left out.
 */
export function describeSpread(
  flights: readonly Flight[],
  { recording }: Context,
  newsOf: (value: number) => Category,
): (flight: Flight) => MessageLook | undefined {
  const usefulSyncs = new Set(flights.filter((each) => isSync(each) && bringsWatchedKey(each)).map(threadOf));
  return (flight) => {
    if (isSync(flight)) {
      const matters = flight.loss === 'cut' || usefulSyncs.has(threadOf(flight));
      return (matters ? bright : faint)(SYNC, flight);
    }
    if (bringsWatchedKey(flight)) return bright(newsOf(flight.value), flight);
    if (flight.value === -1 || recording.values[flight.value] === undefined) return undefined;
    if (flight.outcome === 'lost' || flight.outcome === 'under way') return bright(newsOf(flight.value), flight);
    return faint(REDUNDANT, flight);
  };
}

/** For a protocol whose messages we cannot read: those that changed the receiver are the subject. */
export function describeOpaque(role: Role): () => (flight: Flight) => MessageLook {
  return () => (flight) =>
    flight.outcome === 'news'
      ? bright({ label: 'news', role }, flight)
      : faint({ label: 'message', role: 'message' }, flight);
}
