import type { CodeFault } from '../../recording/recording.ts';
import type { Failure } from '../../host/failure/failure.ts';

/** The contract between `runJob` in the parent and `serveJob` in the child: one request, any progress, one result. */
export interface Job {
  readonly request: object;
  /** If the child crashes, the `round` of its last progress report says where. `share` is the completed fraction. */
  readonly progress: { readonly type: string; readonly round?: number; readonly share?: number };
  readonly result: unknown;
}

export type JobCommand<J extends Job> =
  | { readonly type: 'run'; readonly request: J['request'] }
  | { readonly type: 'cancel' };

export type JobMessage<J extends Job> =
  | { readonly type: 'started' }
  | { readonly type: 'progress'; readonly progress: J['progress'] }
  | {
      readonly type: 'result';
      readonly result: J['result'];
      /** The job printed nothing, so there is no output to wait for. */
      readonly isSilent: boolean;
      /** The process waits for another request instead of exiting. */
      readonly isReady?: boolean;
    };

/** Ends a job's output on both streams of a process that keeps running. It is a Unicode noncharacter. */
export const END_OF_OUTPUT = '\uFDD0';

/** An argument of a process that may serve several requests. */
export const REUSED = '--reused';

export interface RoundProgress {
  readonly type: 'playing';
  readonly round: number;
  readonly share?: number;
}

/** Why a run ended early. Round 0 means before the first round. */
export interface RunFault extends CodeFault {
  /** `file:line` in the step code. */
  readonly place?: string;
  readonly failure?: Failure;
}

/** How a run ended, apart from its recording. */
export interface Outcome {
  readonly fault?: RunFault;
  /** How the run differs from the one that was requested. */
  readonly note?: string;
}

/** The exit code of a child whose output is no longer read (`| head`). Shells report SIGPIPE the same way. */
export const READER_GONE = 141;
