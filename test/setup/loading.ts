/** Loaded before the tests of a step, and before the code under test. */
import { afterAll, beforeEach } from 'vitest';
import { beat, beatNoMore, watchLoading } from '../../src/runner/tests/heartbeat.ts';

watchLoading();
// A learner's own tests use Vitest's plain `test`, which sends no heartbeat.
beforeEach(({ task }) => beat(task.name));
afterAll(beatNoMore);
