/** The run that answers the course's opening question: how does one update reach every node, despite faults? */
import { liveNodes } from '../../recording/reading.ts';
import type { Recording } from '../../recording/recording.ts';
import { stepWith, STORE_STEP } from './course-steps.ts';

/** With a higher k, rumors alone often reach every node, and anti-entropy has nothing to repair. */
const CLUSTER = '--nodes 100 --fanout 1 --k 1 --rounds 25 --seed 11 --write 0=a@1';
const FAULTS = '--loss 0.05 --kill 17@2 --kill 40@2 --kill 60@3 --slow 9@1:600';

export const FINALE = {
  title: 'Does the update reach every node?',
  setting:
    'One node has an update that all the others need. Three crash, one is slow, and the network drops 5% of the ' +
    'messages. A real cluster may have a thousand nodes; this one has 100, so that it plays at once.',
  /** The arguments of `play`, for the whole protocol and for the previous step, which lacks only anti-entropy. */
  run: `${STORE_STEP.number} ${CLUSTER} ${FAULTS}`,
  baseline: `${stepWith('suspicion').number} ${CLUSTER} ${FAULTS}`,
} as const;

export function concludeFinale(run: Recording, baseline: Recording | undefined): string {
  const result = `With anti-entropy, the update reached ${reach(run)} live nodes.`;
  if (baseline === undefined || baseline.fault !== undefined) return result;
  const comparison = `${result} Without it, the update reached ${reach(baseline)} live nodes.`;
  return reachesAll(baseline) ? `${comparison} That was luck: rumors alone usually miss some.` : comparison;
}

function reachesAll(recording: Recording): boolean {
  const last = recording.frames.at(-1)!;
  return last.knowing === liveNodes(recording, last);
}

function reach(recording: Recording): string {
  const last = recording.frames.at(-1)!;
  const live = liveNodes(recording, last);
  return reachesAll(recording) ? `all ${live}` : `${last.knowing} of ${live}`;
}
