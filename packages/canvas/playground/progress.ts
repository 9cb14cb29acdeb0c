/** Keeps a visitor's progress in storage, which other tabs write too. */
import { ALL_DARES } from './dares.ts';
import type { Row } from '../../../src/learner/model/record/playground-row.ts';
import { rowOf } from './spread.ts';
import type { PlaygroundState, Progress } from './state.ts';
import type { PlaygroundStorage } from '../../../src/learner/model/record/playground-activity.ts';

export function progressOf({ rows, met, skipped, showsAll }: Progress): Progress {
  return { rows, met, skipped, showsAll };
}

export class StoredProgress {
  readonly #storage: PlaygroundStorage;
  #shown: Progress;
  /** The ID that the spread under way will have as a row. */
  #nextId = randomId();

  constructor(storage: PlaygroundStorage) {
    this.#storage = storage;
    this.#shown = this.load();
  }

  /** Leaves out the unfinished row of a spread that is still under way here. */
  load(): Progress {
    const { rows, met, skipped, showsAll } = this.#storage.load();
    this.#shown = {
      rows: rows.filter(({ id }) => id !== this.#nextId),
      met: ALL_DARES.filter((dare) => met.includes(dare)),
      skipped: ALL_DARES.filter((dare) => skipped.includes(dare)),
      showsAll,
    };
    return this.#shown;
  }

  /** Returns whether there was a change to store. Show the result of `load` after one. */
  save(state: PlaygroundState): boolean {
    if (!state.isTouched || JSON.stringify(progressOf(state)) === JSON.stringify(this.#shown)) return false;
    const rows = state.rows.map((row) => (row.id === undefined ? this.#withId(row) : row));
    this.#storage.save(this.#shown, { ...progressOf(state), rows });
    return true;
  }

  /** Call this when the page may be about to close. If the spread ends after all, its row replaces this one. */
  saveUnfinished(state: PlaygroundState): void {
    const unfinished = state.isTouched ? unfinishedRowOf(state) : undefined;
    if (unfinished === undefined) return;
    const row = { ...unfinished, id: this.#nextId, isUnfinished: true };
    this.#storage.save(this.#shown, { ...this.#shown, rows: [...this.#shown.rows, row] });
  }

  #withId(row: Row): Row {
    const id = this.#nextId;
    this.#nextId = randomId();
    return { ...row, id };
  }
}

/** The visitor's rumor that is spreading, or that is about to start. */
function unfinishedRowOf(state: PlaygroundState): Row | undefined {
  const { spread, code, writes, fanout, loss, hasRepair, cut, down } = state;
  if (spread?.isOver === false && spread.isOpening !== true) return rowOf(spread, code);
  if (writes.every(({ isOpening }) => isOpening === true)) return undefined;
  const conditions = { fanout, loss, hasRepair, wasCut: cut !== undefined, crashed: down.length };
  return rowOf({ ...conditions, writes: writes.length, rounds: 0, messages: 0, missed: 0, repaired: 0 }, code);
}

/** `randomUUID` is missing on a page that a room serves over HTTP. */
function randomId(): string {
  return crypto.getRandomValues(new BigUint64Array(1))[0]!.toString(36);
}
