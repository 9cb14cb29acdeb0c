import { expect, onTestFinished, test, vi } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { runJob } from '../../../../src/runner/jobs/run-job.ts';
import { Supervisor, type Child, type ChildListener } from '../../../../src/runner/supervisor.ts';

test.each([
  ['started', 1],
  ['result', 0],
])('after the message "%s", a busy machine is reported %i times', (type, times) => {
  function watch(listener: ChildListener) {
    listener.onMessage({ type });
    listener.onBusy!();
  }
  const start = vi.spyOn(Supervisor.prototype, 'start').mockReturnValue({ watch, send() {} } as unknown as Child);
  onTestFinished(() => start.mockRestore());
  const onBusy = vi.fn();
  void runJob('program.ts', {}, { step: ALL_STEPS[0]!, code: 'steps', onBusy });
  expect(onBusy).toHaveBeenCalledTimes(times);
});
