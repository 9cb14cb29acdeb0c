import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeBlockedPull, finishPull, mergeTests } from '../../../../src/learner/progress/finish-pull.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { describeManualConflicts, PULL, unfinishedOperation } from '../../../../src/platform/process/git-conflicts.js';
import { temporaryFolder } from '../../support/code-folder.ts';

const EXAMPLES = 'steps/03-merge/examples.test.ts';
const STEP = 'steps/03-merge/merge.ts';
const LESSON = 'steps/03-merge/README.md';

const testsOf = (...titles: string[]): string =>
  titles.map((title) => `test('${title}', () => {\n  expect(1).toBe(1);\n});\n`).join('\n');

class Repository {
  readonly root = temporaryFolder();

  constructor(...create: string[]) {
    this.git(...create, '.');
    this.git('config', 'user.name', 'Test');
    this.git('config', 'user.email', 'test@example.org');
  }

  git(...args: string[]): void {
    execFileSync('git', args, { cwd: this.root, stdio: 'pipe' });
  }

  /** Runs a command as it is printed, and returns whether it succeeded. */
  run(command: string): boolean {
    return spawnSync(command, { cwd: this.root, shell: true }).status === 0;
  }

  read(name: string): string {
    return readFileSync(join(this.root, name), 'utf8').replaceAll('\r\n', '\n');
  }

  write(files: Record<string, string>): void {
    for (const [name, text] of Object.entries(files)) replaceFile(join(this.root, name), text);
  }

  commit(files: Record<string, string>): void {
    this.write(files);
    this.git('add', '--', ...Object.keys(files));
    this.git('commit', '-m', 'Change');
  }

  finishPull(): string {
    const sentences: string[] = [];
    finishPull(this.root, (sentence) => sentences.push(sentence));
    return sentences.join('\n');
  }

  follow(advice: string | undefined): void {
    const commands = advice?.match(/(?<=^ {2})git .*/gm) ?? [];
    expect(commands).not.toEqual([]);
    for (const command of commands) this.run(command);
  }

  followAdvice(): void {
    let advice: string | undefined;
    try {
      this.finishPull();
    } catch (error) {
      advice = (error as Error).message;
    }
    this.follow(advice);
  }
}

function startCourse(): [course: Repository, student: Repository] {
  const course = new Repository('init');
  course.commit({ [EXAMPLES]: testsOf('given'), [STEP]: 'starter', [LESSON]: 'lesson' });
  return [course, new Repository('clone', course.root)];
}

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
  expect(mergeTests(`${line}\n${given}`, given, `${given}${line}\n`)).toBeUndefined();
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
  student.follow(describeBlockedPull(student.root));
  const [ownFile] = /steps\S+-mine-\w+\.test\.ts/.exec(student.finishPull())!;
  expect([student.read(name), student.read(ownFile)]).toEqual([testsOf('lecture'), testsOf('mine')]);
  expect(describeBlockedPull(student.root)).toBeUndefined();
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
  expect(student.finishPull()).toContain(`git ${operation} --continue`);
  expect(student.read(EXAMPLES)).toBe(conflicted);
  student.write({ [EXAMPLES]: testsOf('given'), [LESSON]: 'both notes' });
  student.git('add', '.');
  student.finishPull();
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
