/**
 * Loaded before the tests of a step. Tells that the step is done as soon as it is: who waits for that
 * need not wait for the tests of further tasks, nor for Vitest to put things away.
 */
import { afterEach, beforeAll } from 'vitest';
import { tellPass } from '../../src/runner/tests/heartbeat.ts';
import { FURTHER } from '../../src/runner/tests/outcome.ts';
import { testsIn } from '../support/step-test.ts';

const isRequired = ({ name }: { readonly name: string }): boolean => !name.startsWith(FURTHER);
let passed = 0;

// A run may end at a bonus task that fails or loops, so a required test that was added below one must run before it.
beforeAll(({}, file) => {
  file.tasks.sort((a, b) => Number(isRequired(b)) - Number(isRequired(a)));
});

afterEach(({ task }) => {
  if (!isRequired(task) || task.result?.state === 'fail') return;
  passed++;
  const required = task.file.tasks.flatMap(testsIn).filter(isRequired);
  if (passed === required.length) tellPass(required.map(({ name }) => name));
});
