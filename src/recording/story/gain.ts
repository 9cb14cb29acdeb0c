/** What a step has improved: the sentence that its standard run ends on, and what is left to explain. */
import { valueText } from '../../host/node/notation.ts';
import { roundsToAll } from '../../sim/theory.ts';
import { holdsSince, knownByAll, liveNodes, sharesOf } from '../reading.ts';
import { BELIEF_CODES, type Frame, type Metric, type Recording } from '../recording.ts';
import { capitalized, counted, findChange } from './moment.ts';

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
  /** `your step 05`. */
  readonly earlier: string;
  readonly current: string;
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
  messages: { unit: 'messages sent', of: ({ total }) => total.sent + total.others, conclude: fewerMessages },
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
  const { metric, step, isOwn, baseline = { step, figure: 0 } } = gain;
  const owner = isOwn ? 'your ' : '';
  return MEASURES[metric].conclude({
    recording,
    last: frames.at(-1)!,
    earlier: owner + nameOf(baseline.step),
    current: owner + nameOf(step),
    before: baseline.figure,
    now: figureOf(metric, recording),
  });
}

export interface ComparedFigures {
  readonly unit: string;
  /** The previous step's comes first. */
  readonly figures: readonly { readonly label: string; readonly count: number }[];
}

/** Undefined unless the conclusion compares two figures. */
export function comparedFigures(recording: Recording): ComparedFigures | undefined {
  const { gain } = recording;
  if (gain?.baseline === undefined || concludeGain(recording) === undefined) return undefined;
  const figures = [
    { label: nameOf(gain.baseline.step), count: gain.baseline.figure },
    { label: nameOf(gain.step), count: figureOf(gain.metric, recording) },
  ];
  return { unit: MEASURES[gain.metric].unit!, figures };
}

function nameOf(step: number): string {
  return `step ${String(step).padStart(2, '0')}`;
}

function sentences(...parts: string[]): string {
  return parts.map((part) => `${capitalized(part)}.`).join(' ');
}

function fewerPicks({ recording, last, current, now }: Comparison): Conclusion | undefined {
  const { nodes, fanout } = recording.scenario;
  const { least, most, neglected, favoured } = sharesOf(last);
  if (now !== nodes * fanout || neglected + favoured > 0) return undefined;
  return {
    sentence: sentences(`all-to-all takes ${nodes * (nodes - 1)} messages a round`, `${current}: ${now}`),
    detail: `Each node was picked ${last.called[least]} to ${last.called[most]} times, which is fair for random picks.`,
  };
}

function fullReach({ recording, last, current }: Comparison): Conclusion | undefined {
  const { frames, scenario } = recording;
  const round = knownByAll(recording);
  if (round === undefined) return undefined;
  const usual = Math.ceil(roundsToAll(scenario.nodes));
  // Code that skips pushes is slow for another reason.
  const isDiligent = frames.slice(2, round + 1).every((frame) => frame.now.sent === frames[frame.round - 1]!.knowing);
  const isUnlucky = isDiligent && round >= usual + UNLUCKY_ROUNDS;
  return {
    sentence: sentences(`${current} carried one write to all ${last.knowing} nodes in ${counted(round, 'round')}`),
    detail: isUnlucky ? `That was unlucky: with random picks, it usually takes about ${usual}.` : undefined,
    isUnusual: isUnlucky,
  };
}

function oneValue({ recording, last, earlier, current, before, now }: Comparison): Conclusion | undefined {
  const { values, divergedKeys = [] } = recording;
  if (now !== 1 || before <= 1 || divergedKeys.length > 0) return undefined;
  const names = values.map((value) => valueText(value, values));
  const [winner] = names.splice(last.holders.indexOf(last.knowing), 1);
  return {
    sentence: sentences(
      `${earlier} stayed split on ${before} values`,
      `${current}: all ${last.knowing} hold ${winner}`,
    ),
    detail: `The price: the write of ${names.join(' and ')} is silently lost.`,
  };
}

function fewerMessages({ recording, last, earlier, current, before, now }: Comparison): Conclusion | undefined {
  const { nodes, rounds } = recording.scenario;
  const { spreading, susceptible, knowing } = last;
  if (spreading > 0 || now >= before || knowing <= nodes / 2) return undefined;
  const isUnusual = susceptible > UNLUCKY_RESIDUE * nodes;
  const luck = isUnusual ? ' That is unusually many.' : '';
  return {
    isUnusual,
    sentence: sentences(`${earlier} sent ${before} messages in ${rounds} rounds`, `${current} stops after ${now}`),
    detail:
      susceptible === 0
        ? 'This rumor reached every node before it cooled. Not every rumor does.'
        : `The price: the rumor cooled before it reached ${susceptible} of ${nodes} nodes.${luck}`,
  };
}

function crashNoticed({ recording, last, earlier, current, before, now }: Comparison): Conclusion | undefined {
  const live = liveNodes(recording, last);
  if (now <= live / 2 || before > 0 || last.everFalselyDead > 0) return undefined;
  const round = holdsSince(recording, (frame) => MEASURES.awareness.of(frame) === now);
  const result = now === live ? `all ${live} did` : `${now} of ${live} did`;
  return {
    sentence: sentences(`with ${earlier}, no node noticed the crash`, `with ${current}, ${result}`),
    detail:
      now === live
        ? `They all knew by round ${round}.`
        : 'The news is a rumor, and it can miss a node, which then finds out by probing.',
    isUnusual: now < live,
  };
}

function fewerDeaths({ recording, last, earlier, current, before, now }: Comparison): Conclusion | undefined {
  if (now >= before) return undefined;
  const [slow] = recording.followed;
  const accusation = findChange(
    recording,
    ({ node, from, value }) => node === slow && from === undefined && value === BELIEF_CODES.suspect,
  );
  const cause = accusation === undefined ? 'nodes are suspected' : `slow node ${slow} suspects healthy peers`;
  const verdict = now > 0 && now <= NORMAL_FALSE_DEATHS ? ', which is normal' : '';
  return {
    sentence: sentences(
      `${earlier} declared ${counted(before, 'live node')} dead`,
      `${current}: ${now || 'none'}${verdict}`,
    ),
    detail: now === 0 ? undefined : `Over ${last.round} rounds, ${cause}, and some refute too late.`,
    isUnusual: now > NORMAL_FALSE_DEATHS,
  };
}

function healed({ recording, earlier, current, before, now }: Comparison): Conclusion | undefined {
  if (now >= before / 2) return undefined;
  const round = holdsSince(recording, ({ falsePositives }) => falsePositives === 0);
  const result = round === undefined ? `has ${now} left` : `healed by round ${round}`;
  return {
    sentence: sentences(`${earlier} kept ${before} false positives`, `${current} ${result}`),
    detail: 'A sync tells a node that it was declared dead, so that it can refute that.',
    isUnusual: round === undefined,
  };
}
