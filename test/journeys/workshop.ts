/** A fresh copy of the workshop, used only the way a person uses it: through its commands and its files. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileOf, type Step } from '../../src/course/content/step.ts';
import { ROOT, rumor, type Finished } from '../unit/support/cli.ts';
import { copyAsDownload, temporaryFolder } from '../unit/support/code-folder.ts';
import { drive, type Drive } from '../unit/support/terminal.ts';
import { reusedFolder } from '../unit/support/reused-folder.ts';

export { HAS_TERMINAL } from '../unit/support/terminal.ts';

export class Workshop {
  readonly root: string;

  /** Opens an existing copy, and gives it this checkout's packages instead of installing them again. */
  constructor(root: string) {
    this.root = root;
    const packages = join(root, 'node_modules');
    if (!existsSync(packages)) symlinkSync(join(ROOT, 'node_modules'), packages, 'junction');
  }

  /** A download of this checkout. */
  static fresh(): Workshop {
    const root = reusedFolder();
    copyAsDownload(root);
    return new Workshop(root);
  }

  /** A download of an earlier release. This needs the repository's full history. */
  static at(commit: string): Workshop {
    const root = reusedFolder();
    const env = { ...process.env, GIT_INDEX_FILE: join(temporaryFolder(), 'index') };
    execFileSync('git', ['read-tree', commit], { cwd: ROOT, env });
    execFileSync('git', ['checkout-index', '--all', `--prefix=${root}/`], { cwd: ROOT, env });
    return new Workshop(root);
  }

  /** Gives the copy this checkout's build tools for the browser edition. Without them, it installs its own. */
  withWebTools(): this {
    const tools = join(ROOT, 'packages/browser', 'node_modules');
    if (existsSync(tools)) symlinkSync(tools, join(this.root, 'packages/browser', 'node_modules'), 'junction');
    return this;
  }

  /** Runs `node rumor …` with its output piped. */
  run(...args: string[]): Promise<Finished> {
    return rumor(args, {}, this.root);
  }

  /** How many required tests a step has in this copy. */
  async countTests(step: Step): Promise<number> {
    const { stdout } = await this.run('step', String(step.number), '--code', 'solutions');
    return Number(/ of (\d+) tests pass/.exec(stdout)![1]);
  }

  /** Runs `node rumor …` in a terminal of 80 by 24. */
  terminal(...args: string[]): Drive {
    return drive(this.root, args);
  }

  read(file: string): string {
    return readFileSync(join(this.root, file), 'utf8');
  }

  write(file: string, text: string | Uint8Array): void {
    mkdirSync(dirname(join(this.root, file)), { recursive: true });
    writeFileSync(join(this.root, file), text);
  }

  save(step: Step, code: string): void {
    this.write(`steps/${fileOf(step)}`, code);
  }

  git(...args: string[]): string {
    const identity = ['-c', 'user.name=Learner', '-c', 'user.email=learner@example.com'];
    return execFileSync('git', [...identity, ...args], { cwd: this.root, encoding: 'utf8', stdio: 'pipe' });
  }
}
