/** Keeps an activity in storage that other tabs or processes write too. Every save is a merge. */
import { hasInvalidEntries, parseActivity, serializeActivity } from './activity-file.ts';
import { mergeActivity, NO_ACTIVITY, withoutResults, type Activity, type Change } from './activity.ts';

/** Where an edition keeps the text. Each method throws if storage refuses. */
export interface TextStorage {
  read(): string | undefined;
  write(text: string): void;
  /** Keeps a damaged text elsewhere, before it is overwritten. */
  putAside(text: string): void;
  isFull(error: unknown): boolean;
  /** A second copy of the last text that was whole. Its methods never throw. */
  readonly backup?: { read(): string | undefined; write(text: string): void };
  /** Called when the text cannot be used as it is. A damaged one has been put aside by then, if possible. */
  report?(problem: ReadProblem): void;
}

export type ReadProblem =
  | { readonly kind: 'newer' }
  | { readonly kind: 'damaged' | 'unreadable'; readonly isRestored: boolean };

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
  #unreported: ReadProblem | undefined;
  #isUnreadable = false;

  constructor(storage: TextStorage, earlier: Activity = NO_ACTIVITY) {
    this.#storage = storage;
    this.#known = earlier;
  }

  /** Includes what could not be saved. It is the same object for as long as nothing has changed. */
  read(): Activity {
    try {
      this.#load();
    } catch {
      // `#load` has noted the problem.
    }
    if (this.#unreported?.kind === 'damaged') this.save();
    this.#report();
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
    this.#report();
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
    const text = this.#readText();
    if (text === this.#text) return;
    this.#text = text;
    this.#stored = text === undefined ? NO_ACTIVITY : parseActivity(text);
    if (text === undefined) return;
    if (typeof this.#stored !== 'string') {
      this.#known = mergeActivity(this.#known, this.#stored);
      if (!hasInvalidEntries(text)) return this.#storage.backup?.write(text);
      this.#stored = 'invalid';
    }
    const backup = this.#stored === 'invalid' ? this.#restore() : undefined;
    // The damaged text is then a newer release's too.
    if (backup === 'newer') this.#stored = backup;
    this.#unreported =
      this.#stored === 'newer' ? { kind: 'newer' } : { kind: 'damaged', isRestored: backup === 'restored' };
  }

  #readText(): string | undefined {
    try {
      const text = this.#storage.read();
      this.#isUnreadable = false;
      return text;
    } catch (error) {
      // A store that has read the text before already has it.
      const isNews = !this.#isUnreadable && this.#text === undefined;
      if (isNews) this.#unreported = { kind: 'unreadable', isRestored: this.#restore() === 'restored' };
      this.#isUnreadable = true;
      throw error;
    }
  }

  #restore(): 'restored' | 'newer' | 'invalid' {
    const backup = parseActivity(this.#storage.backup?.read() ?? '');
    if (typeof backup === 'string') return backup;
    this.#known = mergeActivity(this.#known, backup);
    return 'restored';
  }

  #report(): void {
    const problem = this.#unreported;
    this.#unreported = undefined;
    if (problem !== undefined) this.#storage.report?.(problem);
  }

  #write(activity: Activity): void {
    if (this.#stored === 'newer') return;
    if (this.#stored === 'invalid') this.#storage.putAside(this.#text!);
    const text = serializeActivity(activity);
    if (text !== this.#text) this.#storage.write(text);
    this.#storage.backup?.write(text);
    this.#text = text;
    this.#stored = activity;
  }
}
