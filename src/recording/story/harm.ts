/** Says what went visibly wrong in a run below a failing test. Each sentence fits in one row beside 40 nodes. */
import { latestHolders, sharesOf } from '../reading.ts';
import type { Frame, Metric, Recording } from '../recording.ts';
import { describeFlood } from './endings.ts';
import { factsOf } from './facts.ts';
import { counted } from './moment.ts';
import { memberHarm } from './members.ts';

/** Replaces an unharmed run's ending, which would read as success. The bug may still have had a small effect. */
export const NO_HARM = 'A run like this can hide the bug.';

/** Correct code stays well within these shares of the nodes, on any seed. */
const MAX_RESIDUE = 0.3;
const MAX_FALSE_DEATHS = 0.45;
const MAX_LEFT_BEHIND = 0.2;

type FindHarm = (recording: Recording, last: Frame) => string | undefined;

const HARMS: Readonly<Partial<Record<Metric, readonly FindHarm[]>>> = {
  picks: [unfairPicks],
  reach: [missedNodes(0)],
  values: [missedNodes(0)],
  messages: [missedNodes(MAX_RESIDUE), endlessRumor],
  awareness: [falseDeaths(0), unnoticedCrash],
  accused: [falseDeaths(MAX_FALSE_DEATHS)],
  falsePositives: [lastingSplit],
};

/** `metric` is what the step improves. The recording must be complete. */
export function harmIn(recording: Recording, metric: Metric | undefined): string | undefined {
  if (describeFlood(recording) !== undefined) return 'The code floods the network.';
  if (recording.fault !== undefined) return `An error stops the run in round ${recording.fault.round}.`;
  const checks = recording.view === 'members' ? [memberHarm] : ((metric && HARMS[metric]) ?? []);
  return checks.map((find) => find(recording, recording.frames.at(-1)!)).find((harm) => harm !== undefined);
}

/** The heading of a run of unfinished code. */
export function headingOfRun({ usesReference, condition }: Recording): string {
  if (condition !== undefined)
    return `Your code${usesReference === true ? ' and the reference' : ''}, when ${condition}`;
  return usesReference === true ? 'Your code, with the reference in open gaps' : 'Your code in a whole cluster';
}

function unfairPicks(_: Recording, last: Frame): string | undefined {
  if (last.total.sent === 0) return 'No node picks a peer.';
  const { neglected, favoured } = sharesOf(last);
  return neglected + favoured > 0 ? 'The picks are unfair.' : undefined;
}

function missedNodes(allowedShare: number): FindHarm {
  return (recording, last) => {
    const { live, held } = factsOf(recording);
    const missed = live - latestHolders(last);
    if (missed <= allowedShare * live) return undefined;
    if (recording.values.length === 1) return `The rumor is missing on ${counted(missed, 'node')}.`;
    if (held[0]?.count === live) return 'The nodes agree on the wrong value.';
    return `${counted(missed, 'node lacks', 'nodes lack')} the right value.`;
  };
}

function endlessRumor(_: Recording, { fresh, infective }: Frame): string | undefined {
  return fresh + infective > 0 ? 'The rumor never cools.' : undefined;
}

function falseDeaths(allowedShare: number): FindHarm {
  return ({ scenario }, { everFalselyDead }) =>
    everFalselyDead > allowedShare * scenario.nodes
      ? `${counted(everFalselyDead, 'live node is', 'live nodes are')} declared dead.`
      : undefined;
}

function unnoticedCrash(recording: Recording): string | undefined {
  const { live, crashes } = factsOf(recording);
  const unaware = live - (crashes[0]?.aware ?? live);
  return unaware > MAX_LEFT_BEHIND * live ? `${counted(unaware, 'node misses', 'nodes miss')} a crash.` : undefined;
}

function lastingSplit(recording: Recording): string | undefined {
  const { reachedAllIn, stillDead, live } = factsOf(recording);
  if (stillDead > MAX_LEFT_BEHIND * live) return `${counted(stillDead, 'live node')} stay declared dead.`;
  return reachedAllIn === undefined ? 'The write never reaches every node.' : undefined;
}
