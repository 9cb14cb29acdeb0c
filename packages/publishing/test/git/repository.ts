/** Small course and student repositories on real git. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { MANIFEST_FILE, MANIFEST_SCHEMA } from '../../../../src/course/source/edition.ts';
import { updateRepository } from '../../git/pull.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { filesBelow } from '../../../../src/platform/fs/copy-folder.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { UsageError } from '../../../../src/platform/refusal.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

export const EXAMPLES = 'steps/03-merge/examples.test.ts';
export const STEP = 'steps/03-merge/merge.ts';
export const LESSON = 'steps/03-merge/README.md';
export const OTHER_STEP = 'steps/02-push/push.ts';
/** What earlier editions told students to run. */
export const PULL = 'git pull --no-rebase --no-edit --autostash';

export const testsOf = (...titles: string[]): string =>
  titles.map((title) => `test('${title}', () => {\n  expect(1).toBe(1);\n});\n`).join('\n');

/** A step file with two gaps, far enough apart for git to merge them. An unwritten gap has its TODO. */
export function stepWith(...gaps: [first?: string, second?: string]): string {
  const gap = (code = "throw new Error('TODO step 03: merge');"): string =>
    `// --- your code starts here: merge ---\n${code}\n// --- your code ends here ---\n`;
  return `${gap(gaps[0])}\ngiven();\n\n${gap(gaps[1])}`;
}

export class Repository {
  readonly root = temporaryFolder();

  constructor(...create: string[]) {
    this.git(...create, '.');
    this.git('config', 'user.name', 'Test');
    this.git('config', 'user.email', 'test@example.org');
  }

  forgetIdentity(): void {
    this.git('config', '--remove-section', 'user');
    this.git('config', 'user.useConfigOnly', 'true');
  }

  git(...args: string[]): string {
    return execFileSync('git', args, { cwd: this.root, stdio: 'pipe', encoding: 'utf8' }).trimEnd();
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

  stage(files: Record<string, string>): void {
    this.write(files);
    this.git('add', '--', ...Object.keys(files));
  }

  commit(files: Record<string, string>, ...flags: string[]): void {
    this.stage(files);
    this.git('commit', '-m', 'Change', ...flags);
  }

  finishPull(): string {
    return this.#update(false);
  }

  pull(): string {
    return this.#update(true);
  }

  /** Updates, and runs whatever commands that prints until it succeeds. */
  followAdvice(fetch = false, attempts = 3): void {
    try {
      this.#update(fetch);
    } catch (error) {
      const commands = error instanceof UsageError && error.message.match(/(?<=^ {2})git .*/gm);
      if (!commands || attempts === 0) throw error;
      for (const command of commands) expect(this.run(command), command).toBe(true);
      this.followAdvice(fetch, attempts - 1);
    }
  }

  /** The text of every file in `steps/`. */
  steps(): string {
    return filesBelow(join(this.root, 'steps'))
      .map((name) => this.read(`steps/${name}`))
      .join('\n');
  }

  /** The same, now and after each `undo`. */
  recoverable(): string {
    const now = this.steps();
    try {
      undo(this.root, new Date(0));
    } catch (error) {
      if (error instanceof UsageError) return now;
      throw error;
    }
    return now + this.recoverable();
  }

  #update(fetch: boolean): string {
    const all: string[] = [];
    updateRepository(this.root, { fetch }, (sentences) => all.push(...sentences));
    return all.join('\n');
  }
}

/** An earlier edition does not record the course's address. */
export function startCourse({ isRecorded = true } = {}): [course: Repository, student: Repository] {
  const settings = join(temporaryFolder(), 'gitconfig');
  // Git would start another process after every commit and fetch.
  replaceFile(settings, '[maintenance]\nauto = false\n[receive]\nautogc = false\n');
  vi.stubEnv('GIT_CONFIG_GLOBAL', settings);
  vi.stubEnv('GIT_CONFIG_NOSYSTEM', '1');
  for (const name of ['AUTHOR_NAME', 'AUTHOR_EMAIL', 'COMMITTER_NAME', 'COMMITTER_EMAIL'])
    vi.stubEnv(`GIT_${name}`, undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const course = new Repository('init');
  course.git('config', 'user.email', 'instructor@example.org');
  const manifest = { schema: MANIFEST_SCHEMA, version: 1, released: 0, steps: {} };
  course.commit({
    'rumor.js': '',
    '.gitignore': '.workshop',
    '.gitattributes': '* text=auto eol=lf',
    [MANIFEST_FILE]: JSON.stringify({ ...manifest, repository: isRecorded ? course.root : undefined }, null, 2),
  });
  course.commit({ [EXAMPLES]: testsOf('given'), [STEP]: 'starter', [OTHER_STEP]: 'other starter', [LESSON]: 'lesson' });
  course.commit({ 'news.md': 'week 1' });
  return [course, new Repository('clone', course.root)];
}

/** The student's own repository on a server. A template has the course's files without its history. */
export function hostCopy(course: Repository, kind: 'fork' | 'template'): Repository {
  if (kind === 'fork') return new Repository('clone', '--bare', course.root);
  const files = new Repository('init');
  files.git('fetch', course.root);
  files.git('checkout', 'FETCH_HEAD', '--', '.');
  files.git('commit', '-m', 'Initial commit');
  return new Repository('clone', '--bare', files.root);
}
