import { expect, onTestFinished, test, vi } from 'vitest';
import { Want } from '../../../../src/host/watchdog/cpu-starvation.ts';

test.each([
  ['rests', { cpu: 100, idle: 800 }, 0],
  ['works', { cpu: 900, idle: 0 }, 0],
  ['stands in line', { cpu: 300, idle: 100 }, 1],
])('without a child, judges CPU starvation by this process, which mostly %s', (_, { cpu, idle }, times) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  let seconds = 0;
  const spies = [
    vi.spyOn(performance, 'now').mockImplementation(() => seconds * 1_000),
    vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: seconds * cpu * 1_000, system: 0 })),
    vi
      .spyOn(performance, 'eventLoopUtilization')
      .mockImplementation(() => ({ idle: seconds * idle, active: 0, utilization: 0 })),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    vi.useRealTimers();
  });
  const onBusy = vi.fn();
  const want = new Want(onBusy, false);
  while (++seconds < 20) vi.advanceTimersByTime(1_000);
  want.stop();
  expect(onBusy).toHaveBeenCalledTimes(times);
});
