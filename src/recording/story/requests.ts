/** The moments of a protocol whose messages we cannot read: what its clients ask for. */
import { isDown } from '../reading.ts';
import type { Recording } from '../recording.ts';
import { END_OF_ROUND, moment, type Moment } from './moment.ts';

const START = { round: 1, at: 0 };
/** Further requests are repeats. */
const MAX_REQUESTS = 6;

export function firstWrite({ scenario, key, frames }: Recording): Moment[] {
  const [write] = scenario.writes.filter((each) => each.key === key).sort((a, b) => a.round - b.round);
  if (write === undefined || write.round >= frames.length || isDown(frames[write.round]!, write.node)) return [];
  const { round, node } = write;
  return [
    moment(
      { round, at: 0 },
      `A client writes a value on node ${node}. How it gets to the other nodes is up to this protocol's design.`,
      [node],
    ),
  ];
}

export function likes(): Moment[] {
  return [
    moment(
      START,
      'Users start to like a post, each on a random node. ' +
        'Likes that are given at the same time must add up, not overwrite each other.',
    ),
  ];
}

export function pageVisits(): Moment[] {
  return [moment(START, 'One user edits a profile page, and another reads it. Each request goes to a random node.')];
}

export function cartChanges({ frames }: Recording): Moment[] {
  const changes = frames.flatMap(({ round, clients }) =>
    (clients?.events ?? []).map(({ node, text }) =>
      moment({ round, at: END_OF_ROUND }, `On node ${node}, ${text}.`, [node]),
    ),
  );
  return changes.slice(0, MAX_REQUESTS);
}
