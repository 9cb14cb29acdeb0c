import type { NodeId } from '../../gossip/types.ts';
import { factOf, incarnationOf, type Talk } from '../../view/columns/talk.ts';
import { heardIn, isSame, sendsOf, type Moment } from '../moment.ts';
import { openProbe, TELLING } from './probe.ts';
import type { Broken, Promised } from './promise.ts';

export const denies: Promised = {
  sentence: 'An accused node is told so, and denies it in a greater incarnation.',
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
    return said && { did: `says "${factOf(said)}", and nobody has asked`, right: 'nothing: it was not accused' };
  const right = newest.value === 'alive' ? newest.version : 3 * (incarnationOf(newest.version) + 1) + 1;
  if (said?.version === right) return undefined;
  const because =
    newest.value === 'alive'
      ? 'nobody has accused it'
      : `it was called ${newest.value} in incarnation ${incarnationOf(newest.version)}`;
  return {
    did: `says of itself "${said === undefined ? 'nothing' : factOf(said)}"`,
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
  return { did: `accuses node ${silent}, and does not send it \`pingOnce\``, right: 'that ping, to tell it at once' };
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
      return { did: `leaves "${factOf(said)}" out of its ${message.type} to node ${to}`, right: 'that statement too' };
    const untrue = told.find((update) => !isSame(update, now.view.known.get(update.key)));
    if (untrue !== undefined)
      return { did: `tells node ${to} "${factOf(untrue)}"`, right: 'only statements that it has stored' };
  }
  return undefined;
}

function subjectOf(self: NodeId, to: NodeId, { type }: Talk): NodeId | undefined {
  if (type === 'ping') return to;
  return type === 'ack' ? self : undefined;
}
