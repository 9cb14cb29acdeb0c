/** Sequences in which a version used to lose its origin, or a passing version was overwritten. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { BACKUPS } from '../../../../src/learner/progress/backups.ts';
import { pathOf } from '../../../../src/learner/model/record/record.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { browserCopy, terminalCopy, type Copy } from './copies.ts';

const STEP = ALL_STEPS[0]!;
const EDITED_SOLUTION = `${solutionOf(ROOT, STEP)}export const more = 'PASSES 1 2 3';\n`;
const passing = (name: string) => `export const ${name} = 'PASSES 1 2 3';\n`;

async function pass(copy: Copy, name: string): Promise<Copy> {
  copy.edit(STEP, passing(name));
  await copy.test(STEP);
  return copy;
}

async function caughtUpWith(copy: Copy, source: string): Promise<Copy> {
  await copy.catchUp(STEP);
  copy.edit(STEP, source);
  return copy;
}

describe.each([terminalCopy, browserCopy])('%o', (create) => {
  test('a pass outlives an older version that replaces the broken step and passes', async () => {
    const copy = await pass(create(), 'tuesday');
    copy.edit(STEP, 'broken');
    await copy.import(await pass(terminalCopy(), 'monday'), true);
    copy.offers()[0]!();
    await copy.test(STEP);
    expect(copy.read(STEP).source).toBe(passing('monday'));
    expect(copy.passingVersions(STEP)).toContain(passing('tuesday'));
  });

  test('own work stays own when the same text arrives as a catch-up', async () => {
    const copy = await pass(create(), 'mine');
    await copy.import(await caughtUpWith(terminalCopy(), passing('mine')), true);
    expect(copy.read(STEP).isCaughtUp).toBe(false);
  });

  test('own passing work corrects a catch-up that has the same text', async () => {
    const copy = await caughtUpWith(create(), passing('mine'));
    await copy.import(await pass(terminalCopy(), 'mine'), true);
    expect(copy.read(STEP).isCaughtUp).toBe(false);
  });
});

test.each([
  [EDITED_SOLUTION, true],
  [passing('mine'), false],
])(
  'a file without an origin inherits a catch-up only if it continues the solution (%#)',
  async (source, isCaughtUp) => {
    const copy = await caughtUpWith(terminalCopy(), `${solutionOf(ROOT, STEP)}// edited\n`);
    const root = temporaryFolder();
    replaceFile(join(root, pathOf(STEP)), source);
    await copy.import({ ...copy, root }, false);
    if (copy.read(STEP).source !== source) copy.offers().at(-1)!();
    expect(copy.read(STEP)).toMatchObject({ source, isCaughtUp });
  },
);

test("the editor's undo brings an edited solution back as a catch-up", async () => {
  const copy = browserCopy();
  copy.edit(STEP, 'my attempt');
  await copy.catchUp(STEP);
  copy.edit(STEP, EDITED_SOLUTION, 'my attempt', EDITED_SOLUTION);
  expect(copy.read(STEP).isCaughtUp).toBe(true);
});

test('going back and forth between two folders copies each backup once', async () => {
  const [home, lab] = [await pass(terminalCopy(), 'home'), await pass(terminalCopy(), 'lab')];
  for (const copy of [home, lab]) await copy.catchUp(ALL_STEPS[1]!);
  const roundTrip = async () => {
    await home.import(lab, false);
    await lab.import(home, false);
    await home.import(lab, false);
    return readdirSync(join(home.root!, BACKUPS));
  };
  const first = await roundTrip();
  expect(await roundTrip()).toEqual(first);
});
