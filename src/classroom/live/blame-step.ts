/** Why a member's code had to stop. */
export interface CodeFault {
  readonly sentence: string;
  readonly stack?: string;
  /** The message type that exceeded the rate limit. */
  readonly sends?: string;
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
