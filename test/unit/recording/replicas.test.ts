import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as reference from '../../../solutions/10-applications/applications.ts';
import { APPLICATIONS, COUNTER, openingFrames, SYNC } from '../../../src/course/content/applications.ts';
import { stopIfEndless } from '../../../src/host/watchdog/cpu-limit.ts';
import type { Applications } from '../../../src/sim/clients/applications.ts';
import { OBVIOUS_DESIGNS } from '../../../src/sim/clients/obvious.ts';
import type { Move } from '../../../src/sim/histories/history.ts';
import { add, cartRules, edit, like } from '../../../src/sim/histories/rules.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { fitsIn } from '../../../src/terminal-viewer/close-up/cards.ts';
import { drawReplicaFrame } from '../../../src/terminal-viewer/close-up/replicas.ts';
import { ensureHistories } from '../../support/histories.ts';

const withCounter = (createCounter: Applications['createCounter'], ...moves: Move[]) =>
  COUNTER.frameAfter({ ...reference, createCounter }, moves);

test.each(APPLICATIONS)('the obvious $name goes wrong only in the last event of its opening', (application) => {
  const frames = openingFrames(application);
  expect(frames.filter(({ isWrong }) => isWrong)).toEqual([frames.at(-1)]);
  expect(application.frameAfter(reference, application.opening).isWrong).toBe(false);
});

test.each(APPLICATIONS)('no moves by hand make a correct $name look wrong', async (application) => {
  const moves = [0, 1].flatMap((at): Move[] => [
    SYNC,
    { type: 'crash', at },
    ...application.actions.map(({ move }) => move(at)),
  ]);
  const property = fc.property(fc.array(fc.constantFrom(...moves), { maxLength: 14 }), (played) => {
    expect(application.frameAfter(reference, played)).toMatchObject({ isWrong: false });
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test('replicas that show the same count may be behind, or agree on a wrong answer', () => {
  const { createCounter } = OBVIOUS_DESIGNS;
  expect(withCounter(createCounter, like(0), like(1)).verdict).toMatch(/^Each replica is behind/);
  expect(withCounter(createCounter, like(0), like(1), SYNC)).toMatchObject({
    caption: `All replicas sync. Replica 1's write to "likes" overwrites replica 0's.`,
    verdict: 'The replicas agree on a wrong answer. Expected: 2.',
  });
});

test.each([
  [0, like(0), 'The replicas agree, but a restart lost the only copy of 1 like.'],
  [1, add(0, 'tea'), 'The replicas agree, but a restart lost the only copy of the add of "tea".'],
  [2, edit(0), 'A restart lost the edit "in Oslo", so both replicas refuse to show the owner the page.'],
])('by hand, application %i says what a restart has lost', (index, move, verdict) => {
  const after = (...moves: Move[]) => APPLICATIONS[index]!.frameAfter(reference, moves).verdict;
  expect(after(move, { type: 'crash', at: 0 }, SYNC)).toBe(verdict);
  expect(after(move, SYNC, { type: 'crash', at: 0 }, SYNC)).toBe('The replicas agree on the right answer.');
});

test("a card shows the store's own versions and writers where they decided a sync", () => {
  const { cards } = withCounter(OBVIOUS_DESIGNS.createCounter, like(0), like(0), like(1), SYNC);
  expect(cards.map(({ decision }) => decision)).toEqual([undefined, 'store: v2 by p0 beats v1 by p1']);
});

test('a failure ends on the wrong replica, and its reason names no remove that did not happen', () => {
  // As in a step's tests, the watchdog must start before timers are forbidden.
  stopIfEndless(1_000, () => undefined);
  const play = () => ensureHistories(cartRules(OBVIOUS_DESIGNS.createCart), 2, [[add(0, 'milk'), add(1, 'tea')]]);
  const wrong = { shows: 'tea', state: 'wrong', entries: [{ text: 'cart = ["tea"]', was: '["milk"]' }] };
  return expect(Promise.resolve().then(play)).rejects.toMatchObject({
    explanation: { because: 'replica 0 added "milk", and no user removed it' },
    input: { picture: { frames: [{ isWrong: false }, { isWrong: false }, { cards: [wrong, {}] }] } },
  });
});

test('code that throws stops at that event', () => {
  const frame = withCounter(() => ({ count: () => 0, like: () => JSON.parse('') }), like(1), SYNC);
  expect(frame).toMatchObject({ caption: 'Replica 1 takes a like.', verdict: expect.stringContaining('SyntaxError') });
});

test.each([7, 12, 24])('1,000 long keys fit in %i rows, and the cards say how many there are', (rows) => {
  const keys = Array.from({ length: 1_000 }, (_, index) => `${'長x'.repeat(200)}${index}`);
  const frame = withCounter(
    (store) => ({ count: () => 0, like: () => keys.forEach((key) => store.set(key, key)) }),
    like(0),
  );
  const size = { columns: 81, rows };
  const lines = drawReplicaFrame(frame, { ...size, unicode: true });
  expect(fitsIn(lines, size)).toBe(true);
  expect(lines.map(textOf).join()).toMatch(/99\d more keys/);
});
