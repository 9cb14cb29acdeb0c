/** Why the code of a member cannot go on. */
export interface Fault {
  readonly sentence: string;
  /** What led there, if it threw. */
  readonly stack?: string;
  /** The kind of message that it has sent too many of. */
  readonly sends?: string;
}

/** The steps that make a kind of message, the likeliest first. */
const MAKERS: Readonly<Record<string, readonly number[]>> = {
  push: [4, 2, 1],
  feedback: [4],
  digest: [7, 8],
  delta: [7],
};
const PROBES = [5, 6, 8];
const FRAME = /[\\/](\d\d)-[\w-]+[\\/][\w-]+\.ts(?::(\d+))?/g;

export interface Blamed {
  readonly step: number;
  readonly line?: number;
}

/**
 * Which of somebody's `own` steps the reference should stand in for. A stack tells. Where there is none it is the last
 * one: if it was another, the fault comes again, and the next one is tried. Undefined where nothing is their own.
 */
export function blame({ stack = '', sends }: Fault, own: readonly number[]): Blamed | undefined {
  const frames = [...stack.matchAll(FRAME)].map(([, step, line]) => ({
    step: Number(step),
    ...(line === undefined ? {} : { line: Number(line) }),
  }));
  const makers = sends === undefined ? [] : (MAKERS[sends] ?? PROBES).map((step) => ({ step }));
  return [...frames, ...makers, ...own.toReversed().map((step) => ({ step }))].find(({ step }) => own.includes(step));
}
