/** What a step has improved: the sentence that its standard run ends on, and what is left to explain. */
import { valueText } from '../../host/node/notation.ts';
import { roundsToAll } from '../../sim/theory.ts';
import { holdsSince, knownByAll, liveNodes, sharesOf } from '../reading.ts';
import type { Frame, Metric, Recording } from '../recording.ts';
import { describeCrossing, explainFalseDeaths } from './endings.ts';
import { factsOf } from './facts.ts';
import { counted, outOf } from './moment.ts';
import { listText } from '../../platform/text/list.ts';

/** A run that is this many rounds slower than the theory is unlucky. About one in seven is. */
const UNLUCKY_ROUNDS = 3;
/** So is a rumor that misses more than this share of the nodes. */
const UNLUCKY_RESIDUE = 0.1;
/** Correct code declares up to this many live nodes dead in step 06's run, as a claim in its lesson checks. */
const NORMAL_FALSE_DEATHS = 12;

export interface Conclusion {
  readonly sentence: string;
  /** A surprise in the run, or the step's price. It is left out where a window has no room for it. */
  readonly detail?: string | undefined;
  /** Correct code usually does better than this. */
  readonly isUnusual?: boolean;
}

interface Comparison {
  readonly recording: Recording;
  readonly last: Frame;
  readonly mechanism: string;
  readonly before: number;
  readonly now: number;
}

interface Measure {
  /** What the figure counts. Absent if it is not compared with the previous step. */
  readonly unit?: string;
  readonly of: (last: Frame) => number;
  /** Undefined unless the run shows the improvement. */
  readonly conclude: (comparison: Comparison) => Conclusion | undefined;
}

const MEASURES: Readonly<Record<Metric, Measure>> = {
  picks: { of: ({ now }) => now.sent, conclude: fewerPicks },
  reach: { of: ({ knowing }) => knowing, conclude: fullReach },
  values: {
    unit: 'different values',
    of: ({ holders }) => holders.filter((count) => count > 0).length,
    conclude: oneValue,
  },
  messages: {
    unit: 'messages per round in the end',
    of: ({ now, spreading }) => (spreading === 0 ? 0 : now.sent + now.others),
    conclude: trafficStopped,
  },
  awareness: {
    unit: 'nodes that noticed',
    of: ({ opinions }) => Math.max(0, ...opinions.map(({ dead }) => dead)),
    conclude: crashNoticed,
  },
  accused: {
    unit: 'live nodes ever declared dead',
    of: ({ everFalselyDead }) => everFalselyDead,
    conclude: fewerDeaths,
  },
  delivery: { unit: 'nodes reached', of: ({ knowing }) => knowing, conclude: repaired },
  falsePositives: { unit: 'false positives left', of: ({ falsePositives }) => falsePositives, conclude: healed },
};

export function needsBaseline(metric: Metric): boolean {
  return MEASURES[metric].unit !== undefined;
}

export function figureOf(metric: Metric, { frames }: Recording): number {
  return MEASURES[metric].of(frames.at(-1)!);
}

export function concludeGain(recording: Recording): Conclusion | undefined {
  const { gain, frames } = recording;
  if (gain === undefined) return undefined;
  const { metric, mechanism, baseline = 0 } = gain;
  return MEASURES[metric].conclude({
    recording,
    last: frames.at(-1)!,
    mechanism,
    before: baseline,
    now: figureOf(metric, recording),
  });
}

export interface ComparedFigures {
  readonly unit: string;
  /** The previous step's comes first. */
  readonly figures: readonly { readonly label: string; readonly count: number }[];
}

/** Undefined unless the conclusion compares figures. */
export function comparedFigures(recording: Recording): ComparedFigures | undefined {
  const { gain } = recording;
  if (gain === undefined || concludeGain(recording) === undefined) return undefined;
  if (gain.growth !== undefined) {
    const figures = gain.growth.map(({ nodes, rounds }) => ({ label: counted(nodes, 'node'), count: rounds }));
    return { unit: 'rounds to reach', figures };
  }
  if (gain.baseline === undefined) return undefined;
  const figures = [
    { label: `without ${gain.mechanism}`, count: gain.baseline },
    { label: `with ${gain.mechanism}`, count: figureOf(gain.metric, recording) },
  ];
  return { unit: MEASURES[gain.metric].unit!, figures };
}

/** Undefined unless the run's code was also measured in clusters of other sizes. */
export function describeGrowth({ gain }: Recording): string | undefined {
  if (gain?.growth === undefined) return undefined;
  const list = (numbers: number[]): string => listText(numbers.map((each) => each.toLocaleString('en-US')));
  const sizes = list(gain.growth.map(({ nodes }) => nodes));
  return `The same code reaches ${sizes} nodes in ${list(gain.growth.map(({ rounds }) => rounds))} rounds.`;
}

function contrast(mechanism: string, before: string, now: string): string {
  return `Without ${mechanism}, ${before}. With it, ${now}.`;
}

function fewerPicks({ recording, last, now }: Comparison): Conclusion | undefined {
  const { nodes, fanout } = recording.scenario;
  const { least, most, neglected, favoured } = sharesOf(last);
  if (now !== nodes * fanout || neglected + favoured > 0) return undefined;
  return {
    sentence:
      `If every node contacted all the others, a round would take ${counted(nodes * (nodes - 1), 'message')}. ` +
      `With ${counted(fanout, 'random peer')} per node, it takes ${counted(now, 'message')}.`,
    detail:
      `Each node was picked ${last.called[least]} to ${last.called[most]} times, ` +
      'which is normal for random picks.',
  };
}

