/** Words a failing history. */
import type { Write } from '../../src/sim/histories/store-model.ts';
import { clip, type StoryEvent } from '../../src/sim/histories/story.ts';
import { foldRepeats } from './transcript.ts';

const MAX_STORY_LINES = 6;

/** One line per event. A long story folds its repetitions, and leaves out the writes. */
export function narrate(story: readonly StoryEvent[], initialWrites: readonly Write[]): string[] {
  const isLong = story.length > MAX_STORY_LINES;
  const events = story.map(({ sentence, writes, isStartUp }) =>
    (!isLong || isStartUp) && writes?.length ? `${sentence}: ${describeWrites(writes)}` : sentence,
  );
  const start = initialWrites.length > 0 ? [`at start-up: ${describeWrites(initialWrites)}`] : [];
  return [...start, ...foldRepeats(events)];
}

function describeWrites(writes: readonly Write[]): string {
  const [first, second, third] = writes.map(({ key, value, previous }) => {
    const was = writes.length === 1 ? ` (was ${previous === undefined ? 'unset' : clip(previous.value)})` : '';
    return `${clip(key)} = ${clip(value)}${was}`;
  });
  return `sets ${[first, second, third && '…'].filter(Boolean).join(', ')}`;
}
