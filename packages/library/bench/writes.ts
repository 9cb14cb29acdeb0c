/** The write load that the real and virtual benchmarks share, and how its latency is computed. */
import { SeededRandom } from '../../../src/host/node/random.ts';
import { median } from '../../../src/platform/median.ts';

/** The warm-up uses up the library's burst allowance, and the drain lets the last writes finish. In seconds. */
export const SUSTAINED = { writesPerSecond: 8, warmUp: 4, measured: 10, drain: 2 } as const;

/** Times are in milliseconds. */
export interface Write {
  readonly writer: number;
  readonly at: number;
}

/** A member has learned of a write. The writer reports its own, too. */
export interface Arrival extends Write {
  readonly observer: number;
}

export interface WriteTarget {
  readonly size: number;
  readonly arrivals: readonly Arrival[];
  bytesSent(): number;
  now(): number;
  sleep(milliseconds: number): Promise<void>;
  write(member: number, value: string): void;
}

export interface SustainedFigures {
  readonly sustainedWriteMilliseconds: number | null;
  /** Per member, including idle traffic. */
  readonly sustainedBytesPerSecond: number;
}

export const SUSTAINED_ROWS = [
  [`Milliseconds at ${SUSTAINED.writesPerSecond} writes/s`, 'sustainedWriteMilliseconds'],
  [`Bytes/s at ${SUSTAINED.writesPerSecond} writes/s`, 'sustainedBytesPerSecond'],
] as const;

/** Members write in turn, at seeded random times: evenly spaced writes would never have to wait for a batch. */
export async function measureSustained(target: WriteTarget): Promise<SustainedFigures> {
  const random = new SeededRandom(1);
  let count = 0;
  const writeFor = async (seconds: number): Promise<Write[]> => {
    const start = target.now();
    const sleepUntil = (second: number): Promise<void> =>
      target.sleep(Math.max(0, start + Math.round(second * 1_000) - target.now()));
    const times = Array.from({ length: seconds * SUSTAINED.writesPerSecond }, () => random.next() * seconds);
    const writes: Write[] = [];
    for (const time of times.sort((a, b) => a - b)) {
      await sleepUntil(time);
      const writer = count++ % target.size;
      writes.push({ writer, at: target.now() });
      target.write(writer, `load-${count}`);
    }
    await sleepUntil(seconds);
    return writes;
  };
  await writeFor(SUSTAINED.warmUp);
  const before = target.bytesSent();
  const writes = await writeFor(SUSTAINED.measured);
  const bytes = target.bytesSent() - before;
  await target.sleep(SUSTAINED.drain * 1_000);
  return {
    sustainedWriteMilliseconds: medianTime(writes.map((write) => spreadTime(write, target.arrivals, target.size))),
    sustainedBytesPerSecond: bytes / SUSTAINED.measured / target.size,
  };
}

/**
 * The time from the first member's report of a write to the last one's. Serf logs only whose tags have changed, so on
 * both sides a member's next update from that writer counts.
 */
export function spreadTime(write: Write, arrivals: readonly Arrival[], size: number): number {
  const times = new Map<number, number>();
  for (const { observer, writer, at } of arrivals) {
    if (writer === write.writer && at >= write.at && !times.has(observer)) times.set(observer, at);
  }
  return times.size === size ? Math.max(...times.values()) - Math.min(...times.values()) : Infinity;
}

export function medianTime(times: readonly number[]): number | null {
  const middle = times.length === 0 ? NaN : median(times);
  return Number.isFinite(middle) ? middle : null;
}