function fullReach({ recording, last, mechanism }: Comparison): Conclusion | undefined {
  const { frames, scenario } = recording;
  const round = knownByAll(recording);
  if (round === undefined) return undefined;
  const usual = Math.ceil(roundsToAll(scenario.nodes));
  // Code that skips pushes is slow for another reason.
  const isDiligent = frames.slice(2, round + 1).every((frame) => frame.now.sent === frames[frame.round - 1]!.knowing);
  const isUnlucky = isDiligent && round >= usual + UNLUCKY_ROUNDS;
  const luck = isUnlucky ? `That was unlucky: it usually takes about ${usual} rounds. ` : '';
  return {
    sentence:
      `With ${mechanism}, ` +
      `the rumor spread from one node to all ${last.knowing} nodes in ${counted(round, 'round')}.`,
    detail:
      luck + (describeGrowth(recording) ?? 'Nothing tells the nodes to stop, so they would go on pushing forever.'),
    isUnusual: isUnlucky,
  };
}

function oneValue({ recording, last, mechanism, before, now }: Comparison): Conclusion | undefined {
  const { values, divergedKeys = [] } = recording;
  if (now !== 1 || before <= 1 || divergedKeys.length > 0) return undefined;
  const names = values.map((value) => valueText(value, values));
  const [winner] = names.splice(last.holders.indexOf(last.knowing), 1);
  return {
    sentence: contrast(
      mechanism,
      `the nodes ended up with ${before} different values`,
      `all ${last.knowing} nodes agreed on ${winner}`,
    ),
    detail: `The price is that the write of ${names.join(' and ')} was silently lost.`,
  };
}

function trafficStopped({ recording, last, mechanism, before, now }: Comparison): Conclusion | undefined {
  const { nodes, rounds } = recording.scenario;
  const stoppedIn = recording.frames.findLastIndex((frame) => frame.now.sent + frame.now.others > 0);
  const { spreading, susceptible, knowing } = last;
  if (spreading > 0 || now >= before || knowing <= nodes / 2) return undefined;
  const isUnusual = susceptible > UNLUCKY_RESIDUE * nodes;
  const missed = susceptible === 0 ? '' : `, but ${outOf(susceptible, nodes, 'node')} never heard the rumor`;
  const sentence = contrast(
    mechanism,
    `nodes still sent ${counted(before, 'message')} in round ${rounds}`,
    `they stopped after round ${stoppedIn}${missed}`,
  );
  if (susceptible === 0) return { sentence, detail: 'This rumor reached every node, but not every rumor does.' };
  return { sentence, isUnusual, detail: isUnusual ? 'A rumor usually misses fewer nodes.' : undefined };
}

function crashNoticed({ recording, last, mechanism, before, now }: Comparison): Conclusion | undefined {
  const live = liveNodes(recording, last);
  if (now <= live / 2 || before > 0 || last.everFalselyDead > 0) return undefined;
  const round = holdsSince(recording, (frame) => MEASURES.awareness.of(frame) === now);
  const aware = now === live ? `all ${live} live nodes` : outOf(now, live, 'live node');
  return {
    sentence: contrast(mechanism, 'no node noticed the crash', `${aware} knew about the crash by round ${round}`),
    detail: now === live ? undefined : 'The news is a rumor, and it can miss a node, which then finds out by probing.',
    isUnusual: now < live,
  };
}

function fewerDeaths({ recording, last, mechanism, before, now }: Comparison): Conclusion | undefined {
  if (now >= before) return undefined;
  const facts = factsOf(recording);
  const isUnusual = now > NORMAL_FALSE_DEATHS;
  const verdict = isUnusual ? 'That is unusually many.' : 'A few mistakes are normal.';
  const remaining = facts.stillDead === 0 ? '' : `, and a peer still considers ${facts.stillDead} of them dead`;
  return {
    sentence: contrast(
      mechanism,
      `${counted(before, 'live node was', 'live nodes were')} wrongly declared dead in ${last.round} rounds`,
      now === 0 ? 'no live node was' : `only ${counted(now, 'node was', 'nodes were')}${remaining}`,
    ),
    detail: now === 0 ? undefined : `${verdict} ${explainFalseDeaths(facts) ?? ''}`.trim(),
    isUnusual,
  };
}

function repaired({ recording, mechanism, before, now }: Comparison): Conclusion | undefined {
  // The beliefs view logs changes of belief instead of values, so it cannot tell how the rumor crossed the partition.
  if (recording.view === 'beliefs') return undefined;
  const { live, reachedAllIn, stillDead } = factsOf(recording);
  if (reachedAllIn === undefined || before >= now || stillDead > 0) return undefined;
  return {
    sentence: contrast(
      mechanism,
      `the rumor reached only ${outOf(before, live, 'node')}`,
      `all ${now} nodes had the rumor by round ${reachedAllIn}`,
    ),
    detail: describeCrossing(recording)[0],
  };
}

function healed({ recording, last, mechanism, before, now }: Comparison): Conclusion | undefined {
  if (now >= before / 2) return undefined;
  const round = holdsSince(recording, ({ falsePositives }) => falsePositives === 0);
  const result =
    round === undefined
      ? `${counted(last.falselyDead, 'live node was', 'live nodes were')} still considered dead by a peer`
      : `no node considered a live peer dead from round ${round} on`;
  return {
    sentence: contrast(mechanism, `${counted(before, 'false positive')} remained`, result),
    detail: 'After a partition, a sync tells a node that it was declared dead, so that it can refute that.',
    isUnusual: round === undefined,
  };
}
