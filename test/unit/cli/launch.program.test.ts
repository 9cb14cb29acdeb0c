import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, utimesSync, writeFileSync,
} from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { transform } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { NPM } from '../../../src/platform/process/npm-command.js';
import { temporaryFolder } from '../support/code-folder.ts';
import { rumor, ROOT, withoutBusy } from '../support/cli.ts';
import { workshopCopy } from '../support/terminal.ts';

/** TypeScript cannot be loaded before the packages are installed, so the launcher needs only these files. */
const LAUNCHER = filesBelow(join(ROOT, 'src')).filter((name) => name.endsWith('.js')).map((name) => `src/${name}`);

/** A clone in which nothing is installed. */
function freshClone(): string {
  const root = temporaryFolder();
  for (const part of ['rumor.js', ...LAUNCHER, 'src/cli/cli.ts', 'package.json', 'package-lock.json', 'tsconfig.json', '.npmrc']) {
    cpSync(join(ROOT, part), join(root, part));
  }
  return root;
}

/** In place of npm: it says what it was called with, and then does as `program` says. */
function npmThat(root: string, program: string): NodeJS.ProcessEnv {
  const file = join(root, 'npm-cli.js');
  writeFileSync(file, `const { appendFileSync, mkdirSync, writeFileSync } = await import('node:fs');\nappendFileSync(${JSON.stringify(join(root, 'calls.txt'))}, process.argv.slice(2).join(' ') + '\\n');\n${program}\n`);
  return { npm_execpath: file, npm_config_user_agent: 'npm/11.0.0' };
}

const calls = (root: string): string[] => readFileSync(join(root, 'calls.txt'), 'utf8').trim().split('\n');

const INSTALLS = `for (const folder of (await import('./src/cli/bootstrap/packages.js')).packageFolders('.')) if (folder.includes(process.arch)) mkdirSync(folder, { recursive: true });
mkdirSync('node_modules/.bin', { recursive: true });
for (const name of ${JSON.stringify(Object.keys((JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { dependencies: object }).dependencies))}) {
  mkdirSync('node_modules/' + name, { recursive: true });
  writeFileSync('node_modules/' + name + '/package.json', '{}');
}`;

