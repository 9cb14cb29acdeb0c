import { expect, test } from 'vitest';
import { arrowPath, layOutClass, nameEdge } from '../../room/page/class-layout.ts';
import type { Arrow } from '../../room/view-types.ts';

/** Columns with these numbers of members, who are numbered from 0. Each name is `nameWidth` font sizes wide. */
function layOut(counts: number[], width: number, nameWidth: number, arrows?: Arrow[]) {
  let id = 0;
  const columns = counts.map((length) => Array.from({ length }, () => ({ id: id++, state: 'alive' as const })));
  const { fontSize, places } = layOutClass({ columns, arrows }, { width, height: 1000 }, () => nameWidth);
  const rounded = (field: 'x' | 'y' | 'nameWidth' | 'exit') =>
    [...places.values()].map((place) => Math.round(place[field]!));
  return { fontSize, places, xs: rounded('x'), ys: rounded('y'), widths: rounded('nameWidth'), exits: rounded('exit') };
}

test('a small class sits on a circle, with its names outside', () => {
  // The radius is 500. At half of it above the center, a circle is 433 to the side. The font is 1,140 / 19 at most.
  const { fontSize, places, xs, ys, widths } = layOut([1, 2], 2280, 10);
  expect([fontSize, xs, ys]).toEqual([55, [640, 1573, 1573], [500, 250, 750]]);
  // Beside the circle's widest point, only 640 - 2 x 55 is left for a name of 550.
  expect(widths).toEqual([530, 550, 550]);
  expect([...places.values()].map(({ isNameLeft }) => isNameLeft)).toEqual([true, false, false]);
});

test('a half of 40 members takes two lanes of 20', () => {
  const { fontSize, xs, ys, widths } = layOut([0, 40], 1200, 20);
  expect(fontSize).toBe(30);
  expect([0, 19, 20].map((id) => [xs[id], ys[id], widths[id]])).toEqual([
    [630, 25, 240],
    [630, 975, 240],
    [930, 25, 240],
  ]);
});

test('a replay leaves out empty columns, and shares the spare width equally', () => {
  // Each column is 0.85 + 3.3 + 0.85 = 5 font sizes wide, and the arrow takes 2. That leaves 1,000 - 660 to share.
  const { fontSize, xs, ys, widths, exits } = layOut([1, 0, 2], 1000, 3.3, []);
  expect([fontSize, xs, ys, exits]).toEqual([55, [132, 687, 687], [500, 250, 750], [360, 915, 915]]);
  expect(widths[0]).toBeCloseTo(181.5, -0.5);
});

test('a replay cuts long names short, to keep its font readable', () => {
  // At the smallest font of 26, a width of 572 is 22 font sizes: two names of 8.3 at most. Names shrink by halves.
  const { fontSize, widths } = layOut([1, 1], 572, 20, []);
  expect(fontSize).toBeCloseTo(572 / 21.4);
  expect(widths).toEqual([214, 214]);
});

test.each([
  ['rumor', [500, 500, 500]],
  ['lost', [500, 250, 500]],
] as const)('with a %s arrow, three columns have their members at %j', (kind, ys) => {
  expect(layOut([1, 1, 1], 2000, 3, [{ kind, from: 0, to: 2 }]).ys).toEqual(ys);
});

test('names and arrows keep 0.85 font sizes away from a dot', () => {
  const sender = { x: 100, y: 50, nameWidth: 60, exit: 200 };
  const places = new Map([sender, { x: 400, y: 90, nameWidth: 60 }].entries());
  expect([nameEdge(sender, 20), nameEdge({ ...sender, isNameLeft: true }, 20)]).toEqual([117, 83]);
  expect(arrowPath({ kind: 'rumor', from: 0, to: 1 }, { places, fontSize: 20 })).toEqual([
    { x: 177, y: 50 },
    { x: 200, y: 50 },
    { x: 383, y: 90 },
  ]);
});
