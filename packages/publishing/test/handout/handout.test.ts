import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { enforceCourse, withdrawBuilds } from '../../handout/builds.ts';
import { problemsOfHandouts } from '../../handout/check-handouts.ts';
import { Handout } from '../../handout/handout.ts';
import { isWithinLimits, stampOf, type Limits } from '../../handout/limits.ts';
import { handoutNotes } from '../../handout/notes.ts';
import { addCourseRules } from '../../../../src/course/files/package-rules.ts';
import { checkStaleExclusions, chosenPaths, refuseAlwaysPacked } from '../../handout/path-flags.ts';
import { ANY_REGISTRY } from '../../kit/lock.ts';
import { readCourse, saveCourse } from '../../../../src/course/files/course-file.ts';
import { writeEdition } from '../../edition/write-edition.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';
import { MANIFEST_FILE, MANIFEST_SCHEMA } from '../../../../src/course/source/edition.ts';
import { RELEASE_LIST } from '../../../../src/course/source/file-lists.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { copyOf, COURSE, write } from './copies.ts';

const NO_COURSE: Limits = { ...COURSE, isCourse: false, released: releasedUpTo(ALL_STEPS.length) };
const PUSH = 'solutions/02-push/push.ts';
const SOLUTION = solutionOf(ROOT, ALL_STEPS[1]!);
const HINTS_PATH = 'steps/02-push/hints.md';
const HINTS =
  '## 1. push: how?\n\nCall `send`.\n\n## 2. push: to whom?\n\nWho needs it?\n\n## Why\n\nThe solution loops.\n';

const empty = (...names: string[]) => Object.fromEntries(names.map((name) => [name, '']));
const namesIn = (handout: Handout) => handout.names.filter((name) => name !== RELEASE_LIST);

function track(root: string, ...names: string[]) {
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  execFileSync('git', ['add', '--force', '--', ...names], { cwd: root });
}

