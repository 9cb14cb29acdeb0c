/** Model-based testing: runs random event sequences against a node, and shrinks those that fail. */
import { seeded } from './seed.ts';
import { numbered } from './show.ts';
import { ensure, inSituation, type Explanation } from './step-test.ts';

/** The random choices for one event. They stay the same when shrinking removes earlier events. */
export class Choice {
  readonly #fractions: readonly number[];
  #at = 0;

  constructor(fractions: readonly number[]) {
    this.#fractions = fractions;
  }

  int(below: number): number {
    return Math.floor(this.#fractions[this.#at++ % this.#fractions.length]! * below);
  }

  of<T>(list: readonly T[]): T {
    return list[this.int(list.length)]!;
  }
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

  /** Describes the current event and the most recent ones before it. */
  words(): string {
    const before = this.#before.slice(-MAX_EVENTS_SHOWN).map((words) => `\n  ${words()}`);
    return `when ${this.#now()}${before.length === 0 ? '' : `, after this:${before.join('')}`}`;
  }

  /** Like `ensure`, but adds the log to the failure message. */
  ensure(condition: boolean, explanation: () => Explanation): void {
    ensure(condition, () => {
      const { did, ...rest } = explanation();
      return { ...rest, did: `${did}\n${this.words()}` };
    });
  }
}

/** Keeps failure messages short. */
const MAX_EVENTS_SHOWN = 5;
/** The most random choices that any event needs. */
const CHOICES = 5;
/** The search stops after this many failures, and reports the shortest. */
const MAX_FAILURES = 8;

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
    if (failures.length === MAX_FAILURES) break;
  }
  const [shortest] = failures.sort((a, b) => a.draws.length - b.draws.length);
  if (shortest !== undefined) throw shortest.error;
}

interface Failure {
  readonly draws: Draws;
  readonly error: unknown;
}

const isExplained = (error: unknown): boolean => error instanceof Error && error.name === 'Explained';

/** Removes events one at a time, then simplifies the remaining choices, as long as the sequence still fails. */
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

/** Runs a sequence and returns the error that it throws, if any. */
function errorOf<S extends { readonly story: EventLog }>(
  { begin, events }: SequenceSpec<S>,
  [first, ...rest]: Draws,
): unknown {
  try {
    const model = begin(new Choice(first!));
    const situation = {
      ...THREW,
      get when() {
        return model.story.words();
      },
    };
    for (const fractions of rest) {
      const choice = new Choice(fractions);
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
