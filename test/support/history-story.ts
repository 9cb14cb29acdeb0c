/** Words a failing history for a ten-row terminal. */
import type { Conflict, StoreBehavior, Write } from './store-model.ts';

const MAX_STORY_LINES = 6;
const MAX_CYCLE_LENGTH = 4;
const MIN_REPEATS = 3;

export interface StoryEvent {
  readonly sentence: string;
  readonly writes?: readonly Write[];
  /** Its writes are shown even in a long story, because no request suggests them. */
  readonly isStartUp?: boolean;
}

/** A long story folds its repetitions, and then gets several events per line, without their writes. */
export function narrate(story: readonly StoryEvent[], initialWrites: readonly Write[]): string[] {
  const folded = story.length > MAX_STORY_LINES ? joinArguments(foldRepeats(story)) : story;
  const perLine = Math.ceil(folded.length / MAX_STORY_LINES);
  const events = folded.map(({ sentence, writes, isStartUp }) =>
    (perLine === 1 || isStartUp) && writes?.length ? `${sentence}: ${describeWrites(writes)}` : sentence,
  );
  const lines: string[] = [];
  if (initialWrites.length > 0) lines.push(`at start-up: ${describeWrites(initialWrites)}`);
  while (events.length > 0) lines.push(events.splice(0, perLine).join('; '));
  return lines;
}

function foldRepeats(story: readonly StoryEvent[]): StoryEvent[] {
  const folded: StoryEvent[] = [];
  for (let start = 0; start < story.length;) {
    const cycles = Array.from({ length: MAX_CYCLE_LENGTH }, (_, index) => cycleAt(story, start, index + 1));
    const cycle = cycles.find(({ repeats }) => repeats >= MIN_REPEATS);
    if (cycle === undefined) {
      folded.push(story[start++]!);
      continue;
    }
    const sentences = story.slice(start, start + cycle.length).map(({ sentence }) => sentence);
    folded.push({ sentence: `${cycle.repeats} times (${sentences.join('; ')})` });
    start += cycle.length * cycle.repeats;
  }
  return folded;
}

/** Turns `adds "a"` and `adds "b"` into `adds "a", "b"`. */
function joinArguments(story: readonly StoryEvent[]): StoryEvent[] {
  const joined: StoryEvent[] = [];
  const split = (event?: StoryEvent): string[] => /^([^"(]+)(".*")([^"]*)$/.exec(event?.sentence ?? '') ?? [];
  for (const event of story) {
    const [, start, argument, end] = split(event);
    const [, lastStart, lastArguments, lastEnd] = split(joined.at(-1));
    if (start === undefined || start !== lastStart || end !== lastEnd) joined.push(event);
    else joined[joined.length - 1] = { sentence: `${start}${lastArguments}, ${argument}${end}` };
  }
  return joined;
}

function cycleAt(story: readonly StoryEvent[], start: number, length: number): { length: number; repeats: number } {
  let end = start + length;
  while (end < story.length && story[end]!.sentence === story[end - length]!.sentence) end++;
  return { length, repeats: Math.floor((end - start) / length) };
}

function clip(text: string): string {
  const oneLine = text.replaceAll('\n', '\\n');
  return oneLine.length > 34 ? `${oneLine.slice(0, 33)}…` : oneLine || "''";
}

function describeWrites(writes: readonly Write[]): string {
  const [first, second, third] = writes.map(({ key, value, previous }) => {
    const was = writes.length === 1 ? ` (was ${previous === undefined ? 'unset' : clip(previous.value)})` : '';
    return `${clip(key)} = ${clip(value)}${was}`;
  });
  return `sets ${[first, second, third && '…'].filter(Boolean).join(', ')}`;
}

export function describeDelivery(arrived: readonly string[], delayed: readonly string[]): string {
  if (delayed.length === 0) return 'everything';
  const list = (keys: readonly string[]): string =>
    `${keys.length === 1 ? 'the key' : 'the keys'} ${keys.map(clip).join(', ')}`;
  return arrived.length <= delayed.length ? `only ${list(arrived)}` : `all but ${list(delayed)}`;
}

/** A conflict between different values is the likelier cause of a failure. */
export function mainConflict(conflicts: readonly Conflict[]): Conflict | undefined {
  return conflicts.find(({ winner, loser }) => winner.value !== loser.value) ?? conflicts[0];
}

/** Says why a write won. It is brief, to fit on the line of the delivery. */
export function explainConflict(
  { winner, loser }: Conflict,
  behavior: StoreBehavior,
  writes: readonly Write[],
): string {
  const age = winner.writer > loser.writer ? 'new' : 'old';
  const writer = winner.node === loser.node ? `the ${age} process` : `replica ${winner.node}`;
  const where = writes.every(({ key }) => key === winner.key) ? '' : ` on ${clip(winner.key)}`;
  if (behavior.hasTimestamps) return `${writer} wins${where} by its later timestamp`;
  if (winner.version === loser.version) return `${writer} wins a tie${where} by its higher ID`;
  return `${writer} wins${where} with version ${winner.version} against ${loser.version}`;
}
