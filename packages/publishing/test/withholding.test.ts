import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { repositoryFiles } from '../../../src/course/files/repository-files.ts';
import { Handout, isWithheld } from '../handout/handout.ts';
import { hintFinder, leakFinder } from '../handout/leaks.ts';
import { limitsOf } from '../handout/limits.ts';
import { importCourse, readCourse, saveCourse } from '../../../src/course/files/course-file.ts';
import { isInEdition } from '../edition/edition-files.ts';
import { changesLeftIn } from '../../../src/course/files/release-files.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { RELEASE_LIST } from '../../../src/course/source/file-lists.ts';
import { describeStarterGains } from '../edition/starter-changes.ts';
import { studentPages } from '../edition/student-pages.ts';
import { validateHelpers } from '../../../src/course/files/validate-course.ts';
import { writeEdition } from '../edition/write-edition.ts';
import { limitedLesson } from '../../../src/course/content/hints.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { releasedUpTo } from '../../../src/course/content/released-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { SOLUTION_STYLES, styledSolution } from '../../../src/course/content/variants.ts';
import { currentStarter, MANIFEST_FILE, MANIFEST_SCHEMA } from '../../../src/course/source/edition.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';

function folderWith(files: Record<string, string>): string {
  const root = temporaryFolder();
  for (const [name, text] of Object.entries(files)) replaceFile(join(root, name), text);
  return root;
}

function copyWithSteps(count: number, ...own: string[]): string {
  const folders = [...ALL_STEPS.slice(0, count).map(({ folder }) => folder), ...own];
  return folderWith(Object.fromEntries(folders.map((folder) => [`solutions/${folder}/README.md`, ''])));
}

function listOf(...names: string[]): Record<string, string> {
  return { [RELEASE_LIST]: names.map((name) => `${checksum(Buffer.from('shipped\n'))} ${name}\n`).join('') };
}

test.each([
  ['', 'the file is empty'],
  ['{\n"version": 1,\n}', 'line 2'],
  ['{ "version": 3 }', 'newer version'],
  ['{ "version": 1, "released": 0, "folder": "x", "exlude": [] }', 'unknown key "exlude"'],
  ['{ "version": 1, "released": "3" }', '"released" must be'],
  ['{ "version": 2, "released": [3], "folder": "x" }', '"released" must be'],
  ['{ "version": 1, "released": 11, "folder": "x" }', 'there is no such step'],
  ['{ "version": 1, "released": -1 }', '"released" must be'],
  ['{ "version": 1, "released": 0, "folder": "x", "exclude": "y" }', '"exclude" must be'],
  ['{ "version": 1, "released": 0, "folder": "x", "include": [1] }', '"include" must be'],
  ['{ "version": 1, "released": 0, "folder": "x", "hints": 1 }', '"hints" must be'],
])('the course file %j gets its cause, and an upgrade from it withholds everything', (text, cause) => {
  const root = temporaryFolder();
  expect(() => importCourse(root, folderWith({ 'course.json': text }))).toThrow(cause);
  expect(limitsOf(root).released).toEqual([]);
});

test('an unreadable course file does not end withholding', () => {
  expect(() => limitsOf(folderWith({ 'course.json/file': '' }))).toThrow('cannot be read');
});

test('an upgrade keeps whatever either copy withholds', () => {
  const [old, root, folder] = [copyWithSteps(9), temporaryFolder(), temporaryFolder()];
  saveCourse(old, { released: releasedUpTo(2), folder, exclude: ['a'], hints: 'questions' });
  importCourse(root, old);
  saveCourse(old, { released: releasedUpTo(5), folder, exclude: ['b'], hints: 'all' });
  importCourse(root, old);
  expect(readCourse(root)).toEqual({
    released: releasedUpTo(2),
    folder,
    exclude: ['a', 'b'],
    include: [],
    hints: 'questions',
  });
});

test.each([10, 11])("an instructor's released step %i does not release a new step after an upgrade", (released) => {
  const [old, root] = [copyWithSteps(9, '10-flooding', '11-trees'), temporaryFolder()];
  replaceFile(join(old, 'course.json'), JSON.stringify({ version: 1, released, folder: '../students' }));
  importCourse(root, old);
  expect(limitsOf(root).released).toEqual([...releasedUpTo(9), ...['10-flooding', '11-trees'].slice(0, released - 9)]);
});

test("a removed step's code stays in the repository, so that pulling does not conflict with students' work", () => {
  const folder = folderWith({ '.git/HEAD': '' });
  const names = ['steps/10-flooding/flooding.ts', 'steps/10-flooding/README.md'];
  writeEdition(folder, new Map(names.map((name) => [name, Buffer.from('published')])));
  expect(writeEdition(folder, new Map()).changed).toEqual(['steps/10-flooding/README.md']);
});

test("an upgrade names the instructor's changes, and not the new release's", () => {
  const list = listOf('docs/a', 'docs/b', 'docs/c');
  const old = folderWith({ ...list, 'docs/a': 'shipped\r\n', 'docs/b': 'mine', 'exams/final.md': '' });
  const root = folderWith({ 'docs/a': 'new', 'docs/b': 'new', 'docs/c': 'new' });
  expect(changesLeftIn(old, root)!.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
    'added exams',
    'deleted docs/c',
    'edited docs/b',
  ]);
});

