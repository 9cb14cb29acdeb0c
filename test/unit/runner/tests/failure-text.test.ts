import { expect, test } from 'vitest';
import { wrapPart } from '../../../../src/runner/tests/render-outcome.ts';
import { checkSequences, EventLog, type Choice } from '../../../support/event-sequences.ts';
import { told } from '../../../support/one-node.ts';
import { inSituation } from '../../../support/step-test.ts';

const RUMOR = { key: 'rumor', value: 'a', version: 1, writer: 4 };
const push = (to: number, ...updates: (typeof RUMOR)[]) => ({ to, at: 0, message: { type: 'push', updates } });

test('equal messages are written once', () => {
  expect(told([])).toBe('sent nothing');
  expect(told([push(9), push(2), push(3)])).toBe('sent an empty push to nodes 9, 2 and 3');
  expect(told([push(9), push(9), push(9)])).toBe('sent an empty push to node 9 (3 messages)');
  expect(told([push(9, RUMOR), push(2)])).toBe('sent push {"a" v1 by 4} to node 9, and an empty push to node 2');
});

test('an update is never split across rows', () => {
  const text = `your code  sent ${'"a" v1 by 4 and '.repeat(6)}3 is suspect (inc 0, v2)`;
  for (let width = 40; width < 100; width++) {
    const rows = wrapPart(text, width);
    expect(rows.flatMap((row) => row.match(/"a" v1 by 4|3 is suspect \(inc 0, v2\)/g) ?? [])).toHaveLength(7);
    expect(Math.max(...rows.map((row) => row.length))).toBeLessThanOrEqual(width);
  }
});

test('a situation that is described with `when` comes before what the code did', () => {
  const situation = { when: 'when it knew nothing', expected: 'no error', because: 'it must not crash' };
  const fail = () => {
    throw new TypeError('x is undefined');
  };
  expect(() => inSituation(situation, fail)).toThrow(
    /^given +it knew nothing\nyour code +threw TypeError: x is undefined\n/,
  );
});

/** Fails when a key is written twice, if `isAffected` accepts that key. */
function writeTwice(isAffected: (key: string) => boolean) {
  const write = ({ story, keys }: { story: EventLog; keys: string[] }, choice: Choice) => {
    const key = choice.of(['a', 'b', 'constructor']);
    story.happens(() => `it wrote ${key}`);
    story.ensure(!keys.includes(key) || !isAffected(key), () => ({
      did: `lost ${key}`,
      expected: 'no loss',
      because: 'it matters',
    }));
    keys.push(key);
  };
  checkSequences({
    count: 5,
    length: 12,
    begin: () => ({ story: new EventLog(), keys: [] as string[] }),
    events: [write],
  });
}

test('a failing sequence is reported with the plainest key that still fails', () => {
  expect(() => writeTwice(() => true)).toThrow(/lost a\n/);
  expect(() => writeTwice((key) => key !== 'a')).toThrow(/lost b\n/);
  expect(() => writeTwice((key) => key === 'constructor')).toThrow(/lost constructor\n/);
});
