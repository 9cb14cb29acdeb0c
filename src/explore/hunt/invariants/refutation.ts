import type { NodeId } from '../../../gossip/types.ts';
import { factOf, incarnationOf, type Talk } from '../../../view/sequence/talk.ts';
import { heardIn, isSame, sendsOf, type Moment } from '../moment.ts';
import { openProbe, TELLING } from './probe.ts';
import type { Broken, Promised } from './invariant.ts';

export const denies: Promised = {
  sentence: 'A suspect is notified, and refutes the suspicion with a higher incarnation.',
  since: 6,
  isAboutTalk: true,
  broken: (now) => wrongDenial(now) ?? notPinged(now) ?? notTold(now),
};

function wrongDenial(now: Moment): Broken | undefined {
  const key = `member/${now.node}`;
  const heard = heardIn(now).filter((update) => update.key === key);
  const newest = [now.before!.view.known.get(key), ...heard].reduce((one, other) =>
    (other?.version ?? 0) > (one?.version ?? 0) ? other : one,
  );
  const said = now.view.known.get(key);
  if (newest === undefined)
    return said && { did: `announces "${factOf(said)}" unprompted`, right: 'no update: there is nothing to refute' };
  const right = newest.value === 'alive' ? newest.version : 3 * (incarnationOf(newest.version) + 1) + 1;
  if (said?.version === right) return undefined;
  const because =
    newest.value === 'alive'
      ? 'there is nothing to refute'
      : `it was marked ${newest.value} in incarnation ${incarnationOf(newest.version)}`;
  return {
    did: `stores "${said === undefined ? 'nothing' : factOf(said)}" about itself`,
    right: `alive in incarnation ${incarnationOf(right)}, since ${because}`,
  };
}

function notPinged(now: Moment): Broken | undefined {
  const silent = now.event.type === 'round' ? openProbe(now.before)?.target : undefined;
  if (
    silent === undefined ||
    now.view.beliefs.get(silent) === 'dead' ||
    sendsOf(now).some(({ to, message }) => to === silent && message.type === 'ping' && message.seq === TELLING)
  )
    return undefined;
  return { did: `suspects node ${silent} without sending it \`pingOnce\``, right: 'a ping to notify it immediately' };
}

/** What is said about somebody travels with each ping to them, and with each ack of theirs. */
function notTold(now: Moment): Broken | undefined {
  for (const { to, message } of sendsOf(now)) {
    const about = subjectOf(now.node, to, message);
    if (about === undefined) continue;
    const said = now.view.known.get(`member/${about}`);
    const told = message.updates ?? [];
    const needed = said !== undefined && (said.value !== 'alive' || about === now.node);
    if (needed && !told.some((update) => isSame(update, said)))
      return { did: `leaves "${factOf(said)}" out of its ${message.type} to node ${to}`, right: 'to piggyback it' };
    const untrue = told.find((update) => !isSame(update, now.view.known.get(update.key)));
    if (untrue !== undefined)
      return { did: `tells node ${to} "${factOf(untrue)}"`, right: 'only updates that it has stored' };
  }
  return undefined;
}

function subjectOf(self: NodeId, to: NodeId, { type }: Talk): NodeId | undefined {
  if (type === 'ping') return to;
  return type === 'ack' ? self : undefined;
}
