import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readDeclaredCourse } from '../../../../src/course/declarations/read-course.ts';
import { formatRecordedCourse, readRecordedCourse } from '../../../../src/course/declarations/recorded-course.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const recordedStep = (folder: string, imports: number[], more = {}) => ({
  number: parseInt(folder, 10),
  folder,
  title: folder.slice(3),
  imports,
  file: `${folder.slice(3)}.ts`,
  kind: 'node' as const,
  settings: [],
  run: {},
  view: 'rumor' as const,
  ...more,
});

const RECORDED = {
  steps: [
    recordedStep('01-pick', []),
    recordedStep('02-push', [1]),
    recordedStep('03-sync', [1, 2], { features: ['sync'], view: 'beliefs', run: { rounds: 45 } }),
    recordedStep('04-apps', [], { kind: 'applications', optional: true }),
  ],
  rubrics: { '01-pick': { scored: ['picks'] } },
};

/** A workshop of four steps, in a copy that has only the given files of its own. */
function workshop(order: string | Buffer, files: Record<string, string | Buffer> = {}): string {
  const root = temporaryFolder();
  const all = { 'generated/course-steps.json': formatRecordedCourse(RECORDED), 'course-order.txt': order, ...files };
  for (const [name, text] of Object.entries(all)) replaceFile(join(root, name), text);
  return root;
}

const ownStep = (root: string) => readDeclaredCourse(root).steps.find(({ isOwn }) => isOwn);
const orderIn = (root: string) =>
  readDeclaredCourse(root).steps.map(({ number, isLeftOut }) => (isLeftOut ? `(${number})` : `${number}`));
const OWN = 'solutions/20-our-way/our-way.ts';
const importing = (path: string, name = 'helper') => `import { ${name} } from '${path}';`;

describe('the order', () => {
  test.each([
    ['01-02 20', '1 2 20 (3) (4)'],
    ['1, 20-our-way, 2  # 3 comes next week\r\n', '1 20 2 (3) (4)'],
    ['20\n01 – 03\n', '20 1 2 3 (4)'],
    [Buffer.from('\uFEFF01 20\r\n', 'utf16le'), '1 20 (2) (3) (4)'],
  ])('%j gives %s', (order, expected) => {
    expect(orderIn(workshop(order, { [OWN]: '' })).join(' ')).toBe(expected);
  });

  test.each([
    ['01 03', '03-sync needs 02-push, which is left out'],
    ['01 03 02', '03-sync needs 02-push, which comes after it'],
    ['01-02 04', '04-apps needs 03-sync, which is left out'],
    ['01 01-pick', 'it names 01-pick twice'],
    ['01-05', 'there is no step 05'],
    ['01 push', 'there is no step "push"'],
    ['03-01', 'the range 03-01 runs backward'],
    ['# nothing yet', 'it names no step'],
    ['<<<<<<< HEAD\n01\n=======\n01-02\n>>>>>>> theirs\n', 'conflict'],
  ])('%j is refused', (order, message) => {
    expect(() => readDeclaredCourse(workshop(order))).toThrow(message);
  });

  test('two steps with one number are refused, and a copy of a folder is no step', () => {
    expect(() => readDeclaredCourse(workshop('01-02', { 'solutions/02-ours/ours.ts': '' }))).toThrow(
      '02-push and 02-ours both have the number 02. Give your own step a free number, such as 05',
    );
    expect(orderIn(workshop('01-02', { 'solutions/02-push copy/push.ts': '' }))).toEqual(['1', '2', '(3)', '(4)']);
  });

  test('a step that it does not name may be broken', () => {
    expect(ownStep(workshop('01', { [OWN]: '', 'steps/20-our-way/step.json': '{' }))).toBeUndefined();
  });
});

