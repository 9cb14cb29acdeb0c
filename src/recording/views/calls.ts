import { shareOf, sharesOf } from '../reading.ts';
import type { View } from './view.ts';

/** Every node picks in every round. Showing a few of them at a time keeps each choice readable. */
const PICKERS_SHOWN = 4;

/** Is every peer equally likely to be picked? Its chart is `frame.called`, drawn as bars. */
export const CALLS_VIEW: View = {
  messages: 'all',
  detail: 'picks',
  legend: () => [
    { label: 'picked', role: 'picked', meaning: 'has been picked by a peer' },
    { label: 'never picked', role: 'empty', meaning: 'has not been picked yet' },
    { label: 'too rarely', role: 'neglected', meaning: 'is picked too rarely', isRare: true },
    { label: 'too often', role: 'favored', meaning: 'is picked too often', isRare: true },
  ],
  classify({ frame }) {
    const shares = sharesOf(frame);
    return ({ wasPicked }, node) => {
      const share = shareOf(frame.called[node]!, shares);
      if (share === 'neglected') return 'neglected';
      if (share === 'favoured') return 'favored';
      return wasPicked ? 'picked' : 'empty';
    };
  },
  describeMessages(_, { recording, frame }) {
    const stride = Math.ceil(recording.scenario.nodes / PICKERS_SHOWN);
    return ({ from }) => {
      const isShown = from % stride === (frame.round - 1) % stride;
      const look = isShown
        ? { label: 'pick', role: 'picked' as const }
        : { label: 'other picks', role: 'message' as const };
      return { ...look, isFaint: !isShown, thread: from };
    };
  },
  keyCount: ({ frame }) => ({
    label: 'nodes that have been picked at least once',
    count: frame.called.length - sharesOf(frame).never,
    outOf: frame.called.length,
  }),
  chart: () => ({ series: [] }),
  counts: (_, { total }) => [`${total.sent} sent`],
  summary(_, last) {
    const { mean, deviation, never, neglected, favoured } = sharesOf(last);
    const expected = `${mean.toFixed(1)} times on average (standard deviation ${deviation.toFixed(1)})`;
    return [
      `${never} never picked, ${neglected} picked too rarely, ${favoured} too often`,
      `Uniform selection picks each node ${expected}`,
    ];
  },
};
