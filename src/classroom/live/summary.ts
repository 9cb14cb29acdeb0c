/** What the instructor keeps of a class: totals only, without names, IDs or code. */
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { parseFields } from './badge.ts';
import type { PollView } from './projector-view.ts';
import type { SlideState } from './slide-state.ts';
import { summaryText, type SummaryData, type Tally } from './summary-text.ts';
import type { Dot } from './view-types.ts';

const FOLDER = '.workshop/summaries';
const VERSION = 1;
/** After a longer pause, as between the evening's check and the morning's class, a new summary begins. */
const MAX_PAUSE_MS = 4 * 3_600_000;
/** Every member has this "step", so that its count is the size of the class. */
const JOINED = 0;

export interface SummaryOptions {
  readonly root: string;
  /** Identifies the room across restarts. */
  readonly room: number;
  /** A rehearsal has a summary of its own. */
  readonly kind: 'class' | 'rehearsal';
  readonly now?: () => number;
}

export class Summary {
  readonly #options: SummaryOptions;
  readonly #now: () => number;
  #data: SummaryData;
  /** By step and name, the most members that were live at once. A laptop that rejoins has a new ID, but counts once. */
  readonly #solvers = new Map<number, Map<string, number>>();
  #savedText = '';

  constructor(options: SummaryOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#data = this.#load() ?? this.#begin();
  }

  /** Empty if nothing has happened yet. */
  get text(): string {
    return summaryText(this.#data, this.#options.kind);
  }

  /** Relative to the root. Undefined if the current text could not be saved. */
  get file(): string | undefined {
    return this.#savedText === this.text ? this.#textFile : undefined;
  }

  /** The time since the deck's last message belongs to the part that it showed then, even if the room was down. */
  recordSlide({ part, timetable }: Pick<SlideState, 'part' | 'timetable'>): void {
    const data = this.#current();
    const { shown } = data;
    const now = this.#now();
    if (timetable !== undefined) data.timetable = timetable;
    if (shown !== undefined && now > shown.at && now - shown.at < MAX_PAUSE_MS) {
      const before = new Map(data.taken).get(shown.part) ?? 0;
      data.taken = [...new Map(data.taken).set(shown.part, before + now - shown.at)];
    }
    data.shown = part === undefined ? undefined : { part, at: now };
  }

  /** The time until the next start belongs to no part. */
  stopClock(): void {
    this.#data.shown = undefined;
  }

  recordResults(polls: readonly PollView[], members: readonly Dot[]): void {
    const data = this.#current();
    for (const poll of polls) recordPoll(data, poll);
    const solved = new Map(data.solved);
    for (const step of new Set([JOINED, ...members.flatMap((member) => member.solved ?? [])])) {
      const names = members.filter((each) => step === JOINED || each.solved?.includes(step)).map(({ name }) => name);
      const count = this.#countSolvers(step, names);
      if (step === JOINED) data.joined = Math.max(data.joined, count);
      else solved.set(step, Math.max(solved.get(step) ?? 0, count));
    }
    data.solved = [...solved].sort(([a], [b]) => a - b);
  }

  /** Writes the data for a restart, and the text for the instructor, who may never restart a crashed room. */
  save(): void {
    const { root, room } = this.#options;
    const { text } = this;
    if (text === '') return;
    try {
      replaceFile(this.#dataFile, JSON.stringify({ ...this.#data, version: VERSION, room }));
      if (text !== this.#savedText) replaceFile(join(root, this.#textFile), `${text}\n`);
      this.#savedText = text;
    } catch {
      // The room also works from a read-only folder, and then only prints the summary.
    }
  }

  get #dataFile(): string {
    return join(this.#options.root, FOLDER, `${this.#options.kind}.json`);
  }

  get #textFile(): string {
    const start = new Date(this.#data.startedAt);
    const local = new Date(start.getTime() - start.getTimezoneOffset() * 60_000).toISOString();
    return `${FOLDER}/${this.#options.kind}-${local.slice(0, 10)}-${local.slice(11, 19).replaceAll(':', '')}.txt`;
  }

  #countSolvers(step: number, names: readonly string[]): number {
    const counts = this.#solvers.get(step) ?? new Map<string, number>();
    this.#solvers.set(step, counts);
    for (const name of new Set(names)) {
      counts.set(name, Math.max(counts.get(name) ?? 0, names.filter((each) => each === name).length));
    }
    return [...counts.values()].reduce((sum, count) => sum + count, 0);
  }

  #current(): SummaryData {
    if (this.#now() - this.#data.updatedAt >= MAX_PAUSE_MS) this.#data = this.#begin();
    this.#data.updatedAt = this.#now();
    return this.#data;
  }

  #begin(): SummaryData {
    const now = this.#now();
    this.#solvers.clear();
    return { startedAt: now, updatedAt: now, joined: 0, tallies: [], solved: [], timetable: [], taken: [] };
  }

  #load(): SummaryData | undefined {
    try {
      const saved = parseFields(readIfThere(this.#dataFile) ?? '');
      const isWhole = Object.entries(this.#begin()).every(([key, value]) => typeof saved[key] === typeof value);
      if (saved.version !== VERSION || saved.room !== this.#options.room || !isWhole) return undefined;
      const data = saved as unknown as SummaryData;
      // Formatting reads every field, so it finds a damaged file now instead of on quitting.
      summaryText(data, this.#options.kind);
      return data;
    } catch {
      return undefined;
    }
  }
}

/** A question that is asked again after a restart replaces its tally only if it gets more votes. */
function recordPoll(data: SummaryData, poll: PollView): void {
  const { number, text, answers, counts, hands, right, isRepeat } = poll;
  const tally: Tally = { number, text, answers, right, votes: counts.map((count, i) => count + hands[i]!) };
  const index = data.tallies.findIndex((each) => each.text === text);
  const earlier = data.tallies[index];
  if (earlier === undefined) {
    if (totalOf(tally) > 0) data.tallies.push(tally);
  } else if (earlier.number === number || totalOf(tally) > (isRepeat === true ? 0 : totalOf(earlier))) {
    data.tallies[index] = tally;
  } else {
    data.tallies[index] = { ...earlier, right: earlier.right ?? right };
  }
}

function totalOf({ votes }: Tally): number {
  return votes.reduce((sum, count) => sum + count, 0);
}
