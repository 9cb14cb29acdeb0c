import { runInThisContext, Script } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { solutionOf } from '../../src/course/content/material.ts';
import { ALL_STEPS } from '../../src/course/content/steps.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import { instrumentFrames, instrumentLoops } from '../../web/worker/instrument.ts';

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
});
