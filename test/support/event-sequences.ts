/** Model-based testing: runs random event sequences against a node, and shrinks those that fail. */
import { renewTimeLimit } from '../../src/host/watchdog/cpu-limit.ts';
import { seeded } from './seed.ts';
import { numbered } from './show.ts';
import { ensure, inSituation, type Explanation } from './step-test.ts';
import { foldRepeats } from './transcript.ts';

/** The random choices for one event. They stay the same when shrinking removes earlier events. */
export class Choice {
  readonly #fractions: readonly number[];
  #at = 0;
  readonly #picks: Picks;

  constructor(fractions: readonly number[], picks: Picks) {
    this.#fractions = fractions;
    this.#picks = picks;
  }

  int(below: number): number {
    return Math.floor(this.#fractions[this.#at++ % this.#fractions.length]! * below);
  }

  /** Put the plainest items first: a failure is reported with the earliest ones that still cause it. */
  of<T>(list: readonly T[]): T {
    const drawn = list[this.int(list.length)]!;
    const { replacements, plainer } = this.#picks;
    const item = replacements.reduce<T>(
      (now, [from, to]) => (now === from && isBefore(list, to, from) ? (to as T) : now),
      drawn,
    );
    // Only a primitive is the same item again when the sequence is repeated.
    if (Object(item) !== item) for (const each of list.slice(0, list.indexOf(item))) plainer.push([item, each]);
    return item;
  }
}

type Replacement = readonly [from: unknown, to: unknown];

/** Shared by the events of one run of a sequence. */
interface Picks {
  readonly replacements: readonly Replacement[];
  /** Collects further replacements that could be tried. */
  readonly plainer: Replacement[];
}

function isBefore(list: readonly unknown[], first: unknown, second: unknown): boolean {
  return list.slice(0, list.indexOf(second)).includes(first);
}

/** Formatted lazily, because it is only needed on failure. */
type LazyText = () => string;

/** The events that a node has seen so far, for failure messages. */
export class EventLog {
  readonly #before: LazyText[] = [];
  #now: LazyText = () => '';
  #past: LazyText | undefined;

  /** Starts an event. Afterward it is listed as `past`, or omitted if that is undefined. */
  now(when: LazyText, past?: LazyText): void {
    if (this.#past !== undefined) this.#before.push(this.#past);
    [this.#now, this.#past] = [when, past];
  }

  /** Starts an event that stays in the log. */
  happens(what: LazyText): void {
    this.now(what, what);
  }

  /** Changes how the current event will be listed afterward. */
  amend(past: LazyText): void {
    this.#past = past;
  }

  /** Describes the events in order. */
  words(): string[] {
    return foldRepeats([...this.#before, this.#now].map((words) => words()));
  }

  /** Like `ensure`, but adds the log to the failure message, after any setup in `given`. */
  ensure(condition: boolean, explanation: () => Explanation): void {
    ensure(condition, () => {
      const { given = [], ...rest } = explanation();
      return { ...rest, given: [given, this.words()].flat() };
    });
  }
}

/** The most random choices that any event needs. */
const CHOICES = 5;
/** The search stops after this many failures, and reports the shortest. */
const MAX_FAILURES = 8;
const MAX_REPLACEMENTS = 8;

/** Describes the sequences to generate. Each event checks its own invariants. */
export interface SequenceSpec<S extends { readonly story: EventLog }> {
  readonly count: number;
  readonly length: number;
  begin(choice: Choice): S;
  /** The possible events. Listing one twice doubles its probability. */
  readonly events: readonly ((model: S, choice: Choice) => void)[];
}

/** The random numbers for a sequence: one array for the setup, then one per event. */
type Draws = readonly (readonly number[])[];

/**
 * Runs many short, seeded event sequences. If an invariant is violated, throws the error of a minimal failing sequence.
 */
export function checkSequences<S extends { readonly story: EventLog }>(spec: SequenceSpec<S>): void {
  const failures: Failure[] = [];
  for (const n of numbered(spec.count)) {
    const random = seeded(30_000 + n);
    const draws = numbered(spec.length + 1).map(() => numbered(CHOICES + 1).map(() => random.next()));
    const error = errorOf(spec, draws);
    if (error === undefined) continue;
    // Other errors, such as a TODO, are rethrown unchanged.
    if (!isExplained(error)) throw error as Error;
    failures.push(shrink(spec, { draws, error }));
    renewTimeLimit();
    if (failures.length === MAX_FAILURES) break;
  }
  const [shortest] = failures.sort((a, b) => a.draws.length - b.draws.length);
  if (shortest !== undefined) throw simplify(spec, shortest);
}

interface Failure {
  readonly draws: Draws;
  readonly error: unknown;
}

const isExplained = (error: unknown): boolean => error instanceof Error && error.name === 'Explained';

/**
 * Removes events one at a time, then simplifies the remaining choices, as long as the sequence still fails.
 * The many repetitions must not be reported as an infinite loop in the learner's code.
 */
function shrink<S extends { readonly story: EventLog }>(spec: SequenceSpec<S>, failure: Failure): Failure {
  let { draws, error } = failure;
  const tryWith = (other: Draws): void => {
    const still = errorOf(spec, other);
    if (isExplained(still)) [draws, error] = [other, still];
  };
  for (let at = draws.length - 1; at > 0; at--) tryWith(draws.toSpliced(at, 1));
  if (draws.length < failure.draws.length) return shrink(spec, { draws, error });
  for (const at of draws.keys()) {
    // The first number selects the event, and the rest are its parameters.
    for (let one = at === 0 ? 0 : 1; one <= CHOICES; one++) {
      if (draws[at]![one] !== 0) tryWith(draws.with(at, draws[at]!.with(one, 0)));
    }
  }
  return { draws, error };
}

/** Replaces an item in all the events that picked it at once, because a failure may need them to share a key. */
function simplify<S extends { readonly story: EventLog }>(
  spec: SequenceSpec<S>,
  failure: Failure,
  replacements: readonly Replacement[] = [],
): unknown {
  const plainer: Replacement[] = [];
  errorOf(spec, failure.draws, { replacements, plainer });
  for (const replacement of plainer) {
    const more = [...replacements, replacement];
    const error = errorOf(spec, failure.draws, { replacements: more, plainer: [] });
    if (isExplained(error) && more.length <= MAX_REPLACEMENTS) return simplify(spec, { ...failure, error }, more);
  }
  return failure.error;
}

/** Runs a sequence and returns the error that it throws, if any. */
function errorOf<S extends { readonly story: EventLog }>(
  { begin, events }: SequenceSpec<S>,
  [first, ...rest]: Draws,
  picks: Picks = { replacements: [], plainer: [] },
): unknown {
  try {
    const model = begin(new Choice(first!, picks));
    const situation = {
      ...THREW,
      get given() {
        return model.story.words();
      },
    };
    for (const fractions of rest) {
      const choice = new Choice(fractions, picks);
      inSituation(situation, () => choice.of(events)(model, choice));
    }
    return undefined;
  } catch (error) {
    return error;
  }
}

const THREW = {
  expected: 'no error and no infinite loop',
  because: 'sooner or later, a real node will see this sequence of events',
};