describe('an own step', () => {
  test('needs only a solution', () => {
    const root = workshop('20', { [OWN]: '' });
    expect(ownStep(root)).toMatchObject({
      number: 20,
      title: 'Our way',
      file: 'our-way.ts',
      kind: 'node',
      imports: [],
    });
    replaceFile(join(root, 'steps/20-our-way/README.md'), '# Step 20: How we gossip\n');
    expect(ownStep(root)?.title).toBe('How we gossip');
  });

  test('needs what it imports through a helper or another step, but not the source of a type', () => {
    const solution = `import type { Digest } from '../03-sync/sync.ts';\n${importing('./helper.ts')}`;
    const files = { [OWN]: solution, 'solutions/20-our-way/helper.ts': importing('../02-push/push.ts') };
    expect(ownStep(workshop('01-02 20', files))?.imports).toEqual([1, 2]);
    expect(() => readDeclaredCourse(workshop('01 20 02', files))).toThrow(
      '20-our-way needs 02-push, which comes after',
    );
  });

  test("is not judged by the imports of a learner's file", () => {
    const files = { [OWN]: '', 'steps/20-our-way/our-way.ts': importing('../03-sync/sync.ts') };
    expect(ownStep(workshop('20', files))?.imports).toEqual([]);
  });

  test('takes over the run and the picture of the node that it wraps, unless it declares them', () => {
    const wrapping = { [OWN]: importing('../03-sync/sync.ts', 'createNode as createSyncNode') };
    expect(ownStep(workshop('01-03 20', wrapping))).toMatchObject({ view: 'beliefs', run: { rounds: 45 } });
    const declaration = { 'steps/20-our-way/step.json': '{ "run": { "bandwidth": "unlimited" } }' };
    expect(ownStep(workshop('01-03 20', { ...wrapping, ...declaration }))?.run).toEqual({ bandwidth: Infinity });
    expect(ownStep(workshop('01-03 20', { [OWN]: importing('../03-sync/sync.ts') }))?.view).toBe('rumor');
  });

  test.each([
    [{ [OWN]: importing('../21-more/more.ts'), 'solutions/21-more/more.ts': '' }, '20', 'needs 21-more, which is left'],
    [
      { [OWN]: importing('../21-more/more.ts'), 'solutions/21-more/more.ts': importing('../20-our-way/our-way.ts') },
      '20 21',
      '21-more and 20-our-way import each other',
    ],
    [{ [OWN]: importing('../04-apps/apps.ts') }, '01-04 20', 'needs 04-apps, which is optional'],
    [{ 'solutions/20-sync/sync.ts': '' }, '20', '20-sync and 03-sync differ only in their number'],
    [{ [OWN]: '', 'solutions/21-our-way/our-way.ts': '' }, '21', '21-our-way and 20-our-way differ only'],
    [
      { 'solutions/20-our-way/push.ts': '', 'steps/20-our-way/step.json': '{ "file": "push.ts" }' },
      '20',
      '20-our-way and 02-push both have the file push.ts',
    ],
    [{ 'solutions/20-our-way/main.ts': '' }, '20', 'solutions/20-our-way/our-way.ts is missing'],
    [{ [OWN]: '', 'steps/20-our-way/step.json.txt': '{}' }, '20', 'steps/20-our-way/step.json.txt exists: rename it'],
  ])('is refused with its cause: %#', (files, order, message) => {
    expect(() => readDeclaredCourse(workshop(order, files))).toThrow(message);
  });

  test('is the same in a student edition, which lacks its solution', () => {
    const run = '{ "run": { "bandwidth": "unlimited" }, "points": { "scored": ["ours"] } }';
    const files = { [OWN]: importing('../03-sync/sync.ts', 'createNode'), 'steps/20-our-way/step.json': run };
    const root = workshop('01-03 20', files);
    const course = readDeclaredCourse(root);
    replaceFile(join(root, 'generated/course-steps.json'), formatRecordedCourse(course));
    rmSync(join(root, 'solutions'), { recursive: true });
    expect(readDeclaredCourse(root)).toEqual(course);
  });
});

describe('a declaration', () => {
  const declaring = (text: string | Buffer) => workshop('01', { 'steps/01-pick/step.json': text });

  test('replaces the recorded one, which applies once the file is gone', () => {
    const root = declaring(Buffer.from('\uFEFF{ "view": "values", "points": { "scored": ["ours"] } }', 'utf16le'));
    const { steps, rubrics } = readDeclaredCourse(root);
    expect([steps[0]!.view, rubrics['01-pick']]).toEqual(['values', { scored: ['ours'] }]);
    rmSync(join(root, 'steps'), { recursive: true });
    expect(readDeclaredCourse(root).rubrics).toEqual(readRecordedCourse(root).rubrics);
  });

  test.each([
    ['{ "needs": [1] }', 'steps/01-pick/step.json: unknown key "needs". Use only these keys: file, kind'],
    ['{ "view": "rumour" }', '"view" must be one of: calls, rumor'],
    ['{ "optional": "yes" }', '"optional" must be true or false'],
    ['{ "card": ["update", "beliefs"] }', 'item 2 of "card" must be'],
    ['{ "points": 10 }', '"points" must look like'],
    ['{ "file": "../other.ts" }', '"file" must be the name of a .ts file'],
    ['{ "run": { "nodes": 0 } }', 'in "run", nodes'],
    ['{ "stressRuns": [{ "nodes": 4 }] }', 'item 1 of "stressRuns" needs a "condition"'],
    ['{\n  "view": "rumor",\n}', 'steps/01-pick/step.json, line 2'],
    ['[]', 'must contain a JSON object'],
  ])('%s is refused', (text, message) => {
    expect(() => readDeclaredCourse(declaring(text))).toThrow(message);
  });
});
