export interface Timing {
  readonly name: string;
  /** Until the result is complete. */
  readonly seconds: number;
  /** The longest time without any output. Absent for the browser. */
  readonly silence?: number;
  readonly megabytes?: number;
}

export type Report = (timing: Timing) => void;

/** `changes` are the times of output, and `start` and `end` use the same clock, in milliseconds. */
export function timingOf(name: string, start: number, changes: readonly number[], end: number): Timing {
  const times = [start, ...changes.filter((time) => time > start && time < end), end];
  const silence = times.slice(1).reduce((longest, time, index) => Math.max(longest, time - times[index]!), 0);
  return { name, seconds: (end - start) / 1000, silence: silence / 1000 };
}

export const HEADINGS = 'seconds  silent     MB\n';

export function rowOf({ name, seconds, silence, megabytes }: Timing): string {
  const cells = [seconds.toFixed(2), silence?.toFixed(2) ?? '', megabytes === 0 ? '' : String(megabytes ?? '')];
  return `${cells.map((cell) => cell.padStart(7)).join(' ')}  ${name}\n`;
}
