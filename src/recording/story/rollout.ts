/** The story of a rolling deploy that adds a field to every message. */
import { turnOf } from '../../sim/members/rollout.ts';
import { BELIEF_CODES, type Flight, type Recording } from '../recording.ts';
import { findChange, findFlight, flightsIn, leg, moment, type Moment } from './moment.ts';

export function rolloutMoments(recording: Recording): (Moment | undefined)[] {
  const { sendField, readField, nodes } = recording.scenario;
  const milestones: [round: number, node: number, sentence: string][] = [
    [turnOf(readField, 0), 0, 'Node 0 gets a release that can read a new field, but does not send it yet.'],
    [turnOf(readField, nodes - 1), nodes - 1, 'Every node can now read the new field.'],
    [turnOf(sendField, 0), 0, 'Node 0 gets a release that adds a new field to every message.'],
    [turnOf(sendField, nodes - 1), nodes - 1, 'The deploy is over: every node sends the new field, and reads it.'],
  ];
  return [
    ...milestones
      .filter(([round]) => round < recording.frames.length)
      .map(([round, node, sentence]) => moment({ round, at: 0 }, sentence, [node])),
    firstRejection(recording),
    oneWayLink(recording),
    firstFalseDeath(recording),
  ];
}

function firstRejection(recording: Recording): Moment | undefined {
  const found = findFlight(recording, 1, ({ loss }) => loss === 'rejected');
  if (found === undefined) return undefined;
  const { from, to, message } = found.flight;
  const sentence = `Node ${to}'s decode does not know the new field, so it drops node ${from}'s ${message.type}.`;
  return moment(found, sentence, [from, to], [leg('probe', [found.flight])]);
}

/** An old node's ping reaches a new one, but the ack is dropped. */
function oneWayLink(recording: Recording): Moment | undefined {
  const pingBefore = (ack: Flight, round: number): Flight | undefined =>
    flightsIn(recording, round).find(
      ({ from, to, message, arrive }) =>
        message.type === 'ping' && from === ack.to && to === ack.from && arrive === ack.depart,
    );
  const found = findFlight(
    recording,
    (firstRejection(recording)?.round ?? Infinity) + 1,
    (ack, round) => ack.loss === 'rejected' && pingBefore(ack, round) !== undefined,
  );
  if (found === undefined) return undefined;
  const { flight, round } = found;
  const sentence = `New node ${flight.from} hears old node ${flight.to}, but is not heard. That is a one-way link.`;
  const legs = [leg('probe', [pingBefore(flight, round)!]), leg('probe', [flight])];
  return moment(found, sentence, [flight.from, flight.to], legs);
}

function firstFalseDeath(recording: Recording): Moment | undefined {
  const [death] = recording.falseDeaths;
  const change = findChange(
    recording,
    ({ round, node, about, value }) =>
      round === death?.round && node === death.node && about === death.peer && value === BELIEF_CODES.dead,
  );
  if (change === undefined) return undefined;
  const { node, about } = change;
  return moment(change, `Node ${node} declares node ${about} dead, although it is running.`, [node, about]);
}