describe('which files go out', () => {
  const SETTINGS = [
    'packages/browser/.env',
    'docs/.env.local',
    'src/production.env',
    'docs/.aws/credentials',
    '.vscode/mcp.json',
  ];

  test('in a clone: the release, and what git tracks, but no settings and nothing beside the workshop', () => {
    const tracked = ['docs/syllabus.md', 'exams/final.md', 'edition/exam.md', 'grades.csv', ...SETTINGS];
    const root = copyOf(empty('README.md'), empty(...tracked, 'docs/draft.md', 'incidents/07-exam/README.md'));
    track(root, 'README.md', ...tracked);
    const handout = new Handout(root, NO_COURSE);
    expect(namesIn(handout)).toEqual(['README.md', 'docs/syllabus.md']);
    expect(handout.undeclared).toEqual([...SETTINGS, 'docs/draft.md', 'incidents/07-exam/README.md'].sort());
  });

  test('in a download: the release, and the steps, slides and incidents that were added', () => {
    const added = ['incidents/07-dns/README.md', 'slides/content/dns.md', 'steps/02-push/examples.test.ts'];
    const others = ['docs/exam.md', 'steps/02-push/answer.ts', 'steps/02-push/hints.md.bak', ...SETTINGS];
    const root = copyOf(empty('README.md'), empty(...added, ...others));
    expect(namesIn(new Handout(root, NO_COURSE))).toEqual(['README.md', ...added]);
  });

  test("a release's file stays once it has been taken out of git and edited", () => {
    const root = copyOf(empty('README.md', 'WORKSHOP.md', 'docs/glossary.md'), { 'WORKSHOP.md': 'My notes' });
    track(root, 'README.md');
    expect(namesIn(new Handout(root, NO_COURSE))).toEqual(['README.md', 'docs/glossary.md']);
  });

  test('code that goes out declares what it imports, and the work in steps/ does not', () => {
    const root = copyOf(
      { 'src/a.ts': '', [PUSH]: SOLUTION },
      {
        'src/a.ts': "import './b.ts';",
        'src/b.ts': "import './c.ts'; import './.secret.ts';",
        ...empty('src/c.ts', 'src/d.ts', 'src/.secret.ts', 'steps/02-push/answer.ts'),
        'steps/02-push/push.ts': "import './answer.ts';",
      },
    );
    const handout = new Handout(root, COURSE);
    expect(namesIn(handout)).toEqual(['src/a.ts', 'src/b.ts', 'src/c.ts', 'steps/02-push/push.ts']);
    expect(handout.text('steps/02-push/push.ts')).toContain('TODO');
  });

  test('an included folder leaves its settings behind, unless they are named', () => {
    const root = copyOf({}, empty('extra/a.pdf', 'extra/b.pdf', 'extra/.env', 'extra/.editorconfig'));
    const limits = { ...COURSE, include: ['extra', 'extra/.editorconfig'], exclude: ['extra/b.pdf'] };
    expect(namesIn(new Handout(root, limits))).toEqual(['extra/.editorconfig', 'extra/a.pdf']);
  });

  test('only the folders of released steps leave solutions/', () => {
    const names = ['answers.md', '01-exam.md', '00-quiz/a.md', '02-push.md', '02-push/notes.md', '03-merge/notes.md'];
    const root = copyOf(empty(...names.map((name) => `solutions/${name}`)));
    expect(namesIn(new Handout(root, { ...COURSE, released: releasedUpTo(2) }))).toEqual([
      'solutions/02-push/notes.md',
    ]);
  });

  test("a course keeps the authors' material, and no handout has the instructor's attempts", () => {
    const ofPackages = ['packages/labs/test/a.test.ts', 'packages/labs/test/golden/a.txt'];
    const authors = ['.github/workflows/ci.yml', 'docs/authoring.md', ...ofPackages, 'test/unit/a.test.ts'];
    const students = ['.github/workflows/pages.yml', 'test/02-push.test.ts', 'test/support/a.ts'];
    const root = copyOf(empty(...authors, ...students, 'steps/submission.json'));
    expect(namesIn(new Handout(root, { ...COURSE, released: releasedUpTo(ALL_STEPS.length) }))).toEqual(students);
    expect(namesIn(new Handout(root, NO_COURSE))).toEqual([...authors, ...students].sort());
  });

  test.each([
    ['docs/exam.md', 'it is excluded'],
    [PUSH, 'the course withholds it'],
    ['docs/draft.md', 'it is not part of the course. To add it, use --include'],
    ['docs/gone.md', 'it is missing'],
  ])('%s cannot be read, because %s', (name, reason) => {
    const root = copyOf({ 'docs/exam.md': '', [PUSH]: SOLUTION }, empty('docs/draft.md'));
    const handout = new Handout(root, { ...COURSE, exclude: ['docs/exam.md'] });
    expect(() => handout.checkBundled(['packages/browser/node_modules/a.js', name])).toThrow(
      `${name} is needed, but ${reason}`,
    );
  });
});

describe('what the files contain', () => {
  test.each(['.npmrc', 'packages/browser/.npmrc'])("an edited %s is replaced by the release's", (name) => {
    const release = { [name]: 'fund=false\n', [`generated/unpacked/${name}.txt`]: 'fund=false\n' };
    const handedOut = (text: string) => new Handout(copyOf(release, { [name]: text }), NO_COURSE).text(name);
    expect(handedOut('fund=false\n//registry.example.org/:_authToken=secret\n')).toBe('fund=false\n');
    expect(handedOut(`fund=false\n${ANY_REGISTRY}\n`)).toBe(`fund=false\n${ANY_REGISTRY}\n`);
  });

  test("the course's rules for npm stay in the instructor's copy, and are added once", () => {
    const root = copyOf({ '.npmignore': '*\r\n!/docs/a.md\r\n' });
    expect([addCourseRules(root), addCourseRules(root)]).toEqual([true, false]);
    expect(new Handout(root, COURSE).text('.npmignore')).toBe('*\n!/docs/a.md\n');
  });

  test('a course limits the hints of unreleased steps only, and only on request', () => {
    const root = copyOf({ [HINTS_PATH]: HINTS });
    const hintsWith = (limits: Partial<Limits>) => new Handout(root, { ...COURSE, ...limits }).text(HINTS_PATH);
    expect(hintsWith({ hints: 'questions' })).toBe('# Hints for step 02\n\n## 1. push: to whom?\n\nWho needs it?\n');
    expect(hintsWith({ hints: 'none', released: releasedUpTo(1) })).toContain('## 1. Not released yet');
    expect(hintsWith({ hints: 'none', released: releasedUpTo(2) })).toBe(HINTS);
    expect(hintsWith({})).toBe(HINTS);
  });

  test.each([
    [SOLUTION, 'the solution for step 02'],
    [HINTS, 'withheld hints for step 02'],
  ])('withheld material that the instructor pasted into a page stops the handout', (pasted, what) => {
    const root = copyOf({ [PUSH]: SOLUTION, [HINTS_PATH]: HINTS, 'docs/a.md': '' }, { 'docs/a.md': pasted });
    const read = (released: number) =>
      new Handout(root, { ...COURSE, hints: 'none', released: releasedUpTo(released) }).text('docs/a.md');
    expect(() => read(1)).toThrow(`docs/a.md contains ${what}`);
    expect(read(2)).toBe(pasted);
  });
});

