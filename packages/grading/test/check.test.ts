import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check as checkCommand, isExcerpt } from '../commands/check.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS, STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { styledSolution } from '../../../src/course/content/variants.ts';
import { currentStarter } from '../../../src/course/source/edition.ts';
import { withoutFence } from '../submissions/code-fence.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { parse } from '../../../src/terminal/usage.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { ROOT, rumorHere } from '../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';

const NO_COMMANDS = { commands: {}, packages: [] };

test('check grades the folder that it is given, not the reference', async () => {
  const folder = join(temporaryFolder(), 'mira');
  replaceFile(join(folder, 'steps', fileOf(STEPS[0]!)), currentStarter(ROOT, STEPS[0]!));
  const { stdout } = await rumorHere(['check', folder, '1', '--json']);
  expect(JSON.parse(stdout).submissions).toMatchObject([{ name: 'mira', total: 0, steps: [{ state: 'untouched' }] }]);
});

test.each([
  [['4'], [['4']]],
  [['03-merge'], [['3']]],
  [[join(ROOT, 'steps', '03-merge', 'merge.ts')], [['3']]],
  [[join(ROOT, 'steps', '03-merge')], [['3']]],
  [['1-2'], [['1'], ['2']]],
])('check %j runs the step command', async (argv, expected) => {
  const calls: (readonly string[])[] = [];
  const run = async ({ positionals }: Arguments): Promise<number> => (calls.push(positionals) === 1 ? 1 : 0);
  const step = async (): Promise<Command> => ({ name: 'step', summary: '', usage: '', flags: {}, run });
  expect(await checkCommand.run(parse(checkCommand, argv), { commands: { step }, packages: [] })).toBe(1);
  expect(calls).toEqual(expected);
});

test.each([
  ['```ts\nexport {};\n```\n', '\nexport {};\n'],
  ['let me know what is wrong: ```typescript\r\nexport {};\r\n```\r\nThanks', '\r\nexport {};\r\n'],
  ['```export {};```', 'export {};'],
  ['~~~\nError\n~~~\n~~~ts\nexport {};', '\n\n\n\nexport {};'],
  ['```typescript title="merge.ts" {1,3}\nexport {};\n```\n', '\nexport {};\n'],
  ['   ~~~~~~~~~~~~~~~ c++ `a` ~~~\n   export {\n    };\n~~~~~~~~~~~~~~~~\nThanks', '\nexport {\n };\n'],
  ['````\n/*\n```\n~~~~\n    ````\n*/\n````', '\n/*\n```\n~~~~\n    ````\n*/\n'],
  ['> > ```ts\n> > export {};\n> >\n> Thanks', '\nexport {};\n\n'],
  ['1. Code\n   - ```ts\n     export {};\n     ```\n', '\n\nexport {};\n'],
  ['```merge``` fails\n```\rexport {};\r```', '\n\rexport {};\r'],
  ['````ts\nexport {};\n```\n', '\nexport {};\n'],
  ['/*\n```\nexample\n```\n*/\nexport {};', undefined],
])('the code in %j is %j', (text, code) => {
  expect(withoutFence(text)).toBe(code ?? text);
});

const MERGE = styledSolution(ROOT, STEPS[2]!, 'unusual')!;
const LOG = '  x prefers the higher version\n'.repeat(200);
const fenced = (code: string): string => `\`\`\`\n${code}\`\`\`\n`;

test.each([
  ['its path', `// steps/03-merge/merge.ts\n${fenced(MERGE)}`],
  ['a line that looks like code', `const x = 1; doesn't work\n${fenced(MERGE)}`],
  ['a longer log', fenced(MERGE) + fenced(LOG)],
  ['a quoted function', fenced('export function isNewer() {}\n') + fenced(MERGE)],
  ['another step', fenced(currentStarter(ROOT, STEPS[3]!)) + fenced(MERGE)],
  ['an identical copy', fenced(MERGE) + fenced(MERGE)],
])("the step's file is found beside %s", (_name, message) => {
  expect(withoutFence(message, '03-merge/merge.ts')?.trim()).toBe(MERGE.trim());
});

test.each([
  '// Example: ```ts\n',
  '/**\n * ```ts\n * merge()\n * ```\n */\n',
  'const help = `\n~~~\nexample\n~~~\n`;\n',
])('source code keeps %j', (code) => {
  expect(withoutFence(MERGE + code, '03-merge/merge.ts')).toBe(MERGE + code);
});

test.each([
  ['merge.ts', fenced(MERGE) + fenced(`${MERGE}// Second attempt\n`)],
  ['message.txt', `${MERGE}Output:\n${fenced(LOG)}`],
])('an ambiguous %s gets no score', async (name, message) => {
  const file = join(temporaryFolder(), name);
  replaceFile(file, message);
  expect(await rumorHere(['check', file])).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('unclear which part'),
  });
  const { stdout } = await rumorHere(['grade', file, '--steps', '3', '--json']);
  expect(JSON.parse(stdout).submissions).toMatchObject([{ total: null }]);
});

test('check scores a file that was copied from a chat with its fence', async () => {
  const file = join(temporaryFolder(), 'message.md');
  replaceFile(file, `Is this right?\n\`\`\`ts\n${styledSolution(ROOT, STEPS[0]!, 'unusual')}\`\`\`\n`);
  expect(JSON.parse((await rumorHere(['check', file, '--json'])).stdout).submissions).toMatchObject([{ total: 10 }]);
});

test.each([
  ['merge.ts', 'return current === undefined || update.version > current.version;'],
  ['merge.ts', '```ts\nexport function isNewer(update, current) {\n  return true;\n}\n```'],
  ['merge.ts', "import type { Merge } from '../../src/gossip/types.ts';\nexport const merge: Merge = () => [];"],
  ['rumor-decay.ts', 'export function createNode(setup) {\n  return new RumorNode(setup);\n}'],
])('check explains that this is only part of %s: %j', async (name, code) => {
  const file = join(temporaryFolder(), name);
  replaceFile(file, code);
  await expect(checkCommand.run(parse(checkCommand, [file]), NO_COMMANDS)).rejects.toThrow('has only part of step');
});

test('check does not test the step in place of another file in its folder', async () => {
  const file = join(ROOT, 'steps', '03-merge', 'README.md');
  await expect(checkCommand.run(parse(checkCommand, [file]), NO_COMMANDS)).rejects.toThrow('expected the whole file');
});

test('a whole file is no excerpt, even without its header comment', () => {
  const withoutHeader = (code: string): string => code.slice(code.indexOf('*/') + 2);
  expect(ALL_STEPS.filter((step) => isExcerpt(step, withoutHeader(solutionOf(ROOT, step))))).toEqual([]);
  expect(isExcerpt(STEPS[0]!, 'export const selectPeers = () => [];')).toBe(false);
});
