import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { zip } from '../../../src/platform/fs/zip-writer.ts';
import { takeIn } from '../submissions/on-disk.ts';
import { judge } from '../scoring/judge.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';
import { benchFor, ownOf, solutionOf } from './bench.ts';

type Tree = Record<string, string | Buffer>;

const bench = await benchFor(2);
const [FIRST, SECOND] = STEPS.map(fileOf) as [string, string];
const [ONE, TWO] = STEPS.map(ownOf) as [string, string];
const WORK = { [`steps/${FIRST}`]: ONE, [`steps/${SECOND}`]: TWO };
const FRESH = { ...WORK, [`steps/${SECOND}`]: starterOf(solutionOf(STEPS[1]!), 2) };
const USES_HELPER = `import { help } from './util.ts';\nhelp();\n${TWO}`;
const HELPERS = { 'util.ts': "export * from '../more.ts';", 'more.ts': 'export const help = () => {};' };

function zipOf(tree: Tree): Buffer {
  return Buffer.concat([...zip(Object.entries(tree).map(([name, text]) => ({ name, bytes: Buffer.from(text) })))]);
}

function renamed(tree: Tree, nameOf: (name: string, i: number) => string): Tree {
  return Object.fromEntries(Object.entries(tree).map(([name, text], i) => [nameOf(name, i), text]));
}

const inFolder = (folder: string, tree: Tree): Tree => renamed(tree, (name) => `${folder}/${name}`);
const asUploads = (tree: Tree): Tree => (Object.keys(tree).join().includes('/') ? { 'a.zip': zipOf(tree) } : tree);

const LAYOUTS: Record<string, (tree: Tree) => Tree> = {
  folder: (tree) => inFolder('lee', tree),
  archive: (tree) => ({ 'lee.zip': zipOf(tree) }),
  'folder in an archive': (tree) => ({ 'lee.zip': zipOf(inFolder('lee', tree)) }),
  'archive in a folder': (tree) => ({ 'lee/steps.zip': zipOf(tree) }),
  Moodle: (tree) => inFolder('lee_1_assignsubmission_file_', tree),
  Canvas: (tree) => renamed(asUploads(tree), (name, i) => `lee_1_90${i}_${name}`),
  Brightspace: (tree) => renamed(asUploads(tree), (name, i) => `1-2 - lee - Jan 31, 2026 90${i} AM/${name}`),
};

async function rowsOf(tree: Tree): Promise<string[]> {
  const root = temporaryFolder();
  for (const [name, text] of Object.entries({ ...tree, 'zoe.zip': zipOf(FRESH) })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  const rows = await Promise.all([...takeIn(root)].map((each) => judge(bench, each)));
  return rows.map(({ name, total }) => `${name} ${total}`).sort();
}

test.each<[string, Tree]>([
  ['loose files', { 'select-peers.ts': ONE, 'push.ts': TWO }],
  ['files with a first name', { 'select-peers_ann.ts': ONE, 'push_ann.ts': TWO }],
  ['files of any name', { 'first.ts': ONE, 'second.txt': TWO }],
  ['loose helpers', { 'select-peers.ts': ONE, 'push.ts': USES_HELPER, ...HELPERS }],
  ['files of any name, with helpers', { 'a.ts': ONE, 'b.ts': USES_HELPER, ...HELPERS }],
  ['a project beside one that is behind', { ...inFolder('homework', FRESH), ...inFolder('rumor', WORK) }],
  ['two weeks', { ...inFolder('week1', FRESH), ...inFolder('week2', WORK) }],
  ['two tries', { ...inFolder('lee-first-try', FRESH), ...inFolder('second try', WORK) }],
  ['a project and its backup', { ...inFolder('rumor', WORK), [`rumor_old/steps/${SECOND}`]: 'wrong();' }],
  ['a correction of one step', { 'lee.zip': zipOf(FRESH), 'lee_v2.zip': zipOf({ [SECOND]: TWO }) }],
])('%s: one row and the same points, however they are packed', async (_, tree) => {
  for (const [name, pack] of Object.entries(LAYOUTS))
    expect.soft((await rowsOf(pack(tree))).join(), name).toBe('lee 20,zoe 10');
});

test('step files named after their authors are graded as separate learners', async () => {
  expect(await rowsOf({ 'ann.ts': ONE, 'bob.ts': ONE })).toEqual(['ann 10', 'bob 10', 'zoe 10']);
});

test('numbered folders in one archive stay two people', async () => {
  const group = zipOf({ ...inFolder('submission_1', WORK), ...inFolder('submission_2', FRESH) });
  expect(await rowsOf({ 'monday.zip': group })).toEqual(['monday/submission_1 20', 'monday/submission_2 10', 'zoe 10']);
});

test('a Canvas file without a learner name is listed by its ID', async () => {
  expect(await rowsOf({ '_17_5007_w.zip': zipOf(WORK) })).toEqual(['17 20', 'zoe 10']);
});

test('numbered downloads in a generically named archive stay separate learners', async () => {
  const downloads = zipOf({ 'steps.zip': zipOf(WORK), 'steps (1).zip': zipOf(FRESH) });
  expect(await rowsOf({ 'class.zip': downloads })).toEqual(['class/steps (1) 10', 'class/steps 20', 'zoe 10']);
});
