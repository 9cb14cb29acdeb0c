/** The moments in the spread of one rumor. */
import { liveNodes, valueIn } from '../reading.ts';
import { REMOVED, STATE_BITS, WATCHED_KEY, type Flight, type Recording } from '../recording.ts';
import {
  causeOf,
  changeAt,
  counted,
  END_OF_ROUND,
  findChange,
  findFlight,
  flightsIn,
  hasAllFlights,
  leg,
  moment,
  outOf,
  type Moment,
} from './moment.ts';
import { isSync } from '../views/messages.ts';
import { firstCrossing, firstLoss, writeMoments } from './values.ts';

export function rumorMoments(recording: Recording): (Moment | undefined)[] {
  const always = [...writeMoments(recording), firstLoss(recording), firstCrossing(recording), lastReached(recording)];
  // Earlier steps have shown how a rumor spreads and cools, so later ones tell only where it ends up.
  if (recording.features.includes('probes')) return [...always, allCooled(recording)];
  const middle = recording.features.includes('decay')
    ? [firstCooled(recording), mostlyCooled(recording)]
    : [halfway(recording)];
  return [...always, firstRelay(recording), firstRedundant(recording), ...middle];
}

function firstRelay(recording: Recording): Moment | undefined {
  const writers = new Set(recording.scenario.writes.map(({ node }) => node));
  const change = findChange(recording, ({ from }) => from !== undefined && !writers.has(from));
  if (change === undefined) return undefined;
  const { from, node } = change;
  const term = recording.features.includes('decay') ? ' A rumor is called hot for as long as a node spreads it.' : '';
  const sentence = `Node ${from} now spreads the rumor too, and tells node ${node}.${term}`;
  return moment(change, sentence, [from!, node], [leg('hot', causeOf(recording, change))]);
}

function isRedundant({ message, value, outcome }: Flight): boolean {
  return message.type === 'push' && value !== -1 && outcome === 'known';
}

function feedbackOn(recording: Recording, round: number, push: Flight): Flight[] {
  return flightsIn(recording, round).filter(
    ({ from, to, message, depart }) =>
      message.type === 'feedback' && from === push.to && to === push.from && depart === push.arrive,
  );
}

function firstRedundant(recording: Recording): Moment | undefined {
  const knew = ({ to, value }: Flight, round: number): boolean =>
    valueIn(recording.frames[round - 1]!.cells[to]!) === value;
  const found = findFlight(recording, 1, (flight, round) => isRedundant(flight) && knew(flight, round));
  if (found === undefined) return undefined;
  const { flight, round } = found;
  const feedback = feedbackOn(recording, round, flight);
  const ending = feedback.length > 0 ? ` Node ${flight.to} sends a reply, which is called feedback.` : '';
  const push = `Node ${flight.from} pushes to node ${flight.to}`;
  const sentence = `${push}, which already knows, so the push is redundant.${ending}`;
  return moment(found, sentence, [flight.from, flight.to], [leg('hot', [flight]), leg('cooled', feedback)]);
}

function halfway(recording: Recording): Moment | undefined {
  const frame = recording.frames.find(({ knowing, susceptible }) => knowing >= susceptible);
  if (frame === undefined || frame.susceptible === 0) return undefined;
  const { round, knowing } = frame;
  const live = liveNodes(recording, frame);
  const sentence = `After ${counted(round, 'round')}, the rumor has reached ${outOf(knowing, live, 'node')}.`;
  return moment({ round, at: END_OF_ROUND }, sentence);
}