test('the first file that runs is old JavaScript, and imports nothing by itself', async () => {
  const text = readFileSync(join(ROOT, 'rumor.js'), 'utf8');
  // What esbuild would have to rewrite for an older Node is new syntax; `import()` came with Node 12.
  const options = { target: 'node12', supported: { 'dynamic-import': true }, minifyWhitespace: true } as const;
  const [old, asIs] = [await transform(text, options), await transform(text, { ...options, target: 'esnext' })];
  expect(old.code).toBe(asIs.code);
  expect(text).not.toMatch(/^\s*(import\s|export\s)|[^.]\brequire\(|=>|\bconst\b|\blet\b|`.*\$\{|\bawait\b/m);
});

test('a lesson may show a conflict as an example, and a folder called Steps is named', async () => {
  const root = freshClone();
  const refusal = async (): Promise<string> => (await rumor(['list'], npmThat(root, ''), root)).stderr;
  mkdirSync(join(root, 'steps', '03-merge'), { recursive: true });
  writeFileSync(join(root, 'steps', '03-merge', 'README.md'), '```\n<<<<<<< a\n=======\n>>>>>>> b\n```\n');
  expect(await refusal()).toMatch(/^First-time setup/);
  renameSync(join(root, 'steps'), join(root, 'Steps'));
  // Where letter case does not count, the folder is found.
  if (!existsSync(join(root, 'steps'))) expect(await refusal()).toContain('Steps must be named steps');
});

test('a conflict that git has left in the settings is named in one sentence', async () => {
  const root = freshClone();
  writeFileSync(join(root, 'tsconfig.json'), '<<<<<<< HEAD\n{}\n=======\n{ }\n>>>>>>> main\n');
  cpSync(join(root, 'tsconfig.json'), join(root, 'solutions', '02-push', 'push.ts'));
  const { stderr } = await rumor(['list'], npmThat(root, ''), root);
  expect(stderr).toMatch(/^Each of tsconfig.json:1, solutions.02-push.push.ts:1 has git merge conflict markers .*\n$/);
  expect((await rumor(['doctor'], {}, root)).stdout).toMatch(/NO {2}settings.*\n +Each of tsconfig.json:1/);
  expect((await rumor(['doctor', '--help'], {}, root)).stdout).toMatch(/^Check that this machine is ready/);
  rmSync(join(root, 'tsconfig.json'));
  expect((await rumor(['list'], npmThat(root, ''), root)).stderr).toMatch(/^tsconfig.json is missing/);
});

test('a Node that is too old is told which one is needed, before anything is imported', () => {
  const root = temporaryFolder();
  const old = "Object.defineProperty(process, 'versions', { value: { node: '24.11.0' } });\n";
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(root, 'rumor.js'), old + readFileSync(join(ROOT, 'rumor.js'), 'utf8').replace(/^#!.*\n/, ''));
  const { status, stdout, stderr } = spawnSync(process.execPath, ['rumor', 'play', '4'], { cwd: root, encoding: 'utf8' });
  expect([status, stdout]).toEqual([1, '']);
  expect(stderr).toBe('Rumor Has It needs Node 26 or newer, but found 24.11.0: install the LTS version from https://nodejs.org, then open a new terminal.\n');
});

test('it works from every folder, and needs no dashes', () => {
  const inStep = spawnSync(process.execPath, ['../../rumor', 'play', '--', '2', '--plain', '--code', 'solutions', '--rounds', '2'], { cwd: join(ROOT, 'steps', '02-push'), encoding: 'utf8' });
  expect([inStep.status, withoutBusy(inStep.stderr)]).toEqual([0, '']);
  expect(inStep.stdout).toContain('round 2:');
});

test('--version prints the version, and installs nothing', async () => {
  const root = freshClone();
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const { code, stdout, stderr } = await rumor(['--version'], npmThat(root, INSTALLS), root);
  expect([code, stdout, stderr]).toEqual([0, `${version}\n`, '']);
  expect(existsSync(join(root, 'node_modules'))).toBe(false);
});

test('what is missing is installed from the lock file, said in one line, once', async () => {
  const root = freshClone();
  const { stderr } = await rumor(['list'], npmThat(root, INSTALLS), root);
  expect(stderr).toContain('First-time setup: installing packages with npm …\nPackages installed.\n');
  expect(calls(root)).toEqual([expect.stringMatching(/^ci --include=optional /)]);
  await rumor(['list'], npmThat(root, INSTALLS), root);
  expect(calls(root)).toHaveLength(1);
});

test.each([
  ['package.json', '"node-diff3": "^3.2.1"', '"node-diff3": "^3.2.2"'],
  ['package-lock.json', '"version": "3.2.1"', '"version": "3.2.2"'],
])('a version that an update changes in %s is installed by the next command', async (name, before, after) => {
  const root = freshClone();
  const installs = (version: string): NodeJS.ProcessEnv =>
    npmThat(root, `${INSTALLS}\nwriteFileSync('node_modules/.package-lock.json', '');\nwriteFileSync('node_modules/node-diff3/package.json', '{ "version": "${version}" }');`);
  writeFileSync(join(root, 'package.json'), '{ "type": "module", "dependencies": { "node-diff3": "^3.2.1" } }');
  writeFileSync(join(root, 'package-lock.json'), name === 'package.json' ? '{}' : '{ "packages": { "node_modules/node-diff3": { "version": "3.2.1" } } }');
  await rumor(['list'], installs('3.2.1'), root);
  writeFileSync(join(root, name), readFileSync(join(root, name), 'utf8').replace(before, after));
  expect((await rumor(['list'], installs('3.2.2'), root)).stderr).toMatch(/^The package versions have changed.*\nPackages installed/);
  await rumor(['list'], installs('3.2.2'), root);
  expect(calls(root)).toHaveLength(2);
});

test('outdated packages stay in use if npm fails, and only update tries again soon', async () => {
  const root = freshClone();
  const manifest = join('node_modules', 'node-diff3', 'package.json');
  await rumor(['list'], npmThat(root, INSTALLS), root);
  writeFileSync(join(root, manifest), '{ "version": "0.0.1" }');
  const fails = npmThat(root, "(await import('node:fs')).rmSync('node_modules', { recursive: true, force: true });\nconsole.error('npm error code E503');\nprocess.exit(1);");
  expect((await rumor(['list'], fails, root)).stderr).toMatch(/^The package versions.*\nWarning: still using the old packages.*E503/);
  expect(readFileSync(join(root, manifest), 'utf8')).toContain('0.0.1');
  expect((await rumor(['list'], fails, root)).stderr).not.toContain('old packages');
  expect(calls(root).slice(1)).toEqual([expect.stringContaining('--fetch-retries=0')]);
  expect((await rumor(['update'], fails, root)).stderr).toContain('old packages');
});

test('the error of npm is understood when its settings ask for colour', async () => {
  const root = freshClone();
  writeFileSync(join(root, 'package.json'), '{ "type": "module", "dependencies": { "no-such-package": "1.0.0" } }');
  const registry = createServer((socket) => socket.once('data', () => socket.end('HTTP/1.1 407 No\r\n\r\n')));
  await once(registry.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void registry.close());
  const { port } = registry.address() as AddressInfo;
  const local = { npm_config_registry: `http://127.0.0.1:${port}`, npm_config_noproxy: '127.0.0.1' };
  const env = { ...local, npm_config_color: 'always' };
  expect((await rumor(['list'], env, root)).stderr).toContain("npm's request was rejected (E407");
});

test('without a network it tries what npm has kept, and then says what to do', async () => {
  const root = freshClone();
  const env = npmThat(root, "console.error('npm error code ENOTFOUND\\nnpm error network request to x failed'); process.exitCode = 1;");
  const { code, stderr } = await rumor(['start'], env, root);
  expect(calls(root)).toEqual([expect.not.stringContaining('--offline'), expect.stringMatching(/--offline$/)]);
  expect(stderr.split('\n')[1]).toBe(
    'npm could not reach its registry (ENOTFOUND: request to x failed). Connect to a network and try again, or use the offline kit and follow its README.txt.',
  );
  expect(code).toBe(1);
});

test('an install that was broken off is done again', async () => {
  const root = freshClone();
  await rumor(['list'], npmThat(root, `${INSTALLS}\nconsole.error('npm error code ENOSPC\\nnpm error no space left'); process.exitCode = 1;`), root);
  const { stderr } = await rumor(['list'], npmThat(root, INSTALLS), root);
  expect(calls(root)).toHaveLength(2);
  expect(stderr).toContain('Packages installed.');
  expect(existsSync(join(root, '.workshop', 'installing'))).toBe(false);
});

test('a mark from a clock that was ahead does not undo an install by hand', async () => {
  const root = freshClone();
  await rumor(['list'], npmThat(root, INSTALLS), root);
  const [mark, tomorrow] = [join(root, '.workshop', 'installing'), new Date(Date.now() + 86_400_000)];
  for (const file of [mark, join(root, 'node_modules', '.package-lock.json')]) writeFileSync(file, '');
  utimesSync(mark, tomorrow, tomorrow);
  await rumor(['list'], npmThat(root, INSTALLS), root);
  expect([calls(root).length, existsSync(mark)]).toEqual([1, false]);
});

test('two windows do not install into each other', async () => {
  const root = freshClone();
  // The first npm waits until it is let go, by a door that the second window cannot open.
  const door = createServer();
  door.listen(0, '127.0.0.1');
  onTestFinished(() => void door.close());
  await once(door, 'listening');
  const env = npmThat(root, `const { connect } = await import('node:net');\nawait new Promise((go) => connect(${(door.address() as AddressInfo).port}, '127.0.0.1').on('close', go).resume());\n${INSTALLS}`);
  const first = rumor(['list'], env, root);
  const [socket] = (await once(door, 'connection')) as [import('node:net').Socket];
  const second = spawn(process.execPath, [join(root, 'rumor.js'), 'list'], { cwd: root, env: { ...process.env, ...env }, stdio: ['ignore', 'ignore', 'pipe'] });
  let told = '';
  for await (const chunk of second.stderr.setEncoding('utf8')) {
    told += chunk as string;
    if (told.includes('Waiting')) socket.end();
  }
  await first;
  expect(told).toContain('Waiting for setup to finish in another terminal …\n');
  expect(calls(root)).toHaveLength(1);
});

test('a folder from which no file can be loaded is refused at once, with what to do', async () => {
  const root = join(temporaryFolder(), 'c#');
  cpSync(freshClone(), root, { recursive: true });
  const { code, stderr } = await rumor(['start'], {}, root);
  expect([code, stderr.split('\n').length]).toEqual([1, 2]);
  expect(stderr).toMatch(/^The build tools cannot load files from a path that contains "#": .+c#\. Move or rename the folder to remove the "#"\.$/m);
});

test('an install that ended well and has brought nothing is no success', async () => {
  const root = freshClone();
  const { code, stderr } = await rumor(['list'], npmThat(root, ''), root);
  expect(code).toBe(1);
  expect(stderr).toMatch(/npm could not install the packages \(it reported success, but .*vitest.* are missing\)\. Fix the problem and try again\./);
});

test('Yarn that keeps packages elsewhere is told what to change', async () => {
  const root = freshClone();
  writeFileSync(join(root, '.pnp.cjs'), '');
  const { stderr } = await rumor(['start'], { ...npmThat(root, INSTALLS), npm_config_user_agent: 'yarn/4.9.1 npm/? node/v22' }, root);
  expect(stderr).toMatch(/^Vite and tsx cannot find packages under Yarn Plug'n'Play: add "nodeLinker: node-modules" to \.yarnrc\.yml/);
});

test('another package manager is left to do its own work', async () => {
  const root = freshClone();
  const { code, stderr } = await rumor(['start'], { ...npmThat(root, INSTALLS), npm_config_user_agent: 'pnpm/10.1.0 npm/? node/v22' }, root);
  expect([code, stderr]).toEqual([1, 'Some packages are missing: run pnpm install and try again.\n']);
  expect(existsSync(join(root, 'calls.txt'))).toBe(false);
});

test('its install counts after ours has failed, even if it writes no list', async () => {
  const root = freshClone();
  await rumor(['list'], npmThat(root, 'process.exitCode = 1;'), root);
  const env = { ...npmThat(root, INSTALLS), npm_config_user_agent: 'bun/1.2.0' };
  expect((await rumor(['list'], env, root)).stderr).toContain('run bun install');
  spawnSync(process.execPath, ['npm-cli.js'], { cwd: root });
  expect((await rumor(['list'], env, root)).stderr).not.toContain('run bun install');
});

test('a package that is missing further down gets a sentence', async () => {
  const root = freshClone();
  const env = npmThat(root, INSTALLS);
  await rumor(['list'], env, root);
  rmSync(join(root, 'node_modules', 'vitest'), { recursive: true });
  mkdirSync(join(root, 'node_modules', 'vitest'), { recursive: true });
  writeFileSync(join(root, 'node_modules', 'vitest', 'package.json'), JSON.stringify({ type: 'module', exports: { './node': './node.js' } }));
  writeFileSync(join(root, 'node_modules', 'vitest', 'node.js'), "import 'tinyglobby';");
  const { code, stderr } = await rumor(['check'], env, root);
  expect([code, stderr]).toEqual([1, `The package tinyglobby is missing: run ${NPM} ci and try again.\n`]);
});

test('package.json may begin with the mark that some editors put there', async () => {
  const root = freshClone();
  writeFileSync(join(root, 'package.json'), `\uFEFF${readFileSync(join(root, 'package.json'), 'utf8')}`);
  const { stderr } = await rumor(['list'], npmThat(root, INSTALLS), root);
  expect(stderr).toContain('Packages installed.');
});

test('what nobody expected is shown, also while Vitest listens for it', () => {
  const fault = `const timer = setInterval(() => {
    if (!process.listeners('unhandledRejection').some(({ name }) => name === 'onUnhandledRejection')) return;
    clearInterval(timer);
    Promise.reject(new Error('nobody expected this'));
  }, 1);`;
  const args = ['--import', `data:text/javascript,${encodeURIComponent(fault)}`, join(ROOT, 'rumor.js'), 'step', '1', '--code', 'solutions'];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining('Error: nobody expected this')]);
});

test('a missing program is one sentence also where nobody waits for it, as in a build of the slides', async () => {
  const root = temporaryFolder();
  for (const part of ['rumor.js', 'tsconfig.json', 'src/cli', 'src/course', 'src/platform']) {
    cpSync(join(ROOT, part), join(root, part), { recursive: true });
  }
  writeFileSync(join(root, 'package.json'), '{ "type": "module", "dependencies": {} }');
  mkdirSync(join(root, 'node_modules'));
  writeFileSync(join(root, 'src/cli/cli.ts'), `Promise.reject(Error("Cannot find module 'a.node'")); await { then() {} };`);
  symlinkSync(join(ROOT, 'node_modules', 'esbuild'), join(root, 'node_modules', 'esbuild'), 'junction');
  const { stderr } = await rumor(['slides', 'build'], {}, root);
  expect(stderr).toMatch(/^A binary in node_modules .*security software.*\n$/);
});

test('an npm that outlives an interrupted start is waited for', async () => {
  const root = freshClone();
  await rumor(['list'], npmThat(root, "writeFileSync('pid', String(process.pid));"), root);
  const [mark, npm] = [join(root, '.workshop', 'installing'), readFileSync(join(root, 'pid'), 'utf8')];
  // This process stands in for the npm that still runs.
  writeFileSync(mark, readFileSync(mark, 'utf8').replace(` ${npm}`, ` ${process.pid}`));
  const env = { ...process.env, ...npmThat(root, '') };
  const next = spawn(process.execPath, ['rumor.js', 'list'], { cwd: root, env });
  const said = String(await once(next.stderr, 'data'));
  next.kill();
  await once(next, 'close');
  expect(said).toContain('Waiting for setup to finish');
});

test('after an install by npm, Yarn still has its lock file, and is told what to change', async () => {
  const root = freshClone();
  writeFileSync(join(root, 'yarn.lock'), 'of Yarn 4');
  await rumor(['list'], npmThat(root, `${INSTALLS}\nwriteFileSync('yarn.lock', 'of Yarn 1');`), root);
  expect(readFileSync(join(root, 'yarn.lock'), 'utf8')).toBe('of Yarn 4');
  const underYarn = { NODE_OPTIONS: '--import data:text/javascript,process.versions.pnp=3' };
  const { stderr } = await rumor(['list'], underYarn, root);
  expect(stderr).toContain('nodeLinker');
});

const LISTS = ['.package-lock.json', '.modules.yaml', '.yarn-state.yml'];

test.each(LISTS)('an install by hand counts, after ours has failed at a login page: %s', async (list) => {
  const root = freshClone();
  const env = npmThat(root, "console.error('npm error invalid json response body'); process.exitCode = 1;");
  expect.soft((await rumor(['list'], env, root)).stderr).toContain('log in');
  npmThat(root, `${INSTALLS}\nwriteFileSync('node_modules/${list}', '{}');`);
  spawnSync(process.execPath, ['npm-cli.js', 'by hand'], { cwd: root });
  // Packages that were copied from a neighbour keep their old times.
  utimesSync(join(root, 'node_modules', list), 1, 1);
  await rumor(['list'], env, root);
  expect(calls(root).at(-1)).toBe('by hand');
});

test.each([
  [Buffer.from('{}', 'utf16le'), 'tsconfig.json is not valid JSON'],
  ['{ oops', 'tsconfig.json is not valid JSON'],
  ['{\n"extends": ‘a’\n}', 'tsconfig.json is not valid JSON at line 2'],
  ['{\n"a": "it\'s",\n"b": yes\n}', 'tsconfig.json is not valid JSON at line 3'],
  ['{\n=======\n}', 'tsconfig.json:2 has git merge conflict markers'],
  ['\uFEFF{ "include": ["a/*/*.ts"], // mine\n}', 'First-time setup'],
])('settings that no tool could read are named, and comments in them are fine: %#', async (text, said) => {
  const root = freshClone();
  writeFileSync(join(root, 'tsconfig.json'), text);
  expect((await rumor(['list'], npmThat(root, ''), root)).stderr).toContain(said);
});

test.each([
  ['{ "dependencies": { "chai": "1" } }', '', 'chai is missing'],
  ['{ "exports": { "./node": "./a.mjs" } }', 'export function cutShort() {', 'A file in node_modules is corrupted'],
  ['{ "exports": { "./node": "./a.mjs" } }', 'throw Error("Build failed with 1 error:\\na.ts")', 'an error: a.ts'],
])('a package that is half there, or a build that fails, gets a sentence: %#', async (manifest, code, said) => {
  const root = freshClone();
  const writes = Object.entries({ 'package.json': manifest, 'a.mjs': code }).map(([name, text]) => `writeFileSync('node_modules/vitest/${name}', ${JSON.stringify(text)});`);
  expect((await rumor(['check'], npmThat(root, INSTALLS + writes.join('')), root)).stderr).toContain(said);
});

test('an esbuild that is only half there gets a sentence', async () => {
  const root = freshClone();
  expect((await rumor(['list'], npmThat(root, INSTALLS), root)).stderr).toMatch(/The package esbuild is incomplete.*\n$/);
});

test('an install by hand that was cut off is done again', async () => {
  const root = freshClone();
  const env = npmThat(root, INSTALLS);
  spawnSync(process.execPath, ['npm-cli.js', 'by hand'], { cwd: root });
  rmSync(join(root, 'node_modules', '.bin'), { recursive: true });
  await rumor(['list'], env, root);
  expect(calls(root).at(-1)).toMatch(/^ci /);
});

test('npm test runs its own two projects, and hands further words to Vitest', async () => {
  const words = ['test', 'no-such-file', '--plain', '--passWithNoTests'];
  const { stdout, stderr } = await rumor(words, { NO_COLOR: '1' }, workshopCopy());
  expect(stdout + stderr).toContain('filter: no-such-file\nprojects: rooms, solutions');
});

test('ui says that a step is in UTF-16', async () => {
  const root = workshopCopy();
  writeFileSync(join(root, 'steps/01-peer-selection/select-peers.ts'), '\uFEFFexport {};', 'utf16le');
  const { stdout, stderr } = await rumor(['ui', '1', '--run', '--open=false'], { NO_COLOR: '1' }, root);
  expect(stdout + stderr).toContain('select-peers.ts is encoded as UTF-16');
});

test('an install in which a program did not arrive is no success, and is tried again', async () => {
  const root = freshClone();
  const env = npmThat(root, `${INSTALLS}\n(await import('node:fs')).rmSync('node_modules/@esbuild', { recursive: true });\nwriteFileSync('node_modules/.package-lock.json', '{}');`);
  expect((await rumor(['list'], env, root)).stderr).toContain('was not downloaded');
  await rumor(['list'], env, root);
  expect(calls(root)).toHaveLength(2);
});

test.runIf(process.platform === 'linux')('half a library is installed again, and not loaded', async () => {
  const root = freshClone();
  const env = npmThat(root, INSTALLS);
  await rumor(['list'], env, root);
  writeFileSync(join(root, `node_modules/@esbuild/linux-${process.arch}/half.node`), '\x7fELF\x02'.padEnd(64, '\x01'));
  await rumor(['list'], env, root);
  expect(calls(root)).toHaveLength(2);
});

test('packages that only NODE_PATH leads to, as under pnpm, do not count as installed', async () => {
  const root = freshClone();
  const { stderr } = await rumor(['list'], { ...npmThat(root, INSTALLS), NODE_PATH: join(ROOT, 'node_modules') }, root);
  expect(stderr).toContain('Packages installed.');
});

test.skipIf(process.platform === 'win32')('npm test names an esbuild that may not run', async () => {
  const blocked = join(temporaryFolder(), 'esbuild');
  writeFileSync(blocked, '', { mode: 0o644 });
  const { stderr } = await rumor(['test', 'no-such-test'], { ESBUILD_BINARY_PATH: blocked });
  expect(stderr).toMatch(/^A program in node_modules was blocked/);
});

test.skipIf(process.platform === 'win32')('so does a command whose own files are cached', async () => {
  const [blocked, scenario] = [join(temporaryFolder(), 'esbuild'), join(temporaryFolder(), 'a.json')];
  writeFileSync(blocked, '', { mode: 0o644 });
  writeFileSync(scenario, '{ "nodes": 5, }');
  const play = (env = {}) => rumor(['play', '2', '--scenario', scenario], env);
  expect((await play()).stderr).toContain('line 1');
  expect((await play({ ESBUILD_BINARY_PATH: blocked })).stderr).toMatch(/^A program in node_modules was blocked/);
});

test('packages are installed for this system, and also where the lock file is out of date', async () => {
  const root = freshClone();
  const refuses = "if (process.argv[2] === 'ci') { console.error('npm error code EUSAGE'); process.exit(1); }";
  expect((await rumor(['list'], npmThat(root, `${refuses}\n${INSTALLS}`), root)).stderr).toContain('Packages installed');
  expect(calls(root).at(-1)).toMatch(new RegExp(`^install .*--os=${process.platform} --cpu=${process.arch}`));
});

test('an install that ends well and is cut short is no success', async () => {
  const root = freshClone();
  const cut = INSTALLS.replace("mkdirSync('node_modules/.bin', { recursive: true });", '');
  expect((await rumor(['list'], npmThat(root, cut), root)).stderr).toContain('the disk may be full');
});

test.each([['4.1.2', ['chalk']], ['5.0.0', []]])('with chalk %s above, %j is missing', async (version, missing) => {
  const { missingPackages } = await import(join(ROOT, 'src/cli/bootstrap/packages.js'));
  const above = temporaryFolder();
  const root = join(above, 'workshop');
  for (const folder of [root, join(above, 'node_modules', 'chalk')]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(root, 'package.json'), '{ "dependencies": { "chalk": "^5.0.0" } }');
  writeFileSync(join(above, 'node_modules', 'chalk', 'package.json'), JSON.stringify({ version }));
  expect(missingPackages(root)).toEqual(missing);
});

test('packages that were moved here after a failed install are not installed again', async () => {
  const root = freshClone();
  npmThat(root, `${INSTALLS}\nwriteFileSync('node_modules/.package-lock.json', '');`);
  spawnSync(process.execPath, ['npm-cli.js', 'by hand'], { cwd: root });
  renameSync(join(root, 'node_modules'), join(root, 'stick'));
  const offline = npmThat(root, 'process.exit(1);');
  await rumor(['list'], offline, root);
  const before = calls(root);
  renameSync(join(root, 'stick'), join(root, 'node_modules'));
  await rumor(['list'], offline, root);
  expect(calls(root)).toEqual(before);
});

test.skipIf(process.platform === 'win32')('bench names a blocked esbuild, also with its files in the cache', async () => {
  const blocked = join(temporaryFolder(), 'esbuild');
  writeFileSync(blocked, '', { mode: 0o644 });
  await rumor(['bench', '--help']);
  const { stderr } = await rumor(['bench', 'wire', '--datagrams', '10'], { ESBUILD_BINARY_PATH: blocked });
  expect(stderr).toMatch(/^A program in node_modules was blocked.*\n$/);
});

test.each(['verify', 'reset 2'])('without solutions, %s says whom to ask', async (command) => {
  const root = workshopCopy();
  rmSync(join(root, 'solutions'), { recursive: true });
  const { stderr } = await rumor(command.split(' '), {}, root);
  expect(stderr).toMatch(/^this command needs solutions.*, which is missing: ask your instructor for it\n$/);
});

test.each([
  ['package.json', 'package.json.txt', 'list', 'but package.json.txt exists: rename it'],
  ['solutions/02-push/push.ts', 'solutions/02-push/push.txt', 'reset 2', 'but solutions/02-push/push.txt exists'],
  ['src/course/content/course-steps.ts', 'gone', 'list', 'src/course/content/course-steps.ts is missing'],
  ['src', 'gone', 'list', 'unpack or download the whole workshop again'],
])('when %s has become %s, %s says so in one sentence', async (name, instead, command, words) => {
  const root = workshopCopy();
  renameSync(join(root, name), join(root, instead));
  const { code, stderr } = await rumor(command.split(' '), {}, root);
  expect([code, stderr.trimEnd().split('\n')]).toEqual([2, [expect.stringContaining(words)]]);
});

test('step and grade name the tests when those have another ending', async () => {
  const root = workshopCopy();
  renameSync(join(root, 'test/01-peer-selection.test.ts'), join(root, 'test/01-peer-selection.test.ts.txt'));
  expect((await rumor(['step', '1'], {}, root)).stdout).toMatch(/test.ts.txt\s+exists:\s+rename\s+it/);
  expect((await rumor(['grade', 'steps'], {}, root)).stderr).toMatch(/test.ts.txt exists: rename it\n$/);
});

test('typecheck does without the solutions, and names the settings of the steps when they are gone', async () => {
  const root = workshopCopy();
  rmSync(join(root, 'solutions'), { recursive: true });
  expect(await rumor(['typecheck'], {}, root)).toMatchObject({ code: 0, stdout: expect.stringMatching(/^Skipped every folder but steps.*\n$/) });
  rmSync(join(root, 'steps', 'tsconfig.json'));
  expect((await rumor(['typecheck'], {}, root)).stderr).toMatch(/^steps.tsconfig.json is missing/);
  expect((await rumor(['step', '1'], {}, root)).stdout).not.toContain('node_modules');
});

test.each(['merge.ts', '02-push/merge.ts'])('a step that was moved to %s is named', async (moved) => {
  const root = workshopCopy();
  renameSync(join(root, 'steps', '03-merge', 'merge.ts'), join(root, 'steps', moved));
  expect((await rumor(['step', '3'], {}, root)).stderr).toContain(`found ${moved}`);
  expect((await rumor(['reset', '3'], {}, root)).stderr).toContain(`but ${moved} exists: move it back`);
});

test('a command that is left waiting with nothing to do is an error', async () => {
  const root = workshopCopy();
  const command = "export const reset = { name: 'reset', usage: '', flags: {}, run: () => new Promise(() => {}) };";
  writeFileSync(join(root, 'src/cli/commands/reset.ts'), command);
  expect(await rumor(['reset'], {}, root)).toMatchObject({ code: 1, stderr: expect.stringContaining('before it had finished') });
});
