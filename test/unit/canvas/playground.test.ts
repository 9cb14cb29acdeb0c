import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { LiveCluster, type Round, type RoundInput } from '../../../src/canvas/playground/cluster.ts';
import { CHART_ROUNDS, Playground, ROUND_MS } from '../../../src/canvas/playground/playground.ts';
import { parseScript, perform } from '../../../src/canvas/playground/script.ts';
import { standInFor } from '../../../src/canvas/playground/stand-in.ts';
import { shownValues } from '../../../src/canvas/playground/state.ts';
import { readText } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/steps.ts';
import { styledSolution } from '../../../src/course/content/variants.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { compileStep, solutionWith } from '../recording/events/load-source.ts';

const reference = solutionWith(7);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function open(createNode: CreateNode = reference, { seed = 1, rumors = 0, delay = 0 } = {}) {
  const cluster = new LiveCluster(createNode);
  const sentences: string[] = [];
  const rounds: number[] = [];
  async function playRound(input: RoundInput): Promise<Round> {
    const round = cluster.play(input);
    rounds.push(input.number);
    if (delay > 0) await new Promise((resolve) => setTimeout(resolve, delay));
    return round;
  }
  const playground = new Playground({ playRound, seed, rumors, onChange: ({ sentence }) => sentences.push(sentence) });
  playground.setVisible(true);
  /** Performs the script, lets the cluster run, and returns what was said meanwhile. */
  async function play(script: string, count: number): Promise<string> {
    sentences.length = 0;
    await perform(playground, parseScript(script));
    await vi.advanceTimersByTimeAsync(count * ROUND_MS);
    return sentences.filter((each, index) => each !== sentences[index - 1]).join('\n');
  }
  return { playground, play, rounds, values: () => new Set(playground.state.values) };
}

describe.each([
  ['the reference', reference],
  ['the plain solution', compileStep(7, styledSolution(ROOT, ALL_STEPS[6]!, 'plain')!)()],
  ['the stand-in', standInFor(ALL_STEPS[6]!.features!)],
])('%s', (_, createNode) => {
  test('loses one of two concurrent writes, but not one that was seen and then replaced', async () => {
    const { playground, play, values } = open(createNode);
    await play('tell=3', 12);
    expect(await play('tell=5', 12)).toMatch(/All 64 working nodes have “sushi”/);
    expect(playground.state.met).not.toContain('lost');
    const said = await play('tell=40 tell=44', 12);
    const [winner] = values();
    expect(values().size).toBe(1);
    expect(said).toMatch(new RegExp(`“pizza” and “tacos” now race[^]*“${winner}” won the race`));
    expect(playground.state.met).toContain('lost');
  });

  test('misses a node that was down, until repair is turned on in the running cluster', async () => {
    const { playground, play, rounds } = open(createNode);
    await play('fanout=4 repair=off crash=9 tell=0', 16);
    expect(playground.state.met).toEqual([]);
    expect(await play('revive=9', 20)).toContain('The gossip has stopped: “pizza” has missed 1 node.');
    expect(await play('repair=on', 10)).toContain('repair found those that had missed it');
    // The node was rightly declared dead while it was down.
    expect(playground.state.met).toEqual(['missed']);
    expect(rounds.lastIndexOf(1)).toBe(0);
  });

  test('declares working nodes dead during a cut, and clears them after it', async () => {
    const { playground, play } = open(createNode);
    expect(await play('cut', 16)).toContain('declared down by mistake');
    expect(await play('heal', 25)).toContain('No working node is considered down anymore.');
    expect(playground.state).toMatchObject({ met: ['mistaken'], falselyDead: [] });
  });
});

test('after a heal, a write reaches every node within ten rounds, on 20 of 20 seeds', async () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { playground, play, values } = open(reference, { seed });
    await play('cut', 10 + (seed % 5));
    await play(`heal tell=${seed}`, 10);
    expect(values(), `seed ${seed}`).toEqual(new Set(['pizza']));
    playground.setVisible(false);
  }
});

test.each([0, 5, 20])("the deck's script tells its story with a press every %i rounds", async (rounds) => {
  const [, script] = /<gossip-playground script="(.*?)"/.exec(readText(ROOT, 'slides/content/next.md'))!;
  const [race, cut, heal, repair, trouble] = script!.split('|') as [string, string, string, string, string];
  const { playground, play, values } = open();
  for (const press of [race, cut]) await play(press, rounds);
  expect(await play(heal, 10)).toMatch(/whole again[^]*has missed (3\d|4\d) nodes/);
  expect(await play(repair, 10)).toContain('repair found');
  expect(values().size).toBe(1);
  expect(await play(trouble, 20)).toContain('All 62 working nodes have');
  expect(playground.state.met.toSorted()).toEqual(['lost', 'missed', 'mistaken']);
});

