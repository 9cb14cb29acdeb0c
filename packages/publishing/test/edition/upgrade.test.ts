import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeChangedTests, takeTestChanges } from '../../../../src/update/changed-tests.ts';
import { previousFolderOf } from '../../edition/edition-files.ts';
import { deliverHelpers, removeWithdrawn } from '../../updates/provided-files.ts';
import { writeEdition } from '../../edition/write-edition.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { serializeRecord } from '../../../../src/course/content/submission-record.ts';
import { MANIFEST_FILE, MANIFEST_SCHEMA } from '../../../../src/course/source/edition.ts';
import { backUpReplaced } from '../../../../src/learner/progress/backup-folders.js';
import { catchUpHistory } from '../../../../src/learner/progress/catch-up-history.ts';
import { followRenumbering } from '../../../../src/update/starters/renumbered-steps.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const MERGE = ALL_STEPS[2]!;
const [FORMER, CURRENT] = ['steps/02-merge/merge.ts', 'steps/03-merge/merge.ts'];
const STARTER = "throw new Error('TODO step 03: merge');\n";
const HELPER = 'steps/03-merge/clock.ts';

function folderWith(files: Record<string, string>): string {
  const root = temporaryFolder();
  for (const [name, text] of Object.entries(files)) replaceFile(join(root, name), text);
  return root;
}

function manifestOf(folder: string, formerFolders?: string[]) {
  const steps = { [folder]: { starters: [STARTER], tests: [], baseline: [], formerFolders } };
  return { schema: MANIFEST_SCHEMA, version: 1, released: 0, solutions: [], steps } as const;
}

function renumberedEdition(files: Record<string, string>): string {
  const manifest = JSON.stringify(manifestOf(MERGE.folder, ['02-merge']));
  return folderWith({ [MANIFEST_FILE]: manifest, [CURRENT]: STARTER, ...files });
}

/** A student's repository with these files, after it has checked out the last of these editions. */
function templateCopy(editions: Record<string, string>[], files: Record<string, string>): string {
  const [folder, root] = [temporaryFolder(), folderWith(files)];
  for (const edition of editions) {
    writeEdition(folder, new Map(Object.entries(edition).map(([name, text]) => [name, Buffer.from(text)])));
  }
  cpSync(join(folder, 'edition'), join(root, 'edition'), { recursive: true });
  return root;
}

const backUpIn = (root: string) => (names: readonly string[]) => backUpReplaced(root, names);

test('an upgrade names the steps whose tests changed, and ignores comments', () => {
  const imports = "import { check } from './support/check.ts';\n";
  const copy = (first: string, second: string, shared: string) =>
    folderWith({
      'test/01-peer-selection.test.ts': first,
      'test/02-push.test.ts': second,
      'test/03-merge.test.ts': imports,
      'test/support/check.ts': shared,
    });
  const old = copy('a();', 'b();', 'c();');
  expect(describeChangedTests(old, copy('a();', '// Why.\nb();', 'c();'))).toEqual([]);
  expect(describeChangedTests(old, copy('a(1);', 'b();', 'c(1);'))).toEqual([
    'The tests changed for step 01.',
    'Only shared test code changed for step 03.',
    expect.stringContaining('can lower the score'),
  ]);
  expect(describeChangedTests(old, copy('a();', 'b();', 'c(1);'))).toEqual([
    'Only shared test code changed for step 03.',
  ]);
});

test('a renumbered step is recognized by the rest of its folder name', () => {
  const folders = ['02-merge', '03-other'].map((folder) => previousFolderOf(MERGE, manifestOf(folder)));
  expect(folders).toEqual(['02-merge', '03-merge']);
});

test.each([true, false])('work follows a renumbered step with its helper and history (in place: %s)', (isInPlace) => {
  const files = {
    [FORMER]: `mine();\n${STARTER.replace('03', '02')}`,
    'steps/02-merge/util.ts': 'helper',
    'steps/submission.json': serializeRecord(new Map([['02-merge/merge.ts', { caughtUp: true }]]), { tracked: true }),
  };
  const root = renumberedEdition(isInPlace ? files : {});
  const from = isInPlace ? root : folderWith(files);
  expect(followRenumbering(root, from)).toEqual([
    expect.stringContaining(`moved to ${CURRENT}`),
    expect.stringContaining(`Backed up ${isInPlace ? FORMER : CURRENT}`),
  ]);
  expect(readText(root, CURRENT)).toBe(`mine();\n${STARTER}`);
  expect(readText(root, 'steps/03-merge/util.ts')).toBe('helper');
  expect(catchUpHistory(root).get('03-merge/merge.ts')?.caughtUp).toBe(true);
  expect(existsSync(join(from, 'steps', '02-merge'))).toBe(!isInPlace);
});

