import * as node from 'node:buffer';
import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { Buffer as BufferShim, isUtf8 } from '../sandbox/guest/buffer-shim.ts';
import { takeIn } from '../submissions/on-disk.ts';
import { judge } from '../scoring/judge.ts';
import { createSandboxCheck } from '../hand-in/sandbox-check.ts';
import { findRiskyFeatures } from '../sandbox/unsupported-apis.ts';
import { isDone, required } from '../../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../../src/runner/tests/runner.ts';
import { benchFor, ownOf, solutionOf } from './bench.ts';

const step = STEPS[0]!;
const code = realpathSync(mkdtempSync(join(tmpdir(), 'rumor-judge-')));
const bench = await benchFor(1);
const runner = await TestRunner.open({ root: ROOT, code, secondOpinion: createSandboxCheck(code) });
afterAll(() => runner.close().then(() => removeFolder(code)));

test.each([
  ["import { Buffer as B } from 'node:buffer'; Buffer.from(B.from('ä')).toString();", true],
  ['function unused() { return process.pid; }', true],
  ['JSON.parse(new TextDecoder().decode(Uint8Array.of(49).buffer));', true],
  ['await 0;', false],
  ["import { EOL } from 'node:os'; console.log(EOL);", false],
  ['console.debug = () => {};', false],
])('watch mode and the grader agree on %s', async (line, done) => {
  mkdirSync(join(code, step.folder), { recursive: true });
  writeFileSync(join(code, fileOf(step)), `${line}\n${ownOf(step)}`);
  let reportedEarly = false;
  const outcome = await runner.run(step, { onPass: () => void (reportedEarly = true) });
  const { total } = await judge(bench, [...takeIn(code)][0]!);
  expect(required(outcome).filter(({ passed }) => !passed)).toEqual([]);
  expect([isDone(outcome), total === 10, reportedEarly]).toEqual([done, done, false]);
  expect(outcome.trouble?.place?.line).toBe(done ? undefined : 1);
});

test.each([
  `const inherited = Object.getOwnPropertyNames(({})['_' + '_proto__']);
   const copy = structuredClone(Object.fromEntries(inherited.map((key) => [key, [1]])));
   if (Object.keys(copy).length !== inherited.length) throw new Error('lost a key');
   if (structuredClone(Uint8Array.of(1)).length !== 1) throw new Error('bad copy');`,
  'console.info(Object.assign({}, { id: (1).toString() }), new RegExp("a")); // the process is global',
  "import { type Update } from '../../src/gossip/types.ts';",
])('the grader supports %s, so the pass is reported without it', async (line) => {
  mkdirSync(join(code, step.folder), { recursive: true });
  writeFileSync(join(code, fileOf(step)), `${line}\n${ownOf(step)}`);
  let reportedEarly = false;
  await runner.run(step, { onPass: () => void (reportedEarly = true) });
  const { total } = await judge(bench, [...takeIn(code)][0]!);
  expect([reportedEarly, total]).toEqual([true, 10]);
});

test('aborting ends a sandbox run that would never finish', async () => {
  writeFileSync(join(code, fileOf(step)), `while (typeof process === 'undefined');\n${ownOf(step)}`);
  await expect(createSandboxCheck(code).objection(step, AbortSignal.abort())).rejects.toThrow('aborted');
});

test('ordinary code needs no sandbox check, even after reformatting', () => {
  for (const each of STEPS) {
    const source = `// process the global list\n${solutionOf(each).replaceAll("'", '"')}console.log(new Map().get(1));`;
    expect(findRiskyFeatures(source, solutionOf(each))).toEqual([]);
  }
});

test('the Buffer shim encodes and decodes strings like Node', async () => {
  const agree = (bytes: Uint8Array, text: string): void => {
    expect(BufferShim.from(bytes as never).toString()).toBe(Buffer.from(bytes).toString());
    expect([isUtf8(bytes), isUtf8(Buffer.from(text))]).toEqual([node.isUtf8(bytes), true]);
    expect([...BufferShim.from(text, 'utf8')]).toEqual([...Buffer.from(text)]);
  };
  agree(Uint8Array.of(0xef, 0xbb, 0xbf, 65), '');
  const unit = fc.constantFrom('a', 'ä', '€', '😀');
  await fc.assert(fc.property(fc.uint8Array(), fc.string({ unit }), agree), { seed: 1 });
});
