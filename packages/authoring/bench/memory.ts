/** The memory of a process and its descendants. Only Linux reports it without counting shared pages twice. */
import { readdirSync, readFileSync } from 'node:fs';

const SAMPLE_MS = 100;

/** The proportional set size. It is 0 on other systems, and for a process that has just exited. */
export function megabytesOf(pid: number): number {
  try {
    const kilobytes = Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1] ?? 0);
    const children = readdirSync(`/proc/${pid}/task`).flatMap(
      (task) => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').match(/\d+/g) ?? [],
    );
    return children.reduce((sum, child) => sum + megabytesOf(Number(child)), kilobytes / 1024);
  } catch {
    return 0;
  }
}

/** The most memory in use until `work` settles. Sampling takes CPU time, so it slightly slows that work. */
export async function peakMegabytes(pid: number, work: Promise<unknown>): Promise<number> {
  let peak = 0;
  const timer = setInterval(() => (peak = Math.max(peak, megabytesOf(pid))), SAMPLE_MS);
  await work.finally(() => clearInterval(timer));
  return Math.round(peak);
}
