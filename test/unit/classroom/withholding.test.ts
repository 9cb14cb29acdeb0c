import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { repositoryFiles } from '../../../src/classroom/kit/repository-files.ts';
import {
  importCourse,
  limitedHints,
  readCourse,
  releasedThrough,
  saveCourse,
} from '../../../src/classroom/publish/course.ts';
import { courseWarnings, leaksInBuilds } from '../../../src/classroom/publish/check-handout-leaks.ts';
import { isForStudents } from '../../../src/classroom/publish/edition-files.ts';
import { checkStaleExclusions, exclusions, handoutNotes } from '../../../src/classroom/publish/handout-notes.ts';
import { hintFinder, leakFinder } from '../../../src/classroom/publish/leaks.ts';
import { changesLeftIn, checksum } from '../../../src/classroom/publish/release-files.ts';
import { RELEASE_LIST, releaseFiles } from '../../../src/classroom/publish/release-files.ts';
import { describeStarterGains } from '../../../src/classroom/publish/starter-changes.ts';
import { studentPages } from '../../../src/classroom/publish/student-pages.ts';
import { validateHelpers } from '../../../src/classroom/publish/validate-course.ts';
import { writeEdition } from '../../../src/classroom/publish/write-edition.ts';
import { limitedLesson } from '../../../src/course/content/hints.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS, fileOf } from '../../../src/course/content/steps.ts';
import { SOLUTION_STYLES, styledSolution } from '../../../src/course/content/variants.ts';
import { currentStarter, MANIFEST_FILE, MANIFEST_SCHEMA } from '../../../src/course/source/edition.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../support/cli.ts';
import { temporaryFolder } from '../support/code-folder.ts';

function folderWith(files: Record<string, string>): string {
  const root = temporaryFolder();
  for (const [name, text] of Object.entries(files)) replaceFile(join(root, name), text);
  return root;
}

function copyWithSteps(count: number, ...own: string[]): string {
  const folders = [...ALL_STEPS.slice(0, count).map(({ folder }) => folder), ...own];
  return folderWith(Object.fromEntries(folders.map((folder) => [`steps/${folder}/README.md`, ''])));
}

function listOf(...names: string[]): Record<string, string> {
  return { [RELEASE_LIST]: names.map((name) => `${checksum(Buffer.from('shipped\n'))} ${name}\n`).join('') };
}

test.each([
  ['', 'the file is empty'],
  ['{\n"version": 1,\n}', 'line 2'],
  ['{ "version": 2 }', 'newer version'],
  ['{ "version": 1, "released": 0, "folder": "x", "exlude": [] }', 'unknown key "exlude"'],
  ['{ "version": 1, "released": "3" }', '"released" must be'],
  ['{ "version": 1, "released": -1 }', '"released" must be'],
  ['{ "version": 1, "released": 0, "folder": "x", "exclude": "y" }', '"exclude" must be'],
  ['{ "version": 1, "released": 0, "folder": "x", "hints": 1 }', '"hints" must be'],
])('the course file %j gets its cause, and an upgrade from it withholds everything', (text, cause) => {
  const root = temporaryFolder();
  expect(() => importCourse(root, folderWith({ 'course.json': text }))).toThrow(cause);
  expect(releasedThrough(root)).toBe(0);
});

test('an unreadable course file does not end withholding', () => {
  expect(() => releasedThrough(folderWith({ 'course.json/file': '' }))).toThrow('cannot be read');
});

test('an upgrade keeps whatever either copy withholds', () => {
  const [old, root, folder] = [copyWithSteps(9), temporaryFolder(), temporaryFolder()];
  saveCourse(old, { released: 2, folder, exclude: ['a'], hints: 'questions' });
  importCourse(root, old);
  saveCourse(old, { released: 5, folder, exclude: ['b'], hints: 'all' });
  importCourse(root, old);
  expect(readCourse(root)).toEqual({ released: 2, folder, exclude: ['a', 'b'], hints: 'questions' });
});

test.each([10, 11])("an instructor's released step %i does not release a new step after an upgrade", (released) => {
  const [old, root] = [copyWithSteps(9, '10-flooding', '11-trees'), temporaryFolder()];
  saveCourse(old, { released, folder: temporaryFolder() });
  importCourse(root, old);
  expect(releasedThrough(root)).toBe(9);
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
  expect(changesLeftIn(old, root)).toEqual(['added    exams', 'deleted  docs/c', 'edited   docs/b']);
});

