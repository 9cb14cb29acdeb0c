import { expect, test } from 'vitest';
import { Guide } from '../../../src/cluster/guide.ts';
import type { Deed } from '../../../src/cluster/script.ts';
import type { Update } from '../../../src/gossip/types.ts';
import type { Happening } from '../../../src/host/node/trace.ts';
import { Recorder } from '../../../src/recording/recorder.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { drawFrame } from '../../../src/terminal-viewer/layout/frame.ts';

function cluster(paused: number[] = []) {
  const guide = new Guide(true);
  const recorder = new Recorder({
    scenario: defineScenario({ nodes: 4, writes: [] }),
    view: 'beliefs',
    motion: 'live',
  });
  const recording = () => ({
    ...recorder.soFar(),
    view: guide.view,
    cluster: { paused, partitioned: guide.partitioned },
  });
  let round = 0;
  const situation = () => ({ recording: recording(), frame: recorder.closeRound(), selected: 0 });
  return {
    state: (isCorrect = false) => guide.state(situation(), isCorrect),
    screen: (columns: number, rows: number) =>
      drawFrame(recording(), round, { columns, rows }, { unicode: true, mark: 0 }).map(textOf).join('\n'),
    /** Plays one round, and returns the sentence. */
    after(action: object | undefined, ...events: Happening[]) {
      round++;
      for (const event of [{ type: 'round' } as const, ...events])
        recorder.listen({ ...event, round, at: 1000 * round });
      if (action !== undefined) guide.note({ ...action, round } as Deed);
      recorder.closeRound();
      const sentence = guide.sentence(situation());
      expect(sentence.length).toBeLessThan(80);
      return sentence;
    },
  };
}

const update = (value: string, version: number, writer: number) => ({ key: 'rumor', value, version, writer });
const [A, B, C] = [update('a', 1, 0), update('b', 2, 2), update('c', 2, 0)];
const hold = (update: Update, ...nodes: number[]) => nodes.map((node) => ({ type: 'learned', node, update }) as const);
const believe = (belief: 'alive' | 'dead') =>
  [1, 2, 3].map((node) => ({ type: 'believes', node, peer: 0, belief }) as const);
const write = (id: number, value: string) => ({ do: 'write', id, value });
const PARTITION = { do: 'cut', first: 0, last: 1 };

test('the guide leads from a crash to the write that survives', () => {
  const { after, screen } = cluster();
  expect(after(undefined)).toContain('k kills node 0');
  expect(after({ do: 'kill', id: 0 }, { type: 'crashed', node: 0 })).toContain('Watch its peers');
  expect(after(undefined, ...believe('dead'))).toContain('After 1 round, all peers see node 0 dead. Press r');
  expect(after({ do: 'start', id: 0 }, { type: 'restarted', node: 0 })).toContain('joining');
  expect(after(undefined, ...believe('alive'))).toContain('Press w to write "a"');
  expect(after(write(0, 'a'), ...hold(A, 0))).toContain('writes "a" v1 by 0. Watch it spread');
  expect(after(undefined, ...hold(A, 1, 2, 3))).toContain('Press i to isolate node 0');
  expect(after(PARTITION)).toContain('Watch what each side comes to believe');
  const across = [0, 1, 2, 3].flatMap((node) =>
    (node < 2 ? [2, 3] : [0, 1]).map((peer) => ({ type: 'believes', node, peer, belief: 'dead' }) as const),
  );
  expect(after(undefined, ...across)).toBe('Each side considers the other dead. Press 2, then w, to write "b".');
  expect(screen(81, 10)).toContain('sees the other side dead: 4');
  expect(after(write(2, 'b'), ...hold(B, 2, 3))).toContain('Press w to write "c"');
  expect(after(write(0, 'c'), ...hold(C, 0))).toContain('"b" v2 by 2 and "c" v2 by 0. Which survives?');
  expect(screen(81, 10)).toMatch(/◭"c" v2 +◉"a" v1[ ╏]+❖"b" v2 +❖"b" v2 *\n/);
  expect(screen(100, 30).match(/[◭❖◉]"\w" v\d by \d|"\w" v\d by \d[◭❖◉]/g)).toHaveLength(4);
  expect(after({ do: 'heal' })).toContain('until they converge');
  expect(after(undefined, ...hold(B, 0, 1))).toBe(
    'All hold "b" v2 by 2: higher writer ID wins. "c" v2 by 0 is lost. Press Enter.',
  );
});

