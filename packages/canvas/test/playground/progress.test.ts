import { expect, test } from 'vitest';
import { StoredProgress } from '../../playground/progress.ts';
import { rowOf } from '../../playground/spread.ts';
import { tableOf } from '../../playground/table.ts';
import { playgroundStorage } from '../../../../src/learner/model/record/playground-activity.ts';
import { memoryStore } from '../../../../test/unit/learner/record/support.ts';
import { spreadWith, stateWith } from './states.ts';

function openTab(store = memoryStore()) {
  const stored = new StoredProgress(playgroundStorage(store, 'home', () => {}));
  let shown = stored.load();
  function change(changes: Partial<typeof shown>) {
    stored.save(stateWith({ ...shown, ...changes, isTouched: true }));
    shown = stored.load();
  }
  return {
    store,
    stored,
    change,
    add: (fanout: number) => change({ rows: [...shown.rows, rowOf(spreadWith({ fanout }))] }),
  };
}

const fanoutsIn = ({ stored }: ReturnType<typeof openTab>) => stored.load().rows.map(({ fanout }) => fanout);

test('two tabs add to the same rows, and erasing removes only those that were shown', () => {
  const one = openTab();
  const other = openTab(one.store);
  one.add(2);
  other.add(3);
  expect(fanoutsIn(openTab(one.store))).toEqual([2, 3]);
  one.change({ rows: [] });
  expect(fanoutsIn(other)).toEqual([3]);
});

test('an erased row does not come back from another copy', () => {
  const tab = openTab();
  tab.add(2);
  const earlier = tab.store.read();
  tab.change({ rows: [] });
  tab.store.add(earlier);
  expect(fanoutsIn(tab)).toEqual([]);
});

test('a spread that a reload interrupts keeps its row, unless it ends after all', () => {
  const tab = openTab();
  tab.stored.saveUnfinished(
    stateWith({ isTouched: true, spread: spreadWith({ fanout: 5, rounds: 3, isOver: false }) }),
  );
  expect(tableOf(stateWith(openTab(tab.store).stored.load())).rows[0]!.cells).toEqual([
    '5',
    '–',
    '–',
    '–',
    'Unfinished, because the page was closed',
  ]);
  expect(fanoutsIn(tab)).toEqual([]);
  tab.add(5);
  expect(
    openTab(tab.store)
      .stored.load()
      .rows.map(({ isUnfinished }) => isUnfinished),
  ).toEqual([undefined]);
});

test('a rumor that has not played a round yet keeps its row too', () => {
  const tab = openTab();
  tab.stored.saveUnfinished(stateWith({ fanout: 6, writes: [{ node: 0, value: 'pizza' }] }));
  expect(openTab(tab.store).stored.load().rows).toMatchObject([{ fanout: 6, isUnfinished: true }]);
});

test('a skipped dare can be offered again', () => {
  const tab = openTab();
  tab.change({ met: ['fast'], skipped: ['lost'] });
  tab.change({ skipped: [] });
  expect(openTab(tab.store).stored.load()).toMatchObject({ met: ['fast'], skipped: [] });
});
