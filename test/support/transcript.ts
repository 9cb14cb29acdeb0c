/** What a test has done to the learner's code and seen of it, in words. A failure's "given" comes from here. */
import type { NodeId, Random } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';

/** Formatted only when a test fails. */
type LazyText = () => string;

/** How to describe a result. */
export interface Wording<T> {
  /** Completes "your code …". */
  readonly did: (result: T) => string;
  /** Describes another result that a test expected instead. */
  readonly expected?: (result: T) => string;
  /** Set for an array of messages, such as "ping". */
  readonly noun?: string;
  /** No single event shows it. */
  readonly isSummary?: boolean;
  /** Later events cannot be understood without it, so "given" includes it. */
  readonly isContext?: boolean;
}

export interface Observation extends Wording<unknown> {
  readonly result: unknown;
}

interface Entry {
  readonly event: LazyText | undefined;
  readonly ackedRounds?: number;
  readonly rounds?: number;
  observation?: Observation;
}

let current: Transcript | undefined;

/** That of the node, cluster or function calls that the test used last. */
export function currentTranscript(): Transcript | undefined {
  return current;
}

export function setCurrentTranscript(transcript: Transcript | undefined): void {
  current = transcript;
}

export class Transcript {
  /** Undefined for function calls, whose arguments say it all. */
  readonly setup: LazyText | undefined;
  /** For a cluster, the `play` command that repeats its run. */
  replay?: () => string | undefined;
  /** The learner's code has been called, and has not returned. */
  isInCode = false;
  /** An assertion has passed since the last entry. */
  isChecked = false;
  readonly #entries: Entry[] = [];

  constructor(setup?: LazyText) {
    this.setup = setup;
  }

  /** Runs an event, or without one, a look at the code's state. */
  record<T>(event: LazyText | undefined, action: () => T, wording?: Wording<NoInfer<T>>): T {
    const entry: Entry = { event };
    if (this.#entries.push(entry) > MAX_ENTRIES)
      this.#entries.splice(0, MAX_ENTRIES / 2, { event: () => 'many earlier events' });
    setCurrentTranscript(this);
    this.isChecked = false;
    this.isInCode = true;
    const result = action();
    this.isInCode = false;
    if (wording !== undefined) entry.observation = { result, ...(wording as Wording<unknown>) };
    return result;
  }

  /** Runs some rounds, and adds them to those that came just before. */
  recordRounds(count: number, action: () => void): void {
    const last = this.#entries.findLastIndex((entry) => entry.event !== undefined);
    const earlier = this.#entries[last]?.rounds;
    if (earlier !== undefined) this.#entries.splice(last);
    const rounds = count + (earlier ?? 0);
    this.#entries.push({ event: () => `${rounds} ${rounds === 1 ? 'round' : 'rounds'} passed`, rounds });
    this.record(undefined, action);
  }

  note(event: string): void {
    this.#entries.push({ event: () => event });
    setCurrentTranscript(this);
  }

  /** Replaces the last round and the ack that followed it with a count, because tests play hundreds of them. */
  countAckedRound(): void {
    this.#entries.pop();
    this.#entries.splice(this.#entries.findLastIndex((entry) => entry.event !== undefined));
    const earlier = this.#entries.at(-1)?.ackedRounds ?? 0;
    if (earlier > 0) this.#entries.pop();
    const ackedRounds = earlier + 1;
    const event = (): string => `${ackedRounds === 1 ? 'a round' : `${ackedRounds} rounds`} passed (every ping acked)`;
    this.#entries.push({ event, ackedRounds });
  }

  get observation(): Observation | undefined {
    return this.#entries.at(-1)?.observation;
  }

  given(): string[] {
    const isOneCall = this.setup === undefined && this.isInCode;
    const events = this.setup === undefined ? [] : [this.setup()];
    for (const { event, observation } of isOneCall ? this.#entries.slice(-1) : this.#entries) {
      if (event !== undefined) events.push(event());
      else if (observation?.isContext && observation !== this.observation) {
        events.push(`${events.pop()}, and it ${observation.did(observation.result)}`);
      }
    }
    // A loop over many seeds is clear from its first and last call.
    if (this.setup === undefined && new Set(events).size > MAX_RESULTS_IN_ORDER) {
      return [events[0]!, `${events.length - 2} more such calls`, events.at(-1)!];
    }
    const folded = foldRepeats(events);
    if (folded.length <= MAX_GIVEN_LINES) return folded;
    return [folded[0]!, 'many earlier events', ...folded.slice(-MAX_GIVEN_LINES / 2)];
  }

  /** The last observation, or for function calls, what each of them did. */
  did(): string | undefined {
    const { observation } = this;
    if (this.setup !== undefined || observation?.isSummary) return observation?.did(observation.result);
    const texts = this.#entries.flatMap((entry) => entry.observation?.did(entry.observation.result) ?? []);
    return texts.length > MAX_RESULTS_IN_ORDER
      ? `always ${[...new Set(texts)].sort().join(' or ').replaceAll(' or returned', ' or')}`
      : inOrder(texts);
  }
}

const MAX_RESULTS_IN_ORDER = 10;
/** Bounds the memory and the message of a test that loops. No example comes near it. */
const MAX_ENTRIES = 200;
const MAX_GIVEN_LINES = 20;
const MAX_CYCLE_LENGTH = 4;

/** Adds what a test has worked out from the code's results, and returns that. */
export function observe<T>(result: T, wording: Wording<NoInfer<T>>): T {
  return current === undefined ? result : current.record(undefined, () => result, wording);
}

/** Joins results into a sentence, and counts repeats. */
export function inOrder(texts: readonly string[]): string {
  return foldRepeats(texts, 1).join(', then ');
}

/** Replaces the repeats of an event, or of a few events in a row, with their count. */
export function foldRepeats(events: readonly string[], maxLength = MAX_CYCLE_LENGTH): string[] {
  const folded: string[] = [];
  for (let start = 0; start < events.length;) {
    const cycles = Array.from({ length: maxLength }, (_, index) => cycleAt(events, start, index + 1));
    const { length, repeats } = cycles.find((each) => each.repeats > (each.length === 1 ? 1 : 2)) ?? cycles[0]!;
    if (length > 1)
      folded.push(...events.slice(start, start + length), `those ${length} events happened ${repeats - 1} more times`);
    else folded.push(repeats === 1 ? events[start]! : `${events[start]} (${repeats} times)`);
    start += length * repeats;
  }
  return folded;
}

function cycleAt(events: readonly string[], start: number, length: number): { length: number; repeats: number } {
  let end = start + length;
  while (end < events.length && events[end] === events[end - length]) end++;
  return { length, repeats: Math.floor((end - start) / length) };
}

const randomNames = new WeakMap<object, string>();

/** Remembers the call that made a random number generator, so that a reader can repeat it. */
export function named<R extends Random>(name: string, random: R): R {
  randomNames.set(random, name);
  return random;
}

/** A value as one would type it. */
export function literal(value: unknown): string {
  return randomNames.get(value as object) ?? brief(value, 120);
}

/** Such as `k: 2`, for each setting. */
export function settingTexts(settings: object): string[] {
  return Object.entries(settings).map(([name, value]) => `${name}: ${literal(value)}`);
}

export function settingsText(settings: readonly string[]): string {
  return settings.length === 0 ? '' : ` (${settings.join(', ')})`;
}

export function membersText(members: readonly NodeId[]): string {
  const isRange = members.length > 3 && members.every((id, index) => id === index);
  return isRange ? `0 to ${members.length - 1}` : brief(members);
}
