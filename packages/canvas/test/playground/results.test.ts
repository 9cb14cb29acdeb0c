import { expect, test } from 'vitest';
import type { Round, RoundInput } from '../../playground/cluster.ts';
import { ALL_DARES, revealedControls, withDareJudged } from '../../playground/dares.ts';
import { followSpread, rowOf, type Spread } from '../../playground/spread.ts';
import { DOWN_THE_MIDDLE } from '../../playground/state.ts';
import { tableOf } from '../../playground/table.ts';
import { INPUT, nodesWith, spreadWith, stateWith, write } from './states.ts';

const pizza = write('pizza', 1, 0);

interface Step {
  /** The nodes below this number hold the write. */
  readonly reached: number;
  readonly isHot?: boolean;
  readonly repaired?: readonly number[];
}

/** Node 0 writes in the first round. Each round costs 10 messages for news, 1 for repair and 100 for probes. */
function follow(steps: readonly Step[], input: Partial<RoundInput> = {}, hasDecay = true): Spread[] {
  let spread: Spread | undefined;
  let before = nodesWith(() => undefined);
  return steps.map(({ reached, isHot = false, repaired = [] }, index) => {
    const round: Round = {
      nodes: nodesWith((node) => (node < reached ? pizza : undefined)).map((node) => ({ ...node, isHot })),
      writes: index === 0 ? [{ update: pizza, previous: undefined, isStored: true }] : [],
      transfers: repaired.map((to) => ({ from: 0, to, purpose: 'repair', value: 'pizza', outcome: 'news' })),
      cost: { news: 10, repair: 1, checks: 100 },
    };
    spread = followSpread(spread, { input: { ...INPUT, ...input }, before, round, hasDecay });
    before = [...round.nodes];
    return spread!;
  });
}

const endOf = (spreads: Spread[]) => spreads.findIndex(({ isOver }) => isOver) + 1;
const times = (count: number, step: Step) => Array.from({ length: count }, () => step);

test('a spread counts rounds until its last news, and messages until it has cooled', () => {
  const spreads = follow([
    { reached: 9, isHot: true },
    ...times(2, { reached: 62, isHot: true }),
    ...times(2, { reached: 62 }),
  ]);
  expect(endOf(spreads)).toBe(4);
  expect(spreads[4]).toMatchObject({ fanout: 3, writes: 1, rounds: 2, messages: 44, missed: 2, repaired: 0 });
});

test('a crashed node is not missed', () => {
  expect(follow([{ reached: 62 }], { down: [63] })[0]).toMatchObject({ missed: 1, crashed: 1 });
});

test('a row names the cut and the repair under which its news spread', () => {
  expect(follow([{ reached: 32 }])[0]).toMatchObject({ wasCut: false, hasRepair: false });
  const conditions = { cut: DOWN_THE_MIDDLE, hasRepair: true };
  expect(follow([{ reached: 32 }], conditions)[0]).toMatchObject({ wasCut: true, hasRepair: true });
});

test('with repair, a cooled spread waits six rounds for the nodes that it missed', () => {
  expect(endOf(follow(times(9, { reached: 62 }), { hasRepair: true }))).toBe(7);
  const found = follow([{ reached: 62 }, { reached: 64, repaired: [62, 63] }], { hasRepair: true });
  expect(found[1]).toMatchObject({ isOver: true, rounds: 2, missed: 0, repaired: 2 });
});

test('gossip that never cools is over once all have heard, or after ten rounds without news', () => {
  expect(endOf(follow(times(12, { reached: 64, isHot: true }), {}, false))).toBe(1);
  expect(endOf(follow(times(12, { reached: 60, isHot: true }), {}, false))).toBe(11);
});

test('news that moves again after a spread has ended gets a row of its own', () => {
  const spreads = follow([{ reached: 32 }, { reached: 32 }, { reached: 64, repaired: [40] }]);
  expect(spreads[1]).toMatchObject({ writes: 1, missed: 32 });
  expect(spreads[2]).toMatchObject({ writes: 0, rounds: 1, messages: 11, missed: 0, repaired: 1 });
});

const rowWith = (changes: Partial<Spread>) => rowOf(spreadWith(changes));

