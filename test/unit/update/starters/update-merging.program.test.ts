import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps, gapsIn, starterOf, withoutMarks } from '../../../../src/course/content/gaps.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { readPartialStep as howFarWritten } from '../../../../src/course/source/partial-step.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { withoutComments } from '../../../../src/course/content/without-comments.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { outdated, tellSpared, update } from '../../../../src/update/starters/update.ts';
import { ROOT } from '../../support/cli.ts';
import { learnersRepository, numbers } from '../../learner/progress/repository.ts';
import { filesOnDisk } from '../../../../src/course/source/files-on-disk.ts';

const NOW = new Date('2026-01-02T03:04:05.678Z');
const RELEASED_05 = 'test/earlier/05-failure-detection/failure-detection-640c0a9.ts.txt';

/** A repository of somebody who has finished five steps in the version before. */
function fromBefore() {
  const repository = learnersRepository();
  cpSync(join(ROOT, 'test', 'earlier'), join(repository.root, 'test', 'earlier'), { recursive: true });
  for (const step of STEPS.slice(0, 5)) cpSync(join(ROOT, 'test', 'earlier', fileOf(step)), join(repository.root, 'steps', fileOf(step)));
  for (const { number } of STEPS.slice(5)) repository.write(number, repository.solution(number));
  return repository;
}

const DONE = Number.POSITIVE_INFINITY;

/** Does a folder in which code is tried have the step as the learner has it? */
const isAsItWas = (root: string, code: string, step: Step) => readText(code, fileOf(step)) === readText(root, `steps/${fileOf(step)}`);

/** An update that is told that all goes on passing. */
const updateAll = (root: string, steps = outdated(root)) => update(root, steps, NOW, async () => DONE);

test('given code of the version before is found, and only that', () => {
  const { root, write, solution } = fromBefore();
  expect(numbers(outdated(root))).toEqual([4, 5]);
  expect(numbers(outdated(root, 5))).toEqual([4]);
  for (const { number } of STEPS) write(number, solution(number));
  expect(outdated(root)).toEqual([]);
});

test('additions of a learner, other imports and other comments are no older version', () => {
  const { root, write, solution } = fromBefore();
  for (const { number } of STEPS) write(number, solution(number).replace(/^ *\/\/ (?!---).*$/gm, '').replace('NodeSetup', 'NodeSetup, Random as Chance'));
  write(4, `${solution(4)}\nfunction help(): void {}\n`);
  write(5, solution(5).replaceAll('\n', '\r\n'));
  expect(outdated(root)).toEqual([]);
});

test('what stands in the gaps stays, around it is the code of this version, and undo brings the old file back', async () => {
  const { root, read, write, solution } = fromBefore();
  const mine = fillGaps(read(5), ({ lines }, i) => [`    // mine ${i}`, ...lines]);
  write(5, mine);
  const { changed, backup, left } = await updateAll(root);
  expect([numbers(changed), left]).toEqual([[4, 5], []]);
  expect(gapsIn(read(5)).map(({ lines }) => lines)).toEqual(gapsIn(mine).map(({ lines }) => lines));
  const empty = (code: string): string => fillGaps(code, () => []);
  expect(empty(read(5))).toBe(empty(solution(5)));
  expect(outdated(root)).toEqual([]);
  expect(backup).toBeDefined();
  undo(root, NOW);
  expect(read(5)).toBe(mine);
});

test('a step that is not begun gets its start of this version', async () => {
  const { root, read, write } = fromBefore();
  write(5, fillGaps(read(5), ({ task }) => [`    throw new Error('TODO step 05: ${task}');`]));
  await updateAll(root);
  expect(read(5).match(/TODO step 05/g)).toHaveLength(5);
});

test('a gap whose mark has other words keeps its code', async () => {
  const { root, read, write, solution } = fromBefore();
  write(4, read(4).replace('tell peers what is hot ---', 'say what is hot ---'));
  const { left } = await updateAll(root);
  expect(left).toEqual([]);
  expect(read(4)).toContain('const effects = push(');
  expect(gapsIn(read(4))).toHaveLength(gapsIn(solution(4)).length);
});