test("the deck's script ends on its last write when all presses come at once, as after going back", async () => {
  const [, script] = /<gossip-playground script="(.*?)"/.exec(readText(ROOT, 'slides/content/next.md'))!;
  for (let seed = 1; seed <= 3; seed++) {
    const { playground, play } = open(reference, { seed });
    await play(script!, 0);
    expect(playground.state.falselyDead).toEqual([]);
    expect(await play('', 20)).toContain(`All 62 working nodes have “${playground.state.lastWrite!.value}”`);
    playground.setVisible(false);
  }
});

test('under heavy loss, a rumor is not called stuck once it spreads again', async () => {
  let stalls = 0;
  for (let seed = 1; seed <= 10; seed++) {
    const { playground, play } = open(solutionWith(3), { seed });
    await play('loss=0.8 tell=0', 0);
    for (let round = 0; round < 30; round++) {
      await play('', 1);
      const [, missed] = /has missed (\d+)/.exec(playground.state.sentence) ?? [];
      if (missed === undefined) continue;
      stalls++;
      expect(playground.state.values.filter((value) => value === undefined)).toHaveLength(Number(missed));
    }
    playground.setVisible(false);
  }
  expect(stalls).toBeGreaterThan(0);
});

test('after many quick taps, no value is said to be gone while a node shows it', async () => {
  for (let seed = 1; seed <= 10; seed++) {
    const { playground, play } = open(solutionWith(3), { seed });
    for (const node of [3, 50, 21, 44, 9]) await play(`tell=${node}`, 0.5);
    for (let round = 0; round < 14; round++) {
      const [, gone] = /“(\w+)”(?: lost the race\. It)? is gone/.exec(await play('', 1)) ?? [];
      if (gone !== undefined) expect(playground.state.values).not.toContain(gone);
    }
    expect(playground.state.met).toEqual(['lost']);
    playground.setVisible(false);
  }
});

test("step 02's nodes are seen to disagree, and to ignore a write", async () => {
  const { playground, play } = open(solutionWith(2));
  expect(await play('tell=40 tell=44', 20)).toMatch(/changes nothing: \d+ say “pizza” and \d+ say “sushi”/);
  expect(await play('tell=40', 5)).toContain('That node ignored “tacos”');
  expect(playground.state.met).toEqual([]);
});

test('an action shows while a slow round is being played, and a restart discards that round', async () => {
  const { playground, play } = open(reference, { delay: 10 * ROUND_MS });
  await play('tell=3', 1);
  await play('crash=5 tell=6', 0);
  expect([shownValues(playground.state)[6], playground.state.down]).toEqual(['sushi', [5]]);
  await play('fanout=2', 12);
  expect(playground.state.history).toHaveLength(1);
  expect(playground.state.values.filter(Boolean)).toEqual(['sushi', 'sushi', 'sushi']);
});

test('it plays rumors by itself without meeting a dare, keeps a bounded history, and rests while hidden', async () => {
  const { playground, play, rounds, values } = open(reference, { rumors: Infinity });
  expect(await play('', CHART_ROUNDS + 7)).toBe('Tap a node to tell it some news.');
  expect([values(), playground.state.met, playground.state.history.length]).toEqual([
    new Set(['pizza']),
    [],
    CHART_ROUNDS,
  ]);
  playground.setVisible(false);
  await play('', 2);
  const played = rounds.length;
  expect(vi.getTimerCount()).toBe(0);
  playground.setVisible(true);
  await play('', 1);
  expect(rounds.at(-1)).toBeGreaterThan(played);
});

test.each([
  ["throw new Error('wrong');", 'threw Error: wrong'],
  ['return undefined as never;', 'must return an array'],
  ["return [{ type: 'timer', id: '', after: 0.001 }];", 'set timers without end'],
])('the code `%s` stops the cluster with a reason, and a reset tries again', async (code, reason) => {
  const { playground, play } = open(solutionWith(7, 'switch (event.type) {', `${code} switch (event.type) {`));
  await play('repair=off', 1);
  expect(playground.state).toMatchObject({ hasFailed: true, sentence: expect.stringContaining(reason) });
  playground.act({ type: 'reset' });
  expect(playground.state.hasFailed).toBe(false);
});

test.each(['tell=64', 'tell=1.5', 'loss=0.9', 'fanout=0', 'repair', 'split'])('a script refuses %s', (word) => {
  expect(() => parseScript(`cut | ${word}`)).toThrow(`Cannot read “${word}”`);
});