test('the table has the latest spread first, and only the columns that say something', () => {
  const rows = [rowWith({ missed: 2 }), rowWith({ fanout: 6, rounds: 4, messages: 1140 })];
  expect(tableOf(stateWith({ spread: spreadWith({ isOver: false }), isTouched: false })).rows).toEqual([]);
  expect(tableOf(stateWith({ rows })).rows.map(({ cells }) => cells)).toEqual([
    ['6', '4', '1,140', '0'],
    ['2', '6', '700', '2'],
  ]);
  const spread = spreadWith({ isOver: false, hasRepair: true, repaired: 5, loss: 0.3, wasCut: true });
  expect(tableOf(stateWith({ rows: rows.slice(0, 1), spread }))).toMatchObject({
    headings: ['Fanout', 'Rounds', 'Messages', 'Missed', 'Notes'],
    rows: [
      { cells: ['2', '6', '700', '…', 'With 30% loss, a cut and repair, which reached 5 nodes'], isRunning: true },
      { cells: ['2', '6', '700', '2', ''], isRunning: false },
    ],
  });
});

test.each([
  ['fast', { rounds: 4, messages: 1100 }, true],
  ['fast', { rounds: 5, messages: 700 }, false],
  ['fast', { rounds: 3, messages: 1101 }, false],
  ['fast', { rounds: 4, missed: 1 }, false],
  ['fast', { rounds: 4, writes: 2 }, false],
  ['fast', { rounds: 4, crashed: 30 }, false],
  ['lossy', { loss: 0.5 }, true],
  ['lossy', { loss: 0.4 }, false],
  ['lossy', { loss: 0.5, hasRepair: true }, false],
] as const)('the dare "%s" with the result %j is met: %s', (dare, row, isMet) => {
  expect(withDareJudged(stateWith({ dares: [dare] }), rowWith(row)).met).toEqual(isMet ? [dare] : []);
});

test.each([
  ['lost', {}, 'The last rumor had no rival.'],
  ['fast', { rounds: 5 }, 'That took 5 rounds, which is too slow.'],
  ['fast', { rounds: 3, messages: 1101 }, 'That was fast enough, but took 1,101 messages.'],
  ['fast', { rounds: 4, missed: 1 }, 'The rumor stopped with 1 node still to reach.'],
  ['lossy', { loss: 0.4 }, 'The network lost only 40% of the messages.'],
  ['lossy', { loss: 0.5, hasRepair: true }, 'Repair was on.'],
] as const)('an attempt at the dare "%s" with the result %j is told: %s', (dare, row, reason) => {
  expect(withDareJudged(stateWith({ dares: [dare] }), rowWith(row)).miss).toContain(reason);
});

test('the rumor that won one dare does not miss the next', () => {
  const state = stateWith({ dares: ['lost', 'fast'], met: ['lost'], won: 'lost' });
  expect(withDareJudged(state, rowWith({ writes: 2 })).miss).toBeUndefined();
});

test('the sides are reunited once they have given each other up, the cut has healed, and no doubt is left', () => {
  const healed = stateWith({ dares: ['reunited'], wasEstranged: true });
  const doubting = nodesWith(
    () => pizza,
    () => 'dead',
  );
  const changes = [{}, { wasEstranged: false }, { cut: DOWN_THE_MIDDLE }, { nodes: doubting }];
  expect(changes.map((change) => withDareJudged({ ...healed, ...change }).met)).toEqual([['reunited'], [], [], []]);
});

test('each dare brings its controls, and only the current one can be met', () => {
  const first = stateWith({ dares: ALL_DARES, rows: [rowWith({ rounds: 4 })] });
  expect([revealedControls(first), withDareJudged(first, first.rows[0]).met]).toEqual([[], []]);
  expect(withDareJudged({ ...first, skipped: ['lost'] }).met).toEqual([]);
  expect(revealedControls({ ...first, met: ['lost'], skipped: ['fast'] })).toEqual(['fanout', 'crash']);
  expect(revealedControls({ ...first, showsAll: true })).toHaveLength(6);
  expect(revealedControls({ ...first, showsAll: true, code: { features: [] } })).toEqual([
    'fanout',
    'crash',
    'cut',
    'loss',
  ]);
});

test('two rows that differ in two things are called no fair pair', () => {
  const rows = [rowOf(spreadWith({ fanout: 2, writes: 2 })), rowOf(spreadWith({ fanout: 5, writes: 1 }))];
  expect(tableOf(stateWith({ rows })).comparison).toBe(
    'The last two results differ in the fanout and the number of rumors, so they are not a fair pair.',
  );
});
