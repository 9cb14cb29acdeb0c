/** Plays histories of requests, deliveries and restarts on a model of the store, and reports a minimal failing one. */
import { withoutWorld } from '../../src/host/node/forbid-globals.ts';
import { FunctionFault } from '../../src/host/node/node-fault.ts';
import { filterOutput } from '../../src/host/node/output.ts';
import { stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { FURTHER_CASE } from '../../src/runner/tests/explanation.ts';
import { patienceSeconds } from '../../src/runner/tests/heartbeat.ts';
import { Cluster, record, type Replicas } from '../../src/sim/histories/cluster.ts';
import { USE_COUNTERS, Violation } from '../../src/sim/histories/history.ts';
import type { Event, History, Judge, Move, Replica, Request, Rules } from '../../src/sim/histories/history.ts';
import { StoreModel, type Write } from '../../src/sim/histories/store-model.ts';
import type { StoryEvent } from '../../src/sim/histories/story.ts';
import { failureFrames } from '../../src/recording/replicas/frames.ts';
import { keyAt, randomHistories } from './history-generator.ts';
import { shrink } from './history-shrinker.ts';
import { narrate } from './history-story.ts';
import { seeded } from './seed.ts';
import { shortHistories } from './short-histories.ts';
import { explained, type Explanation } from './step-test.ts';
import { SAME_PROCESS } from '../../src/course/challenge/private-modules.ts';

/** Starting the watchdog costs more than a short history, so it guards several at once. */
const HISTORIES_PER_GUARD = 10;
const EXISTING_DATA = "a store can already hold data when your application is created, even this node's earlier writes";
const SHARED_VARIABLES =
  'one process can have many stores, such as one per user. They share your top-level variables, ' +
  'so keep state inside the create function';
const MAX_EXAMPLE_EVENTS = 14;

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

export function ensureHistories<App, Change>(
  rules: Rules<App, Change>,
  replicas: number,
  scripted: readonly Event[][],
): void {
  const examples = scripted.map((events) => ({ replicas, events }));
  const generated = randomHistories(examples, rules.arguments, seeded(10));
  ensureAll(examples, [generated], (history) => playOnCluster(rules, history));
}

/** Plays every short history of these requests, partial deliveries and a restart. */
export function ensureShortHistories<App, Change>(rules: Rules<App, Change>, requests: readonly Request[]): void {
  const missingKeys = new Map<History, readonly number[]>();
  const groups = shortHistories(requests, (history) => missingKeys.get(history)!);
  ensureAll([], groups, (history) =>
    playOnCluster(rules, history, (model) => {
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

function playOnCluster<App, Change>(
  rules: Rules<App, Change>,
  history: History,
  beforeFinalSync?: (model: StoreModel) => void,
): Failure | undefined {
  const open = (): Cluster<App, Change> => new Cluster(rules.judge(history), history);
  const cluster = open();
  try {
    cluster.start();
    for (const event of history.events) cluster.play(event);
    beforeFinalSync?.(cluster.model);
    cluster.play({ type: 'sync' });
    return undefined;
  } catch (error) {
    if (!(error instanceof Violation || error instanceof FunctionFault)) throw error;
    const explanation =
      error instanceof Violation
        ? { ...error.explanation, ...(cluster.hasFoundData && { because: EXISTING_DATA }) }
        : {
            did: error.message,
            expected: 'the types declared in applications.ts',
            because: 'the store and the users rely on those types',
          };
    const order = history.listsNewestFirst ? ['store.keys lists the newest key first'] : [];
    return () => ({
      ...explanation,
      given: [...order, ...narrate(cluster.storyWithConflict(), cluster.initialWrites)],
      picture: pictureOf(() => failureFrames(rules, open, history.events)),
    });
  }
}

function playOnStores<App, Change>(rules: Rules<App, Change>, history: History): Failure | undefined {
  const open = (): SeparateStores<App, Change> => new SeparateStores(rules, history);
  const stores = open();
  try {
    for (const event of history.events) stores.play(event);
    stores.play({ type: 'sync' });
    return undefined;
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    return () => ({
      ...error.explanation,
      ...(stores.replicas.length > 1 && { because: SHARED_VARIABLES }),
      given: narrate(stores.story, []),
      picture: pictureOf(() => failureFrames(rules, open, history.events)),
    });
  }
}

/** Drawing runs the code again. That must print nothing, and must not replace the failure with another. */
function pictureOf(draw: () => ReturnType<typeof failureFrames>): Explanation['picture'] {
  const restoreOutput = filterOutput(() => '');
  try {
    const frames = withoutWorld(() => stopIfEndless(patienceSeconds() * 1000, draw), USE_COUNTERS);
    return frames.length === 0 ? undefined : { frames };
  } catch {
    return undefined;
  } finally {
    restoreOutput();
  }
}

/** Each store is opened by its first request. */
class SeparateStores<App, Change> implements Replicas<App, Change> {
  readonly replicas: Replica<App, Change>[] = [];
  readonly story: StoryEvent[] = [];
  readonly conflicts = [];
  current = 0;
  readonly #rules: Rules<App, Change>;
  readonly #history: History;
  readonly #process = {};
  readonly #stores: { at: number; judge: Judge<App, Change>; model: StoreModel }[] = [];

  constructor(rules: Rules<App, Change>, history: History) {
    this.#rules = rules;
    this.#history = history;
  }

  heldBy(index: number): Write[] {
    return this.#stores[index]!.model.heldBy(0);
  }

  play(move: Move): void {
    if (move.type === 'sync') this.#inspect(true);
    if (move.type !== 'request') return;
    if (!this.#stores.some(({ at }) => at === move.at)) this.#open(move.at);
    this.current = this.#stores.findIndex(({ at }) => at === move.at);
    const { judge, model } = this.#stores[this.current]!;
    judge.serve(this.replicas[this.current]!, move, (sentence, action) =>
      record(this.story, model, { sentence }, action),
    );
    if (!this.#history.isUnobserved) this.#inspect(false);
  }

  #open(at: number): void {
    const [judge, model] = [this.#rules.judge(this.#history), new StoreModel(this.#history)];
    const name = `store ${String.fromCharCode('A'.charCodeAt(0) + this.#stores.length)}`;
    const app = judge.start(Object.defineProperty(model.start(0), SAME_PROCESS, { value: this.#process }));
    this.replicas.push({ name, app, has: () => true, received: new Set(), heardOf: new Set() });
    this.#stores.push({ at, judge, model });
  }

  #inspect(isFinal: boolean): void {
    for (const [index, { judge }] of this.#stores.entries()) {
      this.current = index;
      judge.inspect(this.replicas[index]!, isFinal);
    }
  }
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
