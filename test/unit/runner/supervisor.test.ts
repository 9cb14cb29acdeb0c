import type { ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SPARE } from '../../../src/runner/jobs/job.ts';
import { Child, Supervisor } from '../../../src/runner/supervisor.ts';
import { temporaryFolder } from '../support/code-folder.ts';

/** Supervises a program that answers every message with the way it was started. */
function createSupervisor(): Supervisor {
  const entry = join(temporaryFolder(), 'program.mjs');
  writeFileSync(
    entry,
    `process.on('message', () => process.send(process.argv.includes('${SPARE}') ? 'spare' : 'new'));`,
  );
  const supervisor = new Supervisor({ entry });
  onTestFinished(() => supervisor.close());
  return supervisor;
}

function take(supervisor: Supervisor, isBackground = false): Child {
  const child = supervisor.take(isBackground);
  onTestFinished(() => child.kill());
  return child;
}

async function originOf(child: Child): Promise<unknown> {
  if (!child.isAlive) return 'dead';
  return new Promise((resolve) => {
    child.watch({ onMessage: resolve, onExit: () => resolve('dead') });
    child.send({});
  });
}

async function withDeadSpare(): Promise<Supervisor> {
  const supervisor = createSupervisor();
  const child = take(supervisor);
  supervisor.reuse(child);
  child.kill();
  await child.drained;
  return supervisor;
}

test('there is one spare, which background work leaves alone', async () => {
  const supervisor = createSupervisor();
  supervisor.prepare();
  supervisor.prepare();
  const children = [take(supervisor, true), take(supervisor), take(supervisor)];
  expect(await Promise.all(children.map(originOf))).toEqual(['new', 'spare', 'new']);
});

test('a spare that has died is not handed out', async () => {
  expect(await originOf(take(await withDeadSpare()))).toBe('new');
});

test('a spare that has died is replaced', async () => {
  const supervisor = await withDeadSpare();
  supervisor.prepare();
  expect(await originOf(take(supervisor))).toBe('spare');
});

test('closing ends the spares, and any process that is returned later', () => {
  const supervisor = createSupervisor();
  const [early, late] = [take(supervisor), take(supervisor)];
  supervisor.reuse(early);
  supervisor.close();
  expect([early.isAlive, late.isAlive]).toEqual([false, true]);
  supervisor.reuse(late);
  expect(late.isAlive).toBe(false);
});

test('no spare is started after closing', async () => {
  const supervisor = createSupervisor();
  supervisor.close();
  supervisor.prepare();
  expect(await originOf(take(supervisor))).toBe('new');
});

/** A child whose watchdog reports are written by the test, on a fake clock. */
function watchedChild(mayPause = false) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const reports = new PassThrough();
  const process = Object.assign(new EventEmitter(), { kill: vi.fn(), stdio: [null, null, null, null, reports] });
  const child = new Child(process as unknown as ChildProcess, mayPause);
  const onStuck = vi.fn();
  child.watch({ onMessage() {}, onStuck, onExit() {} });
  async function pass(seconds: number, reportAt?: (second: number) => object): Promise<void> {
    for (let second = 1; second <= seconds; second++) {
      if (reportAt !== undefined) reports.write(`${JSON.stringify(reportAt(second))}\n`);
      await Promise.resolve();
      vi.advanceTimersByTime(1000);
    }
  }
  return { child, process, onStuck, pass };
}

test.each([
  ['has not started its watchdog', undefined],
  ['uses only the CPU time of its watchdog', (second: number) => ({ cpu: 5 * second, idle: 0 })],
])('a child that %s is ended after two minutes of silence', async (_, report) => {
  const { process, onStuck, pass } = watchedChild();
  await pass(100, report);
  process.emit('message', {});
  await pass(119, report);
  expect(process.kill).not.toHaveBeenCalled();
  await pass(1);
  expect([onStuck.mock.calls, process.kill.mock.calls]).toEqual([[[{ kind: 'stalled' }]], [['SIGKILL']]]);
});

test.each([
  ['computes slowly', (second: number) => ({ cpu: 20 * second, idle: 0 })],
  ['is at a breakpoint', () => ({ cpu: 0, idle: 0, isDebugged: true })],
])('a silent child that %s is left alone', async (_, report) => {
  const { onStuck, pass } = watchedChild();
  await pass(600, report);
  expect(onStuck).not.toHaveBeenCalled();
});

test('a child may pause if it has a low priority, waits for its reader, or is a spare again', async () => {
  const [background, piped, spare] = [watchedChild(), watchedChild(true), watchedChild()];
  background.child.lowerPriority();
  createSupervisor().reuse(spare.child);
  await spare.pass(600);
  expect([background, piped, spare].flatMap(({ onStuck }) => onStuck.mock.calls)).toEqual([]);
});
