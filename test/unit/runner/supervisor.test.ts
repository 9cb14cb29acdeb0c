import type { ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Child } from '../../../src/runner/supervisor.ts';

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

test('a child may pause if it has a low priority, waits for its reader, or is idle again', async () => {
  const [background, piped, idle] = [watchedChild(), watchedChild(true), watchedChild()];
  background.child.lowerPriority();
  idle.child.stopWatchdog();
  await idle.pass(600);
  expect([background, piped, idle].flatMap(({ onStuck }) => onStuck.mock.calls)).toEqual([]);
});
