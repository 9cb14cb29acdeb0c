import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeBlockedPull, finishPull, mergeTests } from '../../../../src/learner/progress/finish-pull.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { PULL } from '../../../../src/platform/process/git-conflicts.js';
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
    return spawnSync('git', command.split(' ').slice(1), { cwd: this.root }).status === 0;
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
