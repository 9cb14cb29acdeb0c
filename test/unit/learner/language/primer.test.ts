import { inspect } from 'node:util';
import { runInNewContext } from 'node:vm';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { readDocument } from '../../../../src/course/content/read-document.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const PRIMER = 'docs/typescript.md';
const examples = readDocument(ROOT, PRIMER).fences.filter(({ language }) => language === 'ts');

test.each(examples)('the example on line $line prints what its comments say', ({ lines }) => {
  const promised = lines.flatMap((text) => /console\.log.*; \/\/ (.+)/.exec(text)?.[1] ?? []);
  const printed: string[] = [];
  const log = (...values: unknown[]) =>
    printed.push(values.map((value) => (typeof value === 'string' ? value : inspect(value))).join(' '));
  runInNewContext(transformSync(lines.join('\n'), { loader: 'ts' }).code, {
    console: { log },
    TextEncoder,
    TextDecoder,
  });
  expect(promised).not.toEqual([]);
  expect(printed).toEqual(promised);
});