test('the guide loses a write with the only node that holds it', () => {
  const { after } = cluster();
  const lonely = update('b', 2, 0);
  after(write(0, 'a'), ...hold(A, 0, 1, 2, 3));
  expect(after({ do: 'cut', first: 0, last: 0 })).toBe('Node 0 is cut off from its peers. Press w to write "b".');
  expect(after(write(0, 'b'), ...hold(lonely, 0))).toBe('Only node 0 holds "b" v2 by 0. Press k to kill it.');
  expect(after({ do: 'kill', id: 0 }, { type: 'crashed', node: 0 })).toContain('Press c to heal');
  expect(after({ do: 'heal' })).toBe('All hold "a" v1 by 0. "b" v2 by 0 is lost: no live node had it. c partitions.');
});

test.each([
  [C, B, B, 'All hold "b" v2 by 2: higher writer ID wins. "c" v2 by 0 is lost.'],
  [B, A, B, 'All hold "b" v2 by 2: higher version wins. "a" v1 by 0 is lost.'],
  [C, B, C, 'All hold "c" v2 by 0. "b" v2 by 2 is lost: no live node had it.'],
])('it says why the value that the nodes hold has won (%#)', (first, second, held, sentence) => {
  const { after } = cluster();
  after(PARTITION);
  for (const each of [first, second]) after(write(each.writer, each.value), ...hold(each, each.writer));
  const crashes = held === C ? [{ type: 'crashed', node: 2 } as const] : [];
  expect(after({ do: 'heal' }, ...crashes, ...hold(held, 0, 1, 2, 3))).toContain(sentence);
});

test('it explains a version that a restarted node has used again', () => {
  const { after, state } = cluster();
  after(write(0, 'a'), ...hold(A, 0, 1, 2, 3));
  after({ do: 'start', id: 0 }, { type: 'restarted', node: 0 });
  expect(after(write(0, 'b'), ...hold(update('b', 1, 0), 0))).toContain('"b" v1 by 0 and "a" v1 by 0 tie forever');
  expect(state()).toBe('diverged');
});

test('the header says "diverged" only while the nodes hold different updates', () => {
  const { after, state } = cluster();
  const stateAfter = (...round: Parameters<typeof after>) => {
    after(...round);
    return state();
  };
  expect(stateAfter(PARTITION)).toBeUndefined();
  expect(stateAfter(undefined, ...hold(A, 0, 1, 2, 3))).toBeUndefined();
  expect(stateAfter(undefined, ...hold(update('a', 8, 2), 2, 3))).toBe('diverged');
  expect(stateAfter({ do: 'heal' })).toBe('still converging');
  expect(stateAfter(undefined, ...hold(update('a', 8, 2), 0, 1))).toBe('membership converging');
  expect(state(true)).toBe('converged');
});

test('a paused node has its own symbol, and keeps its value', () => {
  const { after, screen } = cluster([2]);
  after(write(0, 'a'), ...hold(A, 0, 2));
  expect(screen(81, 10)).toMatch(/◉"a" v1 +❍ +◫"a" v1[^]*◫ paused: 1/);
});

test('it announces no result before a write is reported, and says when one is overdue', () => {
  const { after } = cluster();
  after(write(0, 'a'), ...hold(A, 0, 1, 2, 3));
  after(write(0, 'b'));
  const sentences = Array.from({ length: 40 }, () => after(undefined));
  expect(sentences[0]).toContain('writes "b"');
  expect(sentences.at(-1)).toContain('still not converged');
});

test('it asks to resume a paused node, which could never detect a crash', () => {
  expect(cluster([2]).after({ do: 'kill', id: 0 }, { type: 'crashed', node: 0 })).toContain('Press 2, then z');
});

test('the two sides never write the same value', () => {
  const guide = new Guide(false);
  for (const action of [PARTITION, write(0, 'a'), write(3, 'g')]) guide.note({ ...action, round: 1 } as Deed);
  expect(guide.nextValue).toBe('b');
});

test('in a tight row, each value stays beside its own node', () => {
  const { after, screen } = cluster();
  after(write(0, 'a'), ...hold(A, 0, 2));
  expect(screen(12, 10)).toContain('◉a ❍  ◉a ❍');
});
