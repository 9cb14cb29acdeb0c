import { execFileSync, spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readText, solutionOf } from '../../src/course/content/material.ts';
import { fileOf, STEPS, testFileOf } from '../../src/course/content/steps.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import type { StepOutcome } from '../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../src/runner/tests/runner.ts';
import { Workshop } from '../journeys/workshop.ts';
import { launch } from './support.ts';

const step = STEPS[2]!;
const file = testFileOf(step);
const wrong = solutionOf(ROOT, step).replace('undefined) return true', "undefined) return update.key !== ''");
const code = Object.fromEntries(
  STEPS.slice(0, 3).map((each) => [`steps/${fileOf(each)}`, each === step ? wrong : solutionOf(ROOT, each)]),
);
// One of the course's examples moves into a group, where it must keep its check.
const specification =
  readText(ROOT, file).replace(/^test\([^]*?^\}\);/m, "describe('a group', () => { $& });") +
  readText(ROOT, 'test/web/everyday-vitest.txt');

function workshopWith(tests: string) {
  const workshop = Workshop.fresh();
  for (const [name, text] of Object.entries({ ...code, [file]: tests })) workshop.write(name, text);
  return workshop;
}

function resultsOf({ tests, skippedExtras = [] }: StepOutcome) {
  const results = tests.map(({ title, passed, skipped }) => `${skipped ? 'skip' : passed ? 'pass' : 'fail'} ${title}`);
  return [...results, ...skippedExtras.map((title) => `skip ${title}`)].sort();
}

function inVitest(workshop: Workshop): string[] {
  const args = [
    'node_modules/vitest/vitest.mjs',
    'run',
    file,
    '--project=steps',
    '--reporter=json',
    '--outputFile=out.json',
  ];
  spawnSync(process.execPath, args, { cwd: workshop.root });
  const tests: { status: string; title: string }[] = JSON.parse(workshop.read('out.json')).testResults[0]
    .assertionResults;
  return tests.map(({ status, title }) => `${{ passed: 'pass', failed: 'fail' }[status] ?? 'skip'} ${title}`).sort();
}

async function inWatchMode({ root }: Workshop) {
  const runner = await TestRunner.open({ root, code: 'steps' });
  onTestFinished(() => runner.close());
  return resultsOf(await runner.run(step));
}

async function inBrowser(workshop: Workshop) {
  const build =
    "Promise.all([import('./web/build/build.ts'), import('./src/distribution/handout/handout.ts')]).then(" +
    "async ([web, { Handout }]) => fs.writeFileSync('out.js', await web.buildRunner(new Handout(process.cwd()))))";
  symlinkSync(join(ROOT, 'web', 'node_modules'), join(workshop.root, 'web', 'node_modules'), 'junction');
  execFileSync(process.execPath, ['--import', 'tsx', '-e', build], { cwd: workshop.root });
  const browser = await launch();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const outcome = await page.evaluate(
    ({ script, files }) =>
      new Promise<StepOutcome>((resolve, reject) => {
        const worker = new Worker(URL.createObjectURL(new Blob([script])));
        worker.onerror = ({ message }) => reject(new Error(message));
        worker.onmessage = ({ data }) => {
          if (data.kind === 'result') resolve(data.value.outcome);
          if (data.kind === 'error') reject(new Error(data.message));
        };
        worker.postMessage({ kind: 'call', method: 'test', args: [files, 3] });
      }),
    { script: workshop.read('out.js'), files: code },
  );
  return resultsOf(outcome);
}

test('ordinary Vitest tests have the same results in every runner', async () => {
  const workshop = workshopWith(specification);
  const results = inVitest(workshop);
  expect(results.filter((result) => /^(\w+) \1: /.test(result))).toHaveLength(16);
  expect(results.filter((result) => result.includes('prefers any update to none'))).toHaveLength(1);
  expect(await inWatchMode(workshop)).toEqual(results);
  expect(await inBrowser(workshop)).toEqual(results);
  const { stdout } = await workshop.run('check', '3', '--json');
  expect(resultsOf(JSON.parse(stdout).submissions[0].steps[0].own)).toEqual(results);
});

test('`only` selects the same tests in every runner, and nothing is graded meanwhile', async () => {
  const focused = specification
    .replace("describe('hooks'", "describe.only('hooks'")
    .replace("test('fail", "test.only('fail");
  const workshop = workshopWith(focused);
  const results = inVitest(workshop);
  expect(results.filter((result) => !result.startsWith('skip'))).toHaveLength(3);
  expect(await inWatchMode(workshop)).toEqual(results);
  expect(await inBrowser(workshop)).toEqual(results);
  expect(await workshop.run('check', '3', '--json')).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/is skipped/),
  });
});
