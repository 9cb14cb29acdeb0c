/** The story of a run in which one server replaces gossip. */
import { SERVER } from '../../sim/server.ts';
import { isDown } from '../reading.ts';
import type { Flight, Frame, Recording } from '../recording.ts';
import { factsOf } from './facts.ts';
import { counted, findFlight, flightsIn, leg, moment, outOf, type Moment } from './moment.ts';
import { narrate } from './narrator.ts';
import { firstLoss } from './values.ts';

export function serverMoments(recording: Recording): (Moment | undefined)[] {
  return [firstBatch(recording), firstLoss(recording), firstRetry(recording)];
}

export function serverEnding(recording: Recording, last: Frame): string {
  const { reached, live, reachedAllIn } = factsOf(recording);
  if (reachedAllIn !== undefined) {
    return narrate({ kind: 'reached all', subject: 'the rumor', live, when: `by round ${reachedAllIn}` });
  }
  const share = outOf(reached, live, 'node');
  return isDown(last, SERVER)
    ? `The server is down, so the rumor stops at ${share}.`
    : `The run ends with the rumor on ${share}.`;
}

function isFromServer({ from, message }: Flight): boolean {
  return from === SERVER && message.type === 'push';
}

function firstBatch(recording: Recording): Moment | undefined {
  const first = findFlight(recording, 1, isFromServer);
  if (first === undefined) return undefined;
  const batch = flightsIn(recording, first.round).filter(isFromServer);
  const when = { round: first.round, at: Math.max(...batch.map(({ arrive }) => arrive)) };
  const sentence = `Node ${SERVER} is the server. It sends the rumor to ${counted(batch.length, 'node')}, which reply.`;
  return moment(when, sentence, [SERVER], [leg('hot', batch)]);
}

function firstRetry(recording: Recording): Moment | undefined {
  const tried = new Set<number>();
  const retry = findFlight(recording, 1, (flight) => {
    if (!isFromServer(flight) || flight.depart < 0) return false;
    const isRepeat = tried.has(flight.to);
    tried.add(flight.to);
    return isRepeat;
  });
  if (retry === undefined) return undefined;
  const { to } = retry.flight;
  const sentence = `The server has no reply from node ${to}, so it sends the rumor again.`;
  return moment(retry, sentence, [SERVER, to], [leg('hot', [retry.flight])]);
}
