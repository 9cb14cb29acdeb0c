import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { importWork } from '../../../../src/update/import/import-work.ts';
import { backUp, backupsIn, bytesIn } from '../../../../src/learner/progress/backups.ts';
import { activityIn } from '../../../../src/learner/progress/folder-activity.ts';
import { undoTo } from '../../../../src/learner/progress/undo.ts';
import { fakeCourse } from '../../learner/record/support.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const [STEP, HELPER, LESSON] = ['steps/02-push/push.ts', 'steps/lib/mine.ts', 'steps/02-push/README.md'] as const;
const STATE = '.workshop/state.json';
const NOW = new Date(0);

function workshop(text: string, files: string[]): string {
  const root = temporaryFolder();
  replaceFile(join(root, 'steps/03-merge/merge.ts'), text);
  for (const file of files) replaceFile(join(root, file), Buffer.from(text, 'latin1'));
  return root;
}

const importInto = (root: string, from: string, options = {}) => importWork(root, from, NOW, fakeCourse(root), options);
const read = (root: string, files: string[]) => files.map((file) => readFileSync(join(root, file), 'latin1'));

test('copies steps, helpers and progress byte for byte, and keeps the new lessons', async () => {
  const all = [STEP, HELPER, STATE, LESSON];
  const [old, fresh] = [workshop('älter PASSES 1', all), workshop('new', [STEP, LESSON])];
  expect((await importInto(fresh, old)).backup).toContain('backup');
  expect((await importInto(fresh, old)).backup).toBeUndefined();
  expect(read(fresh, all)).toEqual([...Array(3).fill('älter PASSES 1'), 'new']);
  expect(read(old, all)).toEqual(all.map(() => 'älter PASSES 1'));
});

test('carries over every store, merges progress, and adds the older backups to those of this folder', async () => {
  const stores = ['joined.json', 'copy-id', 'summaries/a.json', 'class-polls.json', 'liar/a.ts', 'replays/a.json'];
  const files = stores.map((name) => `.workshop/${name}`);
  const scratch = ['.workshop/trial-abc/a.ts', '.workshop/status.json', '.workshop/test-checksums.json'];
  const [old, here] = [workshop('old PASSES 1', [STEP, ...files, ...scratch]), workshop('new', [STEP])];
  const INCIDENTS = '.workshop/incidents.json';
  for (const [index, root] of [old, here].entries()) {
    replaceFile(
      join(root, INCIDENTS),
      JSON.stringify({ version: 1, incidents: { [index + 1]: { variant: 1, stage: 'remedies' } } }),
    );
    backUp(root, [ALL_STEPS[1]!], new Date(index), { why: 'reset' });
  }
  await importInto(here, old);
  await importInto(here, old);
  expect(read(here, files)).toEqual(files.map(() => 'old PASSES 1'));
  expect(scratch.filter((file) => existsSync(join(here, file)))).toEqual([]);
  expect(Object.keys(activityIn(here).read().incidents)).toHaveLength(2);
  expect(backupsIn(here).map((backup) => bytesIn(here, backup, ALL_STEPS[1]!).toString())).toEqual([
    'old PASSES 1',
    'new',
    'new',
  ]);
});

test("copies the learner's own folders, but not editor or Git files", async () => {
  const files = ['steps/notes/README.md', 'steps/09-mine/tsconfig.json', 'steps/02-push/.a.swp', 'steps/.git/HEAD'];
  const [old, fresh] = [workshop('old', [STEP, ...files]), workshop('new', [STEP])];
  await importInto(fresh, old);
  expect(files.map((file) => existsSync(join(fresh, file)))).toEqual([true, true, false, false]);
});

test('rejects an import that would lose work before copying anything', async () => {
  const [old, fresh] = [workshop('old', [STEP, HELPER]), workshop('new', [STEP, HELPER])];
  await expect(importInto(fresh, `${old} (1)`)).rejects.toThrow(`no such folder, but ${old} exists`);
  await expect(importInto(fresh, fresh)).rejects.toThrow('run this command in the new one');
  await expect(importInto(fresh, join(old, STEP))).rejects.toThrow('no workshop found there');
  renameSync(join(old, STEP), join(old, `${STEP}.txt`));
  await expect(importInto(fresh, old)).rejects.toThrow('push.ts.txt');
  expect(read(fresh, [STEP, HELPER])).toEqual(['new', 'new']);
});

test('ignores macOS and Windows metadata files', async () => {
  const files = ['steps/02-push/._push.ts', 'steps/02-push/.DS_Store', 'steps/02-push/README.md\uF03AZone.Identifier'];
  const [old, fresh] = [workshop('old PASSES 1', [STEP, ...files]), workshop('new', [STEP, ...files])];
  await importInto(fresh, old);
  expect(read(fresh, [STEP, ...files])).toEqual(['old PASSES 1', 'new', 'new', 'new']);
});

test.each([
  ['edited', 'shipped', ['edited']],
  ['shipped', 'edited', ['edited']],
  ['shipped before', 'shipped', ['shipped']],
  ['edited before', 'edited', ['edited', 'edited before']],
])('importing examples that are %s over ones that are %s keeps %j', async (before, now, kept) => {
  const files = [STEP, 'steps/02-push/examples.test.ts'];
  const [old, fresh] = [workshop(before, files), workshop(now, files)];
  const isShipped = (copy: string, name: string): boolean => read(copy, [name])[0]!.startsWith('shipped');
  await importInto(fresh, old, { isShipped });
  await importInto(fresh, old, { isShipped });
  const folder = join(fresh, 'steps/02-push');
  const tests = readdirSync(folder).filter((name) => name.endsWith('.test.ts'));
  expect(read(folder, tests).sort()).toEqual(kept);
});

test('copies nothing if a step was saved while the two folders were being compared', async () => {
  const [old, fresh] = [workshop('old', [STEP, HELPER]), workshop('new', [STEP])];
  const importing = importInto(fresh, old);
  replaceFile(join(fresh, STEP), 'a fix');
  await expect(importing).rejects.toThrow(`${STEP} has just changed`);
  expect(read(fresh, [STEP])).toEqual(['a fix']);
  expect(existsSync(join(fresh, HELPER))).toBe(false);
});

test('keeps a begun step and its helper, and offers the imported ones byte for byte', async () => {
  const [old, here] = [workshop('älter', [STEP, HELPER]), workshop('new', [STEP, HELPER])];
  const { offer } = await importInto(here, old);
  expect([read(here, [STEP, HELPER]), (await importInto(here, old)).offer]).toEqual([['new', 'new'], offer]);
  undoTo(here, offer!, NOW);
  expect(read(here, [STEP, HELPER])).toEqual(['älter', 'älter']);
});
