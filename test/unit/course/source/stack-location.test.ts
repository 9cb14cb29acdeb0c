import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { isGivenCode, placeIn } from '../../../../src/course/source/stack-location.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { filesOnDisk, WORKSHOP } from '../../../../src/course/source/files-on-disk.ts';

const STEPS = join(ROOT, 'steps');
const FILE = join(STEPS, '02-push', 'push.ts');
const IN_PUSH = { file: 'steps/02-push/push.ts', line: 7 };

test.each([
  ['a bare frame', `    at ${FILE}:7:3`],
  ['a frame with a name', `    at PushNode.handle (${FILE}:7:3)`],
  ['a method under another name', `    at Object.handle [as again] (${FILE}:7:3)`],
  ['an address, with the mark that makes it new', `    at handle (${pathToFileURL(FILE)}?t=12:7:3)`],
])('finds the file and the line in %s', (_what, frame) => {
  expect(placeIn(`Error: no\n    at test (/elsewhere/x.ts:1:1)\n${frame}\n    at main (${FILE}:90:1)`, STEPS, WORKSHOP)).toEqual(IN_PUSH);
});

test('a folder with a space and a bracket in its name is found', () => {
  const steps = resolve(ROOT, '..', 'a (b) c', 'steps');
  expect(placeIn(`    at f (${join(steps, 'x.ts')}:4:2)`, steps, WORKSHOP)).toMatchObject({ line: 4 });
});

test('a folder whose name begins alike is another one, and a message is no frame', () => {
  expect(placeIn(`Error: at (${FILE}:1:1)\n    at f (${STEPS}-old/02-push/push.ts:7:3)\n    at Array.map (<anonymous>)`, STEPS, WORKSHOP)).toBe(undefined);
});

test('calls that call each other without end are placed where they do: which of them came last is chance', () => {
  const frames = [91, 7, 8, 7, 8, 7, 8, 7, 8].map((line) => `    at f (${FILE}:${line}:1)`).join('\n');
  expect(placeIn(`RangeError: Maximum call stack size exceeded\n${frames}`, STEPS, WORKSHOP)).toEqual({ ...IN_PUSH, cycle: ['f'] });
  expect(placeIn(`TypeError: no\n${frames}`, STEPS, WORKSHOP)).toMatchObject({ line: 91 });
});

const SUSPICION = '06-suspicion/suspicion.ts';
const REPAIR = '07-anti-entropy/anti-entropy.ts';

test.each([
  ['given code of an earlier step', SUSPICION, 'this.hearing([update]'],
  ['a gap of an earlier step', SUSPICION, 'const version = 3'],
  ['given code of the same step', REPAIR, 'return isNewer('],
])("an error in %s also names the learner's call", (_, file, text) => {
  const find = (name: string, code: string) => {
    const lines = readFileSync(join(ROOT, 'solutions', name), 'utf8').split('\n');
    return { file: `solutions/${name}`, line: lines.findIndex((line) => line.includes(code)) + 1 };
  };
  const frames = [find(file, text), find(REPAIR, 'of message.updates'), find(REPAIR, 'return this.answer(')];
  const stack = frames.map((frame) => `    at f (${join(ROOT, frame.file)}:${frame.line}:1)`).join('\n');
  expect(placeIn(stack, join(ROOT, 'solutions'), WORKSHOP)).toEqual({ ...frames[0], caller: frames[1] });
});

test.each([
  ['RangeError: Maximum call stack size exceeded', (name: string, at: string) => `    at SuspicionNode.${name} (${at})`],
  ['too much recursion', (name: string, at: string) => `${name}@${at}`],
])("after %s, the cycle starts at the learner's own function", (message, frame) => {
  const file = join(ROOT, 'solutions', SUSPICION);
  const lineOf = (code: string) => readFileSync(file, 'utf8').split('\n').findIndex((line) => line.includes(code)) + 1;
  const calls = { hearing: 'effects.push(...this.hear(', write: 'this.hearing([update]', hear: 'this.write(statement(member' };
  const cycle = Object.entries(calls).map(([name, code]) => frame(name, `${file}:${lineOf(code)}:1`));
  const stack = [message, frame('statement', `${file}:${lineOf('const version = 3')}:1`), ...cycle, ...cycle, ...cycle].join('\n');
  expect(placeIn(stack, join(ROOT, 'solutions'), WORKSHOP)).toMatchObject({ line: lineOf(calls.hear), cycle: ['hear', 'write', 'hearing'] });
});

test.each([0, 1, 2])('a recursion is blamed on the same line if the stack runs out in its function %i', (offset) => {
  const frames = Array.from({ length: 20 }, (_, depth) => {
    const index = (depth + offset) % 3;
    return `    at f${index} (${join(STEPS, '02-push', 'unmarked.ts')}:${index + 1}:1)`;
  });
  const stack = ['RangeError: Maximum call stack size exceeded', ...frames].join('\n');
  expect(placeIn(stack, STEPS, WORKSHOP)).toMatchObject({ line: 1, cycle: ['f0', 'f2', 'f1'] });
});

test("a line that the learner wrote outside the markers is not the course's", () => {
  const root = temporaryFolder();
  const file = 'steps/03-merge/merge.ts';
  const solution = readFileSync(join(ROOT, 'solutions/03-merge/merge.ts'), 'utf8');
  const source = solution.replace(/^export function isNewer.*\n/m, '$&  return update.version > current.version;\n');
  replaceFile(join(root, 'solutions/03-merge/merge.ts'), solution);
  replaceFile(join(root, file), source);
  const line = source.split('\n').findIndex((text) => text.startsWith('export function isNewer')) + 1;
  expect([line, line + 1].map((each) => isGivenCode({ file, line: each }, filesOnDisk(root)))).toEqual([true, false]);
});
