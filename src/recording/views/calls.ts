import { sharesOf } from '../reading.ts';
import type { View } from './view.ts';

/** Is every peer equally likely to be picked? Its chart is `frame.called`, drawn as bars. */
export const CALLS_VIEW: View = {
  messages: 'all',
  detail: 'picks',
  legend: () => [
    { label: 'picked', role: 'picked' },
    { label: 'missed', role: 'empty' },
  ],
  roleOf: ({ wasPicked }) => (wasPicked ? 'picked' : 'empty'),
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
