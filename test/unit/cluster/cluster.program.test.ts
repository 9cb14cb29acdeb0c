import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { bundleInto } from '../../../src/cluster/bundle.ts';
import { Cluster } from '../../../src/cluster/cluster.ts';
import type { RoundReport } from '../../../src/cluster/report.ts';
import { updateText } from '../../../src/host/node/notation.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { KNOB_DEFAULTS, nodeKnobs } from '../../../src/sim/knobs.ts';
import { ROOT, rumorHere } from '../support/cli.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-cluster-'));
const seenPids = new Set<number>();

// Where a test fails, what it has started must not run for ever.
afterAll(() => {
  for (const pid of seenPids) if (isRunning(pid)) process.kill(pid, 'SIGKILL');
  removeFolder(folder);
});

interface Running {
  readonly parent: ChildProcess;
  /** The next report that is as it should be; those before it pass. */
  until(is: (report: RoundReport) => boolean): Promise<RoundReport>;
  /** All that it has said on standard error, once these words are among it. */
  said(words: string): Promise<string>;
  readonly ended: Promise<number | null>;
}

/** Starts a cluster that plays until it is ended. */
function start(...flags: readonly string[]): Running {
  const args = [join(ROOT, 'rumor.js'), 'cluster', '--json', '--code', 'solutions', '--rounds', '100000', '--round', '200', ...flags];
  const parent = spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'pipe'] });
  let stderr = '';
  let look = (): void => {};
  parent.stderr!.on('data', (data: Buffer) => {
    stderr += data.toString();
    look();
  });
  const lines = createInterface({ input: parent.stdout! })[Symbol.asyncIterator]();
  const ended = new Promise<number | null>((done) => parent.once('exit', done));
  return {
    parent,
    ended,
    said: (words) =>
      new Promise((done) => {
        look = () => void (stderr.includes(words) && done(stderr));
        look();
      }),
    async until(is) {
      for (;;) {
        const { value, done } = await lines.next();
        if (done === true) throw new Error('the cluster ended before it came to that');
        const report = JSON.parse(value) as RoundReport;
        for (const pid of pidsIn(report)) seenPids.add(pid);
        if (is(report)) return report;
      }
    },
  };
}

/** Does this process run? One that has ended, and that nobody has asked about yet, does not. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== 'linux' || !/^\d+ \(.*\) [ZX]/.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

/** Comes back when none of them runs. */
async function gone(pids: readonly number[]): Promise<void> {
  while (pids.some(isRunning)) await new Promise((next) => setTimeout(next, 50));
}

const pidsIn = ({ members }: RoundReport): number[] => members.flatMap(({ pid }) => pid ?? []);

test.each(['plain', 'unusual'])('processes of the %s solution find each other, detect a kill and spread a write', async (code) => {
  const cluster = start('--code', code, '--nodes', '4', '--script', 'write 1=a@2; kill 3@12');
  const together = await cluster.until(({ round, up, errors }) => round >= 12 && up === 3 && errors.length === 0);
  expect(together.gone).toBe(1);
  expect(together.members.map(({ state }) => state)).toEqual(['up', 'up', 'up', 'gone']);
  cluster.parent.kill('SIGTERM');
  await cluster.ended;
  await gone(pidsIn(together));
});

test.each([
  ['goes at once', 'kill 0@1', 1, 3],
  ['stands still from the start, and then goes', 'stop 0@1-12; cut 0-1@1-12; kill 0@12', 13, 3],
  ['goes before a newcomer reaches it', 'cut 0-1@8-16; start 4@9; kill 0@14', 17, 4],
  ['stands still with all others', 'stop 0@5-14; stop 1@5-14; stop 2@5-14; stop 3@5-14; start 4@6', 15, 5],
  ['is the last to go', 'cut 0-0@3-20; kill 1@5; kill 2@5; kill 3@5; start 1@8; start 2@8; kill 0@18', 21, 2],
  ['is cut off from two newcomers', 'cut 0-3@5-20; start 4@6; start 5@9', 21, 6],
])('right code forms one cluster although the seed %s', async (_, script, calm, up) => {
  const cluster = start('--nodes', '4', '--script', script);
  const last = await cluster.until(({ round, errors }) => (round >= calm && errors.length === 0) || round > 150);
  cluster.parent.kill('SIGTERM');
  await cluster.ended;
  expect(last).toMatchObject({ up, errors: [] });
});

