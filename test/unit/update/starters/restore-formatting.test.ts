import { expect, test } from 'vitest';
import { restoreFormatting } from '../../../../src/update/starters/restore-formatting.ts';

const GIVEN = 'function f() {\n  const g = (x) => x;\n  return a && b;\n}\n';

test('treats added or dropped parentheses as formatting', () => {
  expect(restoreFormatting(GIVEN, 'function f() {\n\tconst g = x => x\n\treturn (\n\t\ta &&\n\t\tb\n\t)\n}\n')).toBe(
    GIVEN,
  );
});

test('a call that the learner has put around given code stays whole', () => {
  const mine = 'function f() {\n\tconst g = (x) => x;\n\treturn log(a && b);\n}\n';
  expect(restoreFormatting(GIVEN, mine)).toMatch(/return log\( ?a && b\);/);
});

test('preserves code that was pasted over a gap and its markers', () => {
  const gap = ['// --- your code starts here: f', "throw new Error('TODO step 01: f');", '// --- your code ends here'];
  const given = `const a = 'a';\nfunction f() {\n${gap.join('\n')}\n}\n`;
  const mine = 'const a = "a";\nfunction f() {\n\tif (k <= 1) return true;\n}\n';
  expect(restoreFormatting(given, mine)).toMatch(/^const a = 'a';[^]*if \(k <= 1\) return true;/);
});

test('a word that was put in front of a given line stays on that line', () => {
  const given = `const c = 1;\n\n${GIVEN}`;
  const mine = given.replace('function', 'export function').replaceAll('  ', '\t');
  expect(restoreFormatting(given, mine)).toBe(given.replace('function', 'export function'));
});
