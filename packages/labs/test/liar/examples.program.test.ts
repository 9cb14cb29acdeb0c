import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { alternativesOf } from '../../../../src/course/content/variants.ts';
import { STEP_TAG } from '../../../../src/course/source/test-names.ts';
import { mistakeOf } from '../../liar/liar-code.ts';
import { liarsOf } from '../../liar/liars.ts';
import { runAgainst } from '../../liar/score-tests.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { OwnTest } from '../../../../src/runner/tests/own-tests.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { CATCHERS } from './liar-catchers.ts';

const IMPORTS = 'import { createCluster, createRandom, driveNode, forEachSeed, ofType }';

/** Runs the tests on each version of the step, as one suite per version. A process for each would take a minute. */
async function runInOneProcess(step: Step, tests: string, versions: readonly string[]): Promise<OwnTest[][]> {
  const code = temporaryFolder();
  const write = (name: string, text: string) => replaceFile(join(code, step.folder, name), text);
  const tag = `if (typeof createNode === 'function') createNode[Symbol.for('${STEP_TAG}')] ??= ${step.number};`;
  const suites = versions.map((source, index) => {
    write(`version-${index}.ts`, `${source}\n${tag}`);
    write(`tests-${index}.ts`, tests.replace(`./${step.file}`, `./version-${index}.ts`));
    return `describe('${index}', async () => void (await import('./tests-${index}.ts')));`;
  });
  write('all.test.ts', ["import { describe } from 'vitest';", ...suites].join('\n'));
  const [results] = await runAgainst(ROOT, step, [solutionOf(ROOT, step)], code);
  expect(results!.filter(({ state }) => state === 'broken')).toEqual([]);
  return versions.map((_, index) =>
    results!
      .filter(({ title }) => title.startsWith(`${index} > `))
      .map((result) => ({ ...result, title: result.title.slice(`${index} > `.length) })),
  );
}

test.each(ALL_STEPS.filter((step) => liarsOf(step).length > 0))(
  '$folder: the examples pass on every correct solution, and a test of each liar’s description catches it',
  async (step) => {
    const examples = readText(ROOT, `steps/${step.folder}/examples.test.ts`);
    const catchers = liarsOf(step).map(
      ({ description }, index) => `test('catcher ${index}', () => { ${CATCHERS[description]} });`,
    );
    const correct = [solutionOf(ROOT, step), ...alternativesOf(ROOT, step).map(({ source }) => source!)];
    const liars = liarsOf(step).map((liar) => mistakeOf(ROOT, step, liar).source);
    const all = [examples.replace(/import .*(?= from .*simulation)/, IMPORTS), ...catchers].join('\n');

    const runs = await runInOneProcess(step, all, [...correct, ...liars]);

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
