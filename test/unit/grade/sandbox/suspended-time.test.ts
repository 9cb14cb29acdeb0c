import { expect, onTestFinished, test, vi } from 'vitest';
import { watch } from '../../../../src/grade/sandbox/time-limits.ts';

vi.mock('../../../../src/grade/sandbox/isolation.ts', () => ({
  usageOf: () => ({ cpu: 0, megabytes: 1 }),
  MEGABYTES_IN_ALL: 100,
}));

test('time while the grader is suspended does not count toward the limit, but idle time does', () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] });
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
  const onExcess = vi.fn();
  const watching = watch(0, onExcess);
  onTestFinished(() => {
    watching.stop();
    clock.mockRestore();
    vi.useRealTimers();
  });
  vi.setSystemTime(Date.now() + 3_600_000);
  vi.advanceTimersByTime(1000);
  expect(onExcess).not.toHaveBeenCalled();
  vi.advanceTimersByTime(100_000);
  expect(onExcess).toHaveBeenCalledWith('endless');
});
