import { expect, test } from 'vitest';
import type { View } from '../../../../src/classroom/live/projector-view.ts';
import { openVirtualProjector } from './virtual-projector.ts';

const notAlive = ({ dots }: View): string[] => dots.flatMap(({ name, belief }) => (belief === 'alive' ? [] : [name]));

test('the selected simulated member closes its laptop, is declared dead, and recovers', async () => {
  const { projector, advance } = await openVirtualProjector(8);
  expect(projector.view().note).toBe('Rehearsal: 8 simulated nodes.');
  projector.moveSelection(1);
  projector.moveSelection(1);
  projector.act('lid');
  const before = advance(5).at(-1)!;
  projector.act('lid');
  const views = advance(25);
  expect([...new Set(views.map(({ say }) => say))]).toEqual([
    "Ben's laptop is closed. When will the projector node notice?",
    'Ben missed a probe, and the projector node is waiting. What happens next?',
    'Ben has been declared dead. What happens when the laptop reopens?',
    'Ben is alive again: the laptop told its peers that it is back.',
  ]);
  // The laptop suspects no other node, either while it sleeps or after it wakes.
  expect(new Set(views.flatMap(notAlive))).toEqual(new Set(['Ben']));
  expect(views.at(-1)!.right).toBe(2);
  // Guesses made after the start do not count.
  expect(before.guesses!.some(([, count]) => count > 0)).toBe(true);
  expect(views.at(-1)!.guesses).toEqual(before.guesses);
});

test.each([
  ['while the seat is kept', 120],
  ['after the seat is freed', 660],
])('a learner who closes the tab stays dead until they return %s', async (_, seconds) => {
  const { projector, senders, poll, advance } = await openVirtualProjector(3);
  const beliefs = (views: View[]) => [
    ...new Set(views.map(({ dots }) => dots.find(({ name }) => name === 'Cy')?.belief ?? 'not shown')),
  ];
  async function attend(): Promise<View[]> {
    const views: View[] = [];
    for (let second = 0; second < 20; second++) {
      await poll('Cy');
      views.push(...advance(1));
    }
    return views.slice(20);
  }
  expect(beliefs(await attend())).toEqual(['alive']);
  expect(beliefs(advance(20))).toEqual(['alive', 'suspect', 'dead']);
  const { id } = projector.view().dots.find(({ name }) => name === 'Cy')!;
  const lastSent = senders.lastIndexOf(id);
  expect(beliefs(advance(seconds))).toEqual(['dead', 'not shown']);
  // A single datagram could refute the death.
  expect(senders.lastIndexOf(id)).toBe(lastSent);
  const views = await attend();
  expect(beliefs(views)).toEqual(['alive']);
  expect(views.flatMap(notAlive)).toEqual([]);
});

test('hiding a name needs a selection, and a demonstration shows no data from the previous one', async () => {
  const { projector, advance } = await openVirtualProjector(4);
  projector.toggleName();
  expect(projector.view().hint).toMatch(/^Select a node first/);
  projector.moveSelection(-1);
  projector.toggleName();
  expect(projector.view()).toMatchObject({ hint: undefined, chosen: 104 });
  expect(projector.view().dots.map(({ name }) => name)).toEqual(['Ann', 'Ben', 'Chloé', 'anonymous']);
  projector.act('rumor');
  projector.act('rumor');
  expect(advance(6).at(-1)).toMatchObject({ right: 0, curve: { of: 4 }, asked: 'How long until it reaches everyone?' });
  expect(projector.view().knowing).toEqual(expect.arrayContaining([101, 102, 103, 104]));
  projector.act('cut');
  expect([projector.view().asked, projector.view().knowing]).toEqual([undefined, undefined]);
  expect(projector.view().curve).toBeUndefined();
  projector.act(undefined);
  expect(projector.view()).not.toHaveProperty('curve');
});
