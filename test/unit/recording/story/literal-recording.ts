/** Builds a recording of eight nodes and five rounds from only the facts that a test is about. */
import { CRASHED, WATCHED_KEY, type Flight, type Recording } from '../../../../src/recording/recording.ts';
import type { Change, Moment } from '../../../../src/recording/story/moment.ts';
import { defineScenario, type Scenario } from '../../../../src/sim/scenario.ts';

export interface Facts extends Partial<Omit<Recording, 'changes' | 'frames' | 'scenario'>> {
  readonly scenario?: Partial<Scenario>;
  readonly changes?: readonly Partial<Change>[];
  /** By round. */
  readonly flights?: Readonly<Record<number, Flight[]>>;
  /** By round. Each field keeps its value until a later round sets it. */
  readonly frames?: Readonly<Record<number, object>>;
  /** These nodes are down in every round. */
  readonly down?: readonly number[];
}

export function recordingWith(facts: Facts): Recording {
  const { scenario, changes = [], flights = {}, frames = {}, down = [], ...rest } = facts;
  const traffic = { sent: 1, lost: 0, others: 0 };
  const values = { knowing: 0, susceptible: 8, spreading: 0, removed: 0, holders: [], latest: -1 };
  const beliefs = { opinions: [], falsePositives: 0, falselyDead: 0, everFalselyDead: 0 };
  const cells = Array.from({ length: 8 }, (_, node) => (down.includes(node) ? CRASHED : 0));
  const frame = {
    ...values,
    ...beliefs,
    cells,
    crashed: down.length,
    now: traffic,
    total: traffic,
    called: [],
    callers: 0,
  };
  const column = (field: keyof Change, fallback: number) => changes.map((change) => change[field] ?? fallback);
  return {
    scenario: defineScenario({ nodes: 8, rounds: 5, writes: [], ...scenario }),
    view: 'beliefs',
    key: 'rumor',
    features: [],
    values: [],
    subjects: [],
    followed: [],
    faulty: [],
    kinds: [],
    refutations: [],
    falseDeaths: [],
    probes: new Map(),
    frames: Array.from({ length: 1 + (scenario?.rounds ?? 5) }, (_, round) => ({
      ...Object.assign(frame, frames[round]),
      round,
      motion: { flights: flights[round] ?? [], changes: [], omitted: 0 },
    })),
    changes: {
      rounds: column('round', 1),
      times: column('at', 0),
      nodes: column('node', 0),
      froms: column('from', -1),
      values: column('value', 1),
      about: column('about', WATCHED_KEY),
    },
    ...rest,
  } as never;
}

/** A message that takes the first 50 ms of its round, and teaches its receiver nothing. */
export function flight(type: string, from: number, to: number, fields: Partial<Flight> = {}): Flight {
  const usual = { value: -1, depart: 0, arrive: 50, outcome: 'taken', news: [] };
  return { from, to, message: { type }, ...usual, ...fields } as Flight;
}

/** Nodes 0 to 3 cannot reach the others. */
export const halves = (at: number, until?: number) =>
  ({ type: 'link', from: [0, 1, 2, 3], to: [4, 5, 6, 7], loss: 1, at, until }) as const;

/** Each moment's sentence, followed by the messages that it shows. */
export function told(moments: readonly (Moment | undefined)[]): string[] {
  return moments
    .filter((moment) => moment !== undefined)
    .map(({ sentence, legs }) => {
      const shown = legs.flatMap(({ role, label, flights }) =>
        flights.map(({ from, to }) => `(${typeof role === 'string' ? role : label} ${from}→${to})`),
      );
      return [sentence, ...shown].join(' ');
    });
}
