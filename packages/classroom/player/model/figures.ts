import type { Frame, Recording } from '../../../../src/recording/recording.ts';
import { VIEWS } from '../../../../src/recording/views/views.ts';

/** A running total in large type. A view without a plain number has only a label. */
export interface Figure {
  readonly number: string;
  readonly label: string;
}

/** The totals that a slide's `figure` attribute can name. */
const TOTALS = new Map<string, (frame: Frame) => Figure>([
  ['messages', ({ total }) => figure(total.sent + total.others, 'messages')],
  ['lost', ({ total }) => figure(total.lost, 'lost messages')],
  ['pairs', ({ falsePositives }) => figure(falsePositives, 'cases of a node seeing a live peer as dead')],
]);

/** The total that `name` stands for, or undefined if it names the chart or a state of the nodes. */
export function namedTotal(name: string, frame: Frame): Figure | undefined {
  return TOTALS.get(name)?.(frame);
}

/** For a slide without a `figure`: at most two totals, which is all that an audience reads during a run. */
export function figuresOf(recording: Recording, frame: Frame): Figure[] {
  const { sent, lost, duplicates, others } = frame.total;
  // Once nodes probe or sync, most messages do not carry the update that the view follows.
  const hasOtherTraffic = recording.features.includes('probes') || recording.features.includes('sync');
  if (hasOtherTraffic && VIEWS[recording.view].messages === 'watched') {
    return [figure(sent + others, 'messages'), figure(sent, 'with data')];
  }
  switch (recording.view) {
    case 'calls':
      return [figure(sent, 'messages')];
    case 'values':
      return [figure(sent, 'pushes')];
    case 'rumor':
      return [
        figure(sent, 'pushes'),
        lost > 0 ? figure(lost, others > 0 ? 'pushes lost' : 'lost') : figure(duplicates, 'redundant'),
      ];
    case 'beliefs':
      return [figure(frame.falsePositives, 'cases of a live peer seen as dead')];
    default:
      return VIEWS[recording.view].counts(recording, frame).slice(0, 2).map(splitNumber);
  }
}

function figure(count: number, label: string): Figure {
  return { number: count.toLocaleString('en'), label };
}

function splitNumber(phrase: string): Figure {
  const [, number = '', label = phrase] = /^(\d+(?: to \d+)?) (.+)$/.exec(phrase) ?? [];
  return { number, label };
}
