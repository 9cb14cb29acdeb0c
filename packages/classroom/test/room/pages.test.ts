import { expect, test } from 'vitest';
import type { Badge } from '../../room/badge.ts';
import { detailsOf, needText, summaryOf } from '../../room/board/board-text.ts';
import { PhoneState } from '../../room/page/phone-state.ts';
import { barsOf, panelOf, totalsOf } from '../../room/page/projector-panel.ts';
import type { View } from '../../room/projector-view.ts';

const viewWith = (changes: Partial<View>) => ({ say: 'Watch.', dots: [], totals: [], ...changes }) as View;
const poll = {
  id: 'rumor',
  number: 1,
  text: 'One node starts a rumor. Who hears it?',
  answers: ['few', 'most', 'all'],
  counts: [1, 0, 4],
  hands: [0, 0, 0],
  isOpen: true,
  eligible: 9,
};

function shownIn(changes: Partial<View>): string[] {
  const { shown } = panelOf(viewWith(changes));
  return Object.keys(shown).filter((id) => shown[id]);
}

test("the projector's invitation makes way for a demonstration", () => {
  expect(shownIn({})).toEqual([]);
  expect(shownIn({ code: 'abc' })).toEqual(['join', 'addresses']);
  expect(shownIn({ code: 'abc', act: 'cut', poll })).toEqual(['vote', 'guesses', 'join']);
  expect(shownIn({ code: 'abc', act: 'cut', poll: { ...poll, isOpen: false }, hasStarted: true })).toEqual(['guesses']);
});

test("the rumor's words can be edited until the poll closes", () => {
  expect(shownIn({ act: 'rumor', poll })).toContain('words');
  expect(shownIn({ act: 'loss', poll })).toContain('words');
  expect(shownIn({ act: 'rumor', poll: { ...poll, isOpen: false } })).not.toContain('words');
});

test('a hint replaces the caption and the countdown', () => {
  const running = { poll, hasStarted: true, left: 7 };
  expect(panelOf(viewWith(running)).texts).toMatchObject({ say: 'Watch.', left: '7 s left', asked: 'Who hears it?' });
  expect(panelOf(viewWith({ ...running, hint: 'Wait.' })).texts).toMatchObject({ say: 'Wait.', left: '' });
});

test.each([
  [undefined, false, undefined, '', false],
  ['cut', false, undefined, '→ Start', false],
  ['cut', true, 0, '→ Replay', false],
  ['cut', true, 1, 'Replay: 1 of 3', true],
  ['cut', true, 3, '→ Finish', true],
] as const)(
  'with act %s, started %s, at frame %s, the prompt is "%s"',
  (act, hasStarted, position, next, isReplaying) => {
    const replay = position === undefined ? undefined : { position, length: 3 };
    expect(panelOf(viewWith({ act, hasStarted, poll, replay }))).toMatchObject({ texts: { next }, isReplaying });
  },
);

test('an open poll shows how many have voted, but not how', () => {
  expect(panelOf(viewWith({ poll })).texts.voted).toBe('5 of 9');
  expect(barsOf(poll)[2]).toEqual({ answer: 'all', votes: '', share: 0, isRight: false });
  expect(barsOf({ ...poll, isOpen: false, right: 0 })[0]).toEqual({
    answer: 'few',
    votes: '1',
    share: 0.25,
    isRight: true,
  });
});

test('the totals have a column for each step that a learner has solved or is working on', () => {
  const progress = { dots: [{ solved: [1, 2] }, { solved: [1] }, {}] as never, totals: [{ step: 4, working: 3 }] };
  expect(totalsOf(viewWith(progress))).toEqual([
    ['Step', 1, 2, 4],
    ['Working', 0, 0, 3],
    ['Solved', 2, 1, 0],
  ]);
  expect(totalsOf(viewWith({ ...progress, act: 'cut' }))).toEqual([]);
  expect(totalsOf(viewWith({}))).toEqual([]);
});

const status = {
  step: 3,
  state: 'failing',
  gap: 'merge',
  passed: 9,
  total: 15,
  failure: 'ties',
  idleSeconds: 59,
  effort: { hasBegun: true, failingSeconds: 59, tryingSeconds: 0 },
} as const;

test('the board counts each need, and tells catching up from finishing', () => {
  const rows = (['stuck', 'stuck', 'working'] as const).map((need) => ({ name: 'Ann', need }));
  expect([summaryOf(rows), summaryOf([])]).toEqual(['2 stuck · 1 working', 'No learners have joined yet.']);
  expect(needText({ name: 'Ann', need: 'finished', status: { ...status, state: 'caught-up' } })).toBe('caught up');
  expect(needText({ name: 'Ann', need: 'finished', status: { ...status, state: 'done' } })).toBe('finished');
});

test.each([
  [{}, ['just now', '03', 'merge', '9 of 15', 'ties']],
  [{ state: 'broken', idleSeconds: 179 }, ['2 min ago', '03', 'merge', '', 'the code does not run']],
  [{ state: 'writing' }, ['just now', '03', 'merge', '', 'this gap is not written yet']],
] as const)('the board describes the status %j', (changes, cells) => {
  expect(detailsOf({ ...status, ...changes })).toEqual(cells);
});

const answer = { others: 0, suspect: 0, dead: 0, isWallGone: false };

function phoneWith(badge: Badge) {
  return new PhoneState({ seat: 'abc', badge, update: (changes) => Object.assign(badge, changes) });
}

test('a phone keeps its seat to itself until it has a name, and asks for one once it is admitted', () => {
  const phone = phoneWith({ name: '' });
  expect(phone.request().seat).toBe('');
  phone.receive('refused');
  expect(phone).toMatchObject({ asksForName: false, hasJoined: false });
  phone.receive(answer);
  expect(phone).toMatchObject({ asksForName: true, offersEdition: false, hasJoined: false, status: '' });
  phone.receive({ ...answer, hasEdition: true });
  expect(phone.offersEdition).toBe(true);
});

test('a phone has joined once it knows a peer, and stays so while the room is unreachable', () => {
  const phone = phoneWith({ name: 'Ann' });
  expect(phone.request()).toEqual({ seat: 'abc', badge: { name: 'Ann' }, isPhone: true });
  phone.receive(answer);
  expect(phone.status).toBe('Joining …');
  phone.receive({ ...answer, others: 1 });
  expect(phone.status).toBe('You are in the class as Ann.');
  phone.receive('unreachable');
  expect(phone).toMatchObject({ hasJoined: true, asksForName: false, status: expect.stringContaining('Reconnecting') });
});

test('a phone withdraws its help request when the instructor has cleared it', () => {
  const badge = { name: 'Ann', help: true };
  phoneWith(badge).receive(answer);
  expect(badge.help).toBe(true);
  phoneWith(badge).receive({ ...answer, isHelpCleared: true });
  expect(badge.help).toBe(false);
});
