import type { NodeId } from '../../gossip/types.ts';
import { isDown } from '../../recording/reading.ts';
import type { Frame, Recording } from '../../recording/recording.ts';
import { VIEWS } from '../../recording/views/views.ts';
import { inline } from '../../platform/text/line.ts';
import { lineChart } from '../figures.ts';
import type { Topic } from './topic.ts';

const MAX_ROWS = 5;

/** What an application's users see on each replica, beside the truth. */
export const CLIENTS: Topic = {
  note:
    'Each node is a replica that serves users. Select one to see its page. ' +
    'The chart of likes follows the lowest count. Choose the application with --app counter, cart or profile.',
  signs: { screen: '(> delivered  ! lost)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: true },
  order: 'number',
  ramp: 'show the truth:  . none   1-9 tenths   # all',
  curves: lineChart,
  figures(recording, position) {
    const frame = recording.frames[position]!;
    const counts = countsOf(recording, frame);
    const events = eventsIn(frame);
    // One phrase per row, so that a narrow terminal drops no side's page. The number of rows must not change.
    const rows = (phrasesIn: (each: Frame) => string[]): number[] => {
      const most = recording.frames.reduce((top, each) => Math.max(top, phrasesIn(each).length), 0);
      return [...Array(Math.min(MAX_ROWS, most)).keys()];
    };
    return [
      ...rows((each) => countsOf(recording, each)).map((row) => ({ words: counts.slice(row, row + 1) })),
      ...rows(eventsIn).map((row) => ({ words: events.slice(row, row + 1), isDetail: true })),
    ];
  },
  news: (_, { now }) => ({ rest: [`${now.sent} messages`, `${now.lost} lost`] }),
  nodeWords(_, frame, node) {
    const { shown, truth } = frame.clients ?? {};
    const page = shown ? inline(`shows ${shown[node]}; the truth is ${truth}`) : 'has served no requests';
    return [`node ${node}: ${isDown(frame, node) ? 'down' : page}`, eventsIn(frame, node).join('; ') || 'no events'];
  },
  story: (recording, frame) => [countsOf(recording, frame).join('; '), ...eventsIn(frame)],
};

function countsOf(recording: Recording, frame: Frame): string[] {
  const counts = VIEWS[recording.view].counts(recording, frame).map(inline);
  // A short pane has only one row, and the likes given mean nothing without the likes counted.
  return recording.view === 'counter' ? [counts.join('; ')] : counts;
}

function eventsIn({ clients }: Frame, only?: NodeId): string[] {
  const events = (clients?.events ?? []).filter(({ node }) => only === undefined || node === only);
  return events.map(({ node, text }) => inline(`${text} on node ${node}`));
}
