import type { NodeId } from '../../../gossip/types.ts';
import { backFrom, sendsOf, type Moment } from '../moment.ts';

/** A ping, and who is to answer it. */
export interface Probe {
  readonly target: NodeId;
  readonly seq: number;
}

/** Step 06 pings the accused once more, under this number. Nobody waits for that ack. */
export const TELLING = -1;

/** The pings that a node has sent to find out who lives. */
export function probesIn(moment: Moment): Probe[] {
  if (moment.event.type !== 'round') return [];
  return sendsOf(moment).flatMap(({ to, message: { type, seq } }) =>
    type === 'ping' && seq !== TELLING ? [{ target: to, seq: seq! }] : [],
  );
}

/** The probe of the present round, as long as its ack has not come. */
export function openProbe(moment: Moment | undefined): Probe | undefined {
  const answered = new Set<number | undefined>();
  for (const each of backFrom(moment)) {
    const { event } = each;
    if (event.type === 'message' && event.message.type === 'ack' && event.message.origin === each.node)
      answered.add(event.message.seq);
    if (event.type === 'round') return probesIn(each).find(({ seq }) => !answered.has(seq));
  }
  return undefined;
}
