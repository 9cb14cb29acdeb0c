import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  BYTES,
  COUNT,
  MILLISECONDS,
  PER_SECOND,
  PROBABILITY,
  SECONDS,
  describeRefusal,
  readNumber,
} from '../../../../src/platform/text/read-number.ts';

test.each([
  ['15s', SECONDS, 15],
  ['~15', SECONDS, 15],
  ['About 15 Seconds', SECONDS, 15],
  ['14,8', SECONDS, 14.8],
  ['1200 ms', SECONDS, 1.2],
  ['6.563', PER_SECOND, 6.563],
  ['6 writes per second', PER_SECOND, 6],
  ['1.1s', MILLISECONDS, 1_100],
  ['4,500', MILLISECONDS, 4_500],
  ['1.000.000', COUNT, 1_000_000],
  ['10 000', COUNT, 10_000],
  ['10k', COUNT, 10_000],
  ['1,234.5', SECONDS, 1_234.5],
  ['1.5 kB', BYTES, 1_500],
  ['7%', PROBABILITY, 0.07],
  ['1.000', PROBABILITY, 1],
  ['0,125', PROBABILITY, 0.125],
])('%s is read as it was meant', (text, quantity, value) => {
  expect(readNumber(text, quantity)).toBe(value);
});

test.each(['', '.', '1 5', '1,2,3', '1..5', '1-2', '15x', 's', '1s5', '12,34.5', '15 kB', '1 constructor'])(
  '"%s" is refused with the unit and an example',
  (text) => {
    expect(readNumber(text, SECONDS)).toBeNaN();
    expect(describeRefusal(text, SECONDS)).toBe('expected a number of seconds, such as 2.5');
  },
);

test.each([
  ['1.000', BYTES, '1 or 1000'],
  ['1,500', SECONDS, '1.5 or 1500'],
  ['1.500', PER_SECOND, '1.5 or 1500'],
  ['1,500s', MILLISECONDS, '1500 or 1500000'],
])('%s is ambiguous', (text, quantity, readings) => {
  expect(readNumber(text, quantity)).toBeNaN();
  expect(describeRefusal(text, quantity)).toContain(`could mean ${readings};`);
});

test('what JavaScript reads as a number keeps its value, or is refused with both readings', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'00112589..e+-x '.split('')), minLength: 1, maxLength: 6 });
  const keepsValue = fc.property(text, (typed) => {
    fc.pre(typed.trim() !== '' && !Number.isNaN(Number(typed)));
    const value = readNumber(typed, COUNT);
    if (Number.isNaN(value)) expect(describeRefusal(typed, COUNT)).toContain(`could mean ${Number(typed)} or `);
    else expect(value).toBe(Number(typed));
  });
  await fc.assert(keepsValue, { seed: 1, numRuns: 2_000, examples: [['50.000'], ['1.500e3']] });
});
