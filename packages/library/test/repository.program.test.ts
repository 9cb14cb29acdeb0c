import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { APPLICATIONS_STEP, STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { SOLUTION_STYLES, styledSolution } from '../../../src/course/content/variants.ts';
import { npm } from '../../../src/platform/process/run-npm.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { installOffline } from '../export/offline-install.ts';
import { commitAll, writeRepository } from '../export/repository.ts';
import { openUdp } from '../../../src/wire/udp.ts';
import type { Gossip, Options } from '../template/index.ts';
import { Workshop } from '../../../test/journeys/workshop.ts';
import { ROOT } from '../../../test/unit/support/cli.ts';
import { stateOf } from './members.ts';

const above = mkdtempSync(join(tmpdir(), 'rumor-home-'));
const folder = join(above, 'Mine & yours');
let joinExported: (options: Options) => Promise<Gossip>;

beforeAll(async () => {
  await writeRepository({ root: ROOT, folder, own: new Set(), hasApplications: true, onBusy: () => {} });
  expect(await installOffline(folder)).toBe(true);
  await npm(['test'], folder);
  ({ join: joinExported } = await import(pathToFileURL(join(folder, 'dist', 'index.js')).href));
});
afterAll(() => removeFolder(above));

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

/**
 * Starts a member at ten rounds per second, which leaves when the test ends. At that pace, any stall of the machine
 * causes a false suspicion, so exact sequences of member states are tested on the virtual network instead.
 */
async function start(name: string, seeds: readonly string[], secret = 'for tests'): Promise<Gossip> {
  const member = await joinExported({ name, seeds, secret, round: 100 });
  onTestFinished(() => member.leave());
  return member;
}

const until = (condition: () => boolean): Promise<boolean> =>
  vi.waitUntil(condition, { timeout: 180_000, interval: 20 });

test('the package name is valid, and the README credits the reference solution', () => {
  expect(JSON.parse(read('package.json'))).toMatchObject({ name: 'mine-yours' });
  expect(read('README.md')).toContain("import { join } from 'mine-yours'");
  expect(read('README.md')).toContain('is the reference solution of the');
  expect(read('README.md')).not.toContain('I wrote');
  expect(read('README.md')).not.toMatch(/\{\{|<!--|my-gossip/);
});

test('a step that logs with chalk is exported with it as a dependency', async () => {
  const workshop = Workshop.fresh();
  const target = join(above, 'colorful');
  workshop.save(STEPS[0]!, `import chalk from 'chalk';\nchalk.red('');\n${styledSolution(ROOT, STEPS[0]!, 'plain')}`);
  await writeRepository({ root: workshop.root, folder: target, own: new Set([1]), onBusy: () => {} });
  expect(Object.keys(JSON.parse(readFileSync(join(target, 'package.json'), 'utf8')).dependencies)).toEqual(['chalk']);
  expect(readFileSync(join(target, 'README.md'), 'utf8')).not.toContain('no runtime dependency');
  expect(read('README.md')).toContain('no runtime dependency');
});

test('the first commit has the sources but no build output', () => {
  vi.stubEnv('GIT_AUTHOR_NAME', 'Ann').stubEnv('GIT_AUTHOR_EMAIL', 'ann@localhost');
  vi.stubEnv('GIT_COMMITTER_NAME', 'Ann').stubEnv('GIT_COMMITTER_EMAIL', 'ann@localhost');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(commitAll(folder)).toBe('done');
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: folder, encoding: 'utf8' });
  expect(git('status', '--short')).toBe('');
  expect(git('ls-files').split('\n')).toEqual(expect.arrayContaining(['run.svg', 'steps/02-push/push.ts']));
  expect(git('ls-files')).not.toMatch(/node_modules|dist/);
});

test('a newcomer gets events for existing state, and a member can leave and rejoin', async () => {
  const anna = await start('anna', []);
  anna.set('color', 'red');
  const ben = await start('ben', [anna.address]);
  const changes: unknown[] = [];
  const peers: string[] = [];
  ben.on('change', (...change) => changes.push(change)).on('member', ({ name }) => peers.push(name));
  await until(() => changes.length > 0 && peers.length > 0);
  expect([changes, peers[0]]).toEqual([[['color', 'red']], 'anna']);
  await ben.leave();
  await until(() => stateOf(anna, 'ben') === 'left');
  await start('ben', [anna.address]);
  await until(() => stateOf(anna, 'ben') === 'alive');
});

test('a write after a restart wins, and concurrent writes converge', async () => {
  const anna = await start('anna', []);
  const ben = await joinExported({ name: 'ben', seeds: [anna.address], secret: 'for tests', round: 100 });
  for (const value of ['1', '2', '3']) ben.set('color', value);
  await until(() => anna.get('color') === '3');
  await ben.leave();
  const again = await start('ben', [anna.address]);
  again.set('color', '4');
  await until(() => anna.get('color') === '4');
  const lost = new Promise((done) => [anna, again].map((each) => each.once('change', (...news) => done(news))));
  anna.set('animal', 'ant');
  again.set('animal', 'bee');
  expect(['ant', 'bee']).toContain(((await lost) as string[])[1]);
  await until(() => anna.get('animal') === again.get('animal'));
});

test('more values than fit into one message reach a newcomer', async () => {
  const anna = await start('anna', []);
  const keys = Array.from({ length: 100 }, (_, i) => `page/${i}`);
  for (const key of keys) anna.set(key, 'x'.repeat(1000));
  const ben = await start('ben', [anna.address]);
  await until(() => keys.every((key) => ben.get(key) !== undefined));
  expect(ben.get('page/99')).toHaveLength(1000);
});

test('5,000 random keys converge through real socket buffers', async () => {
  const anna = await start('anna', []);
  const ben = await start('ben', [anna.address]);
  const entries = Array.from({ length: 5_000 }, () => [randomUUID(), randomUUID()] as const);
  for (const [key, value] of entries) anna.set(key, value);
  const cleo = await start('cleo', [ben.address]);
  await until(() => entries.every(([key, value]) => ben.get(key) === value && cleo.get(key) === value));
});

test('a member with a different secret is ignored', async () => {
  const anna = await start('anna', []);
  const eve = await start('eve', [anna.address], 'a guess');
  expect([anna.members().length, eve.members().length]).toEqual([1, 1]);
});

test('invalid writes and options are rejected', async () => {
  const anna = await start('anna', []);
  expect(() => anna.set('load', 5 as unknown as string)).toThrow(
    'load: the value must be a string; use JSON.stringify',
  );
  expect(() => anna.set('load', 'x'.repeat(1_001))).toThrow('load: a value has at most 1,000 characters');
  expect(() => anna.set('name/7', 'ben')).toThrow('this key is reserved for membership');
  await expect(start('ben', ['7001'])).rejects.toThrow('invalid seed 7001');
  await expect(start('', [])).rejects.toThrow('join needs a unique name');
});

test('the exported library joins node rumor cluster', async () => {
  const free = await openUdp({ host: '127.0.0.1', port: 0 });
  await free.close();
  const port = free.address.split(':')[1]!;
  const flags = ['--json', '--nodes', '2', '--round', '100', '--code', 'solutions', '--port', port];
  const script = ['--secret', 'for all', '--rounds', '100000', '--script', 'write 1=a@2; leave 1@40'];
  const cluster = spawn(process.execPath, ['rumor.js', 'cluster', ...flags, ...script], { cwd: ROOT });
  onTestFinished(() => void cluster.kill());
  let printed = '';
  cluster.stdout.on('data', (data: Buffer) => (printed = data.toString()));
  await until(() => printed !== '');
  const anna = await start('anna', [free.address], 'for all');
  await until(() => anna.members().length === 3 && anna.get('rumor') === 'a');
  await until(() => printed.includes('"others":{"known":1,"alive":1}'));
  await until(() => anna.members().some(({ name, state }) => name === '1' && state === 'left'));
});

test('a script that joins, sets one key and exits at once does not lose the write', async () => {
  const secret = randomUUID();
  const anna = await start('anna', [], secret);
  const options = JSON.stringify({ name: 'script', secret, seeds: [anna.address], host: '127.0.0.1', port: 0 });
  const script = `import { join } from './dist/index.js';
    (await join(${options})).set('color', 'red');
    process.exit();`;
  spawn(process.execPath, ['--input-type=module', '--eval', script], { cwd: folder });
  await until(() => anna.get('color') !== undefined);
  expect(anna.get('color')).toBe('red');
});

test("the demo's counts agree after a crash and a restart, on a counter that stores empty values", async () => {
  writeFileSync(join(folder, 'steps', fileOf(APPLICATIONS_STEP)), styledSolution(ROOT, APPLICATIONS_STEP, 'unusual')!);
  await npm(['run', 'prepare'], folder);
  const env = { ...process.env, GOSSIP_SECRET: randomUUID() };
  function startDemo() {
    const child = spawn(process.execPath, ['dist/likes.js'], { cwd: folder, env });
    onTestFinished(() => void child.kill());
    let printed = '';
    child.stdout.on('data', (data: Buffer) => (printed += data.toString()));
    return { child, shows: (count: number) => until(() => printed.match(/likes: \d+/g)?.at(-1) === `likes: ${count}`) };
  }
  const demos = [startDemo(), startDemo(), startDemo()];
  for (const { child } of demos) child.stdin.write('\n'.repeat(12));
  await Promise.all(demos.map(({ shows }) => shows(36)));
  demos[0]!.child.kill('SIGKILL');
  demos[0] = startDemo();
  for (const { child } of demos) child.stdin.write('\n');
  await Promise.all(demos.map(({ shows }) => shows(39)));
});

test('indexing an array in a step is not a type error', async () => {
  const file = join(folder, 'steps', STEPS[0]!.folder, 'helper.ts');
  writeFileSync(file, 'export const first = (peers: number[], i: number): number => peers[i];\n');
  onTestFinished(() => rmSync(file));
  const compiler = join(folder, 'node_modules', 'typescript', 'bin', 'tsc');
  const { status, stdout } = spawnSync(process.execPath, [compiler, '--noEmit'], { cwd: folder, encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});

test.each(SOLUTION_STYLES)('the export compiles and passes its own tests on the %s solution', async (style) => {
  const built = 'dist/steps/06-suspicion/suspicion.js';
  const before = read(built);
  for (const step of STEPS) writeFileSync(join(folder, 'steps', fileOf(step)), styledSolution(ROOT, step, style)!);
  await npm(['test'], folder);
  expect(read(built)).not.toBe(before);
});
