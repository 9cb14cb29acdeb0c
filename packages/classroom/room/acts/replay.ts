/** What the replays have in common: the tree of who told whom, and the wording of names and counts. */
import type { NodeId } from '../../../../src/gossip/types.ts';
import type { NameOf } from './act.ts';
import { listText } from '../../../../src/platform/text/list.ts';

const MAX_LISTED_NAMES = 4;

/**
 * The roots, then the members that they told, and so on. This needs no clocks. Members follow the order of those who
 * told them, so that no arrows cross. A member whose chain has a missing report is left out.
 */
export function generationsOf(
  roots: readonly NodeId[],
  members: readonly NodeId[],
  toldBy: (id: NodeId) => NodeId | undefined,
): (readonly NodeId[])[] {
  const others = members.filter((id) => !roots.includes(id));
  const generations = [];
  let current = roots;
  while (current.length > 0) {
    generations.push(current);
    current = current.flatMap((teller) => others.filter((id) => toldBy(id) === teller));
  }
  return generations;
}

/** `Ann and Ben`, or `Ann, Ben, Cy and 5 others`. */
export function listNames(ids: readonly NodeId[], nameOf: NameOf): string {
  const listed = ids.length > MAX_LISTED_NAMES ? ids.slice(0, MAX_LISTED_NAMES - 1) : ids;
  const rest = listed === ids ? [] : [`${ids.length - listed.length} others`];
  return listText([...listed.map(nameOf), ...rest]);
}

export function missingReports(ids: readonly NodeId[], nameOf: NameOf): string {
  return ids.length === 0 ? '' : `No report came from ${listNames(ids, nameOf)}.`;
}

export function times(count: number): string {
  return { 1: 'once', 2: 'twice' }[count] ?? `${count} times`;
}

/** Joins the sentences that apply. Only the projector's name is capitalized, because a learner's stays as typed. */
export function paragraph(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.flatMap((each) => (each ? each.replace(/^the projector/, 'The projector') : [])).join(' ');
}
