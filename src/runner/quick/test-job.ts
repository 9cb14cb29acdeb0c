/** Runs a step's tests in a child process without Vitest, for watch mode and `verify`. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { stepAt } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { filesOnDisk } from '../../course/source/files-on-disk.ts';
import { STACK_FRAMES } from '../../host/failure/failure.ts';
import { reportProgress } from '../jobs/serve-job.ts';
import { classify, type VitestError } from '../tests/explain.ts';
import { silenceResults } from '../tests/heartbeat.ts';
import type { StepOutcome, TestOutcome, Trouble } from '../tests/outcome.ts';
import { findLoadProblem } from '../tests/source-problems.ts';
import { placeOfError, runTests, type Trial, type TrialObserver } from './run-tests.ts';
import { CompileError, TestFiles } from './test-loader.ts';
import { onUnsupported, UnsupportedError } from './unsupported.ts';

export interface TestRequest extends Trial {
  readonly root: string;
  /** The folder of the code under test, absolute or from the root. */
  readonly code: string;
  readonly step: number;
  readonly env: Readonly<Record<string, string>>;
}

export interface TestJob {
  readonly request: TestRequest;
  /** What is known of the result if the process has to be stopped. */
  readonly progress:
    | { readonly type: 'collected'; readonly names: readonly string[] }
    | { readonly type: 'tested'; readonly test: TestOutcome };
  /** Undefined if only Vitest can run these files, or explain what went wrong. */
  readonly result: StepOutcome | undefined;
}

// `runTests` sets this too, which would otherwise count as a changed global.
Error.stackTraceLimit = STACK_FRAMES;
const files = new TestFiles();
/** The steps whose tests have used what only Vitest has. A change of the tests replaces the process. */
const needsVitest = new Set<Step>();
onUnsupported(silenceResults);

export async function runTestJob(request: TestRequest, signal: AbortSignal): Promise<TestJob['result']> {
  const step = stepAt(request.step);
  if (needsVitest.has(step)) return undefined;
  const observer: TrialObserver = {
    onCollected: (names) => reportProgress<TestJob>({ type: 'collected', names }),
    onTest: (test) => reportProgress<TestJob>({ type: 'tested', test }),
    signal,
  };
  let hasStrayError = false;
  const noteStrayError = (): void => void (hasStrayError = true);
  process.on('uncaughtException', noteStrayError);
  const restoreEnvironment = setEnvironment(request.env);
  const outcome = await runTests(filesOnDisk(request.root), step, files.loaderFor(request), request, observer).catch(
    (error: unknown) => {
      if (error instanceof UnsupportedError) return void needsVitest.add(step);
      const trouble = troubleOf(error, step, request);
      return trouble && { step: step.number, tests: [], printed: '', trouble };
    },
  );
  await nextTurn();
  restoreEnvironment();
  process.off('uncaughtException', noteStrayError);
  return hasStrayError ? undefined : outcome;
}

/** Returns a function that undoes it. */
function setEnvironment(variables: TestRequest['env']): () => void {
  const before = Object.keys(variables).map((name) => [name, process.env[name]] as const);
  Object.assign(process.env, variables);
  return () => {
    for (const [name, value] of before) {
      if (value === undefined) delete process.env[name];
      else process.env[name] = value;
    }
  };
}

/** Why the tests did not load, if the learner's code is the cause. */
function troubleOf(error: unknown, step: Step, { root, code, source }: TestRequest): Trouble | undefined {
  const standIns = new Map(source === undefined ? [] : [[fileOf(step), source]]);
  const known = findLoadProblem(root, code, step, standIns);
  if (known !== undefined || error instanceof CompileError || !(error instanceof Error)) return known;
  const place = placeOfError(error as VitestError, filesOnDisk(root), code);
  return place && { ...classify(error as VitestError), place };
}
