/** The rows of a node's table: what the recording says about it at the end of a round. */
import type { NodeId } from '../../../../src/gossip/types.ts';
import { isDown, lastTold, opinionOf, toldBy, valueIn, type Told } from '../../../../src/recording/reading.ts';
import { BELIEF_CODES, type Recording } from '../../../../src/recording/recording.ts';
import { plural } from '../../../../src/platform/text/line.ts';
import { subjectsOf } from '../../../../src/view/explain-belief.ts';
import { valueText } from '../../../../src/host/node/notation.ts';
import { describeAbsence } from '../../../../src/recording/views/members.ts';

const MAX_LISTED = 6;
/** How a recording names the watched key where it would name a peer. */
const WATCHED_KEY = -1;

/** A row with a `subject` is a value or a belief, whose path can be traced. */
export type StateRow = readonly [label: string, value: string, subject?: NodeId];

export function stateRows(recording: Recording, node: NodeId, round: number): StateRow[] {
  const frame = recording.frames[round]!;
  const rows: StateRow[] = [['Status', isDown(frame, node) ? describeAbsence(frame, node) : 'up']];
  if (recording.view === 'calls') {
    rows.push(['Picked', plural(frame.called[node] ?? 0, 'time')]);
  } else if (frame.clients) {
    const { shown, truth, events } = frame.clients;
    const requests = events.filter((event) => event.node === node).map(({ text }) => text);
    rows.push(['Shows', shown[node] ?? ''], ['The truth', truth], ['This round', requests.join('\n')]);
  } else {
    const told = lastTold(recording, node, round);
    const { suspect, dead } = opinionOf(recording, frame, node);
    const value = recording.values[valueIn(frame.cells[node]!)];
    if (value !== undefined) {
      const held = valueText(value, recording.values);
      rows.push(['Holds', `${held}, ${sourceOf(told.get(WATCHED_KEY), 'from a client')}`, WATCHED_KEY]);
    } else if (recording.scenario.writes.length > 0) {
      rows.push(['Holds', 'no value']);
    }
    rows.push(
      ['Suspected by', suspect > 0 ? plural(suspect, 'node') : ''],
      ['Dead to', dead > 0 ? plural(dead, 'node') : ''],
      ...subjectsOf(recording, round, node).map((peer) => beliefRow(peer, told.get(peer)!)),
      ['Informed', shortList(toldBy(recording, node, round))],
    );
  }
  return rows.filter(([, value]) => value !== '');
}

function beliefRow(peer: NodeId, told: Told): StateRow {
  if (told.value === BELIEF_CODES.alive) return [`${peer} is alive`, `again, ${sourceOf(told, 'own finding')}`, peer];
  return [`${peer} is ${told.value === BELIEF_CODES.dead ? 'dead' : 'suspect'}`, sourceOf(told, 'own finding'), peer];
}

function sourceOf(told: Told | undefined, ifLocal: string): string {
  return told?.from === undefined ? ifLocal : `from ${told.from}`;
}

function shortList(nodes: readonly NodeId[]): string {
  if (nodes.length === 0) return '';
  const listed = `${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.slice(0, MAX_LISTED).join(', ')}`;
  return nodes.length > MAX_LISTED ? `${listed} and ${nodes.length - MAX_LISTED} more` : listed;
}
