import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WarmProcess } from '../../../../src/runner/jobs/warm-process.ts';
import type { Supervisor } from '../../../../src/runner/supervisor.ts';

const WAIT_MS = 300;
let warm: WarmProcess;

function startChild() {
  const child = { isAlive: true, stopWatchdog() {}, kill: () => (child.isAlive = false) };
  return child;
}

beforeEach(() => {
  vi.useFakeTimers();
  warm = new WarmProcess({ start: startChild } as unknown as Supervisor, WAIT_MS);
});
afterEach(() => void vi.useRealTimers());

test('a job waits for the one before it, and gets its process', async () => {
  const first = (await warm.take())!;
  const second = warm.take();
  vi.advanceTimersByTime(WAIT_MS - 1);
  warm.release(first, true);
  expect(await second).toBe(first);
});

test('after a long wait it gets a second process, and only one of the two is kept', async () => {
  const first = (await warm.take())!;
  const waiting = warm.take();
  vi.advanceTimersByTime(WAIT_MS);
  const second = (await waiting)!;
  warm.release(first, true);
  warm.release(second, true);
  expect([first.isAlive, second.isAlive]).toEqual([true, false]);
});

test('a job that is cancelled while it waits takes no process', async () => {
  const first = (await warm.take())!;
  const outdated = new AbortController();
  const waiting = warm.take(outdated.signal);
  outdated.abort();
  warm.release(first, true);
  expect([await waiting, await warm.take()]).toEqual([undefined, first]);
});

test('a process that was busy when its files changed is not used again', async () => {
  const first = (await warm.take())!;
  warm.discard();
  warm.release(first, true);
  expect([first.isAlive, (await warm.take())!.isAlive]).toEqual([false, true]);
});

test('a process that died while it was idle is replaced', async () => {
  const first = (await warm.take())!;
  warm.release(first, true);
  first.kill();
  expect((await warm.take())!.isAlive).toBe(true);
});