function firstCooled(recording: Recording): Moment | undefined {
  const frame = recording.frames.find(({ removed }) => removed > 0);
  if (frame === undefined) return undefined;
  const { round, cells, motion } = frame;
  const node = cells.findIndex((cell) => (cell & STATE_BITS) === REMOVED);
  const at = motion?.changes.findLast((change) => change.node === node)?.at ?? END_OF_ROUND;
  const rounds = Array.from({ length: round }, (_, index) => index + 1);
  // Only the counter variant cools because of a count of replies.
  const isCounted =
    recording.scenario.decay === 'feedback-counter' && rounds.every((each) => hasAllFlights(recording, each));
  const count = isCounted ? redundantStreak(recording, node, rounds, at) : 0;
  if (count === 0) {
    return moment(
      { round, at },
      `The rumor cools on node ${node}. A node stops spreading a rumor once it has cooled.`,
      [node],
    );
  }
  const pushesIn = (each: number): Flight[] =>
    flightsIn(recording, each).filter(({ from, value }) => from === node && value !== -1);
  const latest = pushesIn(round).filter((push) => isRedundant(push) && push.arrive <= at);
  const stops = hasAllFlights(recording, round + 1) && pushesIn(round + 1).length === 0;
  const pushes = counted(count, 'redundant push', 'redundant pushes in a row');
  const sentence = `After ${pushes}, the rumor cools on node ${node}${stops ? ', which stops pushing it' : ''}.`;
  const feedback = latest.flatMap((push) => feedbackOn(recording, round, push));
  return moment({ round, at }, sentence, [node], [leg('hot', latest), leg('cooled', feedback)]);
}

/** How many replies in a row had told `node` that its push was redundant, `at` milliseconds into the last round. */
function redundantStreak(recording: Recording, node: number, rounds: readonly number[], at: number): number {
  let streak = 0;
  for (const round of rounds) {
    const isLastRound = round === rounds.at(-1);
    const replies = flightsIn(recording, round).filter(({ to, saysNews }) => to === node && saysNews !== undefined);
    for (const { saysNews, outcome, arrive } of replies.sort((a, b) => a.arrive - b.arrive)) {
      if (outcome === 'lost' || outcome === 'under way' || (isLastRound && arrive > at)) continue;
      streak = saysNews === true ? 0 : streak + 1;
      // Further replies can arrive in the same instant, after the rumor has cooled.
      if (isLastRound && arrive === at && streak === recording.scenario.k) return streak;
    }
  }
  return streak;
}

function mostlyCooled({ frames }: Recording): Moment | undefined {
  const frame = frames.find(({ removed, spreading }) => removed > spreading);
  if (frame === undefined || frame.spreading === 0 || frame.susceptible === 0) return undefined;
  const missed = counted(frame.susceptible, 'node does', 'nodes do');
  const sentence = `The rumor is still hot on ${counted(frame.spreading, 'node')}, and ${missed} not have it.`;
  return moment({ round: frame.round, at: END_OF_ROUND }, sentence);
}

function allCooled(recording: Recording): Moment | undefined {
  const frame = recording.frames.find(({ knowing, spreading }) => knowing > 0 && spreading === 0);
  if (frame === undefined || frame.susceptible === 0) return undefined;
  const share = outOf(frame.knowing, liveNodes(recording, frame), 'node');
  return moment(
    { round: frame.round, at: END_OF_ROUND },
    `The rumor has reached ${share}, and no node spreads it anymore.`,
  );
}

function lastReached(recording: Recording): Moment | undefined {
  const { frames, changes, scenario } = recording;
  // A node that comes back may lack the rumor, so no node is the last to hear it before then.
  const returns = scenario.faults.filter(({ type }) => type !== 'link' && type !== 'crash');
  const round = frames.findIndex(
    (frame) => frame.knowing > 2 && frame.susceptible === 0 && returns.every(({ at }) => at <= frame.round),
  );
  const isFirstValue = (node: number, index: number): boolean =>
    changes.rounds[index] === round &&
    changes.about[index] === WATCHED_KEY &&
    valueIn(frames[round - 1]!.cells[node]!) === -1;
  const index = changes.nodes.findLastIndex(isFirstValue);
  const change = index === -1 ? undefined : changeAt(recording, index);
  if (change?.from === undefined) return undefined;
  const cause = causeOf(recording, change);
  const [sender, role] = cause.some(isSync) ? (['In a sync, node', 'sync'] as const) : (['Node', 'hot'] as const);
  const sentence = `${sender} ${change.from} tells node ${change.node}, the last live node to hear the rumor.`;
  return moment(change, sentence, [change.from, change.node], [leg(role, cause)]);
}
