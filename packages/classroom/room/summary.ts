/** What the instructor keeps of a class: totals only, without names, IDs or code. */
import { join } from 'node:path';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import type { DecisionGroup } from './board/board.ts';
import type { PollView } from './projector-view.ts';
import type { SlideState } from './slide-state.ts';
import { summaryText } from './summary-text.ts';
import { SavedSummary, SUMMARY_VERSION, type SummaryData, type Tally } from './summary-format.ts';
import type { Dot } from './view-types.ts';
import { readJson } from '../../../src/platform/schema.ts';

const FOLDER = '.workshop/summaries';
/** After a longer pause, as between the evening's check and the morning's class, a new class begins. */
const MAX_PAUSE_MS = 4 * 3_600_000;
/** An open room updates its summary every few seconds, so a longer silence means that the machine slept. */
const SLEEP_AFTER_MS = 20_000;
/** Teaching goes on while a crashed room is restarted, but a longer outage says nothing about the timetable. */
const MAX_OUTAGE_MS = 10 * 60_000;
/** Every member has this "step", so that its count is the size of the class. */
const JOINED = 0;

export type ClassChoice = 'same' | 'new';

export interface SummaryOptions {
  readonly root: string;
  /** Identifies the room across restarts. */
  readonly room: number;
  /** A rehearsal has a summary of its own. */
  readonly kind: 'class' | 'rehearsal';
  /** The instructor's answer. Without one, the last class continues if it was recent. */
  readonly choice?: ClassChoice | undefined;
  readonly now?: () => number;
}

export class Summary {
  /** Whether it continues a class that an earlier process began. */
  readonly isResumed: boolean;
  readonly #options: SummaryOptions;
  readonly #now: () => number;
  #data: SummaryData;
  /** By step and name, the most members that were live at once. A laptop that rejoins has a new ID, but counts once. */
  readonly #solvers = new Map<number, Map<string, number>>();
  #savedText = '';

  constructor(options: SummaryOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    const { choice } = options;
    const saved = choice === 'new' ? undefined : loadSummary(options);
    this.isResumed = saved !== undefined && (choice === 'same' || this.#now() - saved.updatedAt < MAX_PAUSE_MS);
    this.#data = this.isResumed ? resume(saved!, this.#now(), choice) : emptySummary(this.#now());
  }

  get kind(): SummaryOptions['kind'] {
    return this.#options.kind;
  }

  /** The start of the class, which also identifies it. */
  get startedAt(): number {
    return this.#current().startedAt;
  }

  /** Empty if nothing has happened yet. */
  get text(): string {
    return summaryText(this.#data, this.#options.kind);
  }

  /** Relative to the root. Undefined if the current text could not be saved. */
  get file(): string | undefined {
    return this.#savedText === this.text ? this.#textFile : undefined;
  }

  /** The time since the deck's last message belongs to the part that it showed then. */
  recordSlide({ part, timetable }: Pick<SlideState, 'part' | 'timetable'>): void {
    const data = this.#current();
    const { shown } = data;
    const now = this.#now();
    if (timetable !== undefined) data.timetable = timetable;
    if (shown !== undefined && now > shown.at) {
      const before = new Map(data.taken).get(shown.part) ?? 0;
      data.taken = [...new Map(data.taken).set(shown.part, before + now - shown.at)];
    }
    data.shown = part === undefined ? undefined : { part, at: now };
  }

  /** The time until the next start belongs to no part. */
  end(): void {
    this.#data.shown = undefined;
    this.#data.hasEnded = true;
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

  /** A count never falls, although the board forgets learners who have left. */
  recordDecisions(groups: readonly DecisionGroup[]): void {
    const data = this.#current();
    const counts = new Map(data.decided);
    for (const { title, decided } of groups) counts.set(title, Math.max(counts.get(title) ?? 0, decided.length));
    // A title starts with its step's number.
    data.decided = [...counts].toSorted(([a], [b]) => a.localeCompare(b));
  }

  /** Writes the data for a restart, and the text for the instructor, who may never restart a crashed room. */
  save(): void {
    const { root, room } = this.#options;
    const { text } = this;
    try {
      replaceFile(dataFileOf(this.#options), JSON.stringify({ ...this.#data, version: SUMMARY_VERSION, room }));
      if (text !== '' && text !== this.#savedText) replaceFile(join(root, this.#textFile), `${text}\n`);
      this.#savedText = text;
    } catch {
      // The room also works from a read-only folder, and then only prints the summary.
    }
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
    const now = this.#now();
    const pause = now - this.#data.updatedAt;
    if (pause >= MAX_PAUSE_MS) {
      this.#data = emptySummary(now);
      this.#solvers.clear();
      this.#savedText = '';
    }
    if (pause >= SLEEP_AFTER_MS) this.#data.shown = undefined;
    this.#data.updatedAt = now;
    return this.#data;
  }
}

/** The last class of this kind that the room has held. */
export function loadSummary(options: SummaryOptions): SummaryData | undefined {
  const saved = readJson(SavedSummary, readIfThere(dataFileOf(options)));
  return saved?.room === options.room ? saved : undefined;
}

function dataFileOf({ root, kind }: SummaryOptions): string {
  return join(root, FOLDER, `${kind}.json`);
}

function emptySummary(now: number): SummaryData {
  return { startedAt: now, updatedAt: now, joined: 0, tallies: [], solved: [], timetable: [], taken: [] };
}

/** Unless the instructor has said that the class is the same, other people may now be voting. */
function resume(saved: SummaryData, now: number, choice: ClassChoice | undefined): SummaryData {
  const isComplete = (tally: Tally): boolean => saved.hasEnded === true || !tally.isOpen;
  return {
    ...saved,
    updatedAt: now,
    hasEnded: false,
    shown: now - saved.updatedAt < MAX_OUTAGE_MS ? saved.shown : undefined,
    tallies: saved.tallies.map((tally) =>
      choice !== 'same' && isComplete(tally) ? { ...tally, isFinal: true } : tally,
    ),
  };
}

/** A question that is asked again gets a further tally, and so do new votes on a final one. */
function recordPoll({ tallies }: SummaryData, poll: PollView): void {
  const { id, number, text, answers, counts, hands, right, isOpen } = poll;
  const votes = counts.map((count, i) => count + hands[i]!);
  const tally: Tally = { id, number, text, answers, right, votes, isOpen };
  const index = tallies.findLastIndex((each) => each.id === id && each.number === number);
  const earlier = tallies[index];
  if (earlier !== undefined && earlier.isFinal !== true) {
    tallies[index] = tally;
  } else if (earlier?.votes.every((count, i) => count === votes[i]) === true) {
    tallies[index] = { ...earlier, right: right ?? earlier.right };
  } else if (votes.some((count) => count > 0)) {
    tallies.push(tally);
  }
}
