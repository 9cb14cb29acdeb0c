import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/code-folder.ts';
import { ROOT } from '../support/cli.ts';

const PACKAGE_FOLDER = join('node_modules', 'rumor-has-it');

/** Creates a folder with the workshop installed as a package. */
function installed(): string {
  const home = join(temporaryFolder(), 'Übung 1');
  const modules = ['src/cli', 'src/course', 'src/platform', 'src/terminal', 'src/wire'];
  for (const part of ['rumor.js', 'rumor.cmd', 'package.json', 'generated', 'steps', ...modules]) {
    cpSync(join(ROOT, part), join(home, PACKAGE_FOLDER, part), { recursive: true });
  }
  return home;
}

/** Runs a command that needs no dependencies. */
function start(home: string): { code: number | null; stdout: string; stderr: string } {
  const args = [join(PACKAGE_FOLDER, 'rumor.js'), 'doctor', '--help'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: home, encoding: 'utf8' });
  return { code: status, stdout, stderr };
}

test('an installed package copies the workshop to its own folder, once', () => {
  const home = installed();
  const first = start(home);
  expect(first.stderr).toMatch(/^The workshop is in .+rumor-has-it\. Run your next commands there: cd rumor-has-it/);
  expect(first.stdout).toMatch(/^Check that this machine is ready/);
  const file = join(home, 'rumor-has-it', 'steps', '02-push', 'push.ts');
  writeFileSync(file, '// mine');
  expect(start(home)).toEqual({ ...first, stderr: '' });
  expect(readFileSync(file, 'utf8')).toBe('// mine');
});

test("copying again keeps the learner's steps and repairs truncated files", () => {
  const home = installed();
  start(home);
  const [mine, half] = ['steps/02-push/push.ts', 'src/cli/launch.js'].map((name) => join(home, 'rumor-has-it', name));
  const whole = readFileSync(half!, 'utf8');
  writeFileSync(mine!, '// mine');
  writeFileSync(half!, whole.slice(0, 100));
  rmSync(join(home, 'rumor-has-it', 'rumor.js'));
  expect(start(home).code).toBe(0);
  expect([mine, half].map((file) => readFileSync(file!, 'utf8'))).toEqual(['// mine', whole]);
});

test('restores the files that npm omits from packages', () => {
  const home = installed();
  start(home);
  const settings = [
    '.',
    'test/lint',
    ...globSync('packages/**/.npmrc', { cwd: ROOT, exclude: ['**/node_modules'] }).map(dirname),
  ].map((folder) => join(folder, '.npmrc'));
  for (const name of ['package-lock.json', '.gitignore', ...settings]) {
    const packed = readFileSync(join(ROOT, 'generated', 'unpacked', `${name}.txt`), 'utf8');
    expect(readFileSync(join(home, 'rumor-has-it', name), 'utf8')).toBe(packed);
  }
});

test('retries an interrupted copy', () => {
  const home = installed();
  // A file in place of a folder interrupts the copy, as a full disk or a closed terminal would.
  const inTheWay = join(home, 'rumor-has-it', 'steps');
  mkdirSync(join(home, 'rumor-has-it'));
  writeFileSync(inTheWay, '');
  expect(start(home).code).toBe(1);
  rmSync(inTheWay);
  expect(start(home)).toMatchObject({ code: 0, stderr: expect.stringMatching(/^The workshop is in /) as string });
});

test('prints a one-line error if the folder cannot be created', () => {
  const home = installed();
  writeFileSync(join(home, 'rumor-has-it'), 'a file is in its place');
  const { code, stderr } = start(home);
  expect([code, stderr.split('\n').length]).toEqual([1, 2]);
  expect(stderr).toMatch(/^Cannot write the workshop to .+rumor-has-it \(\w+\)\. Try again in a writable folder /);
});

test('resolves file arguments against the working directory', () => {
  const home = installed();
  const launch = "import fs from 'node:fs'; export const launch = () => console.log(fs.existsSync('mine.json'));";
  writeFileSync(join(home, PACKAGE_FOLDER, 'src', 'cli', 'launch.js'), launch);
  writeFileSync(join(home, 'mine.json'), '{}');
  expect(start(home).stdout).toContain('true');
});