/** A member that is in a loop as soon as it is asked to join. */
const LOOPS = `
export const encode = () => new Uint8Array();
export const createNode = ({ id }) => ({ id, handle: () => [], write() {}, read: () => undefined, readAll: () => [], forget() {}, isHot: () => false });
export const run = () => ({ join() { for (;;); }, leave() {} });
`;

test.skipIf(process.platform === 'win32')('no process outlives its parent, whatever ends that: neither one that stands still nor one in a loop', async () => {
  mkdirSync(join(folder, 'loops', '08-cluster'), { recursive: true });
  writeFileSync(join(folder, 'loops', '08-cluster', 'cluster.ts'), LOOPS.replace('for (;;);', WAITS));
  const cluster = start('--nodes', '3', '--with', `${join(folder, 'loops')}:1`, '--script', 'stop 1@2');
  const seen = await cluster.until(({ stopped, errors }) => stopped === 1 && errors.includes('member 2 is not responding'));
  const pids = pidsIn(seen);
  expect(pids).toHaveLength(3);
  expect(pids.filter(isRunning)).toEqual(pids);
  cluster.parent.kill('SIGKILL');
  await cluster.ended;
  await gone(pids);
});

const WAITS = 'for (;;) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);';

test.each([
  ['spins', 'for (;;);', `member 0: it is stuck in an infinite loop (${join('08-cluster', 'cluster.ts')}:4)`],
  ['waits', WAITS, 'member 0 is not responding: the machine is overloaded, or the code has an infinite loop'],
  ['grows', 'for (const all = []; ; ) all.push(Array(1e4).fill(0));', 'member 0: it ran out of memory, probably in'],
])('a member that %s in a loop is named', async (name, loop, sentence) => {
  mkdirSync(join(folder, name, '08-cluster'), { recursive: true });
  writeFileSync(join(folder, name, '08-cluster', 'cluster.ts'), LOOPS.replace('for (;;);', loop));
  const cluster = start('--nodes', '1', '--with', `${join(folder, name)}:1`);
  expect(await cluster.said(sentence)).toContain(name === 'spins' ? sentence : 'node rumor step 8');
  cluster.parent.kill('SIGKILL');
  await cluster.ended;
});

test.each([
  ['a key press', false, '"a" v1 by 1'],
  ['a script', true, '"b" v2 by 0'],
])('across a partition, the versions of %s decide which write wins', async (_, isScripted, winner) => {
  const code = await bundleInto(folder, join(ROOT, 'solutions/08-cluster/cluster.ts'));
  const cluster = new Cluster({
    program: await bundleInto(folder, join(ROOT, 'src/cluster/member.ts')),
    codeOf: () => code,
    nodes: 2,
    host: '127.0.0.1',
    first: 0,
    seed: 1,
    round: 100,
    knobs: nodeKnobs(KNOB_DEFAULTS),
    secret: 'secret',
    isScripted,
    listener() {},
    onFailure() {},
  });
  onTestFinished(() => cluster.close());
  const errors = async () => (await cluster.look(60_000)).errors;
  const held = async () =>
    [...(await cluster.look(60_000)).minds.values()].map(({ known }) => known.find(({ key }) => key === 'rumor'));
  await cluster.open();
  await expect.poll(errors).toEqual([]);
  cluster.perform({ do: 'cut', first: 0, last: 0, round: 0 });
  cluster.perform({ do: 'write', id: 1, value: 'a', round: 0 });
  await held();
  cluster.perform({ do: 'write', id: 0, value: 'b', round: 0 });
  expect((await held()).map((update) => update?.value)).toEqual(['b', 'a']);
  cluster.perform({ do: 'heal', round: 0 });
  await expect.poll(errors).toEqual([]);
  expect((await held()).map(updateText)).toEqual([winner, winner]);
  cluster.perform({ do: 'stop', id: 1, round: 0 });
  const refusal = cluster.perform({ do: 'write', id: 1, value: 'c', round: 0 });
  cluster.perform({ do: 'go', id: 1, round: 0 });
  expect(refusal).toBe(isScripted ? undefined : 'member 1 is paused');
});

