/**
 * Loaded before the tests of a step. A promise that is rejected, with nobody to catch it, is blamed on
 * the test in which it was made. Vitest would tell of it after the last test, once for each call: the
 * learner would read that all tests pass, and wait.
 */
import { afterAll, afterEach } from 'vitest';
import { brief } from '../../src/platform/text/brief.ts';
import { tellFailure } from '../../src/runner/tests/heartbeat.ts';
import { FURTHER, type StepTestMeta } from '../../src/runner/tests/outcome.ts';
import { explained } from '../support/step-test.ts';

const EVENT = 'unhandledRejection';
const theirs = process.listeners(EVENT);
const reasons: unknown[] = [];
const note = (reason: unknown): void => {
  if (reasons.length === 0) reasons.push(reason);
};

/** A learner's own tests may use promises and fake timers, so they keep Vitest's behavior. Only Vitest names the file. */
const isOwnTest = ({ name = 'test/' }: { readonly name?: string }): boolean => !name.startsWith('test/');

let isRestored = false;

function restoreListeners(): void {
  if (isRestored) return;
  isRestored = true;
  process.off(EVENT, note);
  for (const listener of theirs) process.on(EVENT, listener);
  for (const reason of reasons.splice(0)) theirs[0]?.(reason, Promise.resolve());
}

process.removeAllListeners(EVENT);
process.on(EVENT, note);

afterEach(async ({ task }) => {
  if (isOwnTest(task.file)) return restoreListeners();
  // Node tells of a rejection when the test has returned, and before its next turn.
  await new Promise(setImmediate);
  if (reasons.length === 0) return;
  const [reason] = reasons.splice(0);
  const error = explained({
    did: `caused an unhandled promise rejection: ${brief(reason)}`,
    expected: 'no promises: return results synchronously',
    because: 'nodes are synchronous so that runs are reproducible; use rounds and timers to do something later',
  });
  error.cause = reason;
  const details = { explanation: error.parts };
  (task.meta as StepTestMeta).failure ??= details;
  if (!task.name.startsWith(FURTHER)) tellFailure(task.name, error, details);
  throw error;
});

afterAll(restoreListeners);
