import { expect, test } from 'vitest';
import { laidOutAs } from '../../../../src/learner/progress/lay-out.ts';

const GIVEN = 'function f() {\n  const g = (x) => x;\n  return a && b;\n}\n';

test('parentheses that a formatter adds or drops are layout', () => {
  expect(laidOutAs(GIVEN, 'function f() {\n\tconst g = x => x\n\treturn (\n\t\ta &&\n\t\tb\n\t)\n}\n')).toBe(GIVEN);
});

test('a call that the learner has put around given code stays whole', () => {
  const mine = 'function f() {\n\tconst g = (x) => x;\n\treturn log(a && b);\n}\n';
  expect(laidOutAs(GIVEN, mine)).toMatch(/return log\( ?a && b\);/);
});
