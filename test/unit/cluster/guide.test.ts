import { expect, test } from 'vitest';
import { Guide } from '../../../src/cluster/guide.ts';
import type { Deed } from '../../../src/cluster/script.ts';
import type { Happening } from '../../../src/host/node/trace.ts';
import { Recorder } from '../../../src/recording/recorder.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { textOf } from '../../../src/terminal/line.ts';
import { drawFrame } from '../../../src/view/layout/frame.ts';

function cluster(paused: number[] = []) {
  const guide = new Guide(true);
  const recorder = new Recorder({
    scenario: defineScenario({ nodes: 4, writes: [] }),
    view: 'beliefs',
    motion: 'live',
  });
  const recording = () => ({ ...recorder.soFar(), view: guide.view, cluster: { paused } });
  let round = 0;
  return {
    screen: (columns: number, rows: number) =>
      drawFrame(recording(), round, { columns, rows }, { unicode: true, mark: 0 }).map(textOf).join('\n'),
    /** Plays one round, and returns the sentence. */
    after(action: object | undefined, ...events: Happening[]) {
      round++;
      for (const event of [{ type: 'round' } as const, ...events])
        recorder.listen({ ...event, round, at: 1000 * round });
      if (action !== undefined) guide.note({ ...action, round } as Deed);
      const frame = recorder.closeRound();
      const sentence = guide.sentence({ recording: recording(), frame, selected: 0 });
      expect(sentence.length).toBeLessThan(80);
      return sentence;
    },
  };
}

const hold = (value: string, ...nodes: number[]) =>
  nodes.map((node) => ({ type: 'learned', node, update: { key: 'rumor', value, version: 1, writer: 0 } }) as Happening);
const believe = (belief: 'alive' | 'dead') =>
  [1, 2, 3].map((node) => ({ type: 'believes', node, peer: 0, belief }) as const);
const write = (id: number, value: string) => ({ do: 'write', id, value });
const PARTITION = { do: 'cut', first: 0, last: 1 };

test('the guide leads from a crash to the write that survives', () => {
  const { after, screen } = cluster();
  expect(after(undefined)).toContain('k kills node 0');
  expect(after({ do: 'kill', id: 0 }, { type: 'crashed', node: 0 })).toContain('Watch its peers');
  expect(after(undefined, ...believe('dead'))).toContain('After 1 round, all peers see node 0 dead. Press b');
  expect(after({ do: 'start', id: 0 }, { type: 'restarted', node: 0 })).toContain('joining');
  expect(after(undefined, ...believe('alive'))).toContain('Press w to write "a"');
  expect(after(write(0, 'a'), ...hold('a', 0))).toContain('Watch it spread');
  expect(after(undefined, ...hold('a', 1, 2, 3))).toContain('Press c to partition');
  expect(after(PARTITION)).toContain('Press w to write "b"');
  expect(after(write(0, 'b'), ...hold('b', 0, 1))).toContain('Press 2, then w, to write "c"');
  expect(after(write(2, 'c'), ...hold('c', 2))).toContain('Which will survive?');
  expect(screen(81, 10)).toMatch(/∎"b" +∎"b" +❖"c" +◉"a"/);
  expect(screen(100, 30).match(/[∎❖◉]"\w"|"\w"[∎❖◉]/g)).toHaveLength(4);
  expect(after({ do: 'heal' })).toContain('until they converge');
  expect(after(undefined, ...hold('c', 0, 1, 3))).toContain('All hold "c": the last writer wins, and "b" is silently');
});

test('it reports the value that the nodes hold, even if the last write lost', () => {
  const { after } = cluster();
  after(PARTITION);
  after(write(0, 'a'), ...hold('a', 0));
  after(write(3, 'b'), ...hold('b', 3));
  expect(after({ do: 'heal' }, ...hold('a', 1, 2, 3))).toContain('holds "a". The last write, "b", is lost');
});

test('it announces no result before a write is reported, and says when one is overdue', () => {
  const { after } = cluster();
  after(write(0, 'a'), ...hold('a', 0, 1, 2, 3));
  after(write(0, 'b'));
  const sentences = Array.from({ length: 40 }, () => after(undefined));
  expect(sentences[0]).toContain('writes "b"');
  expect(sentences.at(-1)).toContain('still not converged');
});

test('it asks to resume a paused node, which could never detect a crash', () => {
  expect(cluster([2]).after({ do: 'kill', id: 0 }, { type: 'crashed', node: 0 })).toContain('Press 2, then s');
});

test('the two sides never write the same value', () => {
  const guide = new Guide(false);
  for (const action of [PARTITION, write(0, 'a'), write(3, 'g')]) guide.note({ ...action, round: 1 } as Deed);
  expect(guide.nextValue).toBe('b');
});

test('in a tight row, each value stays beside its own node', () => {
  const { after, screen } = cluster();
  after(write(0, 'a'), ...hold('a', 0, 2));
  expect(screen(12, 10)).toContain('◉a ❍  ◉a ❍');
});
