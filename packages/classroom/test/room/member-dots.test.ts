import { expect, test } from 'vitest';
import { badgeUpdate } from '../../room/badge.ts';
import { Dots } from '../../room/member-dots.ts';

/** Node 0 is the projector. */
function dotsOf(names: string[], hidden: (number | string)[] = []) {
  const updates = names.flatMap((name, index) => [
    { key: `member/${index + 1}`, value: 'alive' },
    badgeUpdate(index + 1, { name }, 1),
  ]);
  const beliefs = new Map<number, string>();
  const node = {
    id: 0,
    beliefs,
    readAll: () => updates,
    read: (key: string) => updates.find((each) => each.key === key),
  };
  return { dots: new Dots(node as never, hidden), beliefs };
}

test('the selection moves around the ring in both directions', () => {
  const { dots } = dotsOf(['Ann', 'Ben', 'Cy']);
  const selectedAfter = (by: 1 | -1) => {
    dots.moveSelection(by, dots.at(0));
    return dots.selected;
  };
  expect(([-1, 1, 1, -1, -1] as const).map(selectedAfter)).toEqual([3, 1, 2, 1, 3]);
});

test('a name stays hidden under a new ID, and an ID under a new name', () => {
  const { dots } = dotsOf(['Ann', 'Ben', 'Cy'], ['Ann', 2]);
  expect(dots.at(0).map(({ name }) => name)).toEqual(['anonymous', 'anonymous', 'Cy']);
});

test('a dead member is drawn for 30 seconds, or to the end of a demonstration that began by then', () => {
  const { dots, beliefs } = dotsOf(['Ann', 'Ben']);
  const namesAt = (now: number, actStart?: number) => dots.at(now, actStart).map(({ name }) => name);
  beliefs.set(2, 'dead');
  expect([namesAt(0), namesAt(30_000), namesAt(30_001)]).toEqual([['Ann', 'Ben'], ['Ann', 'Ben'], ['Ann']]);
  expect(namesAt(90_000, 30_000)).toEqual(['Ann', 'Ben']);
});
