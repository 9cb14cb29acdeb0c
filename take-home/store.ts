/** The application's keys: limits, versions and tombstones. The values themselves are stored in the node. */
import type { Update } from '../src/gossip/types.ts';
import { isNewer } from '../steps/03-merge/merge.ts';
import type { Context } from './context.ts';
import { subjectOf, TOMBSTONE } from './records.ts';

const MAX_KEYS = 10_000;
const MAX_KEY_LENGTH = 200;
const MAX_VALUE_LENGTH = 1_000;
/** After this long, an update from a peer is assumed to have reached other members too. */
const SPREAD_ROUNDS = 60;

interface Entry {
  readonly update: Update;
  /** The round in which the update was stored. */
  readonly round: number;
  /** True if this process wrote it. */
  readonly isLocal: boolean;
}

export class Store {
  readonly #context: Context;
  readonly #onStored: (update: Update) => void;
  readonly #values = new Map<string, Entry>();
  /** Oldest first. */
  readonly #tombstones = new Map<string, Entry>();
  #round = 0;

  constructor(context: Context, onStored: (update: Update) => void) {
    this.#context = context;
    this.#onStored = onStored;
  }

  get(key: string): string | undefined {
    return this.#values.get(key)?.update.value;
  }

  set(key: string, value: string): void {
    validate(key, value);
    if (value !== TOMBSTONE && !this.#values.has(key) && this.#values.size >= MAX_KEYS) {
      throw new RangeError(`${key}: the store holds at most ${formatCount(MAX_KEYS)} keys; delete some first`);
    }
    this.#writeAbove(this.#entry(key)?.update.version ?? 0, key, value);
  }

  /** Keeps a local write from losing to this member's previous run, whose clock may have been ahead. */
  defendLocalWrite(incoming: Update): void {
    const entry = this.#entry(incoming.key);
    if (!entry?.isLocal || incoming.writer !== this.#context.node.id) return;
    const { key, value, version } = entry.update;
    if (incoming.version >= version && incoming.value !== value) this.#writeAbove(incoming.version, key, value);
  }

  /** Rejects an expired tombstone that deletes nothing. Otherwise, members would pass it back and forth forever. */
  accepts({ key, value, version }: Update): boolean {
    if (value !== TOMBSTONE || this.#entry(key) !== undefined) return true;
    return Date.now() - version < this.#context.config.tombstoneLifetime;
  }

  /** Call this after the node has received an update for the key. Returns true if the value has changed. */
  refresh(key: string): boolean {
    const update = this.#context.node.read(key);
    if (update === undefined || !isNewer(update, this.#entry(key)?.update)) return false;
    const previous = this.get(key);
    this.#record(update, false);
    return this.get(key) !== previous;
  }

  /** Call once per round. Returns the keys whose tombstones have expired. */
  tick(): string[] {
    const { node, config } = this.#context;
    const expired: string[] = [];
    this.#round++;
    for (const [key, { round }] of this.#tombstones) {
      const fullRounds = this.#round - round - 1;
      if (fullRounds * config.round < config.tombstoneLifetime) break;
      this.#tombstones.delete(key);
      node.forget(key);
      expired.push(key);
    }
    return expired;
  }

  /** The updates of which this member might hold the only copy. */
  atRisk(): Update[] {
    return [...this.#values.values(), ...this.#tombstones.values()]
      .filter(({ isLocal, round }) => isLocal || this.#round - round < SPREAD_ROUNDS)
      .map(({ update }) => update);
  }

  #entry(key: string): Entry | undefined {
    return this.#values.get(key) ?? this.#tombstones.get(key);
  }

  /** Versions are timestamps, but always exceed the one they replace, whatever the clock says. */
  #writeAbove(version: number, key: string, value: string): void {
    const { node } = this.#context;
    const update = { key, value, version: Math.max(Date.now(), version + 1), writer: node.id };
    node.write(update);
    this.#record(update, true);
  }

  #record(update: Update, isLocal: boolean): void {
    this.#values.delete(update.key);
    this.#tombstones.delete(update.key);
    const entries = update.value === TOMBSTONE ? this.#tombstones : this.#values;
    entries.set(update.key, { update, round: this.#round, isLocal });
    this.#onStored(update);
  }
}

function validate(key: string, value: string): void {
  if (typeof key !== 'string') throw new TypeError('the key must be a string');
  if (typeof value !== 'string') throw new TypeError(`${key}: the value must be a string; use JSON.stringify`);
  if (key.length > MAX_KEY_LENGTH) throw new RangeError(`${key}: a key has at most ${MAX_KEY_LENGTH} characters`);
  if (value.length > MAX_VALUE_LENGTH) {
    throw new RangeError(`${key}: a value has at most ${formatCount(MAX_VALUE_LENGTH)} characters`);
  }
  if (subjectOf(key) !== undefined) throw new RangeError(`${key}: this key is reserved for membership`);
}

function formatCount(count: number): string {
  return count.toLocaleString('en-US');
}
