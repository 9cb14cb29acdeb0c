/**
 * `npm run lint` checks lint rules and formatting, and `npm run format` fixes the formatting. Files that predate
 * these checks are listed in old-files.txt and are exempt.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { npm } from '../../src/platform/process/run-npm.ts';

const HERE = import.meta.dirname;
const ROOT = resolve(HERE, '..', '..');
const TOOLS = join(HERE, 'node_modules');
const OLD_FILES = join(HERE, 'old-files.txt');
const CODE = /\.([cm]?[jt]s|css|html|c|sh)$/;
const JAVASCRIPT_SOURCE = /^(?!(packages\/[^/]+\/)?test\/).*\.[cm]?js$/;
const MAX_LINE_LENGTH = 120;

/** Tracked files, and untracked files that git does not ignore. */
function codeFiles(): string[] {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const names = execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' }).split('\0');
  return names.filter((name) => CODE.test(name) && existsSync(join(ROOT, name)));
}

/** Prunes deleted files from the list, so that a new file with the same name does not inherit the exemption. */
function readOldFiles(present: readonly string[]): string[] {
  const listed = readFileSync(OLD_FILES, 'utf8').trim().split('\n');
  const remaining = listed.filter((name) => present.includes(name));
  if (remaining.length < listed.length) {
    writeFileSync(OLD_FILES, `${remaining.join('\n')}\n`);
    console.log(`Removed ${listed.length - remaining.length} deleted files from old-files.txt.`);
  }
  return remaining;
}

/** What the tools miss: the formatter cannot wrap strings or comments, and tsc skips JavaScript unless it opts in. */
function problemsIn(name: string): string[] {
  const lines = readFileSync(join(ROOT, name), 'utf8').split('\n');
  const problems = lines.flatMap(({ length }, i) =>
    length > MAX_LINE_LENGTH ? [`${name}:${i + 1}: line has ${length} characters (limit ${MAX_LINE_LENGTH})`] : [],
  );
  if (JAVASCRIPT_SOURCE.test(name) && lines[0] !== '// @ts-check') {
    problems.push(`${name}:1: start the file with // @ts-check so that it is type-checked`);
  }
  return problems;
}

function run(tool: 'oxlint' | 'oxfmt', args: readonly string[]): void {
  // oxlint finds its type-aware backend on the PATH.
  const env = { ...process.env, PATH: `${join(TOOLS, '.bin')}${delimiter}${process.env.PATH}` };
  const command = [join(TOOLS, tool, 'bin', tool), '--config', join(HERE, `${tool}rc.json`), ...args];
  const { status } = spawnSync(process.execPath, command, { cwd: ROOT, env, stdio: 'inherit' });
  if (status !== 0) process.exitCode = 1;
}

if (!existsSync(join(TOOLS, 'oxfmt'))) {
  console.log('Installing the linter and the formatter.');
  await npm(['ci', '--prefix', HERE], HERE);
}
const present = codeFiles();
const exempt = readOldFiles(present);
const files = present.filter((name) => !exempt.includes(name));

if (process.argv.includes('--format')) {
  run('oxfmt', files);
} else {
  for (const problem of files.flatMap(problemsIn)) {
    console.log(problem);
    process.exitCode = 1;
  }
  run('oxfmt', ['--check', ...files]);
  run('oxlint', files);
}
