import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { mistakenNodes } from '../../playground/beliefs.ts';
import { LiveCluster, PLACES, type Round, type RoundInput } from '../../playground/cluster.ts';
import { ALL_DARES } from '../../playground/dares.ts';
import { Playground, ROUND_MS, type PlaygroundOptions } from '../../playground/playground.ts';
import { parseScript, perform } from '../../playground/script.ts';
import { sentenceOf } from '../../playground/sentence.ts';
import { standInFor } from '../../playground/stand-in.ts';
import { DOWN_THE_MIDDLE, shownValues, type Action } from '../../playground/state.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { compileStep, solutionWith } from '../../../../test/unit/recording/events/load-source.ts';
import { FEATURES } from './states.ts';
import { tableOf } from '../../playground/table.ts';
import { sides } from '../../run/place.ts';
import { calloutsOf } from '../../playground/callouts.ts';

const reference = solutionWith(7);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function open(createNode: CreateNode = reference, options: Partial<PlaygroundOptions> = {}, delay = 0) {
  const cluster = new LiveCluster(createNode);
  const sentences: string[] = [];
  const rounds: number[] = [];
  async function playRound(input: RoundInput): Promise<Round> {
    const round = cluster.play(input);
    rounds.push(input.number);
    if (delay > 0) await new Promise((resolve) => setTimeout(resolve, delay));
    return round;
  }
  const onChange: PlaygroundOptions['onChange'] = (state) => sentences.push(sentenceOf(state));
  const playground = new Playground({ playRound, onChange, code: { features: FEATURES }, ...options });
  playground.setVisible(true);
  /** Performs a script or a visitor's actions, lets the cluster run, and returns what was said meanwhile. */
  async function play(actions: string | readonly Action[], count: number): Promise<string> {
    sentences.length = 0;
    if (typeof actions === 'string') await perform(playground, parseScript(actions));
    else for (const action of actions) playground.act(action);
    await vi.advanceTimersByTimeAsync(count * ROUND_MS);
    return sentences.filter((each, index) => each !== sentences[index - 1]).join('\n');
  }
  return { playground, play, rounds, values: () => new Set(shownValues(playground.state)) };
}

const tap = (node: number): Action => ({ type: 'tap', node });

describe.each([
  ['the reference', reference],
  ['the plain solution', compileStep(7, styledSolution(ROOT, ALL_STEPS[6]!, 'plain')!)()],
  ['the stand-in', standInFor(FEATURES)],
])('with %s', (_, createNode) => {
  test('every dare can be met, and each takes its own idea', async () => {
    const { playground, play } = open(createNode, { dares: ALL_DARES });
    const count = () => playground.state.met.length;
    /** A result is random, so a visitor may need another try. */
    async function retry(actions: readonly Action[], wanted: number): Promise<void> {
      for (let attempt = 0; attempt < 4 && count() < wanted; attempt++) await play(actions, 14);
      expect(count()).toBe(wanted);
    }
    await play([{ type: 'fanout', value: 3 }], 12);
    await play([tap(3)], 12);
    expect(count()).toBe(0);
    await retry([tap(40), tap(44)], 1);
    await play([{ type: 'fanout', value: 8 }], 12);
    expect(count()).toBe(1);
    await retry([{ type: 'fanout', value: 4 }], 2);
    await retry([tap(9), { type: 'tool', tool: 'crash' }, tap(9)], 3);
    await play([{ type: 'cut', line: DOWN_THE_MIDDLE }], 18);
    expect(count()).toBe(3);
    await play([{ type: 'tool', tool: 'look' }, tap(5)], 0);
    expect(count()).toBe(4);
    await retry([{ type: 'heal' }, { type: 'repair', isOn: true }], 5);
    await retry(
      [
        { type: 'repair', isOn: false },
        { type: 'loss', value: 0.5 },
        { type: 'fanout', value: 8 },
      ],
      6,
    );
  });

  test('the news of a crash reaches every node, and a revived one is cleared', async () => {
    const { play } = open(createNode, { settings: { hasRepair: true } });
    expect(await play('crash=9', 22)).toMatch(/considers it down yet[^]*All 63 working nodes know/);
    expect(await play('revive=9', 14)).toMatch(/think that a working node is down[^]*with what it knew before\.$/);
  });
});

test('healing a cut reunites the sides only with repair', async () => {
  const { playground, play } = open();
  await play('cut', 20);
  expect(await play('heal', 20)).toMatch(/^The network is whole, but the sides stay apart[^\n]*$/);
  await play('repair=on', 14);
  expect([mistakenNodes(playground.state), playground.state.lastCut]).toEqual([[], undefined]);
});

test('after a short cut, the sentence says how to make the nodes agree, and that works', async () => {
  const { playground, play, values } = open();
  await play('fanout=8', 8);
  await play('cut tell=40', 7);
  expect(await play('heal', 16)).toMatch(/[Rr]epair[^\n]*$/);
  expect(values().size).toBe(2);
  await play('repair=on', 20);
  expect([values().size, sentenceOf(playground.state).includes('turn on Repair')]).toEqual([1, false]);
});

