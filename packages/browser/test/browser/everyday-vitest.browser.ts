import { execFileSync, spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, testFileOf } from '../../../../src/course/content/step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { StepOutcome } from '../../../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import { launch } from './support.ts';
import { lineOf, SPECIFICATION, SUPPORTED, UNSUPPORTED } from './vitest-features.ts';

const step = STEPS[2]!;
const file = testFileOf(step);
const wrong = solutionOf(ROOT, step).replace('undefined) return true', "undefined) return update.key !== ''");
const code = Object.fromEntries(
  STEPS.slice(0, 3).map((each) => [`steps/${fileOf(each)}`, each === step ? wrong : solutionOf(ROOT, each)]),
);
// One of the course's examples moves into a group, where it must keep its check.
const specification =
  readText(ROOT, file).replace(/^test\([^]*?^\}\);/m, "describe('a group', () => { $& });") +
  readText(ROOT, 'packages/browser/test/browser/everyday-vitest.txt');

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

/** Returns a function that tests a version of the step's file. */
async function openBrowser(workshop: Workshop) {
  const build =
    "Promise.all([import('./packages/browser/build/build.ts'), " +
    "import('./packages/publishing/handout/handout.ts')]).then(" +
    "async ([web, { Handout }]) => fs.writeFileSync('out.js', await web.buildRunner(new Handout(process.cwd()))))";
  symlinkSync(
    join(ROOT, 'packages/browser', 'node_modules'),
    join(workshop.root, 'packages/browser', 'node_modules'),
    'junction',
  );
  execFileSync(process.execPath, ['--import', 'tsx', '-e', build], { cwd: workshop.root });
  const browser = await launch();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const worker = await page.evaluateHandle(
    (script) => new Worker(URL.createObjectURL(new Blob([script]))),
    workshop.read('out.js'),
  );
  return (source = wrong) =>
    worker.evaluate(
      (target, files) =>
        new Promise<StepOutcome>((resolve, reject) => {
          target.onerror = ({ message }) => reject(new Error(message));
          target.onmessage = ({ data }) => {
            if (data.kind === 'result') resolve(data.value.outcome);
            if (data.kind === 'error' || data.kind === 'spent') reject(new Error(data.message ?? data.kind));
          };
          target.postMessage({ kind: 'call', method: 'test', args: [files, 3] });
        }),
      { ...code, [`steps/${fileOf(step)}`]: source },
    );
}

async function inBrowser(workshop: Workshop) {
  return resultsOf(await (await openBrowser(workshop))());
}

function runScript<T>(workshop: Workshop, script: string): T {
  workshop.write('script.mjs', script);
  const args = ['--import', './src/platform/loader/register.js', 'script.mjs'];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: workshop.root, encoding: 'utf8' }));
}

/** For each version of the step's file, the result unless it is left to Vitest, and what watch mode showed early. */
function inQuickRunner(workshop: Workshop, sources: readonly string[]): { outcome?: StepOutcome; early: unknown[] }[] {
  return runScript(
    workshop,
    `import { runQuickly } from './src/runner/quick/run-quickly.ts';
    const results = [];
    // A process remembers that a step needs Vitest, so each run has its own.
    for (const source of ${JSON.stringify(sources)}) {
      const [early, request] = [[], { root: process.cwd(), code: 'steps', step: 3, env: {}, source }];
      results.push({ outcome: await runQuickly(request, { onEarly: (sign) => early.push(sign) }), early });
    }
    console.log(JSON.stringify(results));`,
  );
}

/** The sandbox's result for each version of the step's file, or its refusal. */
function inGrader(workshop: Workshop, sources: readonly string[]): (StepOutcome | string)[] {
  return runScript(
    workshop,
    `import { STEPS } from './src/course/content/course-steps.ts';
    import { compileAll } from './packages/grading/sandbox/compile.ts';
    import { Cell } from './packages/grading/sandbox/run-cell.ts';
    import { explainUnsupported } from './packages/grading/sandbox/unsupported-test.ts';
    import { setUp } from './packages/grading/scoring/judge.ts';
    const [step, results] = [STEPS[2], []];
    const { kit, reference } = await setUp([step], new Map());
    const cell = new Cell(kit, {});
    for (const source of ${JSON.stringify(sources)}) {
      const compiled = [...reference, ...(await compileAll(new Map([['${fileOf(step)}', source]])))];
      const modules = Object.fromEntries(compiled.map(([name, { code }]) => [name, code]));
      const result = await cell.run({ step: step.folder, modules });
      results.push(result.unsupported ? (await explainUnsupported(step, result.unsupported)).message : result);
    }
    cell.close();
    console.log(JSON.stringify(results));`,
  );
}

test('ordinary Vitest tests have the same results in every runner', async () => {
  const workshop = workshopWith(specification);
  const results = inVitest(workshop);
  expect(results.filter((result) => /^(\w+) \1: /.test(result))).toHaveLength(15);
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

test("each feature of Vitest gets Vitest's verdict in every runner, or a refusal with its line", async () => {
  const workshop = workshopWith(SPECIFICATION);
  const features = [...Object.keys(SUPPORTED), ...Object.keys(UNSUPPORTED)];
  const sources = features.map((name) => `${wrong}\nexport const FEATURE = ${JSON.stringify(name)};`);
  const [graded, testInBrowser] = [inGrader(workshop, sources), await openBrowser(workshop)];
  const quick = inQuickRunner(workshop, sources);
  for (const [index, name] of features.entries()) {
    const browser = await testInBrowser(sources[index]);
    if (name in UNSUPPORTED) {
      const line = new RegExp(`^${file}:${lineOf(name)}: `);
      expect.soft([graded[index], browser.trouble?.message], name).toEqual(Array(2).fill(expect.stringMatching(line)));
      expect.soft(quick[index], name).toEqual({ early: [] });
      continue;
    }
    workshop.save(step, sources[index]!);
    const results = inVitest(workshop);
    expect.soft(results, name).toEqual(results.map(() => expect.stringMatching(/^(\w+) \1: /)));
    expect.soft(results.length, name).toBeGreaterThan(0);
    const outcomes = [graded[index] as StepOutcome, browser, quick[index]!.outcome!];
    expect.soft(outcomes.map(resultsOf), name).toEqual([results, results, results]);
  }
});
