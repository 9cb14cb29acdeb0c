import type { NodeId, Update } from '../../../gossip/types.ts';
import { memberIn } from '../../../view/sequence/talk.ts';
import { heardIn, isSame, wins, type Moment, type View } from '../moment.ts';
import type { Broken, Promised } from './invariant.ts';

export const newest: Promised = {
  sentence: 'For each key, a node keeps the newest update that it has received.',
  since: 2,
  isAboutTalk: false,
  broken: (now) => wrongKnowledge(now) ?? (heardIn(now).length > 0 ? wrongBelief(now) : undefined),
};

function wrongKnowledge(now: Moment): Broken | undefined {
  const newest = new Map(now.before!.view.known);
  for (const update of heardIn(now)) if (wins(update, newest.get(update.key))) newest.set(update.key, update);
  for (const [key, right] of newest) {
    const known = now.view.known.get(key);
    if (isSame(known, right) && known?.value === right.value) continue;
    // What it says about members itself is for other promises to judge.
    if (memberIn(key) !== undefined && known !== undefined && wins(known, right)) continue;
    return { did: `holds ${tell(key, known)}`, right: tell(key, right) };
  }
  const invented = [...now.view.known.keys()].find((key) => !newest.has(key) && memberIn(key) === undefined);
  return invented === undefined
    ? undefined
    : { did: `holds ${tell(invented, now.view.known.get(invented))}`, right: 'only updates it has received' };
}

function tell(key: string, update: Update | undefined): string {
  return update === undefined
    ? `nothing about ${key}`
    : `${key} = ${update.value || '(empty)'}, version ${update.version} by node ${update.writer}`;
}

/** Whom does a node take for something else than it knows of them? */
export function wrongBelief(
  { node, view }: Moment,
  about: (member: NodeId) => boolean = () => true,
): Broken | undefined {
  const members = new Set([...view.beliefs.keys(), ...[...view.known.keys()].flatMap((key) => memberIn(key) ?? [])]);
  for (const member of members) {
    if (!about(member)) continue;
    const [belief, right] = [beliefIn(view, member), member === node ? 'alive' : stateIn(view, member)];
    if (belief !== right)
      return { did: `considers node ${member} ${belief}`, right: `${right}, as in the latest update` };
  }
  return undefined;
}

export function beliefIn({ beliefs }: View, member: NodeId): string {
  return beliefs.get(member) ?? 'alive';
}

/** What a node knows of a member. In step 05 there is nothing to be said about the living. */
function stateIn({ known }: View, member: NodeId): string {
  return (known.get(`member/${member}`) ?? known.get(`dead/${member}`))?.value ?? 'alive';
}
