import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkRepository, inspectRepository, watchRepository } from '../../../../src/learner/git/repository-state.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { EXAMPLES, LESSON, OTHER_STEP, PULL, Repository, startCourse, STEP, testsOf } from './repository.ts';

const HELPER = 'steps/03-merge/my helpér.ts';
const NEWS = { 'news.md': 'week 2' };
const STATES = ['dirty', 'staged', 'committed', 'untracked', 'no identity', 'mid-merge', 'mid-rebase'] as const;
const CHANGES: Record<string, (course: Repository) => void> = {
  ordinary: (course) => course.commit(NEWS),
  conflicting: (course) =>
    course.commit({
      ...NEWS,
      [STEP]: 'fixed',
      [LESSON]: 'new',
      [HELPER]: 'given',
      [EXAMPLES]: testsOf('given', 'fixed'),
    }),
  renamed(course) {
    course.git('mv', 'steps/03-merge', 'steps/11-merge');
    course.commit(NEWS);
  },
  amended: (course) => course.commit(NEWS, '--amend'),
};

const someFiles = fc.subarray([STEP, OTHER_STEP, LESSON, EXAMPLES], { minLength: 1 });
/** Each pair of a state and a change gets further states, the edited files and the way of pulling from the seed. */
const details = fc.record({
  also: fc.subarray(STATES.slice(0, 5)),
  files: fc.record({ committed: someFiles, staged: someFiles, dirty: someFiles, later: someFiles }),
  pullsByHand: fc.boolean(),
});
const pairs = STATES.flatMap((state) => Object.keys(CHANGES).map((change) => ({ state, change })));
const scenarios = fc
  .sample(details, { seed: 77, numRuns: pairs.length, unbiased: true })
  .map((each, index) => ({ ...each, ...pairs[index % pairs.length]! }));

test.each(scenarios)('no work is lost: $state, $change (%#)', ({ state, change, also, files, pullsByHand }) => {
  const [course, student] = startCourse();
  const states = new Set([state, ...also]);
  const written: { name: string; text: string }[] = [];
  function edit(how: 'write' | 'stage' | 'commit', names: readonly string[]): void {
    for (const name of names) {
      const text = `// work ${written.length};`;
      written.push({ name, text });
      student[how]({ [name]: `${existsSync(join(student.root, name)) ? student.read(name) : ''}\n${text}\n` });
    }
  }
  const isStopped = state === 'mid-merge' || state === 'mid-rebase';
  student.git('config', 'pull.rebase', 'true');
  if (isStopped) edit('commit', [EXAMPLES]);
  if (states.has('committed')) edit('commit', files.committed);
  if (states.has('staged')) edit('stage', files.staged);
  if (states.has('dirty')) edit('write', files.dirty);
  if (isStopped) course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  if (!isStopped || pullsByHand) CHANGES[change]!(course);
  if (isStopped) {
    expect(student.run(state === 'mid-merge' ? PULL : 'git pull --autostash')).toBe(false);
    if (!pullsByHand) CHANGES[change]!(course);
  }
  if (states.has('untracked')) edit('write', [HELPER]);
  if (states.has('no identity')) student.forgetIdentity();
  if (pullsByHand && !isStopped) student.run(PULL);
  if (pullsByHand || isStopped) edit('write', files.later);

  if (pullsByHand) student.followAdvice();
  student.followAdvice(true);

  expect(student.run(`git merge-base --is-ancestor ${course.git('rev-parse', 'HEAD')} HEAD`)).toBe(true);
  expect(student.read('news.md')).toBe('week 2');
  expect(inspectRepository(student.root)).toEqual([]);
  expect(student.pull()).toMatch(/^You have the latest commit of .*$/);
  const inPlace = student.steps();
  expect(inPlace).not.toContain('<<<<<<<');
  expect(inPlace).toContain(written.findLast(({ name }) => name === OTHER_STEP)?.text ?? '');
  const recoverable = student.recoverable();
  for (const { name, text } of written) {
    expect(pullsByHand || isStopped || name === LESSON ? recoverable : inPlace, name).toContain(text);
  }
});

function stateOf(student: Repository): string[] {
  const status = student.git('--no-optional-locks', 'status', '--short');
  return [student.git('rev-parse', 'HEAD'), student.git('ls-files', '--stage'), status, student.steps()];
}

test.each<[string, (student: Repository) => unknown]>([
  ['offline', (student) => student.git('remote', 'set-url', 'origin', join(student.root, 'gone'))],
  ['locked', (student) => student.write({ '.git/index.lock': '' })],
  ['same lines', (student) => student.write({ [LESSON]: 'my notes' })],
  ['no branch', (student) => student.git('checkout', '--detach')],
  ['Rename yours', (student) => student.stage({ extra: 'mine' })],
  ['git failed', (student) => student.write({ extra: 'mine' })],
])('a refusal changes nothing: %s', (reason, prepare) => {
  const [course, student] = startCourse();
  student.stage({ [STEP]: 'staged' });
  student.write({ [STEP]: 'written' });
  course.commit({ ...NEWS, [LESSON]: 'new', 'extra/page.md': 'page' });
  prepare(student);
  const before = stateOf(student);
  expect(() => student.pull()).toThrow(new RegExp(`nothing was changed.*${reason}`, 's'));
  expect(stateOf(student)).toEqual(before);
});

test('the files and the index are rolled back if the branch cannot be moved', () => {
  const [course, student] = startCourse();
  student.stage({ [EXAMPLES]: testsOf('given', 'mine') });
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture'), [HELPER]: 'given' });
  rmSync(join(student.root, '.git/logs/HEAD'));
  student.write({ '.git/logs/HEAD/in-the-way': '' });
  const before = stateOf(student);
  expect(() => student.pull()).toThrow('nothing was changed, because git failed');
  expect(stateOf(student)).toEqual(before);
});

