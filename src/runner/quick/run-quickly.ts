/** The parent's side of `test-job.ts`. */
import { join, resolve } from 'node:path';
import { stepAt } from '../../course/content/course-steps.ts';
import type { Failure, ProcessFailure } from '../../host/failure/failure.ts';
import { printable } from '../../platform/text/printable.ts';
import { createWarmProcess, runJob, type JobOptions } from '../jobs/run-job.ts';
import type { WarmProcess } from '../jobs/warm-process.ts';
import { TEST_HEAP_MEGABYTES } from '../supervisor.ts';
import type { Ending, WorkerOptions } from '../tests/guarded-worker.ts';
import { HEARTBEAT_VARIABLE } from '../tests/heartbeat.ts';
import { testOutcome, type StepOutcome, type TestOutcome } from '../tests/outcome.ts';
import type { TestJob, TestRequest } from './test-job.ts';

export const TESTER = join(import.meta.dirname, 'child.ts');

/** For a series of test runs on one person's code. */
export function createTestProcess(): WarmProcess {
  return createWarmProcess(TESTER, { heapMegabytes: TEST_HEAP_MEGABYTES });
}

export interface QuickOptions extends WorkerOptions, Pick<JobOptions<TestJob>, 'isBackground' | 'warm' | 'signal'> {}

export interface QuickResult extends StepOutcome {
  /** The process was stopped or has crashed. The tests that it did not finish count as failed. */
  readonly ending?: Ending;
}

/** Resolves to undefined if the run needs Vitest. Rejects if it is aborted. */
export async function runQuickly(request: TestRequest, options: QuickOptions = {}): Promise<QuickResult | undefined> {
  const { onBusy, onEarly, isBackground, warm, signal } = options;
  let names: readonly string[] = [];
  const finished: TestOutcome[] = [];
  let during: string | undefined;
  const job = await runJob<TestJob>(
    TESTER,
    { ...request, env: { ...request.env, [HEARTBEAT_VARIABLE]: '1' } },
    {
      step: stepAt(request.step),
      code: resolve(request.root, request.code),
      verb: 'Testing',
      heapMegabytes: TEST_HEAP_MEGABYTES,
      onBusy,
      isBackground,
      warm,
      signal,
      onSign(sign) {
        if (sign.rumorHasIt === 'heartbeat') during = sign.test;
        else onEarly?.(sign);
      },
      onProgress(progress) {
        if (progress.type === 'collected') names = progress.names;
        else finished.push(progress.test);
      },
    },
  );
  signal?.throwIfAborted();
  const printed = printable(job.printed);
  if (job.ok) return job.result && { ...job.result, printed };
  const { failure } = job.fault;
  if (!endsProcess(failure)) return undefined;
  const tests = [...finished, ...names.slice(finished.length).map((name) => testOutcome(name, 'fail'))];
  return { step: request.step, tests, printed, ending: { failure, during } };
}

/** A call of `process.exit` is left to Vitest, which finds its line. */
function endsProcess(failure: Failure | undefined): failure is ProcessFailure {
  return ['timeout', 'idle', 'stalled', 'out-of-memory'].includes(failure?.kind ?? '');
}
