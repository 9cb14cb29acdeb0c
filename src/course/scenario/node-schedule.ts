/** Which nodes a fault flag is about, and when: `17@5`, `20-29@5`, or `20-29@5+2` for one node every two rounds. */
import type { NodeId } from '../../gossip/types.ts';
import { ScenarioError } from '../../sim/checks.ts';

interface Turn {
  readonly node: NodeId;
  readonly at: number;
}

const MAX_RANGE = 1000;
/** Fewer flags are easier to read one by one. */
const MIN_WRITTEN_RANGE = 4;

export function readSchedule(flag: string, text: string): Turn[] {
  const refuse = (problem: string): never => {
    throw new ScenarioError(`--${flag} ${text}: ${problem}`);
  };
  const match = /^(\d+)(?:-(\d+))?@(\d+)(?:\+(\d+))?$/.exec(text);
  if (match === null) return refuse(`expected NODE@ROUND, for example --${flag} 17@5 or --${flag} 20-29@5`);
  const [, first = '', last = first, round = '', interval = '0'] = match;
  const length = Number(last) - Number(first) + 1;
  if (length < 1) refuse('the first node of a range must not be above the last');
  if (length > MAX_RANGE) refuse(`a range can have at most ${MAX_RANGE} nodes`);
  return Array.from({ length }, (_, i) => ({ node: Number(first) + i, at: Number(round) + i * Number(interval) }));
}

/** Merges flags such as `--kill 20@5`, for consecutive nodes at regular intervals, into ranges. */
export function withRanges(flags: readonly string[]): string[] {
  const turns = flags.map((flag) => {
    const [, name, node, at] = /^(--(?!partition)\w+) (\d+)@(\d+)$/.exec(flag) ?? [];
    return { name, node: Number(node), at: Number(at) };
  });
  const merged: string[] = [];
  for (let start = 0; start < flags.length;) {
    const { name, node, at } = turns[start]!;
    const interval = (turns[start + 1]?.at ?? at) - at;
    const continues = (i: number): boolean => {
      const turn = turns[start + i];
      return turn?.name === name && turn?.node === node + i && turn.at === at + i * interval;
    };
    let length = 1;
    while (interval >= 0 && length < MAX_RANGE && continues(length)) length++;
    if (length < MIN_WRITTEN_RANGE) length = 1;
    const range = `${name} ${node}-${node + length - 1}@${at}${interval === 0 ? '' : `+${interval}`}`;
    merged.push(length === 1 ? flags[start]! : range);
    start += length;
  }
  return merged;
}
