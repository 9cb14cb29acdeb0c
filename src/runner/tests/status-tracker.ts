/** Turns a learner's test results into the status on the progress board, for watch mode and the browser edition. */
import { PAUSE_MS, type StepStatus } from '../../course/content/step-status.ts';
import { isDone, firstFailure, required, type StepOutcome } from './outcome.ts';

export interface TestedCode {
  readonly outcome: StepOutcome;
  readonly gap: string | undefined;
  /** Changes with the code, so that a rerun does not count as an edit. It is never shared. */
  readonly revision: string;
  readonly isStarter: boolean;
  readonly isCaughtUp: boolean;
}

/** A status with timestamps instead of durations, so that it stays valid until the next test result. */
export interface TrackedStatus extends Omit<StepStatus, 'idleSeconds' | 'effort'> {
  readonly hasBegun: boolean;
  readonly progressAt: number;
  readonly editedAt?: number;
  readonly failingSince?: number;
  readonly tryingMs: number;
}

export class StatusTracker {
  #best = { openGaps: Infinity, passed: 0 };
  #revision = '';
  #last: TrackedStatus | undefined;

  track({ outcome, gap, revision, isStarter, isCaughtUp }: TestedCode, now: number): TrackedStatus {
    const summary = summarize(outcome, isCaughtUp);
    const previous = this.#last?.step === outcome.step ? this.#last : undefined;
    const isFailing = summary.state === 'failing' || summary.state === 'broken';
    const isChanged = previous !== undefined && revision !== this.#revision;
    // An untouched step can fail because of an earlier one, which the learner then edits instead.
    const hasBegun = !isStarter || (isFailing && (isChanged || previous?.hasBegun === true));
    const isEdit = isChanged && hasBegun && !isCaughtUp;

    // Only a new best counts, so breaking and fixing the same test does not hide that a learner is stuck.
    const openGaps = outcome.trouble === undefined ? (outcome.gaps?.open.length ?? 0) : Infinity;
    const best = this.#best;
    const isBetter = openGaps < best.openGaps || (openGaps === best.openGaps && summary.passed > best.passed);
    const stalled = isBetter || hasBegun !== previous?.hasBegun ? undefined : previous;
    if (stalled === undefined) this.#best = { openGaps, passed: summary.passed };

    this.#revision = revision;
    this.#last = {
      ...summary,
      gap: isDone(outcome) ? undefined : gap,
      hasBegun,
      progressAt: stalled?.progressAt ?? now,
      editedAt: isEdit ? now : this.#last?.editedAt,
      failingSince: isFailing ? (stalled?.failingSince ?? now) : undefined,
      tryingMs: isFailing && stalled !== undefined ? tryingTime(stalled, isEdit, now) : 0,
    };
    return this.#last;
  }
}

function tryingTime({ failingSince, editedAt, tryingMs }: TrackedStatus, isEdit: boolean, now: number): number {
  if (!isEdit || failingSince === undefined || editedAt === undefined || now - editedAt > PAUSE_MS) return tryingMs;
  return tryingMs + now - Math.max(editedAt, failingSince);
}

function summarize(outcome: StepOutcome, isCaughtUp: boolean): Omit<StepStatus, 'idleSeconds' | 'effort'> {
  const tests = required(outcome);
  const passed = tests.filter((test) => test.passed).length;
  const failure = firstFailure(outcome)?.title;
  let state: StepStatus['state'] = failure === undefined ? 'writing' : 'failing';
  if (outcome.trouble !== undefined) state = 'broken';
  else if (isDone(outcome)) state = isCaughtUp ? 'caught-up' : 'done';
  return { step: outcome.step, state, passed, total: tests.length, failure };
}

/** Reports carry durations, because the learner's clock may differ from the instructor's. */
export function statusAt(tracked: TrackedStatus, now: number): StepStatus {
  const { hasBegun, progressAt, editedAt, failingSince = now, tryingMs, ...summary } = tracked;
  const effort = {
    hasBegun,
    sinceEditSeconds: editedAt === undefined ? undefined : toSeconds(now - editedAt),
    failingSeconds: toSeconds(now - failingSince),
    tryingSeconds: toSeconds(tryingMs),
  };
  return { ...summary, idleSeconds: toSeconds(now - progressAt), effort };
}

function toSeconds(milliseconds: number): number {
  return Math.max(0, Math.round(milliseconds / 1000));
}
