/** The results of a learner's own tests. They are kept apart from `StepOutcome`, which decides progress and points. */
import type { TestCase } from 'vitest/node';
import type { Place } from '../../course/source/stack-location.ts';
import type { NodeHistory } from '../../recording/events/history.ts';
import { printable } from '../../platform/text/printable.ts';
import { classify, type VitestError } from './explain.ts';

/** The simulation in which a test failed. */
export interface FailedRun {
  readonly seed: number;
  /** For a cluster, the `play` command that repeats the run. */
  readonly replay?: string;
  /** For a single node, its events. */
  readonly histories?: readonly NodeHistory[];
}

export interface OwnTest {
  /** Identifies the test from one run to the next, even if another has the same title. */
  readonly id: string;
  readonly title: string;
  /** A `waiting` test reached a TODO. A `broken` entry stands for a whole file that did not load or finish. */
  readonly state: 'passed' | 'failed' | 'waiting' | 'broken';
  readonly message?: string;
  /** Vitest's comparison of the expected and received values. */
  readonly diff?: string;
  readonly place?: Place;
  readonly run?: FailedRun;
}

export interface OwnResults {
  /** The learner has written no test yet, and asked to run the examples. */
  readonly areExamples?: boolean;
  readonly tests: readonly OwnTest[];
  readonly printed: string;
}

export function ownFailures(results: OwnResults | undefined): OwnTest[] {
  return results?.tests.filter(({ state }) => state === 'failed' || state === 'broken') ?? [];
}

export function ownTestOf(test: TestCase, placeOf: (error: VitestError) => Place | undefined): OwnTest {
  const identity = { id: test.id, title: printable(test.fullName) };
  const { state, errors } = test.result();
  if (state === 'passed') return { ...identity, state };
  const error = (errors?.[0] ?? { name: '', message: 'The test did not finish.' }) as VitestError & { diff?: string };
  // For Vitest's own reporters, the seed was appended to the error. The metadata has the original message.
  const { run, message: original = error.message } = test.meta() as { run?: FailedRun; message?: string };
  const name = error.name === 'AssertionError' ? '' : error.name;
  const { message, failure } = classify({ ...error, name, message: original });
  if (failure?.kind === 'todo') return { ...identity, state: 'waiting' };
  return {
    ...identity,
    state: 'failed',
    message,
    diff: error.diff && printable(error.diff),
    place: placeOf(error),
    run,
  };
}
