import type { NodeId, Update } from '../../../../src/gossip/types.ts';
import { receivedUpdates, isSameVersion, wins, type Snapshot, type ObservedState } from '../node-snapshot.ts';
import type { Mismatch, Invariant } from './invariant.ts';
import { memberIn, memberKey } from '../../../../src/host/node/membership.ts';
import { updateText } from '../../../../src/host/node/notation.ts';

export const lastWriterWins: Invariant = {
  description: 'For each key, a node keeps the newest update that it has received.',
  isAboutMessages: false,
  check: (now) => checkStoredUpdates(now) ?? (receivedUpdates(now).length > 0 ? checkBeliefs(now) : undefined),
};

function checkStoredUpdates(now: Snapshot): Mismatch | undefined {
  const newest = new Map(now.before!.view.known);
  for (const update of receivedUpdates(now)) if (wins(update, newest.get(update.key))) newest.set(update.key, update);
  for (const [key, expected] of newest) {
    const known = now.view.known.get(key);
    if (isSameVersion(known, expected) && known?.value === expected.value) continue;
    // Other invariants check the membership updates that the node writes itself.
    if (memberIn(key) !== undefined && known !== undefined && wins(known, expected)) continue;
    return { actual: `holds ${describeUpdate(key, known)}`, expected: describeUpdate(key, expected) };
  }
  const invented = [...now.view.known.keys()].find((key) => !newest.has(key) && memberIn(key) === undefined);
  return invented === undefined
    ? undefined
    : {
        actual: `holds ${describeUpdate(invented, now.view.known.get(invented))}`,
        expected: 'only updates it has received',
      };
}

function describeUpdate(key: string, update: Update | undefined): string {
  return update === undefined ? `nothing about ${key}` : updateText(update);
}

/** Checks that the node's status for each member matches the membership update that it has stored. */
export function checkBeliefs(
  { node, view }: Snapshot,
  includes: (member: NodeId) => boolean = () => true,
): Mismatch | undefined {
  const members = new Set([...view.beliefs.keys(), ...[...view.known.keys()].flatMap((key) => memberIn(key) ?? [])]);
  for (const member of members) {
    if (!includes(member)) continue;
    const [belief, expected] = [beliefIn(view, member), member === node ? 'alive' : stateIn(view, member)];
    if (belief !== expected)
      return { actual: `considers node ${member} ${belief}`, expected: `${expected}, as in the latest update` };
  }
  return undefined;
}

export function beliefIn({ beliefs }: ObservedState, member: NodeId): string {
  return beliefs.get(member) ?? 'alive';
}

/** A member's status according to the stored updates. Step 05 stores nothing about live members. */
function stateIn({ known }: ObservedState, member: NodeId): string {
  return (known.get(memberKey(member)) ?? known.get(`dead/${member}`))?.value ?? 'alive';
}
