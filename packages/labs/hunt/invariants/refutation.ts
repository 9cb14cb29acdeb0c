import type { NodeId } from '../../../../src/gossip/types.ts';
import { updateText, type StepMessage } from '../../../../src/host/node/notation.ts';
import { receivedUpdates, isSameVersion, sendsOf, type Snapshot } from '../node-snapshot.ts';
import { pendingProbe, NOTIFY_SEQ } from './probe-history.ts';
import type { Mismatch, Invariant } from './invariant.ts';
import { incarnationOf, memberKey, memberUpdate, versionOf } from '../../../../src/host/node/membership.ts';

export const refutation: Invariant = {
  description: 'A suspect is notified, and refutes the suspicion with a higher incarnation.',
  needs: 'suspicion',
  isAboutMessages: true,
  check: (now) => checkRefutation(now) ?? checkSuspectNotified(now) ?? checkPiggybacking(now),
};

function checkRefutation(now: Snapshot): Mismatch | undefined {
  const key = memberKey(now.node);
  const heard = receivedUpdates(now).filter((update) => update.key === key);
  const newest = [now.before!.view.known.get(key), ...heard].reduce((one, other) =>
    (other?.version ?? 0) > (one?.version ?? 0) ? other : one,
  );
  const stored = now.view.known.get(key);
  if (newest === undefined)
    return (
      stored && {
        actual: `announces ${updateText(stored)} unprompted`,
        expected: 'no update: there is nothing to refute',
      }
    );
  const expected = newest.value === 'alive' ? newest.version : versionOf(incarnationOf(newest.version) + 1, 'alive');
  if (stored?.version === expected) return undefined;
  const reason =
    newest.value === 'alive'
      ? 'there is nothing to refute'
      : `it was marked ${newest.value} in incarnation ${incarnationOf(newest.version)}`;
  return {
    actual: `stores ${stored === undefined ? 'nothing' : updateText(stored)} about itself`,
    expected: `${updateText(memberUpdate(now.node, expected))}, since ${reason}`,
  };
}

function checkSuspectNotified(now: Snapshot): Mismatch | undefined {
  const unresponsive = now.event.type === 'round' ? pendingProbe(now.before)?.target : undefined;
  if (
    unresponsive === undefined ||
    now.view.beliefs.get(unresponsive) === 'dead' ||
    sendsOf(now).some(({ to, message }) => to === unresponsive && message.type === 'ping' && message.seq === NOTIFY_SEQ)
  )
    return undefined;
  return {
    actual: `suspects node ${unresponsive} without sending it \`pingOnce\``,
    expected: 'a ping to notify it immediately',
  };
}

/** A membership update must be piggybacked on every ping to that member, and on every ack from it. */
function checkPiggybacking(now: Snapshot): Mismatch | undefined {
  for (const { to, message } of sendsOf(now)) {
    const subject = subjectOf(now.node, to, message);
    if (subject === undefined) continue;
    const stored = now.view.known.get(memberKey(subject));
    const piggybacked = message.updates ?? [];
    const needed = stored !== undefined && (stored.value !== 'alive' || subject === now.node);
    if (needed && !piggybacked.some((update) => isSameVersion(update, stored)))
      return {
        actual: `leaves ${updateText(stored)} out of its ${message.type} to node ${to}`,
        expected: 'to piggyback it',
      };
    const unstored = piggybacked.find((update) => !isSameVersion(update, now.view.known.get(update.key)));
    if (unstored !== undefined)
      return { actual: `tells node ${to} ${updateText(unstored)}`, expected: 'only updates that it has stored' };
  }
  return undefined;
}

function subjectOf(self: NodeId, to: NodeId, { type }: StepMessage): NodeId | undefined {
  if (type === 'ping') return to;
  return type === 'ack' ? self : undefined;
}
