import type { NodeId } from '../../gossip/types.ts';
import type { Refutation, Recording, Frame } from '../../recording/recording.ts';
import { isDown, lastTold, toldBy } from '../../recording/reading.ts';
import { defaultSubject } from '../explain-belief.ts';

/** Step 05 knows no more than alive and dead. */
export function hasSuspects({ features }: Recording): boolean {
  return features.includes('suspicion');
}

/** What was denied by the end of a round: by `node`, or by anybody. */
export function denialsOf({ refutations }: Recording, { round }: Frame, node?: NodeId): Refutation[] {
  return refutations.filter((denial) => denial.round <= round && (node === undefined || denial.node === node));
}

/** Who found out by itself that `subject` does not answer, and how often; not those who were told. */
function accusersOf({ changes }: Recording, { round }: Frame, subject: NodeId): NodeId[] {
  const { rounds, nodes, froms, values, about } = changes;
  return [...new Set(nodes.filter((_, i) => rounds[i]! <= round && about[i] === subject && values[i]! > 0 && froms[i] === -1))];
}

export function upOrPaused({ cluster }: Recording, node: NodeId): string {
  return cluster?.paused.includes(node) ? 'paused' : 'up';
}

const MOST_VIEWS = 2;

/** One node: what it is, whom it believes dead, and who says so of it. */
export function believerWords(film: Recording, frame: Frame, node: NodeId): [string, string] {
  const first = defaultSubject(film, frame.round, node);
  const beliefs = [...lastTold(film, node, frame.round)].sort(([a], [b]) => Number(b === first) - Number(a === first));
  const views = beliefs.flatMap(([subject, told]) => {
    const belief = told.value;
    if (belief === 0 || subject === node || subject === -1) return [];
    return [`node ${subject} ${belief === 2 ? 'dead' : 'suspect'} (${told.from === undefined ? 'detected locally' : `heard from ${told.from}`}, round ${told.round})`];
  });
  const more = views.length > MOST_VIEWS ? `, and ${views.length - MOST_VIEWS} more` : '';
  const refutations = denialsOf(film, frame, node);
  const denied = refutations.length === 0 ? '' : `, incarnation ${refutations.at(-1)!.incarnation}`;
  const accusers = hasSuspects(film) ? accusersOf(film, frame, node) : [];
  const told = toldBy(film, node, frame.round);
  const heard = told.length === 0 ? 'has not informed any peers' : `informed ${told.join(', ')}`;
  return [
    isDown(frame, node) ? `node ${node}: DOWN` : `node ${node}: ${upOrPaused(film, node)}${denied}, ${views.length === 0 ? 'considers all peers alive' : `considers ${views.slice(0, MOST_VIEWS).join(', ')}${more}`}`,
    accusers.length === 0 ? heard : `was suspected by ${accusers.join(', ')}${told.length === 0 ? '' : `; ${heard}`}`,
  ];
}
