import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findCompiler } from '../../../../src/course/source/compiler.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { checkLanguage, errorsIn } from '../../../../src/learner/language/check-language.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test("the compiler's output is read with Windows paths and line ends, and with its details", () => {
  const output = [
    "steps\\02-push\\push.ts(31,5): error TS2322: Type 'string[]' is not assignable to type 'number[]'.",
    "  Type 'string' is not assignable to type 'number'.",
    "steps/02-push/own.test.ts(40,1): error TS2304: Cannot find name 'x'.",
    '',
  ].join('\r\n');
  expect(errorsIn(output)).toEqual([
    {
      kind: 'type',
      file: 'steps/02-push/push.ts',
      line: 31,
      message: "Type 'string' is not assignable to type 'number'.",
    },
  ]);
});

test('the compiler is a program of its own, so that a cancel ends it', async () => {
  const { command, args } = await findCompiler();
  expect(args).toEqual([]);
  const child = spawn(command, ['--version'], { stdio: ['ignore', 'pipe', 'ignore'] });
  let printed = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text));
  await once(child, 'close');
  expect(printed).toMatch(/^Version \d/);
});

test('a compiler that cannot be started finds no errors, and ends nothing', async () => {
  // With such a folder spawn throws at once, as it does for a program that is blocked.
  expect(await checkLanguage('\0', STEPS[0]!)).toEqual([]);
});

test('a check reports on the current file, even after an aborted check', async () => {
  const root = temporaryFolder();
  const step = STEPS[0]!;
  const save = (name: string, text: string) => replaceFile(join(root, 'steps', step.folder, name), text);
  save('../tsconfig.json', '{}');
  save('tsconfig.json', '{}');
  const mistake = 'export const has = (ids: number[]) => 3 in ids;';

  save(step.file, mistake);
  expect(await checkLanguage(root, step)).toMatchObject([{ line: 1, message: expect.stringContaining('includes') }]);

  const outdated = new AbortController();
  void checkLanguage(root, step, { signal: outdated.signal });
  await new Promise(setImmediate);
  outdated.abort();
  save(step.file, `\n${mistake}`);
  expect(await checkLanguage(root, step)).toMatchObject([{ line: 2 }]);

  save(step.file, 'export const has = (ids: number[]) => ids.includes(3);');
  expect(await checkLanguage(root, step)).toEqual([]);
});
