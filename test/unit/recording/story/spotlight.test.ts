import { expect, test } from 'vitest';
import { leg, moment } from '../../../../src/recording/story/moment.ts';
import { spotlightCards, spotlightMessages } from '../../../../src/recording/story/spotlight.ts';
import { flight, recordingWith } from './literal-recording.ts';

const news = { news: [{ about: -1, belief: 1 }] };
const pushes = [flight('push', 0, 1, news), flight('push', 0, 2, { outcome: 'under way' })];
const legs = [leg('hot', pushes), leg('cooled', [flight('feedback', 1, 0)])];
/** Only the first of the others brings news at the moment's time. */
const others = [flight('push', 4, 5, news), flight('push', 4, 6), flight('push', 4, 7, { ...news, arrive: 60 })];
const scene = { messages: [...pushes, ...others].map((each) => ({ flight: each, isFaint: false })) };

function messagesAt(flown: number, legCount: number): string[] {
  const spotlight = { moment: moment({ round: 2, at: 50 }, '', [], legs.slice(0, legCount)), flown, at: 0 };
  return spotlightMessages(scene as never, spotlight).map(({ flight: { to }, progress, isFaint, isLabeled }) =>
    [`to ${to} at ${progress}`, isFaint && 'faint', isLabeled && 'labeled'].filter(Boolean).join(', '),
  );
}

test('legs fly in turn, and a message that is still under way gets only halfway', () => {
  expect(messagesAt(0.5, 2)).toEqual(['to 1 at 0.5, labeled', 'to 2 at 0.25']);
  expect(messagesAt(1.5, 2)).toEqual(['to 1 at 1, faint', 'to 2 at 0.5, faint', 'to 0 at 0.5, labeled']);
});

test('a single leg is accompanied by the news that arrives with it', () => {
  expect(messagesAt(0.5, 1)).toEqual(['to 5 at 0.5, faint', 'to 1 at 0.5, labeled', 'to 2 at 0.25']);
  expect(messagesAt(1, 1)).toHaveLength(2);
});

/** Nodes 0 and 1 hold "a" from the start. Node 1 takes "b" 50 ms into round 2, and node 2 never has anything. */
function cardsAt(flown: number, down: number[] = []) {
  const routine = { name: 'probe', text: 'pinging', isRoutine: true };
  const states = ['a', 'b'].map((text) => [{ name: 'value', text }, routine]);
  const changes = Int32Array.of(0, 0, -1, 0, 0, 1, -1, 0, 2050, 1, -1, 1);
  const recording = recordingWith({ down, cards: { changes, states, initial: [], until: Infinity } });
  const spotlight = { moment: moment({ round: 2, at: 0 }, '', [0, 1, 2], legs.slice(0, 1)), flown, at: 0 };
  return spotlightCards(recording, spotlight).map(({ entries, isDown }) =>
    isDown ? 'down' : entries.map(({ was, text }) => (was ? `${was} → ${text}` : text)).join(', '),
  );
}

test("a card changes when its message arrives, and only the first node's has routine entries", () => {
  expect(cardsAt(0.9)).toEqual(['a, pinging', 'a']);
  expect(cardsAt(1)).toEqual(['a, pinging', 'a → b']);
  expect(cardsAt(1, [1])).toEqual(['a, pinging', 'down']);
});
