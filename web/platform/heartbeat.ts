import type * as Heartbeat from '../../src/runner/tests/heartbeat.ts';
import type { Reply } from '../protocol.ts';

export const patienceSeconds: typeof Heartbeat.patienceSeconds = () => 2;
export const beat: typeof Heartbeat.beat = () => postMessage({ kind: 'heartbeat' } satisfies Reply);
/** The page waits for the full result, so it needs no early report. */
export const tellFailure: typeof Heartbeat.tellFailure = () => {};
