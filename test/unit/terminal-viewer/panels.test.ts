import { expect, test } from 'vitest';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { Recorder } from '../../../src/recording/recorder.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { drawFrame } from '../../../src/terminal-viewer/layout/frame.ts';
import { plainLines } from '../../../src/terminal-viewer/plain.ts';
import { filmOf, finish } from './films.ts';

function screen(film: Recording, mark?: number): string {
  return drawFrame(film, Infinity, { columns: 80, rows: 24 }, { unicode: false, mark }).map(textOf).join('\n');
}

test('step 01 draws bars against the fair share, and flags biased picks', () => {
  const maker = new Recorder({ scenario: defineScenario({ nodes: 4, writes: [] }), view: 'calls', title: 'biased' });
  for (let round = 1; round <= 50; round++) {
    maker.listen({ type: 'round', round, at: round * 1000 });
    for (const [from, to] of [1, 0, 0, 2].entries()) {
      maker.listen({ type: 'sent', round, at: round * 1000, from, to, message: { type: 'call' } });
    }
  }
  const film = finish(maker);
  expect(screen(film)).toMatch(/^ +100 ## *$/m);
  expect(screen(film)).toContain('##-##-##------ fair share 50');
  expect(screen(film)).toMatch(/^ +\+ {8}- *$/m);
  expect(plainLines(film).slice(-4)).toEqual([
    `node 0  100 ${'#'.repeat(20)}|${'#'.repeat(20)} too often`,
    `node 1   50 ${'#'.repeat(20)}|`,
    `node 2   50 ${'#'.repeat(20)}|`,
    `node 3    0 ${' '.repeat(20)}| too rarely`,
  ]);
});

function liveCluster(nodes: number): Recording {
  return {
    ...filmOf('detection', { nodes, loss: 0, faults: [{ type: 'crash', node: 0, at: 2 }] }),
    cluster: { paused: [2] },
  };
}

test("the cluster view shows a node's real state apart from what it believes", () => {
  const text = screen(liveCluster(8), 0);
  expect(text).toMatch(/> node 0 +DOWN *$/m);
  expect(text).toMatch(/node 1 +up +dead: 0/);
  expect(text).toMatch(/node 2 +paused +dead: 0/);
  expect(text).not.toMatch(/\dD/);
});

test('only a simulation counts lost messages', () => {
  expect(screen({ ...liveCluster(8), cluster: undefined }, 0)).toMatch(/\d+ messages sent +\d+ lost/);
  expect(screen(liveCluster(8), 0)).toMatch(/\d+ messages sent *$/m);
});

test('the cluster view scrolls to the selected node', () => {
  expect(screen(liveCluster(50), 49)).toMatch(/> node 49 +up/);
});

test('values keep their letters, escape control characters, and fall back to ASCII', () => {
  const film = filmOf('merge', { writes: [{ round: 1, node: 0, key: 'rumor', value: 'Grüße\x1b', version: 1 }] });
  expect(plainLines(film)[0]).toContain('"Grüße\\u001b"');
  expect(screen(film)).toContain('"Gr\\u{fc}\\u{df}e');
});
