/**
 * Plays histories of requests and deliveries on a model of step 07's store, and reports the shortest failing one that
 * it finds. The model delivers only what a history says, so any gap between deliveries is a partition.
 */
import type { Random, Update } from '../../src/gossip/types.ts';
import { withoutWorld } from '../../src/host/node/forbid-globals.ts';
import { FunctionFault } from '../../src/host/node/node-fault.ts';
import { SeededRandom } from '../../src/host/node/random.ts';
import { stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { patienceSeconds } from '../../src/runner/tests/heartbeat.ts';
import { storeOn, type Backing, type Store } from '../../src/sim/clients/applications.ts';
import { seed } from './seed.ts';
import { explained, type Explanation } from './step-test.ts';

const RANDOM_HISTORIES = 300;
const MAX_EVENTS = 20;
const MAX_STORY_LINES = 6;
const USE_COUNTERS =
  'not available, because runs must be reproducible. ' +
  'For a unique ID, combine `store.process` with a counter. To order edits, number them';

export interface Request {
  readonly type: 'request';
  readonly at: number;
  readonly action: string;
  readonly argument: string;
}

type Event =
  | Request
  | { readonly type: 'delivery'; readonly at: number; readonly from: number; readonly keyIndex?: number }
  | { readonly type: 'restart'; readonly at: number };

/** Everything on one replica reaches another. */
export const sync = (from: number, at: number): Event => ({ type: 'delivery', from, at });
/** Only one of the keys that the recipient is missing arrives. */
export const oneKey = (from: number, at: number, keyIndex = 0): Event => ({ type: 'delivery', from, at, keyIndex });
/** It is skipped unless another replica has all its data, because no design can save a write that never left. */
export const restart = (at: number): Event => ({ type: 'restart', at });

export interface Replica<App> {
  readonly name: string;
  readonly app: App;
  readonly updates: Map<string, Update>;
  /** The requests whose writes it has in full, and those that may have influenced it in any way. */
  readonly received: Set<object>;
  readonly heardOf: Set<object>;
}

/** Judges one history. Its methods throw a `Violation`. */
export interface Judge<App> {
  start(store: Store): App;
  /** `tell` adds a sentence to the story. It is followed by the store operations that `action` performed. */
  serve(replica: Replica<App>, request: Request, tell: <T>(sentence: string, action: () => T) => T): void;
  /** Returns what the replica shows. `isFinal` means that every write has reached every replica. */
  inspect(replica: Replica<App>, isFinal: boolean): string;
}

export class Violation extends Error {
  readonly explanation: Explanation;

  constructor(did: string, expected: string, because: string) {
    super(did);
    this.explanation = { did, expected, because };
  }
}

export function ensureHistories<App>(rules: () => Judge<App>, replicas: number, scripted: readonly Event[][]): void {
  const random = new SeededRandom(seed(10));
  const kinds = [...new Set(scripted.flat())];
  const generated = Array.from({ length: RANDOM_HISTORIES }, (_, i) =>
    Array.from({ length: 2 + Math.floor((i * MAX_EVENTS) / RANDOM_HISTORIES) }, () => vary(kinds, replicas, random)),
  );
  let shortest: Explanation | undefined;
  function fails(history: readonly Event[]): boolean {
    const failure = stopIfEndless(patienceSeconds() * 1000, () => new Cluster(rules()).play(replicas, history));
    shortest = failure ?? shortest;
    return failure !== undefined;
  }
  withoutWorld(() => {
    const failing = [...scripted, ...generated].find(fails);
    if (failing !== undefined) shrink(failing, fails);
  }, USE_COUNTERS);
  if (shortest !== undefined) throw explained(shortest);
}

function vary(kinds: readonly Event[], replicas: number, random: Random): Event {
  const event = kinds[random.int(kinds.length)]!;
  const at = random.int(replicas);
  if (event.type !== 'delivery') return { ...event, at };
  const from = (at + 1 + random.int(replicas - 1)) % replicas;
  return event.keyIndex === undefined ? sync(from, at) : oneKey(from, at, random.int(MAX_EVENTS));
}

/** Removes one or two events at a time, for as long as the history still fails. */
function shrink(history: readonly Event[], fails: (history: readonly Event[]) => boolean): void {
  for (let first = history.length - 1; first >= 0; first--) {
    for (let second = first; second >= 0; second--) {
      const shorter = history.filter((_, i) => i !== first && i !== second);
      if (fails(shorter)) return shrink(shorter, fails);
    }
  }
}

class Cluster<App> {
  readonly #judge: Judge<App>;
  readonly #replicas: Replica<App>[] = [];
  readonly #story: { readonly sentence: string; readonly writes?: readonly Write[] }[] = [];
  #writes: Write[] = [];
  #processes = 0;

  constructor(judge: Judge<App>) {
    this.#judge = judge;
  }

  play(replicas: number, history: readonly Event[]): Explanation | undefined {
    try {
      for (let node = 0; node < replicas; node++) this.#start(node);
      for (const event of history) {
        this.#apply(event);
        this.#judge.inspect(this.#replicas[event.at]!, false);
      }
      this.#settle();
      return undefined;
    } catch (error) {
      if (error instanceof Violation) return { ...error.explanation, did: this.#narrate(error.message) };
      if (!(error instanceof FunctionFault)) throw error;
      const because = 'the store and the users rely on those types';
      return { did: this.#narrate(error.message), expected: 'the types declared in applications.ts', because };
    }
  }

  #start(node: number): void {
    const updates = new Map<string, Update>();
    const backing: Backing = {
      read: (key) => updates.get(key),
      write: (update) => {
        this.#writes.push({ ...update, before: updates.get(update.key)?.value });
        updates.set(update.key, update);
      },
      keys: () => updates.keys(),
    };
    const app = this.#judge.start(storeOn(backing, node, this.#processes++));
    this.#replicas[node] = { name: `replica ${node}`, app, updates, received: new Set(), heardOf: new Set() };
  }

  #apply(event: Event): void {
    const replica = this.#replicas[event.at]!;
    if (event.type === 'request') {
      this.#judge.serve(replica, event, (sentence, action) => {
        this.#writes = [];
        this.#story.push({ sentence, writes: this.#writes });
        const result = action();
        this.#writes = [];
        return result;
      });
    } else if (event.type === 'delivery') {
      const sender = this.#replicas[event.from]!;
      const delivered = deliver(sender, replica, event.keyIndex);
      this.#story.push({ sentence: `${replica.name} receives ${delivered} from ${sender.name}` });
    } else if (this.#replicas.some((other) => other !== replica && hasAll(other, replica.heardOf))) {
      this.#story.push({ sentence: `${replica.name} restarts empty` });
      this.#start(event.at);
    }
  }

  #settle(): void {
    if (this.#replicas.length > 1) this.#story.push({ sentence: 'all replicas sync' });
    for (const sender of this.#replicas) {
      for (const recipient of this.#replicas) deliver(sender, recipient);
    }
    const shown = new Set(this.#replicas.map((replica) => this.#judge.inspect(replica, true)));
    if (shown.size === 1) return;
    const did = `the replicas show ${[...shown].join(' and ')}`;
    throw new Violation(did, 'the same on every replica', 'they hold the same keys and values');
  }

  /** A long story gets several events per line, without their writes. */
  #narrate(ending: string): string {
    const perLine = Math.max(1, Math.ceil(this.#story.length / MAX_STORY_LINES));
    const events = this.#story.map(({ sentence, writes }) =>
      perLine === 1 && writes?.length ? `${sentence}: ${describeWrites(writes)}` : sentence,
    );
    const lines: string[] = [];
    while (events.length > 0) lines.push(events.splice(0, perLine).join('; '));
    return [...lines, ending].join('\n');
  }
}

type Write = Update & { readonly before: string | undefined };

function describeWrites(writes: readonly Write[]): string {
  const clip = (text: string): string => (text.length > 34 ? `${text.slice(0, 33)}…` : text || "''");
  const [first, second, third] = writes.map(({ key, value, before }) => {
    const was = writes.length === 1 ? ` (was ${before === undefined ? 'unset' : clip(before)})` : '';
    return `${clip(key)} = ${clip(value)}${was}`;
  });
  return `sets ${[first, second, third && '…'].filter(Boolean).join(', ')}`;
}

export function hasAll({ received }: Replica<unknown>, requests: Iterable<object>): boolean {
  return [...requests].every((request) => received.has(request));
}

/** Merges by last-writer-wins, and returns a description of what arrived. */
function deliver<App>(sender: Replica<App>, recipient: Replica<App>, keyIndex?: number): string {
  const newer = [...sender.updates.values()].filter(({ key, version, writer }) => {
    const held = recipient.updates.get(key);
    return held === undefined || (version - held.version || writer - held.writer) > 0;
  });
  for (const request of sender.heardOf) recipient.heardOf.add(request);
  if (keyIndex !== undefined && newer.length > 1) {
    const update = newer[keyIndex % newer.length]!;
    recipient.updates.set(update.key, update);
    return `only the key ${update.key}`;
  }
  for (const update of newer) recipient.updates.set(update.key, update);
  for (const request of sender.received) recipient.received.add(request);
  return 'everything';
}