test.each([false, true])('staged files stay staged and uncommitted (mid-merge: %s)', (isMerging) => {
  const [course, student] = startCourse();
  student.commit({ [EXAMPLES]: testsOf('given', 'mine') });
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  if (isMerging) student.run(PULL);
  student.stage({ 'private.txt': 'secret', [STEP]: 'staged' });
  student.write({ [STEP]: 'written' });
  student.forgetIdentity();
  student.pull();
  expect(student.git('status', '--short')).toBe(`A  private.txt\nMM ${STEP}`);
});

test('work that two failed pulls put aside is found, and restored only once', () => {
  const [course, student] = startCourse();
  student.forgetIdentity();
  course.commit(NEWS, '--amend');
  for (const name of [STEP, OTHER_STEP]) {
    student.write({ [name]: 'my work' });
    // Git 2.39 leaves this state behind when a pull fails for lack of an identity.
    const stash = student.git('stash', 'create', 'autostash');
    student.git('checkout', '--', '.');
    student.git('update-ref', 'MERGE_AUTOSTASH', stash);
  }
  student.git('fetch');
  expect(() => checkRepository(student.root)).toThrow('put aside');
  student.finishPull();
  expect([student.read(STEP), student.read(OTHER_STEP)]).toEqual(['my work', 'my work']);
  expect(inspectRepository(student.root)).toMatchObject([{ kind: 'behind' }]);
  student.git('checkout', '--', '.');
  student.pull();
  expect(student.steps()).not.toContain('my work');
});

test("the student's own stash is pointed out, but neither applied nor dropped", () => {
  const [, student] = startCourse();
  student.write({ [STEP]: 'my work', [HELPER]: 'my helper' });
  student.git('stash', '--include-untracked');
  expect(checkRepository(student.root)).toContain("in git's stash");
  expect(student.finishPull()).toContain('node rumor undo 0001_');
  expect(student.read(STEP)).toBe('starter');
  undo(student.root, new Date(0));
  expect([student.read(STEP), student.read(HELPER), checkRepository(student.root)]).toEqual([
    'my work',
    'my helper',
    '',
  ]);
  expect(student.git('stash', 'list')).not.toBe('');
});

test('a copy made from a template follows the remote named course', () => {
  const [course] = startCourse();
  const student = new Repository('init');
  student.git('fetch', course.root);
  student.git('checkout', 'FETCH_HEAD', '--', '.');
  student.commit({ [STEP]: 'my work' });
  student.git('remote', 'add', 'course', course.root);
  for (const flags of [[], ['--amend']]) {
    course.commit({ [LESSON]: `lesson ${flags.length}` }, ...flags);
    student.pull();
    expect([student.read(STEP), student.read(LESSON)]).toEqual(['my work', course.read(LESSON)]);
  }
});

test('the course renames its branch', () => {
  const [course, student] = startCourse();
  course.git('branch', '-m', 'spring');
  course.commit(NEWS);
  expect(student.pull()).toContain('default branch');
  expect(student.read('news.md')).toBe('week 2');
});

test("work cloned from the student's fork is backed up when origin becomes the course", () => {
  const [course, fork] = startCourse();
  fork.commit({ [STEP]: 'my work', [HELPER]: 'my helper' });
  const student = new Repository('clone', fork.root);
  student.git('remote', 'set-url', 'origin', course.root);
  course.commit(NEWS);
  expect(student.pull()).toContain('node rumor undo 0001_');
  undo(student.root, new Date(0));
  expect([student.read(STEP), student.read(HELPER)]).toEqual(['my work', 'my helper']);
});

test("a pull from the student's fork says so, and where their conflicting version is", () => {
  const [, fork] = startCourse();
  fork.git('config', 'receive.denyCurrentBranch', 'updateInstead');
  const student = new Repository('clone', fork.root);
  student.commit({ [OTHER_STEP]: 'my work' });
  student.git('push');
  expect(student.pull()).toContain('git remote add course');
  fork.commit({ [STEP]: 'written in the lab' });
  student.write({ [STEP]: 'written at home' });
  expect(student.git('show', /git show "(.*)"/.exec(student.pull())![1]!)).toBe('written in the lab');
});

test('a failed pull by hand from the remote named course is noticed and finished', () => {
  const [course, student] = startCourse();
  student.git('remote', 'add', 'course', course.root);
  const pull = `git pull --no-rebase course ${course.git('branch', '--show-current')}`;
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  student.write({ [EXAMPLES]: testsOf('given', 'mine') });
  expect(student.run(pull)).toBe(false);
  expect(inspectRepository(student.root)).toMatchObject([{ kind: 'behind' }]);
  student.git('commit', '-am', 'My test');
  expect(student.run(pull)).toBe(false);
  expect(student.finishPull()).toContain('Committed the merge');
  course.commit(NEWS, '--amend');
  student.pull();
  expect([student.read('news.md'), inspectRepository(student.root)]).toEqual(['week 2', []]);
});

test('watch mode inspects a stash again only when one of its files is saved', () => {
  const [, student] = startCourse();
  vi.useFakeTimers({ toFake: ['setInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  student.write({ [STEP]: 'an abandoned attempt' });
  student.git('stash');
  const check = watchRepository(student.root, () => {});
  const problem = check();
  expect(problem?.kind).toBe('stashed');
  student.write({ [OTHER_STEP]: 'my work' });
  expect(check()).toBe(problem);
  student.write({ [STEP]: 'a new attempt' });
  expect(check()).toBeUndefined();
});
