import { seeded } from './seed.ts';
import { numbered } from './show.ts';
import { ensure, inSituation, type Explanation } from './step-test.ts';

/** What chance has chosen for one thing that happens. It stays the same when things before it are left out. */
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

/** What somebody reads if it comes to that: nearly always it does not. */
type Words = () => string;

/** What has happened to a node so far, in the words in which a failure tells it. */
export class Story {
  readonly #before: Words[] = [];
  #now: Words = () => '';
  #past: Words | undefined;

  /** Something happens. When it has passed, it is told as `past`, or not at all if that is undefined. */
  now(when: Words, past?: Words): void {
    if (this.#past !== undefined) this.#before.push(this.#past);
    [this.#now, this.#past] = [when, past];
  }

  /** Something happens, and belongs to the story. */
  happens(what: Words): void {
    this.now(what, what);
  }

  /** How the present moment is told when it has passed. */
  amend(past: Words): void {
    this.#past = past;
  }

  /** The moment in which something went wrong, after what came before it. */
  words(): string {
    const before = this.#before.slice(-MOST_TOLD).map((words) => `\n  ${words()}`);
    return `when ${this.#now()}${before.length === 0 ? '' : `, after this:${before.join('')}`}`;
  }

  /** Fails with an explanation to which the story is added, unless the node has done right. */
  ensure(condition: boolean, explanation: () => Explanation): void {
    ensure(condition, () => {
      const { did, ...rest } = explanation();
      return { ...rest, did: `${did}\n${this.words()}` };
    });
  }
}

/** A message has few lines. */
const MOST_TOLD = 5;
/** Nothing that happens needs more choices. */
const CHOICES = 5;
/** Of so many stories that went wrong, the shortest is told. */
const MOST_FAILURES = 8;

/** Whatever may happen to one node, in any order. Each promise is looked at in the moment in which it counts. */
export interface Stories<S extends { readonly story: Story }> {
  readonly count: number;
  readonly length: number;
  begin(choice: Choice): S;
  /** What may happen next. What stands there twice happens twice as often. */
  readonly happenings: readonly ((life: S, choice: Choice) => void)[];
}

/** The numbers behind a story: some for how it begins, and some for each thing that happens. */
type Draws = readonly (readonly number[])[];

/**
 * Tells a node many short stories under fixed seeds. Where it breaks a promise, everything is left out without
 * which it still does: what remains is what the failure is about.
 */
export function tellStories<S extends { readonly story: Story }>(stories: Stories<S>): void {
  const failures: Failure[] = [];
  for (const n of numbered(stories.count)) {
    const random = seeded(30_000 + n);
    const draws = numbered(stories.length + 1).map(() => numbered(CHOICES + 1).map(() => random.next()));
    const error = errorOf(stories, draws);
    if (error === undefined) continue;
    // A TODO, say, is told as it is.
    if (!isExplained(error)) throw error as Error;
    failures.push(shortened(stories, { draws, error }));
    if (failures.length === MOST_FAILURES) break;
  }
  const [shortest] = failures.sort((a, b) => a.draws.length - b.draws.length);
  if (shortest !== undefined) throw shortest.error;
}

interface Failure {
  readonly draws: Draws;
  readonly error: unknown;
}

const isExplained = (error: unknown): boolean => error instanceof Error && error.name === 'Explained';

/** Leaves out one thing after the other, and makes the rest as plain as can be, as long as it goes wrong as well. */
function shortened<S extends { readonly story: Story }>(stories: Stories<S>, failure: Failure): Failure {
  let { draws, error } = failure;
  const tryWith = (other: Draws): void => {
    const still = errorOf(stories, other);
    if (isExplained(still)) [draws, error] = [other, still];
  };
  for (let at = draws.length - 1; at > 0; at--) tryWith(draws.toSpliced(at, 1));
  if (draws.length < failure.draws.length) return shortened(stories, { draws, error });
  for (const at of draws.keys()) {
    // The first number says what happens, the others how.
    for (let one = at === 0 ? 0 : 1; one <= CHOICES; one++) {
      if (draws[at]![one] !== 0) tryWith(draws.with(at, draws[at]!.with(one, 0)));
    }
  }
  return { draws, error };
}

/** What is thrown when the story is told. */
function errorOf<S extends { readonly story: Story }>(
  { begin, happenings }: Stories<S>,
  [first, ...rest]: Draws,
): unknown {
  try {
    const life = begin(new Choice(first!));
    const situation = {
      ...THREW,
      get when() {
        return life.story.words();
      },
    };
    for (const fractions of rest) {
      const choice = new Choice(fractions);
      inSituation(situation, () => choice.of(happenings)(life, choice));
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
