import { ROUND } from '../../host/node/round.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { pushCurve } from '../../sim/theory.ts';

/** At least so many calls are made in one round before everybody knows the first write. */
export function busiestRound({ nodes, fanout, loss, latency, rounds, writes: [write], faults }: Scenario): number {
  if (write === undefined) return 0;
  // A few crashes hardly slow a rumor down. After any other fault, it may never get far.
  const areFew = faults.length <= nodes / 100;
  const matter = faults.filter((each) => !areFew || each.type === 'link' || each.node === write.node);
  const last = matter.reduce((first, { at }) => Math.min(first, at - 1), rounds);
  const roundsAHop = 1 + Math.floor(Math.max(...[latency].flat()) / ROUND);
  const hops = Math.floor((last - write.round) / roundsAHop);
  const knowing = pushCurve(nodes, fanout, loss, hops).filter((count) => count < nodes - 1);
  // However rumors cool, whoever has just heard one makes their calls.
  return knowing.reduce((most, count, i) => Math.max(most, ((count - (knowing[i - 1] ?? 0)) * fanout) / roundsAHop), 0);
}
