import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadCode } from '../../../../src/course/source/load-code.ts';
import { NPM } from '../../../../src/platform/process/npm-command.js';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { solutionLine, solutionsWith, temporaryFolder } from '../../support/code-folder.ts';
import { findUnreadableStep } from '../../../../src/runner/tests/source-problems.ts';

const SENTENCE = 'is encoded as UTF-16 and cannot be run: save it as UTF-8 (node rumor update converts files in steps/)';

test.each([
  ['little', [0xff, 0xfe, 0x61, 0]],
  ['big', [0xfe, 0xff, 0, 0x61]],
])('a file in UTF-16, the %s end first, is told how to be saved', async (_end, bytes) => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, '01-peer-selection'));
  writeFileSync(join(folder, '01-peer-selection', 'select-peers.ts'), Buffer.from(bytes));
  await expect(loadCode(folder, STEPS[0]!)).rejects.toThrow(`select-peers.ts ${SENTENCE}`);
});

test('a character that nobody sees is told with its line, and may stand in a comment', async () => {
  const withHidden = (before: string) => (code: string) => code.replace(before, `\u200b${before}`);
  const [FILE, STEP] = ['01-peer-selection/select-peers.ts', STEPS[0]!];
  const folder = solutionsWith(FILE, withHidden('const others'));
  const sentence = `select-peers.ts has an invisible character on line ${solutionLine(FILE, 'const others')},`;
  expect(findUnreadableStep(folder, '.', STEP)?.message).toMatch(sentence);
  await expect(loadCode(folder, STEP)).rejects.toThrow(sentence);
  expect(findUnreadableStep(solutionsWith(FILE, withHidden('Step 01')), '.', STEP)).toBeUndefined();
});

test('the file that stands in the way is named, also where it is that of an earlier step', () => {
  const folder = solutionsWith('01-peer-selection/select-peers.ts', (code) => `<<<<<<< mine\n${code}=======\n>>>>>>> theirs\n`);
  const trouble = findUnreadableStep(folder, '.', STEPS[2]!);
  expect(trouble?.message).toMatch(/^\.\/01-peer-selection\/select-peers\.ts has git merge conflict markers/);
  expect(trouble?.place?.line).toBe(1);
  rmSync(join(folder, '02-push/push.ts'));
  expect(findUnreadableStep(folder, '.', STEPS[2]!, new Map([['01-peer-selection/select-peers.ts', '']]))?.message).toMatch(/push\.ts is missing\..*node rumor reset 2/);
});

test('an export that is missing is named', async () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, '02-push'));
  writeFileSync(join(folder, '02-push', 'push.ts'), 'export const push = () => [];');
  await expect(loadCode(folder, STEPS[1]!)).rejects.toThrow('02-push/push.ts must export a function named createNode; got undefined');
});

test('a run names the file of an earlier step that cannot be read, or lies there under another name', async () => {
  const FILE = '01-peer-selection/select-peers.ts';
  const torn = solutionsWith(FILE, (code) => `<<<<<<< mine\n${code}=======\n>>>>>>> theirs\n`);
  await expect(loadCode(torn, STEPS[1]!)).rejects.toThrow(`${FILE} has git merge conflict markers`);
  const renamed = solutionsWith(FILE, (code) => `${code}\n`);
  rmSync(join(renamed, FILE));
  writeFileSync(join(renamed, `${FILE}.txt`), '');
  await expect(loadCode(renamed, STEPS[1]!)).rejects.toThrow(`${FILE} is missing, but ${FILE}.txt exists`);
});

test('a helper file with other capitals is named', () => {
  const folder = solutionsWith('01-peer-selection/select-peers.ts', (code) => `import { x } from './my-helper.ts';\n${code}`);
  writeFileSync(join(folder, '01-peer-selection', 'MyHelper.ts'), '');
  expect(findUnreadableStep(folder, '.', STEPS[0]!)?.message).toContain('imports my-helper.ts, but the file is named MyHelper.ts');
});

test('so is one that is imported with await', () => {
  const awaiting = (code: string) => `const { x } = await import('./h.ts');\n${code}`;
  const folder = solutionsWith('01-peer-selection/select-peers.ts', awaiting);
  writeFileSync(join(folder, '01-peer-selection', 'h.ts'), '\uFEFFexport const x = 1;', 'utf16le');
  expect(findUnreadableStep(folder, '.', STEPS[0]!)?.message).toMatch(/imports h.ts, .*UTF-16/);
});

test('a run names it too, also where another helper imports it', async () => {
  const folder = solutionsWith('01-peer-selection/select-peers.ts', (code) => `import '../all.ts';\n${code}`);
  writeFileSync(join(folder, 'all.ts'), "export * from './my-helper.ts';");
  writeFileSync(join(folder, 'MyHelper.ts'), '');
  await expect(loadCode(folder, STEPS[0]!)).rejects.toThrow('imports my-helper.ts, but the file is named MyHelper.ts');
});

test.each(['The service was stopped', 'You installed esbuild for another platform'])('"%s" is not blamed on the code', async (said) => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, '01-peer-selection'));
  writeFileSync(join(folder, '01-peer-selection', 'select-peers.ts'), `throw Error('${said}');`);
  await expect(loadCode(folder, STEPS[0]!)).rejects.toThrow(`esbuild failed to start: run ${NPM} ci`);
});

test.each([
  ["  import '../02_push/push.ts';", 'the file is named 02-push/push.ts'],
  ['=======', 'has git merge conflict markers'],
  ['>>>>>>> theirs', 'has git merge conflict markers'],
  ['class A { @logged run() {} }', 'uses a decorator on line 1'],
  ['class A { static accessor count = 0 }', 'uses an accessor field on line 1'],
])('%s in a step is named', (line, sentence) => {
  const folder = solutionsWith('01-peer-selection/select-peers.ts', (code) => `${line}\n${code}`);
  expect(findUnreadableStep(folder, '.', STEPS[0]!)?.message).toContain(sentence);
});

test('nothing inside a comment is blamed', () => {
  const folder = solutionsWith('02-push/push.ts', (code) => `/*\n<<<<<<< a\n=======\n>>>>>>> b\n@todo\nimport './Push.ts.bak';\n*/\n${code}`);
  expect(findUnreadableStep(folder, '.', STEPS[1]!)).toBeUndefined();
});

test.each(['const zähler = 1;', '\u00a0let a;'])('%s in a Windows code page is told to be saved in UTF-8', (line) => {
  const folder = solutionsWith('02-push/push.ts', () => '');
  writeFileSync(join(folder, '02-push/push.ts'), `// ü\n${line}`, 'latin1');
  expect(findUnreadableStep(folder, '.', STEPS[1]!)?.message).toContain('invalid UTF-8 on line 2');
});

test('a helper in JSON that cannot be read is named with its line', () => {
  const folder = solutionsWith('01-peer-selection/select-peers.ts', (code) => `import k from '../k.json';\n${code}`);
  writeFileSync(join(folder, 'k.json'), '{\n"k": 4,\n}');
  expect(findUnreadableStep(folder, '.', STEPS[0]!)?.message).toContain('imports k.json, line 2: ');
});

test('a type that is exported like a value gets advice', async () => {
  const said = "The requested module './a.ts' does not provide an export named 'Peer'";
  const folder = temporaryFolder();
  mkdirSync(join(folder, '01-peer-selection'));
  writeFileSync(join(folder, '01-peer-selection', 'select-peers.ts'), `throw new SyntaxError("${said}");`);
  await expect(loadCode(folder, STEPS[0]!)).rejects.toThrow('if it is a type, import it as "type Peer"');
});
