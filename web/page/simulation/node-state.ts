/** The rows of a node's table that can be read from the recording. */
import type { StateRow } from '../../../src/canvas/model/diary.ts';
import type { NodeId } from '../../../src/gossip/types.ts';
import { isDown, lastTold, opinionOf, toldBy, valueIn, type Told } from '../../../src/recording/reading.ts';
import { BELIEF_CODES, type Recording } from '../../../src/recording/recording.ts';
import { plural } from '../../../src/terminal/line.ts';

const MAX_LISTED = 6;
const MAX_WITH_SOURCE = 3;

export function stateRows(recording: Recording, node: NodeId, round: number): StateRow[] {
  const frame = recording.frames[round]!;
  const { view, values } = recording;
  const rows: StateRow[] = [['Status', isDown(frame, node) ? 'crashed' : 'up']];
  if (view === 'calls') {
    rows.push(['Picked', plural(frame.called[node] ?? 0, 'time')]);
  } else if (frame.clients) {
    const { shown, truth, events } = frame.clients;
    const requests = events.filter((event) => event.node === node).map(({ text }) => text);
    rows.push(['Shows', shown[node] ?? ''], ['The truth', truth], ['This round', requests.join('\n')]);
  } else {
    const told = lastTold(recording, node, round);
    const { suspect, dead } = opinionOf(recording, frame, node);
    const value = values[valueIn(frame.cells[node]!)];
    if (view === 'replicas') rows.push(['Holds', value === undefined ? 'no value' : `“${value}”`]);
    rows.push(
      ['Suspected by', suspect > 0 ? plural(suspect, 'node') : ''],
      ['Dead to', dead > 0 ? plural(dead, 'node') : ''],
      ['Suspects', peersBelieved(told, BELIEF_CODES.suspect)],
      ['Considers dead', peersBelieved(told, BELIEF_CODES.dead)],
      ['Informed', shortList(toldBy(recording, node, round))],
    );
  }
  return rows.filter(([, value]) => value !== '');
}

function peersBelieved(told: ReadonlyMap<NodeId, Told>, belief: number): string {
  const peers = [...told].filter(([peer, { value }]) => peer >= 0 && value === belief).sort(([a], [b]) => a - b);
  if (peers.length > MAX_WITH_SOURCE) return shortList(peers.map(([peer]) => peer));
  return peers
    .map(([peer, { from }]) => `node ${peer} (${from === undefined ? 'own finding' : `from ${from}`})`)
    .join('\n');
}

function shortList(nodes: readonly NodeId[]): string {
  if (nodes.length === 0) return '';
  const listed = `${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.slice(0, MAX_LISTED).join(', ')}`;
  return nodes.length > MAX_LISTED ? `${listed} and ${nodes.length - MAX_LISTED} more` : listed;
}