test.each(SOLUTION_STYLES)('the %s solution is withheld until its step is released', (style) => {
  const source = styledSolution(ROOT, ALL_STEPS[0]!, style)!;
  expect([0, 1].map((released) => leakFinder(ROOT, releasedUpTo(released))(source))).toEqual(['01', undefined]);
  for (const file of ['test/alternatives/01-peer-selection.md', 'solutions/01-peer-selection/README.md']) {
    expect([0, 1].map((released) => isWithheld(file, { released: releasedUpTo(released), isCourse: true }))).toEqual([
      true,
      false,
    ]);
  }
});

test("the student edition's pages link only to files that it has", () => {
  const all = repositoryFiles(ROOT).files;
  const names = new Handout(ROOT, { ...limitsOf(ROOT), isCourse: true, released: releasedUpTo(0) }).names.filter(
    isInEdition,
  );
  const files = new Map(names.map((name) => [name, readFileSync(join(ROOT, name))]));
  const withheld = all.filter((name) => !files.has(name));
  const pages = studentPages(files, withheld);
  expect(String(pages.get('README.md'))).toContain('](docs/grading.md#which-tests-count)');
  // This page is a template for the exported library, and the export draws its image.
  pages.delete('packages/library/template/README.md');
  const targets = [...pages].flatMap(([name, page]) =>
    [...String(page).matchAll(/(?:\]\(|src=")([\w./-]+)[#)"]/g)].map(([, path]) => posix.join(name, '..', path!)),
  );
  expect(targets.filter((target) => !names.some((name) => name.startsWith(target)))).toEqual([]);
});

test("a list that an instructor may have rewritten identifies no release, and a list's former place is read", () => {
  const exam = `${checksum(Buffer.from('Questions'))} docs/exam.md\n`;
  const list = 'src/classroom/publish/release-files.txt';
  const rewritten = folderWith({ [list]: `0000 test/release/record-files.ts\n${exam}`, 'docs/exam.md': 'Questions' });
  expect(changesLeftIn(rewritten, temporaryFolder())).toBeUndefined();
  const edited = folderWith({ [list]: exam, 'docs/exam.md': 'Other questions' });
  expect(changesLeftIn(edited, temporaryFolder())).toEqual([{ kind: 'edited', name: 'docs/exam.md' }]);
});

test("an edition shows only what an unreleased starter gains over the workshop's", () => {
  const step = ALL_STEPS.at(-1)!;
  const [name, starter] = [`steps/${fileOf(step)}`, currentStarter(ROOT, step)];
  const root = folderWith({
    [RELEASE_LIST]: `${checksum(Buffer.from(starter))} ${name}\n`,
    [name]: starter,
    [`solutions/${fileOf(step)}`]: `${solutionOf(ROOT, step)}\nconst answer = 42;\n`,
  });
  const gains = (released: number) =>
    describeStarterGains(root, { folder: join(root, 'none'), released: releasedUpTo(released) });
  expect(gains(step.number - 1)).toEqual([expect.stringContaining(`${name} gains`), '  + const answer = 42;']);
  expect(gains(step.number)).toEqual([]);
  const steps = { [step.folder]: { starters: ['// An older release'], tests: [], baseline: [] } };
  const folder = folderWith({
    [MANIFEST_FILE]: JSON.stringify({ schema: MANIFEST_SCHEMA, released: 0, steps }),
  });
  expect(describeStarterGains(root, { folder, released: releasedUpTo(step.number - 1) })).toEqual(
    gains(step.number - 1),
  );
  replaceFile(join(root, name), currentStarter(root, step));
  expect(gains(step.number - 1)).toEqual([expect.stringContaining("differs from the workshop's starter")]);
});

test('a helper that students would not get stops the edition', () => {
  const root = folderWith({ 'solutions/02-push/push.ts': "import './kind.ts';", 'solutions/02-push/kind.ts': '' });
  expect(() => validateHelpers(root, [])).toThrow('Put their version in steps/02-push/kind.ts');
  expect(() => validateHelpers(root, ['steps/02-push/kind.ts'])).not.toThrow();
});

test('a lesson offers hints only if it has some', () => {
  for (const step of ALL_STEPS) expect(limitedLesson(ROOT, step, 'none')).not.toMatch(/\bhints?\b/i);
  expect(limitedLesson(ROOT, ALL_STEPS[4]!, 'none')).toContain('worth asking as proxies?\n');
  expect(limitedLesson(ROOT, ALL_STEPS[4]!, 'questions')).toContain('ask for a hint');
});

test.each([
  [5, 'Any live peer but the target'],
  [6, 'Only the version tells the two apart'],
  [7, 'All of them, including those'],
  [10, 'A count per process'],
])('limiting the hints withholds the fold that gives away step %i', (number, answer) => {
  const step = ALL_STEPS[number - 1]!;
  const complete = limitedLesson(ROOT, step, 'all');
  expect(complete).toContain(answer);
  for (const hints of ['none', 'questions'] as const) {
    const limited = limitedLesson(ROOT, step, hints);
    expect(limited).not.toContain(answer);
    expect(limited).toContain('Was your guess right?');
    expect(limited).toContain('\n\n## Now break it');
    const findHint = hintFinder(ROOT, { released: releasedUpTo(0), hints });
    expect(findHint(complete)).toBeDefined();
    expect(findHint(limited)).toBeUndefined();
  }
});