test('what was imported for a gap is imported still, and once, however the import is laid out', async () => {
  const { root, read, write } = fromBefore();
  const code = `import {\n  isNewer,\n} from '../03-merge/merge.ts';\nimport { selectPeers, type Nobody } from '../01-peer-selection/select-peers.ts';\n${read(4)}`;
  write(4, code.replace('this.learn(updates);', 'this.learn(updates.filter((each) => isNewer(each, undefined)) satisfies Nobody[]);'));
  await updateAll(root);
  expect(read(4)).toContain("import { isNewer } from '../03-merge/merge.ts';\nimport { selectPeers, type Nobody } from");
  expect(outdated(root)).toEqual([]);
});

test('functions of one’s own stay, above, between and below what was given', async () => {
  const { root, read, write } = fromBefore();
  const [above, below] = ['const LIMIT = 3;\n', '\nfunction smaller(a: number, b: number): number {\n  return a < b ? a : b;\n}\n'];
  write(5, read(5).replace('\nclass ', `\n${above}\nclass `) + below);
  await updateAll(root);
  expect(read(5)).toContain(above);
  expect(read(5).endsWith(below)).toBe(true);
});

/** As a formatter with other rules leaves it. */
const formatted = (code: string): string => code.replace(/'([^'\n`"]*)'/g, '"$1"').replace(/^ +/gm, (indent) => indent.repeat(2)).replaceAll('(setup: NodeSetup)', '(\n  setup: NodeSetup,\n)').replace(/;$(?!\s*\[)/gm, '');

test('another layout is no older version', () => {
  const { root, write, solution } = fromBefore();
  for (const { number } of STEPS) write(number, `${formatted(solution(number))}\nfunction own() {}\n`);
  expect(outdated(root)).toEqual([]);
});

test('a finished step to which a formatter has been gets the code of this version, and keeps what is one’s own', async () => {
  const { root, read, write, solution } = fromBefore();
  const own = '\nfunction smaller(a, b) {\n        return a < b ? a : b // the first of equals\n}\n';
  write(5, formatted(read(5)) + own);
  const gaps = gapsIn(read(5)).map(({ lines }) => lines);
  // The formatter has changed a quote in a comment.
  const empty = (code: string): string => fillGaps(code, () => []).replace(/[\s'"]/g, '');
  const isOfToday = (folder: string): boolean => empty(readFileSync(join(folder, fileOf(STEPS[4]!)), 'utf8')) === empty(solution(5) + own);
  const howFar = async (_root: string, code: string, { number }: Step) =>
    number !== 5 || isAsItWas(root, code, STEPS[4]!) || isOfToday(code) ? DONE : 0;
  const { spared } = await update(root, outdated(root), NOW, howFar);
  expect(numbers(spared)).toEqual([]);
  expect(gapsIn(read(5)).map(({ lines }) => lines)).toEqual(gaps);
});

test('a step to which a formatter has been gets each line once, finished or not', async () => {
  const { root, read, write } = fromBefore();
  // It still runs with its fields twice, so no test of the step would say so.
  write(4, formatted(read(4)));
  write(5, formatted(fillGaps(read(5), ({ indent }, i) => (i === 0 ? [`${indent}throw new Error('TODO step 05')`] : undefined))));
  await updateAll(root);
  for (const step of [4, 5]) expect(read(step).match(/^ *readonly id: NodeId/gm)).toHaveLength(1);
});

test('a first try that was kept, marks and all, is not put in place of what came after it', async () => {
  const { root, read, write } = fromBefore();
  const text = read(4);
  const at = text.indexOf('class ');
  const kept = text.slice(at).replace(/class \w+/, 'class FirstTry').replace('const effects = push(', 'const old = push(');
  write(4, text.slice(0, at) + kept + text.slice(at));
  await updateAll(root);
  expect(read(4).split('const old = push(')).toHaveLength(2);
  expect(read(4).split('const effects = push(')).toHaveLength(2);
});

test('a file in another encoding is read, and its letters stay', async () => {
  const { root, read, write } = fromBefore();
  writeFileSync(join(root, 'steps', fileOf(STEPS[3]!)), Buffer.from(`// müsste \x84gehen\x93 \xcf\xf0\n${read(4)}`, 'latin1'));
  write(5, read(5));
  await updateAll(root);
  // Nobody can tell which code page it is, so the bytes stay.
  expect(readFileSync(join(root, 'steps', fileOf(STEPS[3]!)), 'latin1')).toMatch(/^\/\/ müsste \x84gehen\x93 \xcf\xf0\n/);
  expect(outdated(root)).toEqual([]);
});