test('only the folders of released steps leave solutions/', () => {
  const names = ['answers.md', '01-exam.md', '00-quiz/a.md', '02-push.md', '02-push/notes.md', '03-merge/merge.ts'];
  expect(names.filter((name) => isForStudents(`solutions/${name}`, 2))).toEqual(['02-push/notes.md']);
});

test.each(SOLUTION_STYLES)('the %s solution is withheld until its step is released', (style) => {
  const source = styledSolution(ROOT, ALL_STEPS[0]!, style)!;
  expect([0, 1].map((released) => leakFinder(ROOT, released)(source))).toEqual(['01', undefined]);
  for (const file of ['test/alternatives/01-peer-selection.md', 'solutions/01-peer-selection/README.md']) {
    expect([0, 1].map((released) => isForStudents(file, released))).toEqual([false, true]);
  }
});

test('the student edition can publish its own page, and gets no other workflow', () => {
  const workflows = ['.github/workflows/pages.yml', '.github/workflows/ci.yml', '.github/workflows/exam.yml'];
  expect(workflows.filter((name) => isForStudents(name, 0))).toEqual(['.github/workflows/pages.yml']);
});

test('added files can be excluded, and ignored edits are named', () => {
  const step = 'steps/02-push/push.ts';
  const root = folderWith({ ...listOf('README.md', step), 'README.md': '', [step]: '', 'docs/a': '', 'docs/b/c': '' });
  expect(handoutNotes(root, 0, exclusions(root, ['.\\docs\\b\\'])).join('\n')).toMatch(
    /^Students get.*\n {2}docs\/a\n.*do not get.*\n {2}docs\/b\/c\nIgnored steps\/02.*\nIgnored .* README.md/,
  );
  expect(() => exclusions(root, ['docs/typo'])).toThrow('expected a file or folder');
  expect(() => exclusions(root, ['steps'])).toThrow(`students need ${step}`);
});

test('the starter of a step that the instructor added cannot be excluded, because it is always published', () => {
  const step = 'steps/02-push/push.ts';
  const root = folderWith({ ...listOf('README.md'), 'README.md': '', [step]: '' });
  expect(() => exclusions(root, ['steps/02-push'])).toThrow(`students need ${step}`);
});

test("the student edition's pages link only to files that it has", () => {
  const all = repositoryFiles(ROOT).files;
  const names = all.filter((name) => isForStudents(name, 0));
  const files = new Map(names.map((name) => [name, readFileSync(join(ROOT, name))]));
  const withheld = all.filter((name) => !files.has(name));
  const pages = studentPages(files, withheld);
  expect(String(pages.get('README.md'))).toContain('](docs/grading.md#which-tests-count)');
  // This page is a template for the exported library, and the export draws its image.
  pages.delete('take-home/README.md');
  const targets = [...pages].flatMap(([name, page]) =>
    [...String(page).matchAll(/(?:\]\(|src=")([\w./-]+)[#)"]/g)].map(([, path]) => posix.join(name, '..', path!)),
  );
  expect(targets.filter((target) => !names.some((name) => name.startsWith(target)))).toEqual([]);
});

test.each(['WORKSHOP.md', 'docs/exam.md', 'slides/content'])('%s can be excluded although it is listed', (path) => {
  const names = ['WORKSHOP.md', 'docs/exam.md', 'slides/content/push.md', 'docs/glossary.md'];
  const root = folderWith({ ...listOf(...names), ...Object.fromEntries(names.map((name) => [name, ''])) });
  expect(exclusions(root, [path])).toEqual([path]);
  saveCourse(root, { released: 0, folder: root, exclude: ['docs'] });
  expect(() => exclusions(root, [])).toThrow('course.json: students need docs/glossary.md');
});

test('a copy of b8013018 is compared with that release, even if its instructor recorded their own files', () => {
  const released = readFileSync(join(ROOT, 'src/classroom/publish/release-files-b8013018.txt'), 'utf8');
  const recorded = `${released}${checksum(Buffer.from('Questions'))} docs/exam.md\n`;
  const old = folderWith({ [RELEASE_LIST]: recorded, 'docs/exam.md': 'Questions' });
  expect(releaseFiles(old).get('.ci/run')).toBe('24a8e6748240f8f5');
  expect(changesLeftIn(old, temporaryFolder())).toEqual(['added    docs/exam.md']);
});

