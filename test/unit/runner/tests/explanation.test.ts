import { expect, test } from 'vitest';
import { besideLabel, explanationText, type Explanation } from '../../../../src/runner/tests/explanation.ts';

const WHOLE: Explanation = { did: 'sent\n  nothing', expected: 'a message', because: 'a rumor that nobody tells dies', replay: 'node rumor play 2 --seed 7' };

test('an explanation is a text with a column of labels', () => {
  expect(explanationText(WHOLE)).toBe(
    ['your code  sent', '             nothing', 'expected   a message', 'because    a rumor that nobody tells dies', 'replay     node rumor play 2 --seed 7'].join('\n'),
  );
});

test('what does not fit stands beside the label', () => {
  expect(['expected   a message', '           a second line', 'expected of it', 'TypeError: no'].map(besideLabel)).toEqual([11, 0, 0, 0]);
});
