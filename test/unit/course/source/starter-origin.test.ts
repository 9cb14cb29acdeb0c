import { expect, test } from 'vitest';
import { originOf } from '../../../../src/course/source/starter-origin.ts';

test('a note in a given comment does not make an old file look new', () => {
  const [old, now] = ['// old\nf();\n', '// new\n// and more\nf();\n'];
  expect(originOf('// old, my note\nf();\n', [now, old])).toBe(old);
});

test("today's file does not look old because you deleted a helper that the old one did not have", () => {
  const [old, now] = ['// old\nf();\n', '// new\nf();\nfunction helper(a, b) { return a + b; }\n'];
  expect(originOf('// new\nf();\n', [now, old])).toBe(now);
});
