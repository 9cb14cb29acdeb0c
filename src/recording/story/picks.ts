/** The moments of peer selection. */
import type { NodeId } from '../../gossip/types.ts';
import { sharesOf } from '../reading.ts';
import type { Flight, Recording } from '../recording.ts';
import { counted, END_OF_ROUND, flightsIn, hasAllFlights, leg, moment, nameNodes, type Moment } from './moment.ts';

/** The story follows this node's choices. */
const PICKER: NodeId = 0;

export function pickMoments(recording: Recording): (Moment | undefined)[] {
  return [choice(recording, 1), firstRound(recording), choice(recording, 2), lastPicked(recording)];
}

function picksIn(recording: Recording, round: number): Flight[] {
  return flightsIn(recording, round).filter(({ from, depart }) => from === PICKER && depart >= 0);
}

function choice(recording: Recording, round: number): Moment | undefined {
  const picks = picksIn(recording, round);
  if (picks.length === 0 || !hasAllFlights(recording, round)) return undefined;
  const peers = picks.map(({ to }) => to);
  const earlier = picksIn(recording, round - 1).map(({ to }) => to);
  const again = peers.every((peer) => earlier.includes(peer)) ? ' again' : '';
  const sentence =
    round === 1
      ? `Node ${PICKER} picks ${nameNodes(peers)} to send a message to. ` +
        'How many peers a node picks in each round is called the fanout.'
      : `In the next round, node ${PICKER} picks ${nameNodes(peers)}${again}.`;
  return moment({ round, at: 0 }, sentence, [PICKER, ...peers], [leg('picked', picks, 'pick')]);
}

function firstRound({ frames: [, frame] }: Recording): Moment | undefined {
  if (frame === undefined || frame.callers === 0) return undefined;
  const pickers = counted(frame.callers, 'node picks', 'nodes pick');
  const sentence =
    `${pickers} peers in this round, ` +
    `and ${counted(sharesOf(frame).never, 'node is', 'nodes are')} not picked at all.`;
  return moment({ round: 1, at: END_OF_ROUND }, sentence);
}

function lastPicked(recording: Recording): Moment | undefined {
  const { frames } = recording;
  const round = frames.findIndex(({ called }) => !called.includes(0));
  if (round < 2) return undefined;
  const nodes = [...frames[round]!.called.keys()].filter((node) => frames[round - 1]!.called[node] === 0);
  const picks = flightsIn(recording, round).filter(({ to }) => nodes.includes(to));
  const sentence = `Every node has now been picked at least once. It took longest for ${nameNodes(nodes)}.`;
  return moment({ round, at: picks.at(-1)?.arrive ?? END_OF_ROUND }, sentence, nodes, [leg('picked', picks, 'pick')]);
}
