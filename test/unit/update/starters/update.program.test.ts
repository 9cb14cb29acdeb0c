import { cpSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { lookThrough, testSteps } from '../../../../src/learner/progress/test-steps.ts';
import { outdated, update } from '../../../../src/update/starters/update.ts';
import { ROOT } from '../../support/cli.ts';
import { learnersRepository, numbers } from '../../learner/progress/repository.ts';

function runnable() {
  const { root, read, write, solution } = learnersRepository();
  for (const name of [
    'course-order.txt',
    'generated',
    'src',
    'test',
    'package.json',
    'tsconfig.json',
    'vitest.config.ts',
  ])
    cpSync(join(ROOT, name), join(root, name), {
      recursive: true,
      filter: (path) => !/(node_modules|unit)$/.test(path),
    });
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction');
  for (const { number } of STEPS) write(number, solution(number));
  return { root, read, write, solution };
}

test('skips a half-finished step that would break, and still updates later ones', async () => {
  const { root, read, write } = runnable();
  const given = readText(ROOT, 'test/earlier/05-failure-detection/failure-detection-640c0a9.ts.txt');
  // The current starter has a helper with this name too.
  const mine = `${given.replace('    this.bury(peer);\n', '')}const timerId = String;\n`;
  write(5, mine);
  // Some people keep their work elsewhere and link to it. The trial must not write through the link.
  renameSync(join(root, 'steps', STEPS[4]!.folder), join(root, 'steps', 'mine'));
  symlinkSync(join(root, 'steps', 'mine'), join(root, 'steps', STEPS[4]!.folder), 'junction');
  write(8, readText(ROOT, 'test/earlier/08-cluster/cluster-640c0a9.ts.txt'));
  const { changed, spared } = await update(root, outdated(root), new Date());
  expect([numbers(changed), numbers(spared)]).toEqual([[8], [5]]);
  expect(read(5)).toBe(mine);
});

test('skips a step whose bonus task would break', async () => {
  const { root, read, write, solution } = runnable();
  // A newer version changes the very line that the learner edits below.
  const newer = solution(4).replace('losesInterest(rumor: Rumor)', 'losesInterest(rumor: Required<Rumor>)');
  writeFileSync(join(root, 'solutions', fileOf(STEPS[3]!)), newer);
  const given = readText(ROOT, 'test/earlier/04-rumor-decay/rumor-decay-640c0a9.ts.txt');
  const mine = given.replace(/private losesInterest[^]*?\n {2}}/, (method) =>
    method.replaceAll('this.setup.random', 'random').replace('Rumor)', 'Rumor, random = this.setup.random)'),
  );
  write(4, mine);
  expect(numbers((await update(root, [STEPS[3]!], new Date())).spared)).toEqual([4]);
  expect(read(4)).toBe(mine);
});

test('a conflict in the tests of a step is listed as one, although gaps are open', async () => {
  const { root, write, solution } = runnable();
  write(1, `${starterOf(solution(1), 1)}// begun\n`);
  writeFileSync(join(root, 'test', '01-peer-selection.test.ts'), '<<<<<<< HEAD\n1;\n=======\n2;\n>>>>>>> main\n');
  const rows = lookThrough(root, 'steps', lookAt(root, 'steps'));
  const first = await rows.next();
  await rows.return(undefined);
  expect(first.value).toMatchObject({ far: 'git conflict' });
});

test('an earlier step that is open does not hide what the new code would break', async () => {
  const { root, write, solution } = runnable();
  const given = readText(ROOT, 'test/earlier/05-failure-detection/failure-detection-640c0a9.ts.txt');
  write(4, starterOf(solution(4), 4));
  write(5, given.replace('    this.bury(peer);\n', '    this.bury(this.probe!.target);\n'));
  expect(numbers((await update(root, [STEPS[4]!], new Date())).spared)).toEqual([5]);
});

test('tests that were saved in UTF-16 are named, and not the file of the step', async () => {
  const { root } = runnable();
  const name = 'test/01-peer-selection.test.ts';
  writeFileSync(join(root, name), `\uFEFF${readText(ROOT, name)}`, 'utf16le');
  const messages = [];
  for await (const [, { trouble }] of testSteps(root, 'steps', [STEPS[0]!])) messages.push(trouble?.message);
  expect(messages).toEqual([`${name} is encoded as UTF-16 and cannot be run: save it as UTF-8.`]);
});

test("an unfinished earlier step does not hide a regression in a step that uses a learner's export", async () => {
  const { root, write, solution } = runnable();
  const given = readText(ROOT, 'test/earlier/05-failure-detection/failure-detection-640c0a9.ts.txt');
  write(1, `${solution(1)}export const same = (id: number): number => id;\n`);
  write(3, starterOf(solution(3), 3));
  const mine = given.replace('    this.bury(peer);\n', '    this.bury(same(this.probe!.target));\n');
  write(5, mine.replace('{ selectPeers }', '{ same, selectPeers }'));
  for (const number of [6, 7, 8]) write(number, starterOf(solution(number), number));
  expect(numbers((await update(root, [STEPS[4]!], new Date())).spared)).toEqual([5]);
});

test('a UTF-16 step does not hide a regression in a later one', async () => {
  const { root, write, solution } = runnable();
  const given = readText(ROOT, 'test/earlier/05-failure-detection/failure-detection-640c0a9.ts.txt');
  writeFileSync(join(root, 'steps', fileOf(STEPS[1]!)), `\uFEFF${solution(2)}`, 'utf16le');
  write(5, given.replace('this.onSilence(silent)', 'this.onSilence(silent, { seq: this.seq })'));
  write(6, solution(6).replace('(peer) => this.suspect(peer)', '(peer, { seq }) => (seq ? this.suspect(peer) : [])'));
  expect(numbers((await update(root, STEPS, new Date())).spared)).toContain(5);
});
