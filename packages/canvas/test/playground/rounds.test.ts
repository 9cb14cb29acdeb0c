import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Round, RoundInput } from '../../playground/cluster.ts';
import { Playground, ROUND_MS } from '../../playground/playground.ts';
import { DOWN_THE_MIDDLE, type Action } from '../../playground/state.ts';
import { FEATURES, nodesWith, write } from './states.ts';
import { tableOf } from '../../playground/table.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/**
 * A playground without nodes. A write reaches 30 of them in its first round and 60 in its second, and costs ten
 * messages in each of five rounds. Repair reaches the other four in the eighth. With a cut, every node doubts all
 * others, until the third round of repair after it has healed.
 */
function open(hasRepair = false) {
  const inputs: RoundInput[] = [];
  let [age, doubt] = [0, 0];
  let update: ReturnType<typeof write> | undefined;
  function playRound(input: RoundInput): Round {
    inputs.push(input);
    if (input.number === 1) update = undefined;
    const writes = input.writes.map(({ node, value }) => {
      const previous = update;
      [update, age] = [write(value, input.number, node), 0];
      return { update, previous, isStored: true };
    });
    age++;
    doubt = input.cut ? 3 : doubt - Number(input.hasRepair);
    const reached = input.hasRepair && age >= 8 ? 64 : Math.min(60, 30 * age);
    const nodes = nodesWith(
      (node) => (node < reached ? update : undefined),
      () => (doubt > 0 ? 'dead' : undefined),
    ).map((node) => ({ ...node, isHot: update !== undefined && age < 5 }));
    return { nodes, writes, transfers: [], cost: { news: age <= 5 ? 10 : 0, repair: 0, checks: 0 } };
  }
  const playground = new Playground({
    playRound,
    onChange() {},
    code: { features: FEATURES },
    settings: { hasRepair },
  });
  /** Acts, and then shows this many rounds. */
  async function play(rounds: number, ...actions: Action[]): Promise<void> {
    for (const action of actions) playground.act(action);
    playground.setVisible(true);
    await vi.advanceTimersByTimeAsync(rounds * ROUND_MS - 1);
    playground.setVisible(false);
    await vi.advanceTimersByTimeAsync(ROUND_MS);
  }
  /** Acts, skips ahead, and returns the number of rounds that this took. */
  async function skip(...actions: Action[]): Promise<number> {
    const before = inputs.length;
    for (const action of actions) playground.act(action);
    await playground.skip();
    return inputs.length - before;
  }
  return { playground, inputs, play, skip };
}

const tell = (node: number): Action => ({ type: 'tell', node });
const cut: Action = { type: 'cut', line: DOWN_THE_MIDDLE };

test.each([
  ['tells another node', [tell(1)]],
  ['changes the fanout', [{ type: 'fanout', value: 4 }]],
  ['drags the fanout', [3, 4].map((value) => ({ type: 'fanout', value }))],
] as [string, Action[]][])('a row has the whole cost if the visitor %s once nearly all have heard', async (_, next) => {
  const { playground, play } = open();
  await play(2, tell(0));
  await play(1, ...next);
  expect(playground.state.rows).toMatchObject([{ fanout: 2, rounds: 2, messages: 50, missed: 4 }]);
});

test('a second write races a spread that is far from over', async () => {
  const { playground, play } = open();
  await play(1, tell(0));
  await play(1, tell(63));
  expect(playground.state).toMatchObject({ rows: [], spread: { writes: 2, age: 2 } });
});

test('a reset completes the spread for its row, and new nodes get the next seed', async () => {
  const { playground, inputs, play } = open();
  await play(2, tell(0));
  await play(1, { type: 'reset' });
  expect(playground.state.rows).toHaveLength(1);
  expect(inputs.at(-1)).toMatchObject({ number: 1, seed: 2 });
});

test('new code repeats the last write under the same conditions', async () => {
  const { playground, inputs, play } = open();
  await play(6, { type: 'loss', value: 0.2 }, tell(7), { type: 'tool', tool: 'look' });
  playground.reload({ features: FEATURES, id: 'new' });
  await play(1);
  expect(inputs.at(-1)).toMatchObject({ number: 1, loss: 0.2, writes: [{ node: 7, value: 'pizza' }] });
  expect(playground.state).toMatchObject({ tool: 'tell' });
  expect(tableOf(playground.state).rows.at(-1)!.cells.at(-1)).toBe('With earlier code and 20% loss');
});

test('skipping ends when the rumor has cooled, or when repair has reached the rest', async () => {
  const { skip } = open();
  expect([await skip(), await skip(tell(0)), await skip()]).toEqual([0, 5, 0]);
  expect([await skip({ type: 'repair', isOn: true }), await skip()]).toEqual([3, 0]);
});

test('skipping waits for false positives to clear only if they can', async () => {
  const { play, skip } = open(true);
  await play(1, cut);
  expect(await skip()).toBe(0);
  expect(await skip({ type: 'heal' }, { type: 'loss', value: 0.2 })).toBe(0);
  expect(await skip({ type: 'loss', value: 0 })).toBe(3);
});

test('a healed cut is forgotten once its sides trust each other and the visitor has moved on', async () => {
  const { playground, play } = open(true);
  await play(1, cut);
  await play(1, { type: 'heal' }, { type: 'loss', value: 0 });
  expect(playground.state).toMatchObject({ wasEstranged: true, lastCut: DOWN_THE_MIDDLE });
  await play(2, { type: 'heal' });
  expect(playground.state.lastCut).toBe(DOWN_THE_MIDDLE);
  await play(1, { type: 'loss', value: 0 });
  expect(playground.state).toMatchObject({ wasEstranged: true, lastCut: undefined });
});

test('a tap on a crashed node revives it, unless the visitor only wants to look', () => {
  const { playground } = open();
  const actions: Action[] = [
    { type: 'crash', node: 3 },
    { type: 'tool', tool: 'look' },
    { type: 'tap', node: 3 },
  ];
  for (const action of actions) playground.act(action);
  expect(playground.state).toMatchObject({ viewer: 3, down: [3] });
  playground.act(tell(3));
  expect(playground.state.down).toEqual([]);
});
