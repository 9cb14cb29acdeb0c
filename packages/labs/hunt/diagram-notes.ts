/** The notes in a sequence diagram that show what happens inside a node. */
import { beliefText, updateText } from '../../../src/host/node/notation.ts';
import {
  historyOf,
  receivedUpdates,
  isSameVersion,
  roundStart,
  sendsOf,
  timersOf,
  type Snapshot,
} from './node-snapshot.ts';
import { SUSPICION_TIMER } from './invariants/suspicion.ts';
import { probesIn } from './invariants/probe-history.ts';
import { memberIn, memberKey } from '../../../src/host/node/membership.ts';

/** Describes how the event changed the node's state. */
export function changesIn({ node, event, before, view }: Snapshot): string[] {
  const old = before!.view;
  const learned = [...view.known.values()].filter(
    (update) => memberIn(update.key) === undefined && !isSameVersion(update, old.known.get(update.key)),
  );
  const cooled = [...old.hot].filter((key) => memberIn(key) === undefined && view.known.has(key) && !view.hot.has(key));
  const reheated = [...view.hot].filter(
    (key) => !old.hot.has(key) && isSameVersion(view.known.get(key), old.known.get(key)),
  );
  const self = view.known.get(memberKey(node));
  const members = new Set([...old.beliefs.keys(), ...view.beliefs.keys()]);
  return [
    ...(event.type === 'write' ? [] : learned.map(updateText)),
    ...[...old.known.keys()].filter((key) => !view.known.has(key)).map((key) => `forgets ${key}`),
    ...cooled.map((key) => `${key} has cooled`),
    ...reheated.map((key) => `${key} is hot again`),
    ...(self === undefined || isSameVersion(self, old.known.get(self.key)) ? [] : [updateText(self)]),
    ...[...members]
      .filter((peer) => old.beliefs.get(peer) !== view.beliefs.get(peer))
      .map((peer) => beliefText(peer, view.beliefs.get(peer) ?? 'alive')),
  ];
}

/** A bug may be a missing action. No arrow can show that, so a note does. */
export function omissions(snapshot: Snapshot, showsSent: boolean): string[] {
  const { event, view } = snapshot;
  if (showsSent) return sendsOf(snapshot).length === 0 ? ['sends nothing'] : [];
  if (changesIn(snapshot).length > 0) return [];
  const answered = event.type === 'message' ? event.message.key : undefined;
  if (answered !== undefined && view.hot.has(answered)) return [`${answered} stays hot`];
  return receivedUpdates(snapshot).flatMap((update) => {
    const known = view.known.get(update.key);
    if (known === undefined) return [`drops ${updateText(update)}`];
    return isSameVersion(known, update) ? [] : [`keeps ${updateText(known)}`];
  });
}

/** A suspicion timer's ID names the suspect. Any other timer is identified by the ping that was sent with it. */
export function describeTimer(timer: string, snapshot: Snapshot): string {
  const [, member, version] = SUSPICION_TIMER.exec(timer) ?? [];
  if (member !== undefined) {
    const isOld = snapshot.before!.view.known.get(memberKey(Number(member)))?.version !== Number(version);
    return isOld ? `old timer for ${member}` : `timeout for ${member}`;
  }
  const past = [...historyOf(snapshot.before)];
  const setAt = past.find((each) => timersOf(each).some(({ id }) => id === timer));
  const [probe] = setAt === undefined ? [] : probesIn(setAt);
  if (probe === undefined) return 'a timer fires';
  return setAt === roundStart(snapshot) ? `timer: ping to ${probe.target}` : `timer: old ping to ${probe.target}`;
}