describe('--exclude and --include', () => {
  test("the notes name the instructor's additions and ignored edits", () => {
    const step = 'steps/02-push/push.ts';
    const release = { ...empty('README.md', step, '.npmrc'), [PUSH]: SOLUTION };
    const root = copyOf(release, { ...empty('docs/a', 'docs/b/c', 'docs/d'), 'README.md': 'Mine', '.npmrc': 'token' });
    track(root, 'README.md', '.npmrc', 'docs/a', 'docs/b');
    expect(handoutNotes(new Handout(root, { ...COURSE, ...chosenPaths(root, ['.\\docs\\b\\'], []) }))).toEqual([
      expect.stringMatching(/^Students get these/),
      '  docs/a',
      expect.stringMatching(/^Students do not get/),
      '  docs/b/c',
      expect.stringMatching(/^Left out .* run git add/),
      '  docs/d',
      expect.stringContaining(`Ignored ${step}`),
      expect.stringContaining('Ignored your edits to .npmrc'),
      expect.stringContaining('Ignored your edits to README.md'),
    ]);
  });

  test.each([
    [['docs/typo'], [], '--exclude docs/typo: expected a file or folder'],
    [['steps'], [], 'students need steps/01-peer-selection/select-peers.ts'],
    [[], ['docs/typo'], '--include docs/typo: expected a file or folder'],
    [[], ['..'], 'expected a file or folder of this repository'],
    [[], ['.'], 'expected a file or folder of this repository'],
    [['docs'], ['docs/exam.md'], 'it is excluded'],
    [[], ['solutions/answers.md'], 'files in that place never go out'],
  ])('excluding %j and including %j is refused', (exclude, include, message) => {
    const root = copyOf({}, empty('docs/exam.md', 'steps/README.md', 'solutions/answers.md'));
    saveCourse(root, { released: releasedUpTo(0), folder: root });
    expect(() => chosenPaths(root, exclude, include)).toThrow(message);
  });

  test('a course remembers what it includes, and stops if that is gone', () => {
    const root = copyOf({}, empty('syllabus.pdf', 'docs/a.md'));
    saveCourse(root, { released: releasedUpTo(0), folder: root, include: ['syllabus.pdf'] });
    expect(chosenPaths(root, [], ['docs/a.md']).include).toEqual(['syllabus.pdf', 'docs/a.md']);
    saveCourse(root, { ...readCourse(root)!, include: ['gone.pdf'] });
    expect(() => chosenPaths(root, [], [])).toThrow('course.json includes gone.pdf: expected a file');
  });

  test.each(['WORKSHOP.md', 'slides/content'])("%s can be excluded although it is the release's", (path) => {
    const root = copyOf(empty('WORKSHOP.md', 'slides/content/push.md', 'docs/glossary.md'));
    expect(chosenPaths(root, [path], []).exclude).toEqual([path]);
    saveCourse(root, { released: releasedUpTo(0), folder: root, exclude: ['docs'] });
    expect(() => chosenPaths(root, [], [])).toThrow('course.json: students need docs/glossary.md');
  });

  test('a file that npm packs for its name must be one that goes out', () => {
    const root = copyOf(empty('README.md', 'LICENSE'), empty('README.instructor.md', 'README.md~'));
    expect(() => refuseAlwaysPacked(new Handout(root, COURSE))).toThrow('would hand out README.instructor.md');
    expect(() => refuseAlwaysPacked(new Handout(root, { ...COURSE, include: ['README.instructor.md'] }))).not.toThrow();
  });

  test('an exclusion that matches nothing is a warning, and an error if a new file would go out', () => {
    const root = copyOf({}, empty('docs/final.md', 'docs/notes.md'));
    const folder = write(temporaryFolder(), empty('docs/notes.md'));
    const check = (...exclude: string[]) =>
      checkStaleExclusions(new Handout(root, { ...COURSE, exclude, include: ['docs'] }), folder);
    expect(() => check('docs/exam.md')).toThrow(/excludes docs\/exam.md.* get docs\/final.md for the first time/);
    expect(check('docs/exam.md', 'docs/final.md')).toEqual([expect.stringMatching(/^Warning: .*docs\/exam.md/)]);
    expect(check('docs/final.md')).toEqual([]);
  });
});

