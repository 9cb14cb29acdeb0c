/** Random histories for step 10. */
import type { Random } from '../../src/gossip/types.ts';
import {
  pick,
  type Arguments,
  type Event,
  type History,
  type Request,
  type Subset,
} from '../../src/sim/histories/history.ts';

/** More kinds of events have more combinations, so they get more histories. */
const HISTORIES_BY_KINDS = [0, 15, 60, 120, 300, 700];
/** The histories take these shapes in turn. */
const SHAPES = ['mixed', 'scattered', 'mixed', 'scattered', 'busy', 'scattered', 'repeated'] as const;
const LARGE_CLUSTER_EVERY = 37;
const LARGE_CLUSTER = 12;
const MAX_MOVES = 14;
/** Enough for counts, tags and process IDs to gain a digit. */
const MANY = 11;
/** Enough to overflow a short list. */
const VERY_MANY = 34;
const PARTIAL = 'partial delivery';

/** A negative index counts from the newest key. */
export function keyAt(index: number): Subset {
  return (keys) => (keys.length === 0 ? [] : [keys.at(index % keys.length)!]);
}

/** Yields histories with the same kinds of events as `examples`. They start short, so that most failures are too. */
export function* randomHistories(
  examples: readonly History[],
  chooseArguments: Arguments,
  random: Random,
): Generator<History> {
  const scripted = examples.flatMap(({ events }) => events);
  const kinds = new Map(scripted.map((event) => [kindOf(event), event]));
  const known = [...new Set(scripted.flatMap((event) => (event.type === 'request' ? (event.argument ?? []) : [])))];
  const count = HISTORIES_BY_KINDS[kinds.size]!;
  const usual = examples[0]!.replicas;
  for (let index = 1; index <= count; index++) {
    const isLarge = usual > 1 && index % LARGE_CLUSTER_EVERY === 0;
    const replicas = isLarge ? LARGE_CLUSTER : usual;
    const moves = new Moves([...kinds.values()], replicas, chooseArguments(known, random), random);
    const length = 2 + Math.floor((index * MAX_MOVES) / count);
    const shape = isLarge ? 'mixed' : SHAPES[index % SHAPES.length]!;
    let events: Event[];
    if (shape === 'repeated') events = moves.repeated(length);
    else if (shape === 'busy') events = [...moves.requests(MANY + random.int(3)), ...moves.mixed(length).flat()];
    else if (shape === 'scattered' && kinds.has(PARTIAL)) events = moves.scattered();
    else events = moves.mixed(length).flat();
    const [hasTimestamps, listsNewestFirst, isUnobserved] = [3, 4, 4].map((odds) => random.int(odds) === 0);
    yield { replicas, events, hasTimestamps, listsNewestFirst, isUnobserved };
  }
}

function kindOf(event: Event): string {
  if (event.type === 'request') return event.action;
  return event.type === 'delivery' && event.subset !== undefined ? PARTIAL : event.type;
}

/** Generates the parts of one history. A move is one event, or a few that belong together. */
class Moves {
  /** Each history weights the kinds differently, because some faults need many of one kind and few of another. */
  readonly #kinds: readonly Event[];
  readonly #requests: readonly Request[];
  readonly #replicas: number;
  readonly #argumentFor: ReturnType<Arguments>;
  readonly #random: Random;
  /** The replica in focus. Staying on one builds up several writes there, and then sends them on. */
  #at: number;

  constructor(kinds: readonly Event[], replicas: number, argumentFor: ReturnType<Arguments>, random: Random) {
    this.#kinds = kinds.flatMap((kind) => Array<Event>(1 + random.int(3)).fill(kind));
    this.#requests = this.#kinds.filter((kind) => kind.type === 'request');
    this.#replicas = replicas;
    this.#argumentFor = argumentFor;
    this.#random = random;
    // Replica 1 both wins and loses ties, and its process ID is a prefix of later ones.
    this.#at = Math.min(1, replicas - 1);
  }

  mixed(length: number): Event[][] {
    return Array.from({ length }, () => this.#next());
  }

  /** Repeats up to three moves, among others. */
  repeated(length: number): Event[] {
    const moves = this.mixed(length);
    const start = this.#random.int(length);
    const cycle = moves.slice(start, start + 1 + this.#random.int(3)).flat();
    const repeats = this.#random.int(8) === 0 ? VERY_MANY : MANY + this.#random.int(2);
    return moves.toSpliced(start, 0, ...Array<Event[]>(repeats).fill(cycle)).flat();
  }

  /** One replica serves the first kind of request, such as an add, `count` times. */
  requests(count: number): Event[] {
    return Array.from({ length: count }, () => this.#request(this.#requests[0]!));
  }

  /** Each replica gets a different subset of one replica's keys, and then has to serve requests. */
  scattered(): Event[] {
    const random = this.#random;
    const from = this.#at;
    const events = this.requests(2 + random.int(2));
    const others = [...Array(this.#replicas).keys()].filter((at) => at !== from);
    // Some replicas then mix old and new values of keys that were overwritten.
    if (random.int(4) === 0) {
      events.push(...others.map((at): Event => ({ type: 'delivery', from, at })));
      events.push(...this.requests(1 + random.int(MANY)));
    }
    while (random.int(2) === 0) events.push(this.#request(pick(this.#requests, random)));
    events.push(...others.map((at): Event => ({ type: 'delivery', from, at, subset: randomSubset(random) })));
    for (let left = 1 + random.int(3); left > 0; left--) {
      this.#at = this.#other();
      const request = this.#request(pick(this.#requests, random));
      events.push(...(random.int(2) === 0 ? [request] : this.#onEveryReplica(request)));
    }
    return events;
  }

  #next(): Event[] {
    const random = this.#random;
    if (random.int(2) === 0) this.#at = random.int(this.#replicas);
    const from = this.#at;
    const kind = pick(this.#kinds, random);
    if (kind.type === 'request') {
      return random.int(5) === 0 ? this.#onEveryReplica(this.#request(kind)) : [this.#request(kind)];
    }
    const at = this.#other();
    if (kind.type === 'restart')
      return [
        { type: 'delivery', from, at },
        { ...kind, at: from },
      ];
    if (random.int(2) === 0) this.#at = at;
    return [{ type: 'delivery', from, at, subset: kind.subset && randomSubset(random) }];
  }

  #request({ action }: Request): Request {
    return { type: 'request', at: this.#at, action, argument: this.#argumentFor(action) };
  }

  /** As behind a round-robin load balancer. */
  #onEveryReplica(request: Request): Request[] {
    const length = this.#replicas;
    const stride = pick([1, length - 1], this.#random);
    return Array.from({ length }, (_, turn) => ({ ...request, at: (request.at + turn * stride) % length }));
  }

  #other(): number {
    return (this.#at + 1 + this.#random.int(this.#replicas - 1)) % this.#replicas;
  }
}

function randomSubset(random: Random): Subset {
  const index = pick([0, 1, -1, -1, -2, random.int(100)], random);
  const mask = random.int(2 ** 30);
  const subsets: Subset[] = [
    keyAt(index),
    (keys) => keys.filter((key) => key !== keys.at(index % keys.length)),
    (keys) => keys.filter((_, position) => (mask >> (position % 30)) & 1),
  ];
  return pick(subsets, random);
}
