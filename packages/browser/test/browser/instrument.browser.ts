import { runInThisContext, Script } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { instrumentFrames, instrumentLines, instrumentLoops } from '../../worker/instrument.ts';

test.each([
  ['a tail call', 'function f() {\n return g()\n}\nconst g = () => null.x\nf()', [4, 2, 5]],
  ['nested arrows', 'const f = a => b =>\n({ c: a.x.y });\nf(1)(2);', [2, 3]],
  ['a getter in a switch', 'const o = { get a() {\nswitch (1) { case 1:\nnull.x } } };\no.a', [3, 4]],
  ['a labeled loop', 'class A { constructor() {\nl: for (;;) {\nif (0) continue l; else null.x }}}\nnew A', [3, 4]],
])('an error in %s reports the line of each call', (_, code, expected) => {
  const lines: number[] = [];
  const run = runInThisContext(`(__frame, __count) => {'use strict';${instrumentLoops(instrumentFrames(code))}}`);
  expect(() =>
    run(
      (_error: unknown, line: number) => lines.push(line),
      () => {},
    ),
  ).toThrow(TypeError);
  expect(lines).toEqual(expected);
});

test.each(ALL_STEPS)('$folder still compiles with line tracking', (step) => {
  const { code } = transformSync(solutionOf(ROOT, step), { loader: 'ts', format: 'cjs' });
  expect(() => new Script(instrumentLoops(instrumentFrames(code)))).not.toThrow();
  expect(() => new Script(instrumentLoops(instrumentLines(code)))).not.toThrow();
});

test.each([
  ['branches without braces', 'if (0)\n a = 1;\nelse if (1)\n a = 2;\nelse\n a = 3;', [1, 3, 4], 2],
  ['a callback that is never called', 'a = [].map((x) =>\n x + 1).length;', [1], 0],
  ['a statement on several lines', 'a = [\n1,\n2].length;', [1, 2, 3], 2],
  ['a switch', 'switch (2) {\ncase 1: a = 1; break;\ncase 2: a = 2;\n}', [1, 3], 2],
  ['a labeled loop', 'l: for (let i = 0; i < 2; i++)\n for (;;) { a++; continue l }', [1, 2], 2],
  ['code without semicolons', 'a = 1\nif (a) a++\nelse a--\ndo a++\nwhile (a < 4)', [1, 2, 4], 4],
  ['an object from an arrow', 'const f = () => ({\n b: 5 });\na = f().b', [1, 2, 3], 5],
])('%s marks the lines that ran, and computes the same', (_, code, expected, result) => {
  const lines = new Set<number>();
  const body = instrumentLoops(instrumentLines(`{${code}\n}`));
  const run = runInThisContext(`(__ran, __count) => {'use strict'; let a = 0; ${body}; return a}`);
  const mark = (first: number, last: number) => {
    for (let line = first; line <= last; line++) lines.add(line);
  };
  expect(run(mark, () => {})).toBe(result);
  expect([...lines].sort((a, b) => a - b)).toEqual(expected);
});
