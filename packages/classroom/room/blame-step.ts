/** Why a member's code had to stop. */
export interface CodeFault {
  readonly sentence: string;
  readonly stack?: string;
  /** The message type that exceeded the rate limit. */
  readonly sends?: string;
}

/** In a room of 60, a member sends three messages per second, and a few dozen while others are joining. */
const MAX_MESSAGES_PER_SECOND = 200;
/** Feedback counts for less: a new member forwards all it has heard, which causes hundreds of legitimate replies. */
const FEEDBACK_WEIGHT = 0.1;

/** Returns a function to call for each message that a member sends. `now` is in milliseconds. */
export function floodDetector(): (type: string, now: number) => CodeFault | undefined {
  let [second, sent] = [0, 0];
  return (type, now) => {
    if (Math.floor(now / 1_000) !== second) [second, sent] = [Math.floor(now / 1_000), 0];
    sent += type === 'feedback' ? FEEDBACK_WEIGHT : 1;
    if (sent <= MAX_MESSAGES_PER_SECOND) return undefined;
    return { sentence: `it sent more than ${MAX_MESSAGES_PER_SECOND} messages in a second`, sends: type };
  };
}

/** The steps that send each message type, most likely first. */
const STEPS_BY_MESSAGE_TYPE: Readonly<Record<string, readonly number[]>> = {
  push: [4, 2, 1],
  feedback: [4],
  digest: [7, 8],
  delta: [7],
};
const PROBE_STEPS = [5, 6, 8];
const STACK_FRAME = /[\\/](\d\d)-[\w-]+[\\/][\w-]+\.ts(?::(\d+))?/g;

export interface BlamedStep {
  readonly step: number;
  readonly line?: number;
}

/**
 * Picks which of the learner's `own` steps to replace with the reference solution, using the stack trace or message
 * type. Without either, it picks the last step: if that is wrong, the fault recurs and the next one is tried. Returns
 * undefined if `own` is empty.
 */
export function blameStep({ stack = '', sends }: CodeFault, own: readonly number[]): BlamedStep | undefined {
  const frames = [...stack.matchAll(STACK_FRAME)].map(([, step, line]) => ({
    step: Number(step),
    ...(line === undefined ? {} : { line: Number(line) }),
  }));
  const senders = sends === undefined ? [] : (STEPS_BY_MESSAGE_TYPE[sends] ?? PROBE_STEPS).map((step) => ({ step }));
  return [...frames, ...senders, ...own.toReversed().map((step) => ({ step }))].find(({ step }) => own.includes(step));
}