test('the labels count a rumor at its writer, and then mark both writers of the verdict', async () => {
  const { playground, play } = open();
  const labels = () => calloutsOf(playground.state).map(({ nodes, detail }) => [nodes[0], detail]);
  await play('tell=40 tell=44', 0);
  expect(labels()).toEqual([
    [40, '1 of 64 nodes has it'],
    [44, '1 of 64 nodes has it'],
  ]);
  await play([], 14);
  expect(labels()).toEqual([
    [44, 'It won: all nodes have it'],
    [40, 'It is lost'],
  ]);
});

test('a write on a node that crashed at once spreads when the node is revived', async () => {
  const { play } = open();
  expect(await play('tell=9 crash=9', 2)).toMatch(/is lost: the only node that had it has crashed\.$/);
  expect(await play('revive=9', 2)).toContain('“pizza” spreads');
});

test('a row does not name a fault that began after every node had heard', async () => {
  const { playground, play } = open();
  await play('fanout=6', 4);
  await play('loss=0.5', 10);
  expect(playground.state.rows).toMatchObject([{ loss: 0, missed: 0 }]);
});

test('the row of a write that loses to earlier news says that it reached nobody', async () => {
  const { playground, play } = open(solutionWith(4), { settings: { fanout: 6 } });
  await play('crash=3 tell=20', 10);
  await play('revive=3 tell=3', 10);
  expect(playground.state.rows.map(({ missed }) => missed)).toEqual([0, 63]);
});

test('Pause stops the rounds, but not the actions', async () => {
  const { playground, play, rounds } = open();
  await play([{ type: 'pause', isOn: true }, tap(3)], 5);
  expect([rounds, shownValues(playground.state)[3]]).toEqual([[], 'pizza']);
  await play([{ type: 'pause', isOn: false }], 1.5);
  expect(rounds).toEqual([1, 2]);
});

test('a script earns no dare', async () => {
  const { playground, play } = open(reference, { dares: ALL_DARES });
  expect(await play('tell=40 tell=44', 14)).toContain('is lost');
  expect(playground.state.met).toEqual([]);
});

test("rumors start by themselves until the visitor's first, which has the cluster to itself", async () => {
  const { playground, play, values } = open(reference, { rumors: Infinity, dares: ALL_DARES });
  expect(await play('', 28)).toBe('Tap a node to tell it some news.');
  expect([playground.state.rows.length, playground.state.spread!.isOver]).toEqual([0, false]);
  await play([{ type: 'show all' }, tap(1)], 1);
  expect(playground.state.rows).toHaveLength(1);
  expect(values().size).toBe(2);
  expect(playground.state.spread!.contenders).toHaveLength(1);
});

test('a hidden playground rests', async () => {
  const { playground, play, rounds } = open();
  playground.setVisible(false);
  await play('', 2);
  expect([rounds, vi.getTimerCount()]).toEqual([[], 0]);
  playground.setVisible(true);
  await play('', 0.5);
  expect(rounds).toEqual([1]);
});

test('a reset keeps the stars and the rows, which only their own button erases', async () => {
  const { playground, play } = open(reference, { dares: ALL_DARES });
  await play([tap(40), tap(44)], 16);
  await play([{ type: 'loss', value: 0.5 }, { type: 'reset' }], 0);
  expect(playground.state).toMatchObject({ met: ['lost'], rows: [{ writes: 2 }], loss: 0, lastWrite: undefined });
  await play([{ type: 'clear results' }], 2);
  expect(playground.state).toMatchObject({ met: ['lost'], rows: [] });
});

test('a skipped dare can be tried again', async () => {
  const { playground, play } = open(reference, { dares: ['lost'] });
  await play([{ type: 'skip dare' }, { type: 'retry dares' }, tap(40), tap(44)], 16);
  expect(playground.state.met).toEqual(['lost']);
});

test('moving the fanout early in a spread keeps that spread, as a fair partner for the next', async () => {
  const { playground, play } = open();
  await play([tap(1)], 1.5);
  await play([{ type: 'fanout', value: 5 }], 16);
  expect(playground.state.rows).toMatchObject([{ fanout: 2 }, { fanout: 5 }]);
  expect(tableOf(playground.state).comparison).toBe('The bold rows differ only in the fanout.');
});

test.each([
  [{ fanout: 3, messages: 708 }, 'too little to show its cost', ''],
  [{ fanout: 4, messages: 896 }, 'differ only in the fanout.', ''],
  [{ step: 2, code: 'other' }, 'from different steps', 'With the code of step 02'],
])('beside 740 messages at fanout 2, the row %j is described as "%s"', (change, sentence, label) => {
  const row = { fanout: 2, loss: 0, hasRepair: false, wasCut: false, crashed: 0, writes: 1, missed: 0, repaired: 0 };
  const first = { ...row, rounds: 7, messages: 740, step: 5, code: 'mine' };
  const code = { features: [], step: 5, id: 'mine' };
  const table = tableOf({ ...open().playground.state, code, rows: [first, { ...first, ...change }] });
  expect(table.comparison).toContain(sentence);
  expect(table.rows[0]!.cells.slice(4).join()).toBe(label);
});