test('a step that is done, and would not be afterwards, stays as it was', async () => {
  const { root, read } = fromBefore();
  const before = read(5);
  const howFar = async (_root: string, code: string, step: Step) =>
    step.number !== 5 || readText(code, fileOf(step)) === before ? DONE : 0;
  const { changed, spared } = await update(root, outdated(root), NOW, howFar);
  expect([numbers(changed), numbers(spared)]).toEqual([[4], [5]]);
  expect(read(5)).toBe(before);
});

test('a finished step without its marks gets the code of this version too, and no marks', async () => {
  const { root, read, write, solution } = fromBefore();
  const finished = STEPS.slice(0, 5).map(({ number }) => [number, withoutMarks(read(number))] as const);
  for (const [number, text] of finished) write(number, text);
  expect(numbers(outdated(root))).toEqual([4, 5]);
  await updateAll(root);
  expect(read(5)).toContain('this.probe = undefined;\n    this.bury(peer);');
  // What they wrote themselves differs from the reference in these places.
  const likeTheirs = read(5).replace('    this.probe = undefined;\n    this.bury(peer);', '    this.bury(peer);');
  expect(likeTheirs.replace(/`ping \$\{(this\.probe\.)?seq\}`(?=[,)])/g, 'timerId($1seq)')).toBe(withoutMarks(solution(5)));
});

test('a file that is no longer the one that was given, or none, is left to its owner', () => {
  const { root, write } = fromBefore();
  write(4, 'export const mine = 1;');
  expect(numbers(outdated(root))).toEqual([5]);
});

const RELEASED = [[5, RELEASED_05], [8, 'test/earlier/08-cluster/cluster-640c0a9.ts.txt']] as const;

test.each(RELEASED)('step %i of the first version with eight steps gets the code of today, once', async (step, old) => {
  const { root, read, write, solution } = fromBefore();
  const given = (text: string): string => fillGaps(text, () => []).replace(/^import .*$/gm, '');
  write(step, fillGaps(readText(ROOT, old), ({ lines }) => ['// mine', ...lines]));
  expect(numbers(outdated(root))).toContain(step);
  await updateAll(root);
  expect(given(read(step))).toBe(given(solution(step)));
  expect(outdated(root)).toEqual([]);
});

test('what was caught up or not begun in an earlier version stays so, before an update and after it', async () => {
  const { root, read, write } = fromBefore();
  write(2, starterOf(read(2), 2));
  const kinds = (): string[] => lookAt(root, 'steps').slice(0, STEPS.length).map(({ file }) => file);
  const expected = STEPS.map(({ number }) => (number === 2 ? 'starter' : 'reference'));
  expect(kinds()).toEqual(expected);
  await updateAll(root);
  expect(kinds()).toEqual(expected);
});

test('in a file of an earlier version, the reference that stands in needs no helper of today', async () => {
  const { root, read, write } = fromBefore();
  write(5, starterOf(read(5), 5));
  expect(howFarWritten(filesOnDisk(root), 'steps', STEPS[4]!)!.completed).not.toContain('timerId(');
  await updateAll(root);
  expect(howFarWritten(filesOnDisk(root), 'steps', STEPS[4]!)!.completed).toContain('id: timerId(seq)');
});

test('a step that nobody has begun gets the comments of today', async () => {
  const { root, read, write, solution } = fromBefore();
  write(2, starterOf(read(2), 2));
  await updateAll(root);
  expect(read(2)).toBe(starterOf(solution(2), 2));
});

test('a line of one’s own inside a comment that has changed stays where it is', async () => {
  const { root, read, write } = fromBefore();
  const [below, own] = ["   * `probeOrder: 'random'` it is", '   * Ask about this in the break.\n'];
  write(5, readText(ROOT, RELEASED_05).replace(below, own + below));
  const { changed, left } = await updateAll(root);
  expect(read(5)).toContain(own + below);
  expect([numbers(changed), left]).toEqual([expect.arrayContaining([5]), []]);
});

test('a line of one’s own inside code that has changed is kept as a comment, and told of', async () => {
  const [below, own] = ['      return this.onSilence(silent);\n', '      console.log(silent);\n'];
  const { root, read, write } = fromBefore();
  write(5, readText(ROOT, RELEASED_05).replace(below, own + below));
  const { left } = await updateAll(root);
  expect(read(5)).toContain(`// ${own}`);
  expect(left.map(({ step }) => step.number)).toEqual([5]);
});

