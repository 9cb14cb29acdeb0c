import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../src/course/content/material.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { moveTo, STATE_FILE } from '../../../src/learner/progress/store.ts';
import { ROOT, rumor } from '../support/cli.ts';
import { drive, HAS_TERMINAL, workshopCopy } from '../support/terminal.ts';

test('list tests a step again only when its imports or its tests change', async () => {
  const root = workshopCopy();
  const [log, helper] = [join(root, 'runs.log'), join(root, 'steps/01-peer-selection/helper.ts')];
  appendFileSync(
    join(root, 'test/setup/loading.ts'),
    `process.getBuiltinModule('fs').appendFileSync(${JSON.stringify(log)}, '.');`,
  );
  writeFileSync(join(root, 'steps', fileOf(STEPS[0]!)), "export { selectPeers } from './helper.ts';");
  const list = async () => {
    writeFileSync(log, '');
    const { stdout } = await rumor(['list'], {}, root);
    return [
      /selection +(done|\d+ of)/.exec(stdout)?.[1]?.replace(/\d+ of/, 'failing'),
      readFileSync(log, 'utf8').length,
    ];
  };
  writeFileSync(helper, 'export const selectPeers = () => [];');
  expect(await list()).toEqual(['failing', 1]);
  expect(await list()).toEqual(['failing', 0]);
  writeFileSync(helper, solutionOf(ROOT, STEPS[0]!));
  expect(await list()).toEqual(['done', 1]);
  expect(await list()).toEqual(['done', 0]);
  appendFileSync(join(root, 'test/support/histories.ts'), '// not imported by this step');
  expect(await list()).toEqual(['done', 0]);
  appendFileSync(join(root, 'test/support/step-test.ts'), '// changed');
  expect(await list()).toEqual(['done', 1]);
  writeFileSync(join(root, '.workshop/list.json'), '{"1":');
  expect(await list()).toEqual(['done', 1]);
});

test('hint and list reuse the result of step, until the code changes', async () => {
  const root = workshopCopy();
  const [log, file] = [join(root, 'runs.log'), join(root, 'steps', fileOf(STEPS[0]!))];
  appendFileSync(
    join(root, 'test/setup/loading.ts'),
    `process.getBuiltinModule('fs').appendFileSync(${JSON.stringify(log)}, '.');`,
  );
  const run = async (command: string) => {
    writeFileSync(log, '');
    const { stdout } = await rumor(command.split(' '), {}, root);
    return { stdout, testRuns: readFileSync(log, 'utf8').length };
  };
  writeFileSync(file, 'export const selectPeers = () => [];');
  expect(await run('step 1')).toMatchObject({ testRuns: 1 });
  expect(await run('hint 1')).toEqual({ stdout: expect.stringMatching(/^Hint 1 of/), testRuns: 0 });
  expect(await run('list')).toEqual({ stdout: expect.stringMatching(/selection +\d+ of/), testRuns: 0 });
  writeFileSync(file, `${solutionOf(ROOT, STEPS[0]!)}export const mine = 1;`);
  expect(await run('hint 1')).toEqual({ stdout: expect.stringMatching(/^This step is done/), testRuns: 1 });
  expect(await run('hint 1 --again')).toEqual({ stdout: expect.stringMatching(/^Hint 1 of/), testRuns: 0 });
});

test('list does not remember a result if the step was saved during its tests', async () => {
  const root = workshopCopy();
  const [file, saved] = [join(root, 'steps', fileOf(STEPS[0]!)), join(root, 'saved.ts')];
  const helper = join(file, '..', 'helper.ts');
  const wrong = 'export const selectPeers = () => [];';
  moveTo(join(root, STATE_FILE), 1);
  writeFileSync(file, "export { selectPeers } from './helper.ts';");
  appendFileSync(
    join(root, 'src/runner/quick/child.ts'),
    `process.getBuiltinModule('fs').copyFileSync(...${JSON.stringify([saved, helper])});`,
  );
  const listWhileSaving = async (source: string) => {
    writeFileSync(helper, wrong);
    writeFileSync(saved, source);
    return (await rumor(['list'], {}, root)).stdout;
  };
  expect(await listWhileSaving(solutionOf(ROOT, STEPS[0]!))).toMatch(/selection +done/);
  expect(await listWhileSaving(wrong)).toMatch(/selection +\d+ of/);
});

test.each([['hint', '--again'], ['step'], ['play', '--code', 'solutions']])(
  '%s uses the current step',
  async (...args) => {
    const root = workshopCopy();
    moveTo(join(root, STATE_FILE), 3);
    const { stdout } = await rumor(args, {}, root);
    expect(stdout).not.toBe('');
    expect(stdout).toBe((await rumor([...args, '3'], {}, root)).stdout);
  },
);

test.skipIf(!HAS_TERMINAL)('Ctrl+Z returns the terminal to the shell, and fg resumes watch mode', async () => {
  const shell = `bash -mc '"$@"; echo suspended; read line; fg' shell`;
  const watch = drive(workshopCopy(), ['start', '1', '--no-open'], shell);
  await watch.shows('0 of 1 written');
  watch.press('\x1a');
  await watch.shows('suspended');
  expect(watch.raw()).toMatch(/\x1b\[\?25h\x1b\[\?1049l[^\x1b]*suspended/);
  watch.press('\r');
  await expect.poll(() => watch.raw()).toMatch(/suspended[^]*\?1049h/);
  watch.press('q');
  expect(await watch.ended).toBe(0);
});
