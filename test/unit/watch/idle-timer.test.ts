import { expect, onTestFinished, test, vi } from 'vitest';
import { IDLE_MS, IdleTimer } from '../../../src/watch/work/idle-timer.ts';

test('a learner who keeps working is never idle, and one who returns is noticed once', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const events: string[] = [];
  const timer = new IdleTimer(
    () => events.push('idle'),
    () => events.push('back'),
  );
  for (const pause of [IDLE_MS - 1, IDLE_MS - 1, IDLE_MS, 1, 1]) {
    events.push('save');
    timer.touch();
    vi.advanceTimersByTime(pause);
  }
  expect(events).toEqual(['save', 'save', 'save', 'idle', 'save', 'back', 'save']);
});
