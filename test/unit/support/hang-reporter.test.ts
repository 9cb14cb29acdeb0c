import { expect, onTestFinished, test, vi } from 'vitest';
import HangReporter from './hang-reporter.ts';

function fileNamed(id: string): never {
  const project = { config: { testTimeout: 360_000 } };
  return { id, relativeModuleId: id, project, children: { allTests: () => [] } } as never;
}

test('names a quiet file, but not one whose last result came after its end', () => {
  const warn = vi.spyOn(console, 'error').mockImplementation(() => undefined);
  vi.useFakeTimers();
  const reporter = new HangReporter();
  onTestFinished(() => {
    reporter.onTestRunEnd();
    vi.useRealTimers();
    warn.mockRestore();
  });
  reporter.onTestRunStart();
  for (const id of ['ended', 'stuck']) reporter.onTestModuleQueued(fileNamed(id));
  reporter.onTestModuleEnd(fileNamed('ended'));
  for (const id of ['ended', 'stuck']) reporter.onTestCaseResult({ module: fileNamed(id) } as never);
  vi.advanceTimersByTime(170_000);
  expect(warn.mock.calls.map(([text]) => text.split('\n')[0])).toEqual([
    'Still running after 170 s: stuck, while it was loading',
  ]);
});
