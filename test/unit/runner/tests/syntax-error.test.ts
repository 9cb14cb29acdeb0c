import { join } from 'node:path';
import { transformWithOxc } from 'vite';
import { expect, test } from 'vitest';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { doesNotParse } from '../../../../src/runner/tests/parse-errors.ts';
import { troubleLines } from '../../../../src/runner/tests/render-outcome.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test.each(['', '    ', '\t', 'f(1, 2, 3); '.repeat(20)])('a syntax error after %j gets a caret', async (before) => {
  const root = temporaryFolder();
  const file = join(root, 'step.ts');
  const source = `\n${before}const x = ]; ${'g(); '.repeat(30)}\n`;
  replaceFile(file, source);
  const error = (await transformWithOxc(source, file).catch((thrown: unknown) => thrown)) as { message: string };
  const lines = troubleLines(1, doesNotParse(error, process.cwd())!, { width: 80 }).map(textOf);
  const at = lines.findIndex((text) => text.startsWith('    line 2: '));
  expect(lines[at]![lines[at + 1]!.indexOf('^')]).toBe(']');
  expect(lines[at]!.length).toBeLessThanOrEqual(80);
  expect(lines.join('\n')).toContain('docs/typescript.md');
});
