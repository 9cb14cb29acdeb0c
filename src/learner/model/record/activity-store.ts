/** Keeps an activity in storage that other tabs or processes write too. Every save is a merge. */
import { parseActivity, serializeActivity } from './activity-file.ts';
import { mergeActivity, NO_ACTIVITY, withoutResults, type Activity, type Change } from './activity.ts';

/** Where an edition keeps the text. Each method throws if storage refuses. */
export interface TextStorage {
  read(): string | undefined;
  write(text: string): void;
  /** Keeps a damaged text elsewhere, before it is overwritten. */
  putAside(text: string): void;
  isFull(error: unknown): boolean;
}

export type SaveProblem = { readonly kind: 'newer' } | { readonly kind: 'refused'; readonly error: unknown };

/** How long to wait before a failed save is tried again. */
export const RETRY_MS = 3000;

export class ActivityStore {
  /** Why the last save left something unsaved. */
  problem: SaveProblem | undefined;
  readonly #storage: TextStorage;
  /** Everything that was read or added. A save restores whatever a concurrent writer has overwritten. */
  #known: Activity;
  #text: string | undefined;
  #stored: ReturnType<typeof parseActivity> = NO_ACTIVITY;

  constructor(storage: TextStorage, earlier: Activity = NO_ACTIVITY) {
    this.#storage = storage;
    this.#known = earlier;
  }

  /** Includes what could not be saved. It is the same object for as long as nothing has changed. */
  read(): Activity {
    try {
      this.#load();
    } catch {
      // The next save reports it.
    }
    return this.#known;
  }

  add(change: Change): void {
    const before = this.read();
    this.#known = mergeActivity(before, change);
    if (this.#known !== before) this.save();
  }

  /** Returns whether storage now has everything. If it is full, the results stay in memory, and the rest is saved. */
  save(): boolean {
    try {
      this.#load();
      this.problem = this.#stored === 'newer' ? { kind: 'newer' } : undefined;
      const isSaved = typeof this.#stored !== 'string' && mergeActivity(this.#stored, this.#known) === this.#stored;
      if (!isSaved) this.#write(this.#known);
    } catch (error) {
      this.problem = { kind: 'refused', error };
      if (this.#storage.isFull(error)) this.dropResults();
    }
    return this.problem === undefined;
  }

  /** Frees the storage that results take. A later save puts them back, if there is room. */
  dropResults(): void {
    try {
      this.#load();
      this.#write(withoutResults(this.#known));
    } catch {
      // There was nothing to free.
    }
  }

  #load(): void {
    const text = this.#storage.read();
    if (text === this.#text) return;
    this.#text = text;
    this.#stored = text === undefined ? NO_ACTIVITY : parseActivity(text);
    if (typeof this.#stored !== 'string') this.#known = mergeActivity(this.#known, this.#stored);
  }

  #write(activity: Activity): void {
    if (this.#stored === 'newer') return;
    if (this.#stored === 'invalid') this.#storage.putAside(this.#text!);
    const text = serializeActivity(activity);
    if (text !== this.#text) this.#storage.write(text);
    this.#text = text;
    this.#stored = activity;
  }
}
