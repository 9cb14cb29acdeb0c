import { expect, test } from 'vitest';
import type { View } from '../../../../src/classroom/live/projector-view.ts';
import { openVirtualProjector } from './virtual-projector.ts';

const notAlive = ({ dots }: View): string[] => dots.flatMap(({ name, belief }) => (belief === 'alive' ? [] : [name]));

test('the selected simulated member closes its laptop, is declared dead, and recovers', async () => {
  const { projector, simulated, advance } = await openVirtualProjector(8);
  expect(projector.view().note).toBe('Rehearsal: 8 simulated nodes.');
  projector.moveSelection(1);
  projector.moveSelection(1);
  projector.act('lid');
  const before = advance(10).at(-1)!;
  projector.act('lid');
  const views = advance(35);
  expect(views.map(({ say }) => say)).toContain('The projector has declared Ben dead. Ben: open your laptop now.');
  expect(simulated[1]!.news().lines![0]).toBe('While you were away, 8 of 8 peers reported you dead.');
  // The laptop suspects no other node, either while it sleeps or after it wakes.
  expect(new Set(views.flatMap(notAlive))).toEqual(new Set(['Ben']));
  expect(views.at(-1)!.right).toBe(1);
  expect(before.guesses!.reduce((sum, [, count]) => sum + count, 0)).toBe(8);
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

test('a hidden name is on no screen, even if it is hidden during the replay', async () => {
  const { projector, simulated, advance } = await openVirtualProjector(4);
  const screens = () => JSON.stringify([advance(2), simulated.map((member) => member.news())]);
  projector.toggleName();
  expect(projector.view().hint).toMatch(/^Select a node first/);
  projector.moveSelection(-1);
  projector.act('lid');
  projector.act('lid');
  advance(35);
  expect(simulated[0]!.news().lines).toContain('Your node declared Dmitri dead.');
  projector.toggleName();
  while (projector.view().act !== undefined) {
    expect(screens()).not.toContain('Dmitri');
    projector.press(1);
  }
});

test.each([1, 4, 12])('a clicker runs every demonstration for %i learners, and each has its answer', async (count) => {
  const { projector, advance } = await openVirtualProjector(count);
  for (const [act, right] of Object.entries({ rumor: 2, lid: 1, cut: 0, loss: 2 })) {
    projector.press(1);
    expect(advance(2).at(-1)).toMatchObject({ act, right: undefined, replay: undefined });
    projector.press(1);
    const result = advance(60).at(-1)!;
    expect(result).toMatchObject({ act, right });
    projector.press(1);
    expect(projector.view().say).not.toBe(result.say);
    projector.press(-1);
    expect(projector.view()).toEqual(result);
    for (let frame = 0; frame <= result.replay!.length; frame++) projector.press(1);
  }
  expect(projector.view().act).toBeUndefined();
});

test("each screen shows what its own node holds, and nothing of the previous demonstration's", async () => {
  const { projector, simulated, advance } = await openVirtualProjector(4);
  const lastWords = (seconds: number) => {
    advance(seconds);
    return simulated.map((member) => member.news().headline?.split(' ').at(-1));
  };
  projector.setRumor('<b>cake\u001b');
  projector.act('rumor');
  projector.act('rumor');
  expect(new Set(lastWords(10))).toEqual(new Set(['"<b>cake"']));
  projector.act('cut');
  expect(new Set(lastWords(1))).toEqual(new Set([undefined]));
  projector.act('cut');
  expect(lastWords(30)).toEqual(['SUSHI.', 'SUSHI.', 'PIZZA.', 'PIZZA.']);
  expect(lastWords(40)).toEqual(['PIZZA.', 'PIZZA.', 'PIZZA.', 'PIZZA.']);
  expect(projector.view().say).toContain('The later write, sushi, was lost');
});

test('ending a demonstration early takes a deliberate second press, and settles no poll', async () => {
  const { projector, advance } = await openVirtualProjector(4);
  for (let press = 0; press < 4; press++) projector.press(1, 'lid');
  expect(advance(1).at(-1)).toMatchObject({ replay: undefined, hint: expect.stringContaining('still running') });
  projector.press(1, 'lid');
  const view = advance(20).at(-1)!;
  expect(view).toMatchObject({ replay: { length: 0 }, right: undefined });
  expect(notAlive(view)).toEqual([]);
});

test("a slide's poll takes one vote each, keeps them for a second visit, and ends with the deck", async () => {
  const { projector, simulated, advance } = await openVirtualProjector(4);
  const asked = { text: 'Which?', answers: ['a', 'b', 'c'] } as const;
  const votes = (): number => projector.view().poll!.counts.reduce((sum, count) => sum + count);
  for (let second = 0; second < 12; second++) {
    projector.polls.show(asked);
    advance(1);
  }
  expect(votes()).toBe(4);
  void simulated[0]!.leave();
  advance(3);
  expect(votes()).toBe(3);
  advance(10);
  expect([projector.view().poll, simulated[1]!.news().question]).toEqual([undefined, undefined]);
  projector.polls.show(asked);
  expect(votes()).toBe(3);
});

test.each(['rumor', 'cut', 'lid'] as const)('%s uses no term of step 07, and its replay reopens', async (act) => {
  const { projector, simulated, advance } = await openVirtualProjector(12);
  projector.act(act);
  projector.act(act);
  const said: unknown[] = [advance(70).map(({ say }) => say), simulated.map((member) => member.news())];
  while (projector.view().act !== undefined) {
    said.push(projector.view().say);
    projector.press(1);
  }
  expect(JSON.stringify(said)).not.toMatch(/sync|anti-entropy|incarnation/i);
  // Two presses too many open the next poll.
  for (const by of [1, -1, -1] as const) projector.press(by);
  expect(projector.view()).toMatchObject({ act, say: said.at(-1) });
});