test('an exclusion that matches nothing is a warning, and an error if a new file would go out', () => {
  const root = folderWith({ ...listOf(), 'docs/final.md': '', 'docs/notes.md': '' });
  const folder = folderWith({ 'docs/notes.md': '' });
  const check = (...exclude: string[]) => checkStaleExclusions(root, { folder, released: 0, exclude });
  expect(() => check('docs/exam.md')).toThrow(/excludes docs\/exam.md.* get docs\/final.md for the first time/);
  expect(check('docs/exam.md', 'docs/final.md')).toEqual([expect.stringMatching(/^Warning: .*docs\/exam.md/)]);
  expect(check('docs/final.md')).toEqual([]);
});

test("an edition shows only what an unreleased starter gains over the workshop's", () => {
  const step = ALL_STEPS.at(-1)!;
  const [name, starter] = [`steps/${fileOf(step)}`, currentStarter(ROOT, step)];
  const root = folderWith({
    [RELEASE_LIST]: `${checksum(Buffer.from(starter))} ${name}\n`,
    [name]: starter,
    [`solutions/${fileOf(step)}`]: `${solutionOf(ROOT, step)}\nconst answer = 42;\n`,
  });
  const gains = (released: number) => describeStarterGains(root, { folder: join(root, 'none'), released });
  expect(gains(step.number - 1)).toEqual([expect.stringContaining(`${name} gains`), '  + const answer = 42;']);
  expect(gains(step.number)).toEqual([]);
  const steps = { [step.folder]: { starters: ['// An older release'], tests: [], baseline: [] } };
  const folder = folderWith({ [MANIFEST_FILE]: JSON.stringify({ schema: MANIFEST_SCHEMA, released: 0, steps }) });
  expect(describeStarterGains(root, { folder, released: step.number - 1 })).toEqual(gains(step.number - 1));
  replaceFile(join(root, name), currentStarter(root, step));
  expect(gains(step.number - 1)).toEqual([expect.stringContaining("differs from the workshop's starter")]);
});

test('a helper that students would not get stops the edition', () => {
  const root = folderWith({ 'solutions/02-push/push.ts': "import './kind.ts';", 'solutions/02-push/kind.ts': '' });
  expect(() => validateHelpers(root, [])).toThrow('Put their version in steps/02-push/kind.ts');
  expect(() => validateHelpers(root, ['steps/02-push/kind.ts'])).not.toThrow();
});

const HINTS_PATH = 'steps/02-push/hints.md';
const HINTS =
  '## 1. push: how?\n\nCall `send`.\n\n## 2. push: to whom?\n\nWho needs it?\n\n## Why\n\nThe solution loops.\n';

test('a course limits the hints of unreleased steps only, and only on request', () => {
  const root = folderWith({ [HINTS_PATH]: HINTS });
  const course = { released: 1, folder: root };
  expect(limitedHints(root, { ...course, hints: 'questions' }).get(HINTS_PATH)).toBe(
    '# Hints for step 02\n\n## 1. push: to whom?\n\nWho needs it?\n',
  );
  expect(limitedHints(root, { ...course, hints: 'none' }).get(HINTS_PATH)).toContain('## 1. Not released yet');
  expect(limitedHints(root, { ...course, released: 2, hints: 'none' }).size).toBe(0);
  expect(limitedHints(root, course).size).toBe(0);
});

test('a page that was built before the hints were limited is reported', () => {
  const root = folderWith({ [HINTS_PATH]: HINTS, 'dist/workshop.html': JSON.stringify(HINTS) });
  const course = { released: 1, folder: root, hints: 'questions' } as const;
  expect(leaksInBuilds(root, course)).toEqual([expect.stringContaining('unreleased hints')]);
  expect(hintFinder(root, course)(limitedHints(root, course).get(HINTS_PATH)!)).toBeUndefined();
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
  [8, 'keep going around the list'],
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
    const findHint = hintFinder(ROOT, { released: 0, folder: ROOT, hints });
    expect(findHint(complete)).toBeDefined();
    expect(findHint(limited)).toBeUndefined();
  }
});

test('a built deck gets a warning until every solution is released', () => {
  const root = folderWith({ 'dist/slides/index.html': '' });
  expect(courseWarnings(root, { folder: root, released: 3 })).toEqual([expect.stringContaining('do not share')]);
  expect(courseWarnings(root, { folder: root, released: ALL_STEPS.length })).toEqual([]);
});
