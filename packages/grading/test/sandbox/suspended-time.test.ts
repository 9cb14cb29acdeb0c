import { spawn } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { watch } from '../../sandbox/time-limits.ts';

test('time while the grader is suspended does not count toward the limit, but idle time does', () => {
  const idle = spawn(process.execPath, ['--eval', 'process.stdin.resume()']);
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'Date'] });
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
  const onExcess = vi.fn();
  const watching = watch(idle.pid!, onExcess);
  onTestFinished(() => {
    idle.kill();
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