test('a begun step gets the comments of today, once, and nobody is asked to update for them', async () => {
  const { root, read, write, solution } = fromBefore();
  const begun = (text: string): string => fillGaps(text, () => ['  // mine']);
  for (const step of [1, 2, 3]) write(step, begun(read(step)));
  expect(outdated(root, 4)).toEqual([]);
  await updateAll(root, [...STEPS]);
  for (const step of [1, 2, 3]) expect(read(step)).toBe(begun(solution(step)));
  expect((await updateAll(root, [...STEPS])).changed).toEqual([]);
});

test('a step that passes no test, and would no longer load, stays as it was', async () => {
  const { root } = fromBefore();
  const { changed } = await update(root, outdated(root), NOW, async (_root, code, step) => (isAsItWas(root, code, step) ? 0 : -1));
  expect(changed).toEqual([]);
});

test('nothing is changed if a later step would be the worse for it', async () => {
  const { root } = fromBefore();
  const howFar = async (_root: string, code: string, { number }: Step) => (number !== 6 || isAsItWas(root, code, STEPS[4]!) ? DONE : 0);
  const { changed, spared } = await update(root, outdated(root), NOW, howFar);
  expect([changed, numbers(spared)]).toEqual([[], [4, 5]]);
});

test('a file in which git has left a conflict is not called up to date', async () => {
  const { root, read, write } = fromBefore();
  write(5, `<<<<<<< HEAD\n// mine\n=======\n// theirs\n>>>>>>> main\n${read(5)}`);
  await expect(updateAll(root)).rejects.toThrow('failure-detection.ts has git merge conflict markers');
  write(2, read(5));
  await expect(updateAll(root, [...STEPS])).rejects.toThrow(/push\.ts, .*failure-detection\.ts/);
});

test('a helper file in UTF-16 is saved in UTF-8', async () => {
  const { root, write } = learnersRepository();
  const helper = 'steps/02-push/help.ts';
  write(2, "import './help.ts';");
  writeFileSync(join(root, helper), '\ufeff// größer\r\n', 'utf16le');
  const { converted } = await updateAll(root, [...STEPS]);
  expect([converted, readFileSync(join(root, helper), 'utf8')]).toEqual([[helper], '// größer\r\n']);
});

test('a step of their own waits for its update until it runs, and then keeps its line ends', async () => {
  const { root, read, write } = fromBefore();
  write(5, `${read(5)}const mine = 1;\n`.replaceAll('\n', '\r\n'));
  expect(numbers((await update(root, [STEPS[4]!], NOW, async () => -1)).spared)).toEqual([5]);
  expect(numbers((await updateAll(root, [STEPS[4]!])).changed)).toEqual([5]);
  expect(readFileSync(join(root, 'steps', fileOf(STEPS[4]!)), 'utf8')).not.toMatch(/(?<!\r)\n/);
});

test('what you save while the update runs its tests is not overwritten', async () => {
  const { root, read, write } = fromBefore();
  const savesMeanwhile = async () => {
    write(5, '// saved meanwhile');
    return DONE;
  };
  await expect(update(root, [STEPS[4]!], NOW, savesMeanwhile)).rejects.toThrow(/steps\/05-.* has just changed/);
  expect(read(5)).toBe('// saved meanwhile');
});

test('a method of your own with the name of a new one is named, and not written twice', async () => {
  const { root, read, write } = fromBefore();
  const given = readText(ROOT, 'test/earlier/08-cluster/cluster-640c0a9.ts.txt');
  const mine = given.replace('  leave(): void {', '  incarnation() {}\n  leave(): void {');
  write(8, mine);
  const { spared } = await updateAll(root, [STEPS[7]!]);
  expect(spared.map(tellSpared)).toEqual([expect.stringContaining('would declare incarnation twice. If you wrote your own, rename')]);
  expect(read(8)).toBe(mine);
});

test('a step in which a given field has another name is left alone, though its tests would pass', async () => {
  const { root, read, write } = fromBefore();
  const mine = readText(ROOT, RELEASED_05).replace(/(this\.|private )probe\b/g, '$1pending');
  write(5, mine);
  const { spared } = await updateAll(root, [STEPS[4]!]);
  expect(spared.map(tellSpared)).toEqual([expect.stringContaining('needs "probe" in your file. If you renamed')]);
  expect(read(5)).toBe(mine);
});

test('a step that was caught up stays so, also if a formatter has been to it', async () => {
  const { root, write } = fromBefore();
  write(5, readText(ROOT, RELEASED_05).replaceAll('  ', '\t'));
  await updateAll(root, [STEPS[4]!]);
  expect(lookAt(root, 'steps')[4]!.file).toBe('reference');
});

