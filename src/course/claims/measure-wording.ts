/** How the sentences about a decision's runs say each figure. Less is better for every figure. */
import { counted } from '../../recording/story/moment.ts';
import type { Measure } from './measures.ts';

interface Wording {
  /** A word or two, for a column's heading. */
  readonly unit: string;
  /** A clause about one figure, such as `the rumor missed 3 nodes`. */
  state(amount: number): string;
  /** The clause for a run in which the measured event did not happen. */
  readonly never?: string;
  /** What a choice did to the figure, such as `cut the number of missed nodes from 40 to 3`. */
  change(from: number, to: number): string;
}

const WORDINGS: Partial<Record<Measure, Wording>> = {
  missed: {
    unit: 'missed',
    state: (amount) => `the rumor missed ${some(amount, 'node')}`,
    change: changeOf('the number of missed nodes'),
  },
  sent: {
    unit: 'messages',
    state: (amount) => `the nodes sent ${some(amount, 'message')}`,
    change: changeOf('the number of messages'),
  },
  sentPerRound: {
    unit: 'messages',
    state: (amount) => `the nodes sent ${some(amount, 'message')} a round`,
    change: changeOf('the traffic', ' messages a round'),
  },
  bytes: {
    unit: 'bytes',
    state: (amount) => `each node sent ${some(amount, 'byte')} a round`,
    change: changeOf("each node's traffic", ' bytes a round'),
  },
  syncs: {
    unit: 'syncs',
    state: (amount) => `the nodes started ${some(amount, 'sync')}`,
    change: changeOf('the number of syncs'),
  },
  falseDeaths: {
    unit: 'deaths',
    state: (amount) => `${someWere(amount, 'live node')} declared dead`,
    change: changeOf('the number of live nodes declared dead'),
  },
  allAware: {
    unit: 'round',
    state: (round) => `every node knew of the crash by round ${formatAmount(round)}`,
    never: 'some node never learned of the crash',
    change: timeOf('the detection of the crash by all nodes'),
  },
  allReached: {
    unit: 'round',
    state: (round) => `every node had the update by round ${formatAmount(round)}`,
    never: 'some node never got the update',
    change: timeOf("the update's arrival at the last node"),
  },
  allKnown: {
    unit: 'round',
    state: (round) => `the cluster was whole again by round ${formatAmount(round)}`,
    never: 'the cluster stayed split',
    change: timeOf("the cluster's recovery"),
  },
  unjoined: {
    unit: 'left out',
    state: (amount) => (amount === 0 ? 'every new node joined' : `${some(amount, 'new node')} failed to join`),
    change: changeOf('the number of new nodes that failed to join'),
  },
  lostAfterRestart: lostWrites('after the restart'),
  lostWhenInformed: lostWrites('to the fast clock'),
  lostWhenConcurrent: lostWrites('to a concurrent one'),
};

/** A decision of an instructor's own may use any measure. */
export function wordingOf(measure: Measure): Wording {
  const name = `the figure “${measure}”`;
  return (
    WORDINGS[measure] ?? {
      unit: measure,
      state: (amount) => `${name} was ${formatAmount(amount)}`,
      change: changeOf(name),
    }
  );
}

export function formatAmount(amount: number): string {
  return rounded(amount).toLocaleString('en-US');
}

/** Two figures that are equal after this look the same to a reader. */
export function rounded(amount: number): number {
  return amount < 10 ? Number(amount.toPrecision(2)) : Math.round(amount);
}

/** Joins clauses that each have a verb of their own. */
export function joinClauses(clauses: readonly string[]): string {
  return clauses.length < 2 ? clauses.join('') : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}`;
}

function some(amount: number, noun: string): string {
  return amount === 0 ? `no ${noun}` : counted(rounded(amount), noun);
}

function someWere(amount: number, noun: string): string {
  return `${some(amount, noun)} ${amount === 0 || rounded(amount) === 1 ? 'was' : 'were'}`;
}

function changeOf(noun: string, unit = ''): Wording['change'] {
  return (from, to) =>
    `${to < from ? 'cut' : 'raised'} ${noun} from ${formatAmount(from)} to ${formatAmount(to)}${unit}`;
}

function timeOf(event: string): Wording['change'] {
  return (from, to) =>
    `${to < from ? 'sped up' : 'delayed'} ${event} from round ${formatAmount(from)} to round ${formatAmount(to)}`;
}

function lostWrites(cause: string): Wording {
  return {
    unit: 'writes lost',
    state: (amount) => `${someWere(amount, 'write')} lost ${cause}`,
    change: changeOf(`the number of writes lost ${cause}`),
  };
}