test('creates a package.json for npx only in an empty folder', () => {
  const [home, empty] = [installed(), temporaryFolder()];
  spawnSync(process.execPath, [join(home, PACKAGE_FOLDER, 'rumor.js'), 'doctor', '--help'], { cwd: empty });
  expect(readFileSync(join(empty, 'package.json'), 'utf8')).toContain('"rumor": "rumor-has-it/rumor.js"');
  expect(readFileSync(join(empty, '.npmrc'), 'utf8')).toBe('update-notifier=false\n');
  writeFileSync(join(home, 'package.json'), '{}');
  start(home);
  expect(readFileSync(join(home, 'package.json'), 'utf8')).toBe('{}');
});

test('npm start works in the folder where the package was installed', () => {
  const home = installed();
  const [dependencies, scripts] = [{ 'rumor-has-it': '*' }, { test: 'mine' }];
  writeFileSync(join(home, 'package.json'), JSON.stringify({ dependencies, scripts }));
  start(home);
  expect(JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'))).toEqual({
    dependencies,
    scripts: { start: 'node rumor-has-it/rumor.js start', test: 'mine' },
  });
});

test('node rumor works in the folder where the package was installed', () => {
  const home = installed();
  start(home);
  const { stdout } = spawnSync(process.execPath, ['rumor', 'doctor', '--help'], { cwd: home, encoding: 'utf8' });
  expect(stdout).toMatch(/^Check that this machine is ready/);
});

test('makes no second copy when run inside the workshop', () => {
  const home = installed();
  start(home);
  const inside = { cwd: join(home, 'rumor-has-it', 'steps'), encoding: 'utf8' } as const;
  expect(spawnSync(process.execPath, [join(home, PACKAGE_FOLDER, 'rumor.js'), 'doctor', '--help'], inside).stderr).toBe(
    '',
  );
});

test('finds a workshop nested in a folder of the same name, or reports that it is gone', () => {
  const home = installed();
  const named = join(home, 'rumor-has-it');
  mkdirSync(named);
  spawnSync(process.execPath, [join(home, PACKAGE_FOLDER, 'rumor.js'), 'doctor', '--help'], { cwd: named });
  expect(start(home)).toMatchObject({ code: 0, stderr: '' });
  renameSync(join(named, 'rumor-has-it'), join(named, 'gossip'));
  expect(start(home).stderr).toMatch(/^.* is not a workshop folder: .*\n$/);
});

test("under yarn dlx, relaunches without Yarn's module hooks", () => {
  const home = installed();
  const env = { ...process.env, NODE_OPTIONS: '--import data:text/javascript,process.versions.pnp=3' };
  start(home);
  const tell = "console.log([typeof process.versions.pnp, process.argv[2]].join(' '));";
  writeFileSync(join(home, 'rumor-has-it', 'rumor.js'), tell);
  const { stdout } = spawnSync(process.execPath, [join(PACKAGE_FOLDER, 'rumor.js'), 'list'], { cwd: home, env });
  expect(String(stdout)).toBe('undefined list\n');
});

test.each(['pnpm-lock.yaml', 'yarn.lock', 'desktop.ini'])('beside %s, commands work in the folder above', (name) => {
  const home = installed();
  writeFileSync(join(home, name), '');
  start(home);
  expect(readFileSync(join(home, 'rumor.js'), 'utf8')).toContain('rumor-has-it/rumor.js');
});

test('once the workshop is renamed, a command in the folder above says so', () => {
  const home = installed();
  start(home);
  renameSync(join(home, 'rumor-has-it'), join(home, 'gossip'));
  const { stderr } = spawnSync(process.execPath, ['rumor'], { cwd: home, encoding: 'utf8' });
  expect(stderr).toMatch(/^The folder rumor-has-it was moved or renamed.*\n$/);
});