describe('earlier builds', () => {
  const limits: Limits = { ...COURSE, released: releasedUpTo(3), hints: 'questions', exclude: ['a', 'b'] };

  test.each<[Partial<Limits>, boolean]>([
    [{ exclude: ['b', 'a'] }, true],
    [{ released: releasedUpTo(2), hints: 'none' }, true],
    [{ released: releasedUpTo(4) }, false],
    [{ hints: 'all' }, false],
    [{ exclude: ['a'] }, false],
    [{ include: ['c'] }, false],
  ])('one that differs by %j is within the limits: %s', (change, expected) => {
    expect(isWithinLimits(`<p>${stampOf({ ...limits, ...change })}</p>`, limits)).toBe(expected);
  });

  test('one without a stamp is removed from a course, and from nowhere else', () => {
    const builds = { 'dist/workshop.html': stampOf(limits), ...empty('dist/slides/index.html', 'dist/rumor-kit.zip') };
    const root = write(temporaryFolder(), { ...builds, 'dist/private-slides/index.html': '' });
    expect(withdrawBuilds(root, NO_COURSE)).toEqual([]);
    expect(withdrawBuilds(root, limits)).toHaveLength(2);
    const paths = [...Object.keys(builds), 'dist/private-slides/index.html'];
    expect(paths.map((path) => existsSync(join(root, path)))).toEqual([true, false, false, true]);
  });

  test('rules that follow those of the course cannot let npm pack anything', () => {
    const course = '{ "version": 1, "released": 2, "folder": "../students" }';
    const rules = '*\n\n# Added by publish: a course packs only its student edition.\n*\n!/dist/package/**\n';
    const root = write(temporaryFolder(), { 'course.json': course, '.npmignore': rules });
    expect([enforceCourse(root).length, enforceCourse(root).length]).toEqual([1, 0]);
    expect(readFileSync(join(root, '.npmignore'), 'utf8')).toMatch(/\n# Added by publish: .*\n\*\n$/);
  });

  test('check finds what an edit of the course or of the edition has outdated', () => {
    const root = copyOf({ [PUSH]: SOLUTION, [HINTS_PATH]: HINTS }, empty('dist/rumor-kit.zip'));
    const folder = temporaryFolder();
    const manifest = JSON.stringify({ schema: MANIFEST_SCHEMA, released: 2, steps: {} });
    const ofLeftOutStep = { 'steps/11-ours/ours.ts': '' };
    const published = Object.entries({
      [MANIFEST_FILE]: manifest,
      [PUSH]: SOLUTION,
      [HINTS_PATH]: HINTS,
      ...ofLeftOutStep,
    });
    writeEdition(folder, new Map(published.map(([name, text]) => [name, Buffer.from(text)])));
    write(folder, { 'answers.md': SOLUTION });
    expect(problemsOfHandouts(root, { folder, released: releasedUpTo(1), hints: 'none' })).toEqual([
      expect.stringMatching(/answers.md contains the solution for step 02: remove/),
      expect.stringMatching(/push.ts is now kept back: run node rumor publish/),
      expect.stringMatching(/hints.md contains withheld hints for step 02: run node rumor publish/),
      expect.stringMatching(/^dist\/rumor-kit.zip may contain/),
      expect.stringMatching(/^.npmignore lets npm pack/),
    ]);
  });
});
