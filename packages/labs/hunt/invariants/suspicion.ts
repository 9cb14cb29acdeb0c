import { plural } from '../../../../src/platform/text/line.ts';
import { historyOf, receivedUpdates, timersOf, type NodeConfig, type Snapshot } from '../node-snapshot.ts';
import { beliefIn, checkBeliefs } from './last-writer-wins.ts';
import { pendingProbe } from './probe-history.ts';
import type { Mismatch, Invariant } from './invariant.ts';
import { formatNodes } from './node-lists.ts';
import {
  incarnationOf,
  memberIn,
  memberKey,
  memberUpdate,
  stateOf,
  versionOf,
} from '../../../../src/host/node/membership.ts';
import { hasFeature } from '../../../../src/course/content/course-steps.ts';
import { updateText } from '../../../../src/host/node/notation.ts';

export const suspicion: Invariant = {
  description: 'A peer is suspected or declared dead exactly when it fails a probe or does not refute in time.',
  needs: 'probes',
  isAboutMessages: false,
  check: (now, config, step) =>
    (!hasFeature(step, 'suspicion')
      ? checkDeclaredDead(now)
      : (checkMembershipUpdates(now, config) ?? checkSuspicionTimers(now, config))) ??
    (receivedUpdates(now).length === 0 ? checkBeliefs(now) : undefined),
};

/** In step 05, a peer that fails a probe is declared dead immediately. */
function checkDeclaredDead(now: Snapshot): Mismatch | undefined {
  const unresponsive = now.event.type === 'round' ? pendingProbe(now.before)?.target : undefined;
  const updatedMembers = new Set(receivedUpdates(now).map(({ key }) => memberIn(key)));
  for (const member of new Set([
    ...now.view.beliefs.keys(),
    ...now.before!.view.beliefs.keys(),
    ...(unresponsive === undefined ? [] : [unresponsive]),
  ])) {
    if (updatedMembers.has(member)) continue;
    const [actual, before] = [beliefIn(now.view, member), beliefIn(now.before!.view, member)];
    const expected = member === unresponsive ? 'dead' : before;
    const reason = member === unresponsive ? ': no ack matched the seq of the last ping' : '';
    if (actual !== expected) return { actual: `considers node ${member} ${actual}`, expected: `${expected}${reason}` };
  }
  if (unresponsive === undefined || now.view.known.has(`dead/${unresponsive}`)) return undefined;
  return { actual: `declares node ${unresponsive} dead but writes no update`, expected: 'a membership update' };
}

const ALIVE = versionOf(0, 'alive');

/** From step 06 on, a peer that fails a probe is suspected, and is declared dead unless it refutes in time. */
function checkMembershipUpdates(now: Snapshot, config: NodeConfig): Mismatch | undefined {
  const stored = now.before!.view.known;
  const unresponsive = now.event.type === 'round' ? pendingProbe(now.before)?.target : undefined;
  const expired = expiredSuspicion(now);
  for (const key of new Set([
    ...stored.keys(),
    ...now.view.known.keys(),
    ...(unresponsive === undefined ? [] : [memberKey(unresponsive)]),
  ])) {
    const member = memberIn(key);
    if (member === undefined || member === now.node) continue;
    const heard = receivedUpdates(now)
      .filter((update) => update.key === key)
      .map(({ version }) => version);
    let expected = Math.max(stored.get(key)?.version ?? ALIVE, ...heard);
    if (member === unresponsive) expected = Math.max(expected, versionOf(incarnationOf(expected), 'suspect'));
    if (member === expired?.member && expected === expired.version) {
      expected = versionOf(incarnationOf(expected), 'dead');
    }
    const actual = now.view.known.get(key)?.version ?? ALIVE;
    if (actual === expected) continue;
    if (stateOf(expected) === 'suspect' && actual === expected + 1 && isUnnamedTimeout(now, config)) continue;
    const [held, wanted] = [actual, expected].map((version) => updateText(memberUpdate(member, version)));
    return { actual: `holds ${held}`, expected: wanted! };
  }
  return undefined;
}

export const SUSPICION_TIMER = /^suspect (\d+) (\d+)$/;

/** If the event is a suspicion timeout, returns the suspect and the version of the suspicion. */
function expiredSuspicion({ event }: Snapshot): { member: number; version: number } | undefined {
  const [, member, version] = (event.type === 'timer' && SUSPICION_TIMER.exec(event.id)) || [];
  // A timer has no effect on a member that is already dead.
  return member === undefined || stateOf(Number(version)) !== 'suspect'
    ? undefined
    : { member: Number(member), version: Number(version) };
}

/** A file that was written from scratch names its own timers, so any suspicion may be the one that has timed out. */
function isUnnamedTimeout(now: Snapshot, { suspicionTimeout }: NodeConfig): boolean {
  const { event } = now;
  if (event.type !== 'timer' || SUSPICION_TIMER.test(event.id)) return false;
  return [...historyOf(now)].flatMap(timersOf).some(({ id, after }) => id === event.id && after === suspicionTimeout);
}

/** Every new suspicion needs a timer. For one that arrived in a delta, the timer may be set in the next event. */
function checkSuspicionTimers(now: Snapshot, { suspicionTimeout }: NodeConfig): Mismatch | undefined {
  if (isDelta(now)) return undefined;
  const recent = isDelta(now.before!) ? [now, now.before!] : [now];
  const before = recent.at(-1)!.before!.view.known;
  const suspects = [...now.view.known.values()].filter(
    ({ key, value, version }) =>
      value === 'suspect' && memberIn(key) !== now.node && before.get(key)?.version !== version,
  );
  const timers = recent.flatMap(timersOf).filter(({ after }) => after === suspicionTimeout);
  // Extra timers are allowed, because a suspect may fail another probe.
  if (timers.length >= suspects.length) return undefined;
  const set = `${plural(timers.length, 'timer')} of ${suspicionTimeout} ms`;
  return {
    actual: `suspects ${formatNodes(suspects.map(({ key }) => memberIn(key)!))}, and sets ${set}`,
    expected: `one for each suspect: suspicionTimeout is ${suspicionTimeout}`,
  };
}

function isDelta({ event }: Snapshot): boolean {
  return event.type === 'message' && event.message.type === 'delta';
}
