import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { beginActivity, currentActivity, duringActivity, showActivities } from '../../../src/terminal/activity.ts';

const ERASE = '\r\u001b[K';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function openTerminal({ isPlain = false, isAllowed = true } = {}) {
  const written: string[] = [];
  const [stdout, stderr] = [0, 1].map(() => ({ write: (text: string) => written.push(text) > 0 }));
  showActivities(stdout!, stderr!, isPlain, () => isAllowed);
  return { written, stdout: stdout! };
}

function work(milliseconds: number): void {
  const activity = beginActivity('Testing');
  vi.advanceTimersByTime(milliseconds);
  activity.end();
}

test('a long wait shows its latest text, which is erased before other output and at the end', () => {
  const { written, stdout } = openTerminal();
  const activity = beginActivity('Round 1');
  activity.text = 'Round 2';
  vi.advanceTimersByTime(600);
  stdout.write('result\n');
  vi.advanceTimersByTime(600);
  activity.end();
  const status = `${ERASE}Round 2 ... 1 s. Press Ctrl-C to stop.`;
  expect(written).toEqual([status, ERASE, 'result\n', status, ERASE]);
});

test('short work, and a wait without work, show nothing', () => {
  const { written } = openTerminal();
  work(400);
  vi.advanceTimersByTime(5000);
  expect(written).toEqual([]);
});

test('nothing is written over a prompt or a full screen', () => {
  const [prompt, screen] = [openTerminal(), openTerminal({ isAllowed: false })];
  prompt.stdout.write('Name: ');
  work(5000);
  expect([prompt.written, screen.written]).toEqual([['Name: '], []]);
});

test('plain output gets a line after a second, and then every five', () => {
  const { written } = openTerminal({ isPlain: true });
  work(7000);
  expect(written).toEqual(['Testing ...\n', 'Testing ...\n']);
});

test('work that fails is no longer reported as running', async () => {
  const work = duringActivity('Counting', () => Promise.reject(new Error('no')));
  expect(currentActivity()).toBe('Counting');
  await expect(work).rejects.toThrow('no');
  expect(currentActivity()).toBeUndefined();
});