test('a byte order mark stays, and one pasted line does not decide the line ends', async () => {
  const { root, read, write } = fromBefore();
  write(5, `\ufeff${read(5)}const mine = 1;\r\n`);
  await updateAll(root, [STEPS[4]!]);
  expect(readFileSync(join(root, 'steps', fileOf(STEPS[4]!)), 'utf8')).toMatch(/^\ufeff[^\r]+$/);
  expect(outdated(root)).not.toContain(STEPS[4]);
});

test('a function of theirs is not replaced by new given code of the same name', async () => {
  const { root, read, write } = fromBefore();
  write(5, `import { mine as timerId } from './names.ts';\n${read(5)}`);
  expect((await updateAll(root, [STEPS[4]!])).spared).toMatchObject([{ number: 5, clash: 'timerId' }]);
});

test('a line that another shell added to a helper in UTF-16 is read, and the old bytes are kept', async () => {
  const { root, write } = fromBefore();
  const helper = 'steps/02-push/help.ts';
  const bytes = Buffer.concat([Buffer.from('\ufeff// one\r\n', 'utf16le'), Buffer.from('// two\n')]);
  write(2, "import './help.ts';");
  writeFileSync(join(root, helper), bytes);
  await updateAll(root, [...STEPS]);
  expect(readFileSync(join(root, helper), 'utf8')).toBe('// one\r\n// two\n');
  expect(readFileSync(join(root, '.workshop/utf-16', helper))).toEqual(bytes);
});

test('a single mark of git that breaks a step is named as one', async () => {
  const { root, read, write } = fromBefore();
  write(2, read(2).replace('\nexport function push', '\n=======$&'));
  await expect(update(root, [STEPS[1]!], NOW)).rejects.toThrow('git merge conflict markers');
});

test('a finished step without marks keeps its code after a formatter has indented it anew', async () => {
  const { root, read, write } = fromBefore();
  const released = readText(ROOT, 'test/earlier/08-cluster/cluster-640c0a9.ts.txt');
  write(8, withoutMarks(released).replace(/^( {2})+/gm, '$&$&'));
  await update(root, [STEPS[7]!], NOW, async () => DONE);
  expect(read(8)).toContain('private incarnation()');
  expect(read(8)).not.toContain('TODO');
});

test('a finished step that does not run here gets no TODO in place of its code', async () => {
  const { root, read, write } = fromBefore();
  const released = readText(ROOT, 'test/earlier/01-peer-selection/select-peers.ts');
  write(1, withoutMarks(released).replace('(self, members,', '(self: NodeId, members,'));
  await update(root, [STEPS[0]!], NOW, async (_root, code, step) => (isAsItWas(root, code, step) ? -1 : 0));
  expect(read(1)).not.toContain('TODO');
});

test('a step in UTF-16 keeps its line ends when it becomes UTF-8', async () => {
  const { root, read, solution } = fromBefore();
  const text = solution(2).replaceAll('\n', '\r\n');
  writeFileSync(join(root, 'steps', fileOf(STEPS[1]!)), `\uFEFF${text}`, 'utf16le');
  await updateAll(root, [STEPS[1]!]);
  expect(read(2)).toBe(text);
});

test.each(['// my step 04', "// don't touch; it works", '/* two\n lines */'])('an import keeps %j', async (note) => {
  const { root, read, write, solution } = fromBefore();
  write(5, read(5).replace(/^import \{ (createNode as createRumorNode,)/m, `import {\n  $1 ${note}\n`));
  await updateAll(root);
  expect(read(5)).toContain(note.replace('\n', ''));
  const imports = (code: string) => withoutComments(code).match(/^import .*;/gm);
  expect(imports(read(5))).toEqual(imports(solution(5)));
});

test('a step that passes on an earlier one that fails must go on passing there', async () => {
  const { root, read, write } = fromBefore();
  write(3, `${read(3)}// with a mistake\n`);
  const score = async (_root: string, code: string, { number }: Step) => {
    const [hasMistake, isOld] = [isAsItWas(root, code, STEPS[2]!), isAsItWas(root, code, STEPS[4]!)];
    return hasMistake && (number === 3 || (number === 5 && !isOld)) ? 0 : DONE;
  };
  expect(numbers((await update(root, outdated(root), NOW, score)).spared)).toEqual([5]);
});
