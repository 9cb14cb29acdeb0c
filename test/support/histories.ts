/** Plays histories of requests, deliveries and restarts on a model of the store, and reports a minimal failing one. */
import { withoutWorld } from '../../src/host/node/forbid-globals.ts';
import { FunctionFault } from '../../src/host/node/node-fault.ts';
import { stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { FURTHER_CASE } from '../../src/runner/tests/explanation.ts';
import { patienceSeconds } from '../../src/runner/tests/heartbeat.ts';
import type { Store } from '../../src/sim/clients/applications.ts';
import {
  keyAt,
  randomHistories,
  type Arguments,
  type Event,
  type History,
  type Request,
  type Subset,
} from './history-generator.ts';
import { shrink } from './history-shrinker.ts';
import { describeDelivery, explainConflict, mainConflict, narrate, type StoryEvent } from './history-story.ts';
import { seeded } from './seed.ts';
import { shortHistories } from './short-histories.ts';
import { explained, type Explanation } from './step-test.ts';
import { StoreModel, type Write } from './store-model.ts';
import { SAME_PROCESS } from '../../src/course/challenge/private-modules.ts';

/** Starting the watchdog costs more than a short history, so it guards several at once. */
const HISTORIES_PER_GUARD = 10;
const EXISTING_DATA = "a store can already hold data when your application is created, even this node's earlier writes";
const SHARED_VARIABLES =
  'one process can have many stores, such as one per user. They share your top-level variables, ' +
  'so keep state inside the create function';
const MAX_EXAMPLE_EVENTS = 14;
const USE_COUNTERS =
  'not available, because runs must be reproducible. ' +
  'For a unique ID, combine `store.process` with a counter. To order edits, number them';

/** Everything on one replica reaches another. */
export const sync = (from: number, at: number): Event => ({ type: 'delivery', from, at });
/** Only one of the keys that the recipient lacks arrives. In random histories, it can be any subset. */
export const oneKey = (from: number, at: number, index = 0): Event => ({
  type: 'delivery',
  from,
  at,
  subset: keyAt(index),
});
/** It is skipped unless other replicas have all its data, because no design can save a write that never left. */
export const restart = (at: number): Event => ({ type: 'restart', at });
/** As on the take-home library, data arrives before the application is created: every key, or the one at `index`. */
export function restartWithData(at: number, index?: number): Event {
  return { type: 'restart', at, findsData: index === undefined ? (keys) => keys : keyAt(index) };
}

export interface Replica<App, Change> {
  readonly name: string;
  readonly app: App;
  /** The changes whose writes it has in full, and those that may have influenced it in any way. */
  readonly received: Set<Change>;
  readonly heardOf: Set<Change>;
  has(this: void, write: Write): boolean;
}

/** Adds a sentence to the story, followed by the writes that `action` made. Returns those writes. */
export type Tell = (sentence: string, action: () => void) => readonly Write[];

/** Judges one history. Its methods throw a `Violation`. */
export interface Judge<App, Change> {
  start(store: Store): App;
  serve(replica: Replica<App, Change>, request: Request, tell: Tell): void;
  /** Returns what the replica shows. `isFinal` means that every write has reached every replica. */
  inspect(replica: Replica<App, Change>, isFinal: boolean): string;
}

export interface Rules<App, Change> {
  judge(history: History): Judge<App, Change>;
  readonly arguments: Arguments;
}

export class Violation extends Error {
  readonly explanation: Explanation;

  constructor(did: string, expected: string, because: string) {
    super(did);
    this.explanation = { did, expected, because };
  }
}

export function ensureHistories<App, Change>(
  rules: Rules<App, Change>,
  replicas: number,
  scripted: readonly Event[][],
): void {
  const examples = scripted.map((events) => ({ replicas, events }));
  const generated = randomHistories(examples, rules.arguments, seeded(10));
  ensureAll(examples, [generated], (history) => new Cluster(rules.judge(history), history).play());
}

/** Plays every short history of these requests, partial deliveries and a restart. */
export function ensureShortHistories<App, Change>(rules: Rules<App, Change>, requests: readonly Request[]): void {
  const missingKeys = new Map<History, readonly number[]>();
  const groups = shortHistories(requests, (history) => missingKeys.get(history)!);
  ensureAll([], groups, (history) =>
    new Cluster(rules.judge(history), history).play((model) => {
      missingKeys.set(history, [model.missing(1, 0).length, model.missing(0, 1).length]);
    }),
  );
}

/** Plays requests on several stores of one process, as the take-home library allows. A request's `at` is its store. */
export function ensureSeparateStores<App, Change>(rules: Rules<App, Change>, scripted: readonly Request[][]): void {
  const examples = scripted.map((events) => ({ replicas: 2, events }));
  const generated = randomHistories(examples, rules.arguments, seeded(10));
  ensureAll(examples, [generated], (history) => playOnStores(rules, history));
}

function playOnStores<App, Change>(rules: Rules<App, Change>, history: History): Failure | undefined {
  const process = {};
  const stores = new Map<number, { judge: Judge<App, Change>; replica: Replica<App, Change>; model: StoreModel }>();
  const story: StoryEvent[] = [];

  function open(at: number) {
    const [judge, model] = [rules.judge(history), new StoreModel(history)];
    const name = `store ${String.fromCharCode('A'.charCodeAt(0) + stores.size)}`;
    const app = judge.start(Object.defineProperty(model.start(0), SAME_PROCESS, { value: process }));
    const replica = { name, app, has: () => true, received: new Set<Change>(), heardOf: new Set<Change>() };
    stores.set(at, { judge, replica, model });
    return { judge, replica, model };
  }

  try {
    for (const event of history.events) {
      if (event.type !== 'request') continue;
      const { judge, replica, model } = stores.get(event.at) ?? open(event.at);
      judge.serve(replica, event, (sentence, action) => record(story, model, { sentence }, action));
      if (!history.isUnobserved) for (const each of stores.values()) each.judge.inspect(each.replica, false);
    }
    for (const { judge, replica } of stores.values()) judge.inspect(replica, true);
    return undefined;
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    const { did, expected, because } = error.explanation;
    return () => ({
      given: narrate(story, []),
      did,
      expected,
      because: stores.size > 1 ? SHARED_VARIABLES : because,
    });
  }
}

/** Adds an event to the story, with the writes that `action` made. Returns those writes. */
function record(story: StoryEvent[], { writes }: StoreModel, event: StoryEvent, action: () => void): readonly Write[] {
  const before = writes.length;
  try {
    action();
  } finally {
    story.push({ ...event, writes: writes.slice(before) });
  }
  return writes.slice(before);
}

/** Words a failure. Most are never shown, because shrinking finds a simpler one. */
type Failure = () => Explanation & { readonly given: readonly string[] };

/** Plays the test file's `examples`, and then each group of further histories in turn. */
function ensureAll(
  examples: readonly History[],
  groups: Iterable<Iterable<History>>,
  play: (history: History) => Failure | undefined,
): void {
  let explain: Failure | undefined;
  let isExample = false;
  function fails(history: History): boolean {
    const failure = play(history);
    explain = failure ?? explain;
    return failure !== undefined;
  }
  const guarded = <T>(body: () => T): T => stopIfEndless(patienceSeconds() * 1000, body);
  withoutWorld(() => {
    // An example is told as the file has it, unless it is too long to read.
    const example = guarded(() => examples.find(fails));
    isExample = example !== undefined && example.events.length <= MAX_EXAMPLE_EVENTS;
    if (isExample) return;
    if (example !== undefined) return shrink(example, (history) => guarded(() => fails(history)));
    for (const batch of batchesOf(groups)) {
      const failing = guarded(() => batch.find(fails));
      if (failing !== undefined) return shrink(failing, (history) => guarded(() => fails(history)));
    }
  }, USE_COUNTERS);
  if (explain === undefined) return;
  const { given, ...rest } = explain();
  throw explained({ ...rest, given: isExample ? given : [FURTHER_CASE, given].flat() });
}

function* batchesOf(groups: Iterable<Iterable<History>>): Generator<History[]> {
  for (const group of groups) {
    const batch: History[] = [];
    for (const history of group) {
      batch.push(history);
      if (batch.length === HISTORIES_PER_GUARD) yield batch.splice(0);
    }
    if (batch.length > 0) yield batch;
  }
}

class Cluster<App, Change> {
  readonly #judge: Judge<App, Change>;
  readonly #history: History;
  readonly #model: StoreModel;
  readonly #replicas: Replica<App, Change>[] = [];
  readonly #story: StoryEvent[] = [];
  /** For each of the model's conflicts, the index of the story event that resolved it. */
  readonly #conflictEvents: number[] = [];
  #initialWrites: readonly Write[] = [];
  #hasFoundData = false;

  constructor(judge: Judge<App, Change>, history: History) {
    this.#judge = judge;
    this.#history = history;
    this.#model = new StoreModel(history);
  }

  play(beforeFinalSync?: (model: StoreModel) => void): Failure | undefined {
    const { replicas, events, isUnobserved } = this.#history;
    try {
      for (let node = 0; node < replicas; node++) this.#start(node);
      this.#initialWrites = [...this.#model.writes];
      for (const event of events) {
        this.#apply(event);
        if (!isUnobserved) this.#judge.inspect(this.#replicas[event.at]!, false);
      }
      beforeFinalSync?.(this.#model);
      this.#settle();
      return undefined;
    } catch (error) {
      if (error instanceof Violation) {
        const because = this.#hasFoundData ? EXISTING_DATA : error.explanation.because;
        return () => ({ ...error.explanation, given: this.#narrate(), because });
      }
      if (!(error instanceof FunctionFault)) throw error;
      const because = 'the store and the users rely on those types';
      return () => ({
        given: this.#narrate(),
        did: error.message,
        expected: 'the types declared in applications.ts',
        because,
      });
    }
  }

  #start(node: number, findsData?: Subset): void {
    const store = this.#model.start(node);
    const known = { received: new Set<Change>(), heardOf: new Set<Change>() };
    for (const [from, sender] of this.#replicas.entries()) {
      if (findsData === undefined || from === node) continue;
      const { arrived, delayed } = this.#model.deliver(from, node, findsData);
      noteDelivery(sender, known, delayed.length === 0);
      if (arrived.length === 0) continue;
      this.#hasFoundData = true;
      const keys = describeDelivery(arrived, delayed);
      this.#tellDelivery(`replica ${node} receives ${keys} from ${sender.name} before your code runs`);
    }
    const has = (write: Write): boolean => this.#model.hasReached(write, node);
    const create = (): void => {
      this.#replicas[node] = { name: `replica ${node}`, app: this.#judge.start(store), has, ...known };
    };
    if (findsData === undefined) create();
    // The story mentions the creation only if it wrote something.
    else if (this.#tell({ sentence: 'it starts', isStartUp: true }, create).length === 0) this.#story.pop();
  }

  #apply(event: Event): void {
    const replica = this.#replicas[event.at]!;
    if (event.type === 'request') {
      this.#judge.serve(replica, event, (sentence, action) => this.#tell({ sentence }, action));
    } else if (event.type === 'delivery') {
      const { arrived, delayed } = this.#model.deliver(event.from, event.at, event.subset);
      if (arrived.length === 0 && delayed.length > 0) return;
      const sender = this.#replicas[event.from]!;
      noteDelivery(sender, replica, delayed.length === 0);
      const sentence = `${replica.name} receives ${describeDelivery(arrived, delayed)} from ${sender.name}`;
      this.#tellDelivery(sentence);
    } else if (this.#isBackedUp(replica)) {
      const sentence = `${replica.name} restarts empty`;
      if (event.findsData === undefined)
        return void this.#tell({ sentence, isStartUp: true }, () => this.#start(event.at));
      this.#story.push({ sentence });
      this.#start(event.at, event.findsData);
    }
  }

  #tellDelivery(sentence: string): void {
    while (this.#conflictEvents.length < this.#model.conflicts.length) this.#conflictEvents.push(this.#story.length);
    this.#story.push({ sentence });
  }

  #tell(event: StoryEvent, action: () => void): readonly Write[] {
    return record(this.#story, this.#model, event, action);
  }

  #isBackedUp(replica: Replica<App, Change>): boolean {
    const others = this.#replicas.filter((other) => other !== replica);
    return [...replica.received].every((change) => others.some(({ received }) => received.has(change)));
  }

  /** Replica 0 collects every write, and then hands them out. */
  #settle(): void {
    const others = [...this.#replicas.keys()].slice(1);
    const trips = [...others.map((node) => [node, 0] as const), ...others.map((node) => [0, node] as const)];
    for (const [from, to] of trips) {
      this.#model.deliver(from, to);
      noteDelivery(this.#replicas[from]!, this.#replicas[to]!, true);
    }
    if (others.length > 0) this.#tellDelivery('all replicas sync');
    const shown = new Set(this.#replicas.map((replica) => this.#judge.inspect(replica, true)));
    if (shown.size === 1) return;
    const did = `the replicas show ${[...shown].join(' and ')}`;
    throw new Violation(did, 'the same on every replica', 'they hold the same keys and values');
  }

  #narrate(): string[] {
    const { conflicts, writes } = this.#model;
    const restarts = this.#story.filter(({ isStartUp }) => isStartUp);
    const startUpWrites = [...this.#initialWrites, ...restarts.flatMap((event) => event.writes ?? [])];
    // A write at start-up holds no user's data, so losing it explains nothing.
    const conflict = mainConflict(conflicts.filter(({ loser }) => !startUpWrites.includes(loser)));
    const story = [...this.#story];
    if (conflict !== undefined) {
      const index = this.#conflictEvents[conflicts.indexOf(conflict)]!;
      story[index] = { sentence: `${story[index]!.sentence}: ${explainConflict(conflict, this.#history, writes)}` };
    }
    const order = this.#history.listsNewestFirst ? ['store.keys lists the newest key first'] : [];
    return [...order, ...narrate(story, this.#initialWrites)];
  }
}

function noteDelivery<App, Change>(
  sender: Replica<App, Change>,
  recipient: Pick<Replica<App, Change>, 'received' | 'heardOf'>,
  isComplete: boolean,
): void {
  for (const change of sender.heardOf) recipient.heardOf.add(change);
  if (!isComplete) return;
  for (const change of sender.received) recipient.received.add(change);
}