test('work in the new folder is never replaced', () => {
  const root = renumberedEdition({ [FORMER]: 'old work', [CURRENT]: 'new work' });
  expect(followRenumbering(root)).toEqual([expect.stringContaining('Both have your work')]);
  expect([FORMER, CURRENT].map((name) => readText(root, name))).toEqual(['old work', 'new work']);
});

test.each([
  [{}, 'third', 'Restored'],
  [{ [HELPER]: 'first' }, 'third', 'Updated'],
  [{ [HELPER]: 'mine' }, 'mine', 'Kept'],
])('the template update turns the helper in %j into %j', (files, expected, verb) => {
  const root = templateCopy([{ [HELPER]: 'first' }, { [HELPER]: 'second' }, { [HELPER]: 'third' }], files);
  expect(deliverHelpers(root, backUpIn(root))[0]).toContain(`${verb} ${HELPER}`);
  expect(readText(root, HELPER)).toBe(expected);
});

test("the template update puts new examples beside the student's, once", () => {
  const name = 'steps/03-merge/examples.test.ts';
  const root = templateCopy([{ [name]: 'a();' }, { [name]: 'a();\nb();' }], { [name]: 'a();\nmine();' });
  const [copy] = /steps\S+-course-\w+\.test\.ts/.exec(deliverHelpers(root, backUpIn(root)).join())!;
  expect([name, copy].map((each) => readText(root, each))).toEqual(['a();\nmine();', 'a();\nb();']);
  expect(deliverHelpers(root, backUpIn(root))).toEqual([]);
});

test('the template update removes withdrawn files, unless they were changed or are imported', () => {
  const first = { 'exam/a.md': 'first', 'docs/b.md': 'first', 'docs/back.md': 'first', [HELPER]: 'first' };
  const editions: Record<string, string>[] = [
    first,
    { ...first, 'exam/a.md': 'second' },
    {},
    { 'docs/back.md': 'first' },
  ];
  const own = { 'docs/b.md': 'mine', 'docs/notes.md': 'mine', [CURRENT]: "import './clock.ts';" };
  const root = templateCopy(editions, { ...first, ...own });
  expect(removeWithdrawn(root, backUpIn(root))).toHaveLength(3);
  const names = ['exam', 'docs/b.md', 'docs/back.md', 'docs/notes.md', HELPER];
  expect(names.filter((name) => !existsSync(join(root, name)))).toEqual(['exam']);
});

test.each([
  [deliverHelpers, { [HELPER]: 'second' }],
  [removeWithdrawn, {}],
])('%o backs up and names the file in steps/ that it replaces', (change, edition) => {
  const root = templateCopy([{ [HELPER]: 'first' }, edition], { [HELPER]: 'first' });
  expect(change(root, backUpIn(root))[1]).toContain(`Backed up ${HELPER}`);
  undo(root, new Date(0));
  expect(readText(root, HELPER)).toBe('first');
});

test.each(['test/03-merge.test.ts', 'test/support/check.ts'])('deleting and restoring %s changes no test', (name) => {
  const files = { 'test/03-merge.test.ts': "import './support/check.ts';", 'test/support/check.ts': 'a();' };
  const root = folderWith(files);
  takeTestChanges(root);
  rmSync(join(root, name));
  expect(takeTestChanges(root)).toEqual([]);
  cpSync(folderWith(files), root, { recursive: true });
  expect(takeTestChanges(root)).toEqual([]);
});

test('changed tests are named once, after any number of pulls or a checkout', () => {
  const [PUSH_TEST, MERGE_TEST] = ['test/02-push.test.ts', 'test/03-merge.test.ts'];
  const [course, clone] = [folderWith({ [PUSH_TEST]: 'a();', [MERGE_TEST]: 'a();' }), temporaryFolder()];
  const git = (cwd: string, ...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args], { cwd, stdio: 'pipe' });
  function commit(name: string, text: string): void {
    replaceFile(join(course, name), text);
    git(course, 'add', '.');
    git(course, 'commit', '-m', 'Change');
  }
  git(course, 'init');
  commit('README.md', '');
  git(clone, 'clone', course, '.');
  for (const name of [PUSH_TEST, 'README.md']) {
    commit(name, 'b();');
    git(clone, 'pull');
  }
  expect(takeTestChanges(clone)[0]).toBe('The tests changed for step 02.');
  expect(takeTestChanges(clone)).toEqual([]);
  commit(MERGE_TEST, 'b();');
  git(clone, 'fetch', course);
  git(clone, 'checkout', 'FETCH_HEAD', '--', '.');
  expect(takeTestChanges(clone)[0]).toBe('The tests changed for step 03.');
});
