import { ROUND } from '../../host/node/round.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { pushCurve } from '../../sim/theory.ts';

/** A lower bound on the pushes in the busiest round before the first write reaches every node. */
export function busiestRound({ nodes, fanout, loss, latency, rounds, writes: [write], faults }: Scenario): number {
  if (write === undefined) return 0;
  // A few crashes hardly slow a rumor down. After any other fault, it may never get far.
  const areFew = faults.length <= nodes / 100;
  const relevant = faults.filter((each) => !areFew || each.type === 'link' || each.node === write.node);
  const last = relevant.reduce((first, { at }) => Math.min(first, at - 1), rounds);
  const roundsPerHop = 1 + Math.floor(Math.max(...[latency].flat()) / ROUND);
  const hops = Math.floor((last - write.round) / roundsPerHop);
  const informed = pushCurve(nodes, fanout, loss, hops).filter((count) => count < nodes - 1);
  // Under every decay rule, a node that has just heard a rumor pushes it at least once.
  return informed.reduce(
    (max, count, i) => Math.max(max, ((count - (informed[i - 1] ?? 0)) * fanout) / roundsPerHop),
    0,
  );
}
