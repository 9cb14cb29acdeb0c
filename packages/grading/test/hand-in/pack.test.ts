import { Dirent, mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { CHALLENGE, STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { currentStarter } from '../../../../src/course/source/edition.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { archiveFor, packSteps } from '../../hand-in/pack.ts';
import { takeIn } from '../../submissions/on-disk.ts';
import { zipEntries } from '../../../../src/platform/archives/zip.ts';
import { judge } from '../../scoring/judge.ts';
import { writeWithBackup } from '../../../../src/platform/fs/write-with-backup.ts';
import { benchFor, ownOf } from '../bench.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-hand-in-'));
afterAll(() => removeFolder(folder));

const [FIRST, SECOND] = STEPS.map(fileOf) as [string, string];
let made = 0;

/** A repository with these files, each a text by its path. */
function repository(files: Readonly<Record<string, string | Buffer>>): string {
  const root = join(folder, `räpo ${made++}`);
  for (const [name, content] of Object.entries({ 'package.json': '{}', 'steps/01-peer-selection/README.md': 'lesson', ...files })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  return root;
}

describe('the archive that is handed in', () => {
  const files = { [`steps/${FIRST}`]: ownOf(STEPS[0]!).replaceAll('\n', '\r\n'), [`steps/${SECOND}`]: ownOf(STEPS[1]!).replace('.ts', ''), 'steps/02-push/größe.ts': '\ufeffexport const size = 1;\n' };

  test('gives the grader the same files as the folder, and so the same points', async () => {
    const root = repository({ ...files, 'solutions/02-push/push.ts': 'x', 'steps/02-push/notes.md': 'x', 'old/02-push/push.ts': 'old', 'old/01-peer-selection/notes.ts': 'old' });
    const archive = join(folder, 'ann.zip');
    writeFileSync(archive, packSteps(root).bytes);
    const [whole, alone, packed] = [root, join(root, 'steps'), archive].map((path) => [...takeIn(path)][0]!);
    expect([...packed!.files]).toEqual([...alone!.files].sort(([a], [b]) => (a < b ? -1 : 1)));
    expect(new Map(packed!.files)).toEqual(new Map(whole!.files));
    const bench = await benchFor(2);
    const points = await Promise.all([alone!, packed!].map(async (each) => (await judge(bench, each)).steps.map(({ own, reference }) => [own.points, reference.points])));
    expect(points).toEqual([[[10, 10], [10, 10]], [[10, 10], [10, 10]]]);
  });

  test('is the same for the same files, and says what is in it and what is not', () => {
    const tree = { ...files, 'steps/02-push/notes.md': 'notes', 'steps/.env': 'secret', 'steps/big.txt': 'x'.repeat(300_000) };
    const [one, two] = [packSteps(repository(tree)), packSteps(repository(tree))];
    expect(one.bytes.equals(two.bytes)).toBe(true);
    expect(one.files).toEqual([FIRST, '02-push/größe.ts', SECOND, '02-push/notes.md']);
    expect(Object.fromEntries(one.left)).toEqual({ '.env': 'hidden', 'big.txt': 'too large' });
    expect(one.missing[0]).toBe('03-merge/merge.ts');
  });

  test('has what a step imports from beside the steps, and the grader runs nothing else that lies there', () => {
    const root = repository({
      [`steps/${SECOND}`]: "import { a } from '../shared/a';\nexport * from '../../src/b.ts';\n",
      'steps/shared/a.ts': "export { c } from \"./c.js\"; import '../node_modules/d.ts';",
      'steps/shared/c.js': "import '../02-push/push.ts'; import './c.js'; import './gone.ts';",
      ...Object.fromEntries(['steps/shared/b.ts', 'steps/node_modules/d.ts', 'src/b.ts'].map((name) => [name, 'x'])),
    });
    const { files: names, left, bytes } = packSteps(root);
    expect([names, left.size]).toEqual([[SECOND, 'shared/a.ts', 'shared/c.js', 'shared/b.ts'], 0]);
    const archive = join(folder, 'beside.zip');
    writeFileSync(archive, bytes);
    expect([...[...takeIn(archive)][0]!.files.keys()].sort()).toEqual(names.slice(0, -1));
  });

  test('has a file that is nearly called so, under the right name', () => {
    const { files: names, missing } = packSteps(repository({ 'steps/02-push (1)/push.ts': 'x', 'steps/03-merge/merge.ts': 'x' }));
    expect(names).toEqual([SECOND, '03-merge/merge.ts']);
    expect(missing[0]).toBe(FIRST);
  });

  test('is refused in one sentence where the grader would refuse it', () => {
    expect(() => packSteps(repository({ [`steps/${FIRST}`]: `//${'x'.repeat(300_000)}` }))).toThrow(/^nothing was packed: 01-peer-selection\/select-peers\.ts is too large; the limit for a step file is 256 kB$/);
    expect(() => packSteps(repository({ 'notes.txt': 'x' }))).toThrow(/^nothing was packed: it contains no step files/);
  });
});

test('what had the name of the archive before is kept under another', () => {
  const file = join(folder, 'kept', 'bob.zip');
  mkdirSync(dirname(file));
  expect(writeWithBackup(file, Buffer.from('1'))).toBeUndefined();
  expect(writeWithBackup(file, Buffer.from('1'))).toBeUndefined();
  expect(writeWithBackup(file, Buffer.from('2'))).toBe(join(folder, 'kept', 'bob-before-1.zip'));
  expect(writeWithBackup(file, Buffer.from('3'))).toBe(join(folder, 'kept', 'bob-before-2.zip'));
  expect(readdirSync(dirname(file)).sort().map((name) => [name, readFileSync(join(dirname(file), name), 'utf8')])).toEqual([['bob-before-1.zip', '1'], ['bob-before-2.zip', '2'], ['bob.zip', '3']]);
});

test('a name becomes the name of a file, or one sentence says why not', () => {
  expect(['ann', 'Ann Müller', 'ann.zip', ' O\'Neill-Jr. III '].map(archiveFor)).toEqual(['ann.zip', 'Ann Müller.zip', 'ann.zip', 'O\'Neill-Jr. III.zip']);
  for (const name of ['', ' ', '.zip', '../ann', 'a/b', 'a\\b', 'C:ann', 'con', 'LPT1', 'ann.', '.ann', '-ann', 'an\u0007n', 'an\u200bn', 'x'.repeat(61), 'what?']) {
    expect(() => archiveFor(name), name).toThrow(/your name is required|is not a portable file name; allowed: /);
  }
});

const OWN = ownOf(STEPS[0]!);

test.each([
  ['a code page', Buffer.from('// \xef\xf0\xe8\xe2\xe5\xf2\r\n', 'latin1'), 'graded'],
  ['UTF-16 with Windows line endings', Buffer.from(`\ufeff${OWN.replaceAll('\n', '\r\n')}`, 'utf16le'), 'graded'],
  ['a message around a fence', Buffer.from(`Hi!\n~~~ts\n${OWN}~~~\n`), 'graded'],
  ['a fence in a function', Buffer.from('export function selectPeers() {\n~~~ts\nreturn [];\n~~~\n}\n'), 'graded'],
  ['a fenced block after the code', Buffer.from(`${OWN}~~~ts\nexport const size = 1;\n~~~\n`), 'unread'],
  ['a web page', Buffer.from('<html>'), 'unread'],
  ['binary data', Buffer.from([1, 2, 0, 3]), 'unread'],
  ['nothing', Buffer.alloc(0), 'unread'],
])('a file with %s is packed byte for byte, and is never missing', async (_, bytes, state) => {
  const archive = join(folder, 'unusual.zip');
  writeFileSync(archive, packSteps(repository({ [`steps/${FIRST}`]: bytes })).bytes);
  expect(Buffer.from(zipEntries(readFileSync(archive))[0]!.bytes(1e6))).toEqual(bytes);
  const { steps, total } = await judge(await benchFor(1), [...takeIn(archive)][0]!);
  expect([steps[0]!.state, total === null]).toEqual([state, state === 'unread']);
});

test('an untouched optional step is packed, but does not replace an earlier upload of that step', () => {
  const name = fileOf(CHALLENGE);
  const uploads = join(folder, 'uploads');
  mkdirSync(uploads);
  for (const [index, source] of ['// my protocol', currentStarter(ROOT, CHALLENGE)].entries()) {
    const packed = packSteps(repository({ [`steps/${FIRST}`]: `// attempt ${index}`, [`steps/${name}`]: source }), undefined, { name: 'ann', copy: 'laptop', time: `2027-01-0${index + 1}` });
    expect(packed.files).toContain(name);
    writeFileSync(join(uploads, `ann (${index + 1}).zip`), packed.bytes);
  }
  const { files } = [...takeIn(uploads)][0]!;
  expect(Object.fromEntries(files)).toEqual({ [FIRST]: '// attempt 1', [name]: '// my protocol' });
});

test('a zip and a checkout both name their version, and an invalid one is ignored', () => {
  const releases = ['1.2.3', '=1+1'].flatMap((version) => {
    const root = repository({ [`steps/${FIRST}`]: OWN, 'package.json': JSON.stringify({ name: 'rumor-has-it', version }) });
    writeFileSync(`${root}.zip`, packSteps(root).bytes);
    return [root, `${root}.zip`].map((path) => [...takeIn(path)][0]!.release);
  });
  expect(releases).toEqual(['1.2.3', '1.2.3', undefined, undefined]);
});

test('steps that are kept elsewhere, behind a link, are packed', () => {
  const root = mkdtempSync(join(folder, 'linked-'));
  writeFileSync(join(root, 'package.json'), '{}');
  symlinkSync(join(repository({ [`steps/${FIRST}`]: '// mine' }), 'steps'), join(root, 'steps'), 'junction');
  expect(packSteps(root).files).toEqual([FIRST]);
});

test('steps in OneDrive are packed, although a listing calls each of them a link', () => {
  const root = repository({ [`steps/${FIRST}`]: '// mine', 'steps/._notes': '' });
  onTestFinished(() => void vi.restoreAllMocks());
  for (const is of ['isFile', 'isDirectory', 'isSymbolicLink'] as const) {
    vi.spyOn(Dirent.prototype, is).mockReturnValue(is === 'isSymbolicLink');
  }
  expect(packSteps(root)).toMatchObject({ files: [FIRST], left: new Map() });
});
