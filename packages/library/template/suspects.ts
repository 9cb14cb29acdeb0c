/**
 * Keeps one member's bad connection from getting healthy members declared dead.
 *
 * A member that was cut off returns believing that all the others have died. So each member treats a reported death
 * as a suspicion, and checks on the suspect itself.
 */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import { memberIn } from '../../../steps/06-suspicion/suspicion.ts';
import type { Context } from './context.ts';
import { statusKey, statusPing } from './records.ts';

const ALERT_FANOUT = 8;

/** Turns a secondhand report of a live peer's death into a suspicion in the same incarnation. */
export function doubtDeath({ node, membership }: Context, update: Update, from: NodeId): Update {
  const member = memberIn(update);
  if (member === undefined || update.value !== 'dead') return update;
  if (member === from || member === node.id || !membership.isLive(member)) return update;
  return { ...update, value: 'suspect', version: update.version - 1 };
}

export function suspects({ membership }: Context): NodeId[] {
  return membership.peers().filter((member) => membership.stateOf(member) === 'suspect');
}

/** A suspect's ack carries its refutation, which gossip alone might deliver too late. */
export function pingSuspects(context: Context): void {
  const { node, outbox } = context;
  for (const member of suspects(context)) outbox.send(member, statusPing(node.id, [node.read(statusKey(member))!]));
}

/** Every member waits out its own suspicion timeout, so a failed probe is announced at once to start them early. */
export function announceSuspicion({ node, membership, outbox }: Context, suspect: NodeId): void {
  const updates = [node.read(statusKey(suspect))!];
  for (const peer of membership.randomLivePeers(ALERT_FANOUT)) outbox.send(peer, { type: 'push', updates });
}
