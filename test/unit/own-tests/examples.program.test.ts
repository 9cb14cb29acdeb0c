import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText, solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/steps.ts';
import { alternativesOf } from '../../../src/course/content/variants.ts';
import { mistakeOf } from '../../../src/explore/liar/liar-code.ts';
import { liarsOf } from '../../../src/explore/liar/liars.ts';
import { runAgainst } from '../../../src/explore/liar/score-tests.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../support/code-folder.ts';
import { CATCHERS } from './liar-catchers.ts';

const IMPORTS = 'import { createCluster, createRandom, driveNode, forEachSeed, ofType }';

test.each(ALL_STEPS.filter((step) => liarsOf(step).length > 0))(
  '$folder: the examples pass on every correct solution, and a test of each liar’s description catches it',
  async (step) => {
    // One file instead of two halves the number of processes.
    const file = `${step.folder}/examples.test.ts`;
    const examples = readText(ROOT, `steps/${file}`).replace(/import .*(?= from .*simulation)/, IMPORTS);
    const catchers = liarsOf(step).map(
      ({ description }, index) => `test('catcher ${index}', () => { ${CATCHERS[description]} });`,
    );
    const code = temporaryFolder();
    replaceFile(join(code, file), [examples, ...catchers].join('\n'));
    const correct = [solutionOf(ROOT, step), ...alternativesOf(ROOT, step).map(({ source }) => source!)];
    const liars = liarsOf(step).map((liar) => mistakeOf(ROOT, step, liar).source);

    const runs = await runAgainst(ROOT, step, [...correct, ...liars], code);

    for (const tests of runs.slice(0, correct.length)) {
      expect(tests.filter(({ state }) => state !== 'passed').map(({ title, message }) => [title, message])).toEqual([]);
      expect(tests.length - catchers.length).toBeOneOf([3, 4]);
    }
    const failures = runs.slice(correct.length).map((tests) => tests.filter(({ state }) => state === 'failed'));
    expect(failures.filter((tests) => tests.some(({ title }) => !title.startsWith('catcher'))).length).toBeOneOf([
      1, 2, 3,
    ]);
    const caught = failures.map((tests, index) => tests.some(({ title }) => title === `catcher ${index}`));
    expect(caught).toEqual([true, true, true, true]);
  },
);
