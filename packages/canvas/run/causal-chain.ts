import type { NodeId } from '../../../src/gossip/types.ts';
import type { Arrow, Row } from '../../../src/view/sequence/diagram.ts';
import { traceBelief } from '../../../src/view/sequence/trace-belief.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { subjectOf } from '../../../src/recording/reading.ts';

/** The few messages that made a node believe what it does, back to the write or the lost ping. */
export interface Chain {
  readonly arrows: readonly Arrow[];
  /** How the first node found out, if the chain begins with a ping. */
  readonly origin?: string;
}

export function chainTo(film: Recording, node: NodeId, round: number, subject?: NodeId): Chain {
  const reason = traceBelief(film, node, round, subject ?? subjectOf(film, film.frames[round]!, undefined));
  const arrows = (reason?.stories ?? []).flatMap(({ rows }) => rows).filter((row): row is Row & Arrow => 'from' in row);
  const [first] = arrows;
  if (first?.probe !== 'start') return { arrows };
  const probe = `${first.from} pinged ${first.to} and got no ack`;
  return { arrows, origin: `the arrows trace back to round ${first.round}, when ${probe}` };
}
