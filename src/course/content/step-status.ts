/** Everything that classroom mode shares about a learner's current step. It never contains code. */
export interface StepStatus {
  readonly step: number;
  /** `writing`: nothing fails yet, but gaps are open. `broken`: the tests cannot run. */
  readonly state: (typeof STATES)[number];
  /** The function being worked on. */
  readonly gap?: string;
  readonly passed: number;
  readonly total: number;
  /** The title of the first failing test. */
  readonly failure?: string;
  /** Time since the learner last reached a new step, gap or number of passing tests. */
  readonly idleSeconds: number;
  /** Absent in reports from earlier releases. */
  readonly effort?: Effort;
}

/** What distinguishes a learner who is trying from one who is listening. */
export interface Effort {
  readonly hasBegun: boolean;
  /** Time since the last edit, in any step. Absent before the first. */
  readonly sinceEditSeconds?: number;
  /** How long the code has been failing without progress. */
  readonly failingSeconds: number;
  /** The part of that time that lies between two edits, without pauses. */
  readonly tryingSeconds: number;
}

/** A longer interval between two edits is a pause, such as a lecture or a break. */
export const PAUSE_MS = 5 * 60_000;

const STATES = ['writing', 'failing', 'broken', 'done', 'caught-up'] as const;
const MAX_TEXT_LENGTH = 160;

/** Copies the known fields out of untrusted data. Returns undefined if any required one is invalid. */
export function parseStatus(data: unknown): StepStatus | undefined {
  const fields = Object(data) as Record<string, unknown>;
  const { step, passed, total, idleSeconds } = fields;
  const state = STATES.find((each) => each === fields.state);
  if (state === undefined || !isCount(step) || !isCount(passed) || !isCount(total) || !isCount(idleSeconds)) {
    return undefined;
  }
  const texts = { gap: shortText(fields.gap), failure: shortText(fields.failure) };
  return { step, state, passed, total, ...texts, idleSeconds, effort: parseEffort(fields.effort) };
}

function parseEffort(data: unknown): Effort | undefined {
  const { hasBegun, sinceEditSeconds, failingSeconds, tryingSeconds } = Object(data) as Record<string, unknown>;
  if (typeof hasBegun !== 'boolean' || !isCount(failingSeconds) || !isCount(tryingSeconds)) return undefined;
  return {
    hasBegun,
    sinceEditSeconds: isCount(sinceEditSeconds) ? sinceEditSeconds : undefined,
    failingSeconds,
    tryingSeconds,
  };
}

export function isFinished({ state }: StepStatus): boolean {
  return state === 'done' || state === 'caught-up';
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function shortText(value: unknown): string | undefined {
  return typeof value === 'string' ? value.slice(0, MAX_TEXT_LENGTH) : undefined;
}
