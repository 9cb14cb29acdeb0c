import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { importWork } from '../../../../src/update/import/import-work.ts';
import { backUp, backupsIn, bytesIn } from '../../../../src/learner/progress/backups.ts';
import { readBasis } from '../../../../src/learner/progress/replace-files.ts';
import { ALL_STEPS } from '../../../../src/course/content/steps.ts';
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

const read = (root: string, files: string[]) => files.map((file) => readFileSync(join(root, file), 'latin1'));

test('copies steps, helpers and progress byte for byte, and keeps the new lessons', () => {
  const all = [STEP, HELPER, STATE, LESSON];
  const [old, fresh] = [workshop('älter', all), workshop('new', [STEP, LESSON])];
  expect(importWork(fresh, old, NOW)).toContain('backup');
  expect(importWork(fresh, old, NOW)).toBeUndefined();
  expect(read(fresh, all)).toEqual(['älter', 'älter', 'älter', 'new']);
  expect(read(old, all)).toEqual(all.map(() => 'älter'));
});

test('carries over every store, merges progress, and adds the older backups to those of this folder', () => {
  const stores = ['joined.json', 'copy-id', 'summaries/a.json', 'class-polls.json', 'liar/a.ts', 'replays/a.json'];
  const files = stores.map((name) => `.workshop/${name}`);
  const scratch = ['.workshop/trial-abc/a.ts', '.workshop/status.json', '.workshop/test-checksums.json'];
  const [old, here] = [workshop('old', [STEP, ...files, ...scratch]), workshop('new', [STEP])];
  const INCIDENTS = '.workshop/incidents.json';
  for (const [index, root] of [old, here].entries()) {
    replaceFile(join(root, INCIDENTS), JSON.stringify({ version: 1, incidents: { [index]: { hints: 1 } } }));
    backUp(root, [ALL_STEPS[1]!], new Date(index), { why: 'reset' });
  }
  importWork(here, old, NOW);
  importWork(here, old, NOW);
  expect(read(here, files)).toEqual(files.map(() => 'old'));
  expect(scratch.filter((file) => existsSync(join(here, file)))).toEqual([]);
  expect(Object.keys(JSON.parse(read(here, [INCIDENTS])[0]!).incidents)).toEqual(['0', '1']);
  expect(backupsIn(here).map((backup) => bytesIn(here, backup, ALL_STEPS[1]!).toString())).toEqual([
    'old',
    'new',
    'new',
  ]);
});

test("copies the learner's own folders, but not editor or Git files", () => {
  const files = ['steps/notes/README.md', 'steps/09-mine/tsconfig.json', 'steps/02-push/.a.swp', 'steps/.git/HEAD'];
  const [old, fresh] = [workshop('old', [STEP, ...files]), workshop('new', [STEP])];
  importWork(fresh, old, NOW);
  expect(files.map((file) => existsSync(join(fresh, file)))).toEqual([true, true, false, false]);
});

test('rejects an import that would lose work before copying anything', () => {
  const [old, fresh] = [workshop('old', [STEP, HELPER]), workshop('new', [STEP, HELPER])];
  expect(() => importWork(fresh, old, NOW)).toThrow(`different files called ${HELPER}`);
  expect(() => importWork(fresh, `${old} (1)`, NOW)).toThrow(`no such folder, but ${old} exists`);
  expect(() => importWork(fresh, fresh, NOW)).toThrow('run this command in the new one');
  expect(() => importWork(fresh, join(old, STEP), NOW)).toThrow('no workshop found there');
  renameSync(join(old, STEP), join(old, `${STEP}.txt`));
  expect(() => importWork(fresh, old, NOW)).toThrow('push.ts.txt');
  expect(read(fresh, [STEP, HELPER])).toEqual(['new', 'new']);
});

test('ignores macOS and Windows metadata files', () => {
  const files = ['steps/02-push/._push.ts', 'steps/02-push/.DS_Store', 'steps/02-push/README.md\uF03AZone.Identifier'];
  const [old, fresh] = [workshop('old', [STEP, ...files]), workshop('new', [STEP, ...files])];
  importWork(fresh, old, NOW);
  expect(read(fresh, [STEP, ...files])).toEqual(['old', 'new', 'new', 'new']);
});

test.each([
  ['edited', 'shipped', ['edited']],
  ['shipped', 'edited', ['edited']],
  ['shipped before', 'shipped', ['shipped']],
  ['edited before', 'edited', ['edited', 'edited before']],
])('importing examples that are %s over ones that are %s keeps %j', (before, now, kept) => {
  const files = [STEP, 'steps/02-push/examples.test.ts'];
  const [old, fresh] = [workshop(before, files), workshop(now, files)];
  const isShipped = (copy: string, name: string): boolean => read(copy, [name])[0]!.startsWith('shipped');
  importWork(fresh, old, NOW, 0, undefined, isShipped);
  importWork(fresh, old, NOW, 0, undefined, isShipped);
  const folder = join(fresh, 'steps/02-push');
  const tests = readdirSync(folder).filter((name) => name.endsWith('.test.ts'));
  expect(read(folder, tests).sort()).toEqual(kept);
});

test('copies nothing if a step was saved while the two folders were being compared', () => {
  const [old, fresh] = [workshop('old', [STEP, HELPER]), workshop('new', [STEP])];
  const basis = readBasis(fresh, ALL_STEPS);
  replaceFile(join(fresh, STEP), 'a fix');
  expect(() => importWork(fresh, old, NOW, 0, undefined, undefined, basis)).toThrow(`${STEP} has just changed`);
  expect(read(fresh, [STEP])).toEqual(['a fix']);
  expect(existsSync(join(fresh, HELPER))).toBe(false);
});
