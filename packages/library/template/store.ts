/** The application's keys: limits, versions and tombstones. The values themselves are stored in the node. */
import type { Update } from '../../../src/gossip/types.ts';
import { isNewer } from '../../../steps/03-merge/merge.ts';
import type { Context } from './context.ts';
import { subjectOf, TOMBSTONE } from './records.ts';

const MAX_KEYS = 10_000;
const MAX_KEY_LENGTH = 200;
const MAX_VALUE_LENGTH = 1_000;

interface Entry {
  readonly update: Update;
  /** The round in which the update was stored. */
  readonly round: number;
  /** True if this process wrote it. */
  readonly isLocal: boolean;
}

/** Judged by the deletion's timestamp, so that all members agree, whenever they received it. */
export function isExpired({ version }: Update, { config, clock }: Context): boolean {
  return clock.now() - version >= config.tombstoneLifetime;
}

export class Store {
  readonly #context: Context;
  readonly #onStored: (update: Update) => void;
  readonly #values = new Map<string, Entry>();
  readonly #tombstones = new Map<string, Entry>();
  /** The keys of the tombstones that had not expired in the last round. */
  readonly #unexpired = new Set<string>();
  #round = 0;

  constructor(context: Context, onStored: (update: Update) => void) {
    this.#context = context;
    this.#onStored = onStored;
  }

  get(key: string): string | undefined {
    return this.#values.get(key)?.update.value;
  }

  keys(prefix: string): string[] {
    if (typeof prefix !== 'string') throw new TypeError('the prefix must be a string');
    return [...this.#values.keys()].filter((key) => key.startsWith(prefix));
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
  accepts(update: Update): boolean {
    if (update.value !== TOMBSTONE || this.#entry(update.key) !== undefined) return true;
    return !isExpired(update, this.#context);
  }

  /** Call this after the node has received an update for the key. Returns true if the value has changed. */
  refresh(key: string): boolean {
    const update = this.#context.node.read(key);
    if (update === undefined || !isNewer(update, this.#entry(key)?.update)) return false;
    const previous = this.get(key);
    this.#record(update, false);
    return this.get(key) !== previous;
  }

  /**
   * Call once per round. Returns the keys whose tombstones have expired or been dropped. A tombstone is dropped only
   * after a lifetime's worth of rounds as well, so that a clock that jumps ahead cannot erase it.
   */
  tick(): string[] {
    const { node, config } = this.#context;
    const changed: string[] = [];
    this.#round++;
    for (const [key, { update, round }] of this.#tombstones) {
      if (!isExpired(update, this.#context)) {
        // The clock may have been set back.
        if (!this.#unexpired.has(key)) changed.push(key);
        this.#unexpired.add(key);
        continue;
      }
      if (this.#unexpired.delete(key)) changed.push(key);
      const fullRounds = this.#round - round - 1;
      if (fullRounds * config.round < config.tombstoneLifetime) continue;
      this.#tombstones.delete(key);
      node.forget(key);
      changed.push(key);
    }
    return changed;
  }

  /** Every value and tombstone. */
  updates(): Update[] {
    return [...this.#values.values(), ...this.#tombstones.values()].map(({ update }) => update);
  }

  #entry(key: string): Entry | undefined {
    return this.#values.get(key) ?? this.#tombstones.get(key);
  }

  /** Versions are timestamps, but always exceed the one they replace, whatever the clock says. */
  #writeAbove(version: number, key: string, value: string): void {
    const { node, clock } = this.#context;
    const update = { key, value, version: Math.max(clock.now(), version + 1), writer: node.id };
    node.write(update);
    this.#record(update, true);
  }

  #record(update: Update, isLocal: boolean): void {
    this.#values.delete(update.key);
    this.#tombstones.delete(update.key);
    if (update.value === TOMBSTONE) this.#unexpired.add(update.key);
    else this.#unexpired.delete(update.key);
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
