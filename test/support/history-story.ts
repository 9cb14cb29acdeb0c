/** Words a failing history. */
import type { Conflict, StoreBehavior, Write } from './store-model.ts';
import { foldRepeats } from './transcript.ts';

const MAX_STORY_LINES = 6;

export interface StoryEvent {
  readonly sentence: string;
  readonly writes?: readonly Write[];
  /** Its writes are shown even in a long story, because no request suggests them. */
  readonly isStartUp?: boolean;
}

/** One line per event. A long story folds its repetitions, and leaves out the writes. */
export function narrate(story: readonly StoryEvent[], initialWrites: readonly Write[]): string[] {
  const isLong = story.length > MAX_STORY_LINES;
  const events = story.map(({ sentence, writes, isStartUp }) =>
    (!isLong || isStartUp) && writes?.length ? `${sentence}: ${describeWrites(writes)}` : sentence,
  );
  const start = initialWrites.length > 0 ? [`at start-up: ${describeWrites(initialWrites)}`] : [];
  return [...start, ...foldRepeats(events)];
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
