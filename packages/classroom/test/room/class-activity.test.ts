import { expect, test } from 'vitest';
import { ClassActivity } from '../../room/class-activity.ts';
import { ClassController } from '../../room/class-controller.ts';
import type { SavedPoll } from '../../room/poll.ts';

const question = { text: 'Which?', answers: ['x', 'y', 'z'] } as const;
const slide = { id: 'push/2', question };

function openClass(polls: SavedPoll[] = []) {
  const clock = { now: 0 };
  const now = () => clock.now;
  let run = 100;
  const activity = new ClassActivity({
    now,
    polls,
    firstNumber: 7,
    nextRun: () => ++run,
    start(demonstration) {
      demonstration.begin({ dots: [], projector: 0, fault: undefined, closed: undefined, nameOf: String });
    },
  });
  return { clock, activity, controller: new ClassController(activity, now) };
}

/** The slide's poll is open, and member 1 has voted for y. */
function withVote() {
  const opened = openClass();
  opened.activity.follow(slide);
  opened.activity.poll!.vote(1, '7b');
  return opened;
}

test('two slides with the same words have separate polls, and each keeps its votes', () => {
  const { activity } = withVote();
  activity.follow({ id: 'merge/4', question });
  expect(activity.poll!.view).toMatchObject({ number: 8, counts: [0, 0, 0] });
  activity.follow({});
  expect(activity.question).toBeUndefined();
  activity.follow(slide);
  expect(activity.poll!.view).toMatchObject({ number: 7, counts: [0, 1, 0] });
});

test.each([
  ['a reworded question keeps its votes', 'Which one?', ['x', 'y', 'Z'], 1],
  ['reworded answers keep their votes', 'Which?', ['X', 'Y', 'Z'], 1],
  ['reordered answers do not', 'Which?', ['y', 'x', 'z'], 0],
  ['another question does not', 'Why?', ['p', 'q', 'r'], 0],
] as const)('on an edited slide, %s', (_, text, answers, votes) => {
  const { activity } = withVote();
  activity.follow({ id: 'push/2', question: { text, answers } });
  expect(activity.poll!.view).toMatchObject({ text, answers, counts: [0, votes, 0] });
});

test('asking again takes a new number, so that the votes that devices still hold do not count', () => {
  const { activity } = withVote();
  activity.follow({ ...slide, right: 0, hands: [2, 0, 0] });
  activity.follow({ ...slide, request: 'reset' });
  activity.poll!.vote(1, '7b');
  expect(activity.poll!.view).toMatchObject({ number: 8, isOpen: true, counts: [0, 0, 0], hands: [0, 0, 0] });
});

test('a restarted room asks the same question, and gives a new one the next number', () => {
  const { activity } = openClass([{ id: 'push/2', question: { number: 30, ...question }, votes: [[1, 2]] }]);
  activity.follow(slide);
  expect(activity.poll!.view).toMatchObject({ number: 30, counts: [0, 0, 1] });
  activity.follow({ id: 'merge/4', question });
  expect(activity.question!.number).toBe(31);
});

test("after its slide, a poll's result stays on a voter's screen, but an unanswered poll is cleared", () => {
  const answered = withVote();
  answered.activity.follow({ ...slide, right: 1 });
  answered.activity.follow({});
  expect(answered.activity.bulletinFor(1)!.lines).toEqual(['Your vote, "y", was right.']);
  const { activity, clock } = withVote();
  activity.follow({ ...slide, isClosed: true });
  activity.follow({});
  expect(activity.bulletinFor(1)).toEqual({ run: 0, sentAt: 0, lines: [] });
  clock.now = 3_000;
  expect(activity.bulletinFor(1)).toBeUndefined();
});

test('the window that was used last leads, until it has been silent for 15 seconds', () => {
  const { activity, controller, clock } = openClass();
  controller.showSlide({ ...slide, classId: 0, changedAt: 5 });
  clock.now = 14_999;
  expect(controller.showSlide({ classId: 0, changedAt: 4 })).toBe(false);
  expect(activity.question).toMatchObject(question);
  clock.now = 15_000;
  expect(controller.showSlide({ classId: 0, changedAt: 4, isHidden: true })).toBe(false);
  expect(controller.showSlide({ classId: 0, changedAt: 4 })).toBe(true);
  expect(activity.question).toBeUndefined();
});

test('a closed deck ends its poll, but not a run', () => {
  const { activity, controller, clock } = openClass();
  controller.showSlide({ ...slide, classId: 0, changedAt: 1 });
  clock.now = 15_000;
  controller.expire();
  expect(activity.poll).toBeUndefined();
  controller.showSlide({ question, act: 'rumor', position: 0, request: 'start', classId: 0, changedAt: 2 });
  clock.now = 60_000;
  controller.expire();
  expect(activity.isRunning).toBe(true);
});

test('what a key has started outlasts an unchanged slide, and ends with the next press in the deck', () => {
  const { activity, controller } = openClass();
  controller.showSlide({ ...slide, classId: 0, changedAt: 5 });
  controller.act('rumor');
  expect(activity.isRunning).toBe(false);
  controller.act('rumor');
  controller.showSlide({ ...slide, classId: 0, changedAt: 5 });
  expect(activity.isRunning).toBe(true);
  controller.showSlide({ ...slide, classId: 0, changedAt: 6 });
  expect(activity.demonstration).toBeUndefined();
});
