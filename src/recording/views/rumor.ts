import type { Scenario } from '../../sim/scenario.ts';
import { pushCurve, roundsToAll } from '../../sim/theory.ts';
import { forgottenBy, knownByAll, latestHolders, liveNodes, valueIn } from '../reading.ts';
import { REMOVED, STATE_BITS, type Frame, type Recording } from '../recording.ts';
import { describeSpread } from './messages.ts';
import { valueTree } from './outcomes.ts';
import { watchedTraffic, type Series, type View } from './view.ts';

/** How far and how fast does the latest rumor spread? */
export const RUMOR_VIEW: View = {
  messages: 'watched',
  legend({ recording }) {
    const decays = recording.features.includes('decay');
    const meaning = recording.scenario.server > 0 ? 'has heard it' : 'has heard it, and pushes (sends) it to peers';
    return [
      { label: 'not reached', role: 'empty', meaning: 'has not heard the rumor' },
      decays
        ? { label: 'hot', role: 'hot', meaning: 'is spreading it (hot)' }
        : { label: 'has the rumor', role: 'hot', meaning },
      { label: 'cooled', role: 'cooled', meaning: 'has stopped spreading it (cooled)', isRare: !decays },
    ];
  },
  classify({ frame: { latest } }) {
    return ({ cell }) => {
      if (valueIn(cell) === -1 || (latest !== -1 && valueIn(cell) !== latest)) return 'empty';
      return (cell & STATE_BITS) === REMOVED ? 'cooled' : 'hot';
    };
  },
  describeMessages: (flights, context) => describeSpread(flights, context, () => ({ label: 'push', role: 'hot' })),
  outcome: (context) => valueTree(context, () => 'hot'),
  keyCount: ({ recording, frame }) => ({
    label: 'nodes that have heard the rumor',
    count: latestHolders(frame),
    outOf: liveNodes(recording, frame),
  }),
  chart({ frames, features, scenario }) {
    const decays = features.includes('decay');
    const counts = frames.map(latestHolders);
    const series: Series[] = [{ label: 'reached', role: 'reached', counts }];
    if (decays) series.push({ label: 'hot', role: 'hot', counts: frames.map((frame) => frame.spreading) });
    return { series, outOf: scenario.nodes, ...(scenario.server === 0 && { theory: theoryOf(scenario) }) };
  },
  counts: watchedTraffic,
  summary: (recording, last) => [coverage(recording, last), watchedTraffic(recording, last).join(', ')],
};

/** The mean-field curve without decay, from the round in which the latest rumor was written. */
export function theoryOf({ nodes, fanout, loss, rounds, writes }: Scenario): number[] {
  if (writes.length === 0) return [];
  const latest = writes.reduce((newest, write) => (write.version > newest.version ? write : newest));
  const curve = pushCurve(nodes, fanout, loss, Math.max(0, rounds - latest.round + 1));
  return [...Array<number>(latest.round - 1).fill(0), ...curve.map((reached) => reached / nodes)];
}

function coverage(recording: Recording, last: Frame): string {
  const { nodes, fanout, server } = recording.scenario;
  const round = knownByAll(recording);
  const live = liveNodes(recording, last);
  if (round === undefined) {
    const lost = forgottenBy(recording, last);
    const how =
      lost === 0 ? 'never heard the rumor' : `${last.susceptible - lost} never heard the rumor, ${lost} lost it`;
    return `residue ${last.susceptible} of ${live}${live < nodes ? ' live nodes' : ''} (${how})`;
  }
  const theory =
    fanout === 1 && server === 0 ? ` (theory for push with fanout 1: about ${roundsToAll(nodes).toFixed(1)})` : '';
  return `all ${live < nodes ? `${live} live ` : ''}nodes reached in round ${round}${theory}`;
}
