import { expect, test } from 'vitest';
import { ACTS } from '../../room/acts/acts.ts';
import type { View } from '../../room/projector-view.ts';
import type { SlideState } from '../../room/slide-state.ts';
import { openVirtualProjector } from './virtual-projector.ts';

const notAlive = ({ dots }: View): string[] => dots.flatMap(({ name, belief }) => (belief === 'alive' ? [] : [name]));
const votesIn = ({ poll }: View): number => poll!.counts.reduce((sum, count) => sum + count);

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
  expect(views.at(-1)!.poll!.right).toBe(1);
  expect(votesIn(before)).toBe(8);
  expect(views.at(-1)!.poll!.counts).toEqual(before.poll!.counts);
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
  expect(projector.results().members.map(({ name }) => name)).toContain('Dmitri');
  while (projector.view().act !== undefined) {
    expect(screens()).not.toContain('Dmitri');
    projector.press(1);
  }
});

test.each([1, 4, 12])('a clicker runs every demonstration for %i learners, and each has its answer', async (count) => {
  const { projector, advance } = await openVirtualProjector(count);
  for (const [act, right] of Object.entries({ rumor: 2, lid: 1, cut: 0, loss: 2 })) {
    projector.press(1);
    expect(advance(2).at(-1)).toMatchObject({ act, poll: { right: undefined }, replay: undefined });
    projector.press(1);
    const result = advance(60).at(-1)!;
    expect(result).toMatchObject({ act, poll: { right } });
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
  expect(projector.view().picture).toMatchObject({
    isSplit: true,
    columns: [
      [{ id: 101 }, {}],
      [{ id: 103 }, {}],
    ],
  });
  expect(lastWords(40)).toEqual(['PIZZA.', 'PIZZA.', 'PIZZA.', 'PIZZA.']);
  expect(projector.view().say).toContain('The later write, sushi, was lost');
});

test('the projector counts down 5 seconds to a partition, and then 30 seconds to its end', async () => {
  const { projector, advance } = await openVirtualProjector(2);
  projector.act('cut');
  projector.act('cut');
  expect([2, 13, 25].map((seconds) => advance(seconds).at(-1)!.left)).toEqual([3, 20, undefined]);
});

test('ending a demonstration early takes a deliberate second press, and settles no poll', async () => {
  const { projector, advance } = await openVirtualProjector(4);
  for (let press = 0; press < 4; press++) projector.press(1, 'lid');
  expect(advance(1).at(-1)).toMatchObject({ replay: undefined, hint: expect.stringContaining('still running') });
  projector.press(1, 'lid');
  const view = advance(20).at(-1)!;
  expect(view).toMatchObject({ replay: { length: 0 }, poll: { right: undefined } });
  expect(notAlive(view)).toEqual([]);
});

const question = { text: 'Which?', answers: ['x', 'y', 'z'] } as const;
const rumorSlide = { act: 'rumor', question: { text: ACTS.rumor.question, answers: ACTS.rumor.answers } } as const;

/** `show` moves to a slide, and repeats its state for some seconds, as the deck does. */
async function openDeck(count: number) {
  const room = await openVirtualProjector(count);
  let changedAt = 0;
  function show(slide: Partial<SlideState>, seconds = 2): View {
    changedAt++;
    for (let second = 0; second < seconds; second++) {
      room.projector.showSlide({
        classId: 0,
        id: slide.act ?? 'slide',
        ...slide,
        changedAt,
        request: second === 0 ? slide.request : undefined,
      });
      room.advance(1);
    }
    return room.projector.view();
  }
  return { ...room, show, screen: () => room.simulated[1]!.news() };
}

test("a slide's poll takes one vote each, keeps them for a second visit, and ends with the deck", async () => {
  const { projector, simulated, advance, show, screen } = await openDeck(4);
  expect(votesIn(show({ question, hands: [0, 2, 0] }, 12))).toBe(4);
  void simulated[0]!.leave();
  advance(3);
  expect(votesIn(projector.view())).toBe(3);
  advance(15);
  expect([projector.view().poll, screen().question]).toEqual([undefined, undefined]);
  expect(votesIn(show({ question }))).toBe(3);
  expect(projector.view().poll!.hands).toEqual([0, 2, 0]);
});

test('voters learn the answer when the slide marks it, and cannot vote again until it is reset', async () => {
  const { show, screen, simulated } = await openDeck(12);
  const { counts } = show({ question }, 12).poll!;
  show({ question, isClosed: true });
  expect(screen().lines).toEqual([expect.stringContaining('Watch the projector')]);
  show({ question, isClosed: true, right: 2 });
  const verdicts = simulated.map((member) => member.news().lines!.join());
  expect(verdicts.filter((line) => line === 'Your vote, "z", was right.')).toHaveLength(counts[2]!);
  expect(verdicts.filter((line) => line.endsWith('the answer is "z".'))).toHaveLength(12 - counts[2]!);
  expect(show({ question }).poll).toMatchObject({ isOpen: false, counts });
  expect(votesIn(show({ question, request: 'reset' }, 1))).toBeLessThan(12);
  expect(screen().question).toMatchObject(question);
});

test.each(['asking', 'running', 'started by a key'])(
  'leaving a slide ends a demonstration that is %s',
  async (stage) => {
    const { projector, show, screen } = await openDeck(4);
    show({});
    if (stage === 'started by a key') projector.act('cut');
    else show(rumorSlide);
    if (stage === 'running') show({ ...rumorSlide, isClosed: true, position: 0, request: 'start' }, 3);
    expect(show({}).act).toBeUndefined();
    expect(screen()).toEqual({ lines: [] });
    expect(votesIn(show({ question }, 12))).toBe(4);
  },
);

test("a new class starts without votes, and ignores a tab that still shows the previous class's", async () => {
  const { projector, show } = await openDeck(2);
  projector.openClass(1, []);
  show({ classId: 1, question, hands: [7, 2, 1], right: 1 });
  projector.openClass(2, []);
  expect(show({ classId: 1, question, hands: [7, 2, 1], right: 1 }).poll).toBeUndefined();
  expect(show({ classId: 2, question }).poll).toMatchObject({ hands: [0, 0, 0], isOpen: true, eligible: 2 });
});

test('only a request starts a run, and a later visit finds its replay', async () => {
  const { show } = await openDeck(4);
  const run = { ...rumorSlide, isClosed: true, position: 0 };
  expect(show(run).hasStarted).toBe(false);
  const { length } = show({ ...run, request: 'start' }, 30).replay!;
  expect(show({}).replays).toEqual({ rumor: length });
  expect(show({ ...run, position: length }).say).toContain('told nobody new');
});

test.each(['rumor', 'cut', 'loss'] as const)('%s counts whom it draws, as members come and go', async (act) => {
  const { projector, simulated, poll, advance } = await openVirtualProjector(7);
  projector.act(act);
  projector.act(act);
  void simulated[0]!.leave();
  const views: View[] = [];
  for (let second = 0; second < 100; second++) {
    if (second > (act === 'rumor' ? 0 : 15)) await poll('Late');
    views.push(...advance(1));
  }
  const counted = views.filter(({ say }) => /\d+ of \d+/.test(say));
  expect(counted).not.toEqual([]);
  for (const { say, picture } of counted) {
    const [, some, all] = /(\d+) of (\d+)/.exec(say)!.map(Number);
    const doubted = Number(/includes (\d+)/.exec(say)?.[1] ?? 0);
    const marks = picture.columns.flat();
    const holders = marks.filter(({ state }) => state === 'knows' || state === 'pizza');
    if (!say.includes('reached everyone')) expect([holders.length + doubted, marks.length], say).toEqual([some, all]);
  }
  expect(Object.values(views.at(-1)!.names)).toContain('Late');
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
