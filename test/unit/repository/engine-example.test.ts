import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

test('the program that opens docs/architecture.md prints what the page shows', () => {
  const page = readText(ROOT, 'docs/architecture.md');
  const [, program, output] = /```ts\n([^]+?)```[^]+?```text\n([^]+?)```/.exec(page)!;
  const options = { cwd: ROOT, input: program, encoding: 'utf8' } as const;
  expect(execFileSync(process.execPath, ['--input-type=module-typescript'], options)).toBe(output);
});
