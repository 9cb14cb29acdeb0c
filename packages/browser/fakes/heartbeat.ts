/** What the step tests import from `src/runner/tests/heartbeat.ts`. */
import type * as Heartbeat from '../../../src/runner/tests/heartbeat.ts';
import { PATIENCE_MS } from '../worker/loop-limit.ts';

export { reportHeartbeat as beat } from '../worker/serve.ts';
export const patienceSeconds: typeof Heartbeat.patienceSeconds = () => PATIENCE_MS / 1000;
/** The page waits for the full result, so it needs no early report. */
export const tellFailure: typeof Heartbeat.tellFailure = () => {};
