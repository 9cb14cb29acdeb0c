import { expect, test } from 'vitest';
import { describeManualConflicts } from '../../../../src/update/git/conflicts.js';
import { mergeTests } from '../../git/merge-file.ts';
import { unfinishedOperation } from '../../../../src/platform/process/git.js';
import { EXAMPLES, LESSON, PULL, startCourse, STEP, testsOf, type Repository } from './repository.ts';

function expectNextPullToArrive(course: Repository, student: Repository): void {
  course.commit({ 'news.md': 'next week' });
  expect(student.run(PULL)).toBe(true);
  expect(student.read('news.md')).toBe('next week');
  expect(student.finishPull()).toBe('');
}

test.each(['write', 'commit'] as const)('both sides add a test, and the student does a %s', (save) => {
  const [course, student] = startCourse();
  student[save]({ [EXAMPLES]: testsOf('given', 'mine') });
  student.write({ [STEP]: 'uncommitted work' });
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  student.run(PULL);
  expect(student.finishPull()).toContain(`Resolved the conflict in ${EXAMPLES}`);
  expectNextPullToArrive(course, student);
  expect(student.read(EXAMPLES)).toBe(testsOf('given', 'lecture', 'mine'));
  expect(student.read(STEP)).toBe('uncommitted work');
});

test('when both sides change the same test, each version gets a file', () => {
  const [course, student] = startCourse();
  student.write({ [EXAMPLES]: testsOf('mine') });
  course.commit({ [EXAMPLES]: testsOf('corrected') });
  student.run(PULL);
  const [ownFile] = /steps\S+-mine-\w+\.test\.ts/.exec(student.finishPull())!;
  expect([student.read(EXAMPLES), student.read(ownFile)]).toEqual([testsOf('corrected'), testsOf('mine')]);
  expectNextPullToArrive(course, student);
});

test.each(['const shared = 1;', "import { merge } from './merge.ts';"])('%s is not declared twice', (line) => {
  const given = testsOf('given');
  expect(mergeTests(`${line}\n${given}`, given, `${given}${line}\n`)).toBe(`${line}\n${given}`);
  expect(mergeTests(`${line} // Mine.\n${given}`, given, `${given}${line}\n`)).toBeUndefined();
});

test.each([
  [['lecture', 'mine'], ['lecture'], ['lecture', 'mine']],
  [
    ['lecture', 'mine'],
    ['lecture', 'next'],
    ['lecture', 'next', 'mine'],
  ],
  [['mine'], ['lecture', 'mine'], ['lecture', 'mine']],
])('merging the tests %j and %j again gives %j', (mine, theirs, expected) => {
  const merged = mergeTests(testsOf('given', ...mine), testsOf('given'), testsOf('given', ...theirs));
  expect(merged?.match(/(?<=test\(')\w+/g)).toEqual(['given', ...expected]);
});

test.each(['write', 'commit'] as const)("after a %s, the printed commands keep the student's step", (save) => {
  const [course, student] = startCourse();
  student[save]({ [STEP]: 'my code', [LESSON]: 'my notes' });
  course.commit({ [STEP]: 'new starter', [LESSON]: 'new lesson' });
  student.run(PULL);
  student.followAdvice();
  student.finishPull();
  expectNextPullToArrive(course, student);
  expect([student.read(STEP), student.read(LESSON)]).toEqual(['my code', 'new lesson']);
});

test('a pull with --rebase is redone as a merge', () => {
  const [course, student] = startCourse();
  student.commit({ [EXAMPLES]: testsOf('given', 'mine') });
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  student.run('git pull --rebase');
  student.followAdvice();
  student.finishPull();
  expect(student.read(EXAMPLES)).toBe(testsOf('given', 'lecture', 'mine'));
  expectNextPullToArrive(course, student);
});

test('the course adds a test file that the student already has', () => {
  const [course, student] = startCourse();
  const name = 'steps/08-cluster/examples.test.ts';
  student.write({ [name]: testsOf('mine') });
  course.commit({ [name]: testsOf('lecture') });
  expect(student.run(PULL)).toBe(false);
  const [ownFile] = /steps\S+-mine-\w+\.test\.ts/.exec(student.pull())!;
  expect([student.read(name), student.read(ownFile)]).toEqual([testsOf('lecture'), testsOf('mine')]);
  expectNextPullToArrive(course, student);
});

test.each(['merge', 'rebase', 'cherry-pick'])("the student's own %s is left alone", (operation) => {
  const [, student] = startCourse();
  student.git('checkout', '-b', 'experiment');
  student.commit({ [EXAMPLES]: testsOf('given', 'experiment'), [LESSON]: 'one note' });
  student.git('checkout', '-');
  student.commit({ [EXAMPLES]: testsOf('given', 'mine'), [LESSON]: 'another note' });
  student.run(`git ${operation} experiment`);
  const conflicted = student.read(EXAMPLES);
  expect(describeManualConflicts(student.root)).toBeUndefined();
  expect(() => student.finishPull()).toThrow(`git ${operation} --continue`);
  expect(student.read(EXAMPLES)).toBe(conflicted);
  student.write({ [EXAMPLES]: testsOf('given'), [LESSON]: 'both notes' });
  student.git('add', '.');
  expect(() => student.finishPull()).toThrow('unfinished');
  expect(unfinishedOperation(student.root)).toBe(operation);
});

function startConflictedPull(name: string, uncommitted: Record<string, string> = {}): Repository {
  const [course, student] = startCourse();
  student.commit({ [name]: testsOf('given', 'mine') });
  student.write(uncommitted);
  course.commit({ [name]: testsOf('given', 'lecture') });
  student.run(PULL);
  return student;
}

test('tests that were staged with their conflict markers are still merged', () => {
  const student = startConflictedPull(EXAMPLES);
  student.git('add', '.');
  expect(student.finishPull()).toContain('Committed the merge');
  expect(student.read(EXAMPLES)).toBe(testsOf('given', 'lecture', 'mine'));
  expect(student.run('git grep ======= HEAD')).toBe(false);
});

test('a step is not committed until every conflict marker is gone', () => {
  const student = startConflictedPull(STEP);
  student.git('add', '.');
  expect(() => student.finishPull()).toThrow(`conflict in ${STEP}`);
  student.write({ [STEP]: 'mine\r\n=======\r\ntheirs\r\n' });
  student.git('add', '.');
  expect(() => student.finishPull()).toThrow(`conflict in ${STEP}`);
  student.write({ [STEP]: 'resolved' });
  expect(student.finishPull()).toContain('Committed the merge');
  expect(student.run('git grep resolved HEAD')).toBe(true);
});

test('work that the pull put aside comes back, although the student has edited one of its files since', () => {
  const student = startConflictedPull(EXAMPLES, { [STEP]: 'an evening of work', [LESSON]: 'my notes' });
  student.write({ [LESSON]: 'my notes, typed again' });
  student.followAdvice();
  expect(student.read(STEP)).toBe('an evening of work');
  expect(student.read(LESSON)).toContain('typed again');
});
