import type { NodeId } from '../../../../src/gossip/types.ts';
import { historyOf, sendsOf, type Snapshot } from '../node-snapshot.ts';

export interface Probe {
  readonly target: NodeId;
  readonly seq: number;
}

/** The sequence number of the extra ping that notifies a suspect in step 06. Its ack is not awaited. */
export const NOTIFY_SEQ = -1;

/** The failure detection pings that the node sent in this event. */
export function probesIn(snapshot: Snapshot): Probe[] {
  if (snapshot.event.type !== 'round') return [];
  return sendsOf(snapshot).flatMap(({ to, message: { type, seq } }) =>
    type === 'ping' && seq !== NOTIFY_SEQ ? [{ target: to, seq: seq! }] : [],
  );
}

/** The current round's probe, if it has not been acked yet. */
export function pendingProbe(snapshot: Snapshot | undefined): Probe | undefined {
  const answered = new Set<number | undefined>();
  for (const each of historyOf(snapshot)) {
    const { event } = each;
    if (event.type === 'message' && event.message.type === 'ack' && event.message.origin === each.node)
      answered.add(event.message.seq);
    if (event.type === 'round') return probesIn(each).find(({ seq }) => !answered.has(seq));
  }
  return undefined;
}