test('after the first two dares, the opening rumor is the row to compare with, and not the race', async () => {
  const { playground, play } = open(reference, { rumors: Infinity, dares: ALL_DARES });
  await play('', 2);
  await play([tap(40), tap(44)], 16);
  await play([{ type: 'fanout', value: 5 }], 16);
  expect(tableOf(playground.state).rows.map(({ cells, isCompared }) => [cells[0], cells.at(-1), isCompared])).toEqual([
    ['5', '', true],
    ['2', 'With 2 rumors', false],
    ['2', 'The opening rumor', true],
  ]);
});

test('looking at a node, and turning on repair, leave the outcome in view', async () => {
  const { playground, play } = open();
  await play([tap(5)], 25);
  const outcome = sentenceOf(playground.state);
  await play([{ type: 'tool', tool: 'look' }, tap(3)], 0);
  expect(sentenceOf(playground.state)).toBe(`Node 3 thinks that no node is down, which is right. ${outcome}`);
  await play([tap(3), { type: 'repair', isOn: true }], 0);
  expect(sentenceOf(playground.state)).toContain(`${outcome} Repair is on`);
});

test('the winner of a conflict across a cut is named under Look, and stays until the next write', async () => {
  const { playground, play } = open(reference, { settings: { hasRepair: true } });
  const [left, right] = sides(PLACES, ...DOWN_THE_MIDDLE)!;
  await play([{ type: 'cut', line: DOWN_THE_MIDDLE }, tap(left[0]!), tap(right[0]!)], 8);
  await play([{ type: 'tool', tool: 'look' }, tap(3), { type: 'heal' }], 40);
  expect(sentenceOf(playground.state)).toMatch(/is lost\. Both were version 1/);
  await play([{ type: 'tool', tool: 'tell' }], 10);
  expect(sentenceOf(playground.state)).toMatch(/is lost\. Both were version 1.*Tap a node to tell/);
  await play([tap(5)], 1);
  expect(sentenceOf(playground.state)).not.toContain('is lost');
});

test.each([0, 5, 20])("the deck's script tells its story with a press every %i rounds", async (rounds) => {
  const [, script] = /<gossip-playground script="(.*?)"/.exec(readText(ROOT, 'slides/content/next.md'))!;
  const [race, cut, heal, repair, trouble] = script!.split('|') as [string, string, string, string, string];
  const { play, values } = open(reference, { settings: { fanout: 1, hasRepair: true } });
  for (const press of [race, cut]) await play(press, rounds);
  await play(heal, 10);
  expect(values().size).toBe(2);
  expect(await play(repair, 10)).toContain('Repair reached');
  expect(values().size).toBe(1);
  expect(await play(trouble, 20)).toContain('All 62 working nodes know');
});

test('after many quick taps, no value is said to be lost while a node shows it', async () => {
  for (let seed = 1; seed <= 5; seed++) {
    const { playground, play, values } = open(solutionWith(3), { seed, code: { features: ['merge'] } });
    for (const node of [3, 50, 21, 44, 9]) await play(`tell=${node}`, 0.5);
    for (let round = 0; round < 12; round++) {
      await play('', 1);
      const [, lost] = /^“(\w+)” is lost/.exec(sentenceOf(playground.state)) ?? [];
      if (lost !== undefined) expect(values()).not.toContain(lost);
    }
    expect(values().size).toBe(1);
    playground.setVisible(false);
  }
});

test("step 02's nodes are seen to disagree, and to ignore a write", async () => {
  const { play } = open(solutionWith(2), { code: { features: [] } });
  expect(await play('tell=40 tell=44', 20)).toMatch(
    /still disagree: \d+ nodes hold “pizza”, and \d+ nodes hold “sushi”/,
  );
  expect(await play('tell=40', 5)).toContain('That node ignored “tacos”');
});

test('an action shows while a slow round is being played, and a restart discards that round', async () => {
  const { playground, play } = open(reference, { settings: { fanout: 1 } }, 10 * ROUND_MS);
  await play('tell=3', 1);
  await play('crash=5 tell=6', 0);
  expect([shownValues(playground.state)[6], playground.state.down]).toEqual(['sushi', [5]]);
  await play('fanout=2', 12);
  expect(shownValues(playground.state).filter(Boolean)).toEqual(['sushi', 'sushi', 'sushi']);
});

test.each([
  ["throw new Error('wrong');", 'threw Error: wrong'],
  ['return undefined as never;', 'must return an array'],
  ["return [{ type: 'timer', id: '', after: 0.001 }];", 'set timers without end'],
])('the code `%s` stops the cluster with a reason, and a reset tries again', async (code, reason) => {
  const { playground, play } = open(solutionWith(7, 'switch (event.type) {', `${code} switch (event.type) {`));
  expect(await play('', 1)).toContain(reason);
  playground.act({ type: 'reset' });
  expect(playground.state.failure).toBeUndefined();
});

test.each(['tell=64', 'tell=1.5', 'loss=0.9', 'fanout=0', 'repair', 'split'])('a script refuses %s', (word) => {
  expect(() => parseScript(`cut | ${word}`)).toThrow(`Cannot read “${word}”`);
});
