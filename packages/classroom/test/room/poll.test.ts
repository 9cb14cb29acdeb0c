import { expect, test } from 'vitest';
import { Poll } from '../../room/poll.ts';

const question = { number: 7, text: 'Which?', answers: ['x', 'y', 'z'] } as const;

function openPoll() {
  const clock = { now: 0 };
  return { clock, poll: new Poll({ id: 'push/2', question }, () => clock.now) };
}

test("a member's last vote counts, and a vote on another question does not", () => {
  const { poll } = openPoll();
  poll.vote(1, '7a');
  poll.vote(1, '7c');
  poll.vote(2, '7c');
  poll.vote(3, '6b');
  poll.vote(4, undefined);
  expect(poll.view.counts).toEqual([0, 0, 2]);
});

test('a badge is a vote only for a member that sends no reports', () => {
  const { poll } = openPoll();
  poll.vote(1, '7b');
  poll.voteByBadge(1, '7a');
  poll.voteByBadge(2, '7c');
  expect(poll.view.counts).toEqual([0, 1, 1]);
});

test('a vote may arrive for three seconds after the poll has first closed', () => {
  const { poll, clock } = openPoll();
  poll.close();
  clock.now = 3_000;
  poll.close();
  poll.vote(1, '7a');
  clock.now = 3_001;
  poll.vote(2, '7b');
  expect(poll.view.counts).toEqual([1, 0, 0]);
});

test('no vote counts once the answer is shown, and the poll does not reopen', () => {
  const { poll } = openPoll();
  poll.vote(1, '7a');
  poll.settle(2);
  poll.vote(1, '7c');
  poll.reopen();
  poll.vote(2, '7c');
  expect(poll.view).toMatchObject({ counts: [1, 0, 0], isOpen: false, right: 2 });
});

test('a poll reopens if its answer was not shown, or if nobody had voted', () => {
  const closed = openPoll().poll;
  closed.vote(1, '7a');
  closed.close();
  const skipped = openPoll().poll;
  skipped.settle(2);
  for (const poll of [closed, skipped]) {
    poll.reopen();
    expect(poll.view).toMatchObject({ isOpen: true, right: undefined });
  }
});

test('a member who leaves takes their vote along only while the poll is open', () => {
  const { poll } = openPoll();
  poll.vote(1, '7a');
  poll.vote(2, '7b');
  poll.withdrawVotes((id) => id === 1);
  poll.close();
  poll.withdrawVotes(() => true);
  expect(poll.view.counts).toEqual([0, 1, 0]);
});

test('a voter whose phone has since locked still counts toward the size of the class', () => {
  const { poll } = openPoll();
  poll.vote(1, '7a');
  poll.vote(2, '7a');
  expect(poll.countEligible([2, 3])).toBe(3);
});

test('each voter learns whether they were right', () => {
  const { poll } = openPoll();
  poll.vote(1, '7a');
  poll.vote(2, '7c');
  expect(poll.linesFor(1, true)).toEqual([]);
  poll.close();
  expect(poll.linesFor(1, true)).toEqual(['You voted "x". Watch the projector for the answer.']);
  expect(poll.linesFor(1, false)).toEqual([]);
  poll.settle(2);
  expect([1, 2, 3].map((id) => poll.linesFor(id, true))).toEqual([
    ['You voted "x", but the answer is "z".'],
    ['Your vote, "z", was right.'],
    [],
  ]);
});

test('after a restart, an open poll goes on counting, and a closed one does not', () => {
  const { poll } = openPoll();
  const restart = () => new Poll(JSON.parse(JSON.stringify(poll.saved)), () => 0);
  poll.vote(1, '7a');
  poll.hands = [0, 4];
  const open = restart();
  poll.close();
  const closed = restart();
  for (const each of [open, closed]) each.vote(2, '7c');
  expect(open.view).toMatchObject({ counts: [1, 0, 1], hands: [0, 4, 0], isOpen: true });
  expect(closed.view).toMatchObject({ counts: [1, 0, 0], hands: [0, 4, 0], isOpen: false });
});