test('who knows another secret is told of once, and who joins nobody is told so', async () => {
  const first = start('--nodes', '1', '--open', '--port', '0', '--host', '127.0.0.1', '--secret', 'right');
  const at = /--join (\S+)/.exec(await first.said('others join with'))![1]!;
  const stranger = start('--nodes', '2', '--join', at, '--secret', 'wrong');
  expect(await stranger.said('no response from')).toContain(`no response from ${at} yet. Check the address and the secret.`);
  expect((await first.said('dropping')).match(/is dropping data from 127/g)).toHaveLength(1);
  expect(await start('--nodes', '1', '--join', at, '--secret', 'wrong', '--rounds', '1').ended).toBe(1);
  for (const { parent } of [first, stranger]) parent.kill('SIGTERM');
  await Promise.all([first.ended, stranger.ended]);
});

test('when the member of the invitation is killed, a new invitation names one that is up', async () => {
  const cluster = start('--nodes', '2', '--open', '--port', '0', '--host', '127.0.0.1', '--script', 'kill 0@2');
  await cluster.until(({ round }) => round >= 4);
  const places = (await cluster.said('others join with')).match(/--join \S+/g);
  cluster.parent.kill('SIGTERM');
  await cluster.ended;
  expect(new Set(places).size).toBe(2);
});

/** A member whose code fails as soon as it is asked to join. */
const FAILS = LOOPS.replace('for (;;);', "throw new Error('no idea how');");

test('a member whose code fails is named, and counts as an error to the end', async () => {
  mkdirSync(join(folder, 'fails', '08-cluster'), { recursive: true });
  writeFileSync(join(folder, 'fails', '08-cluster', 'cluster.ts'), FAILS);
  const cluster = start('--nodes', '3', '--with', `${join(folder, 'fails')}:1`);
  expect(await cluster.said('no idea how')).toContain('member 2: Error: no idea how');
  const { errors } = await cluster.until(({ round, gone: ended }) => round >= 3 && ended === 1);
  expect(errors).toContain('member 2 has failed');
  cluster.parent.kill('SIGTERM');
  await cluster.ended;
});

test('what cannot be played is refused in a sentence', async () => {
  const { code, stderr, stdout } = await rumorHere(['cluster', '--code', 'solutions', '--nodes', '3', '--script', 'kill 3@5']);
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toContain('--script: kill in round 5 names member 3; expected 0 to 2, or start it in an earlier round');
  expect(stderr).not.toContain('    at ');
});

test('when the truth is not known after calm rounds, more rounds are advised', () => {
  mkdirSync(join(folder, 'idle', '08-cluster'), { recursive: true });
  writeFileSync(join(folder, 'idle', '08-cluster', 'cluster.ts'), LOOPS.replace('for (;;);', ''));
  const flags = ['--code', 'solutions', '--nodes', '2', '--with', `${join(folder, 'idle')}:1`, '--round', '100'];
  const { stdout } = spawnSync(process.execPath, ['rumor', 'cluster', ...flags], { cwd: ROOT, encoding: 'utf8' });
  expect(stdout).toMatch(/\nYour code may still be correct .* Try more --rounds.*\n$/);
});
