import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { messageLabel, messageText, updateText, valueText } from '../../../../src/host/node/notation.ts';
import { inline } from '../../../../src/platform/text/line.ts';

const RUMOR = { key: 'rumor', value: 'a', version: 1, writer: 4 };
const SUSPECT = { key: 'member/3', value: 'suspect', version: 5, writer: 3 };

test.each([
  [RUMOR, '"a" v1 by 4'],
  [{ ...RUMOR, key: 'door', value: '' }, 'door="" v1 by 4'],
  [{ ...RUMOR, key: '7' }, '"7"="a" v1 by 4'],
  [{ key: 'rumor', version: 2, writer: 0 }, "{ key: 'rumor', version: 2, writer: 0 }"],
  [SUSPECT, '3 is suspect (inc 1, v5)'],
  [{ key: 'dead/3', value: 'dead', version: 1, writer: 3 }, '3 is dead'],
  [{ ...SUSPECT, version: 4 }, 'member/3="suspect" v4 by 3'],
  [{ ...SUSPECT, writer: 0 }, 'member/3="suspect" v5 by 0'],
  [{ ...RUMOR, version: '1' }, "{ key: 'rumor', value: 'a', version: '1', writer: 4 }"],
  [{ ...RUMOR, hops: 1 }, "{ key: 'rumor', value: 'a', version: 1, writer: 4, hops: 1 }"],
])('%j is written as %s', (update, text) => {
  expect(updateText(update)).toBe(text);
});

test.each([
  [{ type: 'push', updates: [RUMOR, SUSPECT] }, 'push {"a" v1 by 4, 3 is suspect (inc 1, v5)}'],
  [{ type: 'push', updates: [] }, 'an empty push'],
  [{ type: 'push', updates: RUMOR }, "push {updates: { key: 'rumor', value: 'a', version: 1, writer: 4 }}"],
  [{ type: 'feedback', key: 'rumor', version: 1, writer: 4, news: false }, 'feedback {rumor v1 by 4, news: false}'],
  [{ type: 'ping', seq: 2, origin: 0 }, 'ping {seq: 2, origin: 0}'],
  [{ type: 'delta', updates: [], wanted: ['rumor'] }, 'delta {updates: [], wanted: [rumor]}'],
  [{ kind: 'push' }, "message { kind: 'push' }"],
  [undefined, 'message undefined'],
])('%j is written as %s', (message, text) => {
  expect(messageText(message)).toBe(text);
});

test("an arrow's label has only what a ping piggybacks", () => {
  expect(messageLabel({ type: 'ping', seq: 2, origin: 0, updates: [SUSPECT] })).toBe('ping {3 is suspect (inc 1, v5)}');
});

test('a long value keeps the end in which it differs', () => {
  const values = ['server-a.example.com:7946', 'server-a.example.com:7947'];
  expect(values.map((value) => valueText(value, values))).toEqual(['"...le.com:7946"', '"...le.com:7947"']);
  expect(valueText(values[0]!, [])).toBe('"server-a.ex..."');
});

test('different values and updates never look alike in a terminal', async () => {
  const middle = fc.string({
    unit: fc.constantFrom('a', ' ', '\t', '…', '.', '’', "'", '\u200b', '\\', '"'),
    maxLength: 3,
  });
  const padding = fc.constantFrom(0, 8, 40).map((length) => 'x'.repeat(length));
  const property = fc.property(fc.uniqueArray(middle, { minLength: 2 }), padding, padding, (middles, start, end) => {
    const values = middles.map((each) => start + each + end);
    const writers = [
      (value: string) => valueText(value, values, 5),
      (value: string) => updateText({ ...RUMOR, value }),
    ];
    for (const write of writers) expect(new Set(values.map((value) => inline(write(value)))).size).toBe(values.length);
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
