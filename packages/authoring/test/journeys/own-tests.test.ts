import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ENTRIES } from '../../../../src/course/content/menu-entries.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { packSteps } from '../../../grading/hand-in/pack.ts';
import { folderSource } from '../../../library/export/folder-source.ts';
import { stepFiles } from '../../../library/export/step-files.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { HAS_TERMINAL, Workshop } from '../../../../test/journeys/workshop.ts';

const MINE = 'steps/03-merge/merge.test.ts';
const IMPORTS = `import { expect, test } from 'vitest';
import { createCluster, forEachSeed } from '../../test/support/simulation.ts';
import { createNode } from './merge.ts';
`;
const WRONG_TEST = `${IMPORTS}
test('crosses a partition', () => forEachSeed(5, (seed) => {
  const cluster = createCluster(createNode);
  if (seed === 3) cluster.partition([0, 1, 2], [3, 4, 5]);
  cluster.write(0, 'color', 'red');
  cluster.run(20);
  expect(cluster.read(4, 'color')).toBe('red');
}));`;

const EXAMPLES = readText(ROOT, 'steps/03-merge/examples.test.ts').match(/^test\(/gm)!.length;

function afterStep3(): Workshop {
  const workshop = Workshop.fresh();
  for (const step of ALL_STEPS.slice(0, 3)) workshop.save(step, solutionOf(ROOT, step));
  return workshop;
}

test.runIf(HAS_TERMINAL)('watch mode runs a new test file, and opens its failure in the event view', async () => {
  const workshop = afterStep3();
  const terminal = workshop.terminal('start', '3');
  await terminal.shows(/all \d+ pass/);
  await terminal.choose(ENTRIES.ownTests);
  await terminal.shows(`Example tests: ${EXAMPLES} passing`);
  terminal.press('q');
  workshop.write(MINE, WRONG_TEST);
  expect(await terminal.shows('seed 3: press v')).toContain(`${MINE}:10`);
  terminal.press('e');
  await terminal.shows(/node 4/i);
  terminal.press('q');
  await terminal.shows('1 failing');
  workshop.write(MINE, WRONG_TEST.replace('seed === 3', 'false'));
  await terminal.shows(`Your tests: ${EXAMPLES + 1} passing`);
  terminal.press('q');
  expect(await terminal.ended).toBe(0);
});

test('a test that fails on a correct solution catches no liar, and its replay runs', async () => {
  const workshop = Workshop.fresh();
  workshop.write(MINE, WRONG_TEST);
  const { stdout } = await workshop.run('liar', '3', '--tests');
  expect(stdout).toContain('Not counted, because it fails on the reference solution');
  expect(stdout).toContain('Your tests catch 2 of 4 liars.');
  const replay = /node rumor (play .*)/.exec(stdout)![1]!;
  expect(await workshop.run(...replay.split(' '))).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('seed 3'),
  });
});

test('tests that fail, loop or do not compile affect nothing else, and are kept', async () => {
  const workshop = afterStep3();
  const before = packSteps(workshop.root);
  workshop.write(MINE, WRONG_TEST);
  workshop.write('steps/03-merge/loop.spec.ts', `${IMPORTS}test('loops', () => { for (;;); });`);
  workshop.write('steps/03-merge/syntax.test.ts', 'test((');

  const { code, stdout } = await workshop.run('step', '3');
  expect(stdout).toContain(`Your tests: ${EXAMPLES} passing, 1 failing, 2 files with an error`);
  expect(stdout).toContain('the test "loops" did not finish');
  expect(code).toBe(0);

  expect(packSteps(workshop.root)).toMatchObject({ bytes: before.bytes, left: new Map() });
  expect([...stepFiles(folderSource(workshop.root), new Set([1, 2, 3])).keys()].join()).not.toMatch(
    /\.(test|spec)\.ts/,
  );
  for (const command of ['reset 3', 'catch-up 4', 'update'])
    expect((await workshop.run(...command.split(' '))).code).toBe(0);
  expect(workshop.read(MINE)).toBe(WRONG_TEST);
  expect(existsSync(join(workshop.root, 'steps/03-merge/examples.test.ts'))).toBe(true);
});
