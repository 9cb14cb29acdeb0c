/** Puts the take-home library and Serf through the same scenario, at the same time, on loopback sockets. */
import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../../src/platform/refusal.ts';
import { LibraryCluster } from './library-cluster.ts';
import { bundleLibrary } from './load-library.ts';
import { SerfCluster } from './serf-cluster.ts';
import type { Subject } from './subject.ts';
import { idleBytesWithKeys, KEYS } from './virtual.ts';
import {
  measureSustained,
  medianTime,
  spreadTime,
  SUSTAINED,
  SUSTAINED_ROWS,
  type SustainedFigures,
} from './writes.ts';

export const SERF_SIZES = { usual: [8, 32], min: 4, max: 64 } as const;

/** The length of each phase, in seconds. The idle phase spans one of Serf's push/pull intervals. */
const PHASES = { join: 20, settle: 10, idle: 30, write: 3, partition: 20, heal: 40, crash: 20 };
/** In seconds. */
const JOIN_STAGGER = 10;
const CRASHES = 3;
/** Together they last as long as the idle phase, whose traffic is subtracted from theirs. */
const WRITES = PHASES.idle / PHASES.write;
const SUSTAINED_WRITES = SUSTAINED.measured * SUSTAINED.writesPerSecond;

/** Null means that the cluster did not reach the expected state in time. */
interface Figures extends SustainedFigures {
  readonly joinSeconds: number | null;
  readonly joinDatagrams: number;
  readonly joinBytes: number;
  readonly idleBytesPerSecond: number;
  readonly idleBytesPerSecondWithKeys?: number | null;
  readonly writeMilliseconds: number | null;
  readonly bytesPerWrite: number;
  readonly falseDeaths: number | null;
  readonly crashSeconds: number | null;
}

export interface Comparison {
  readonly serfVersion: string;
  readonly clusters: readonly { readonly members: number; readonly library: Figures; readonly serf: Figures }[];
}

export async function compareWithSerf(
  code: string,
  sizes: readonly number[],
  onStart: () => void,
): Promise<Comparison> {
  const { status, stdout } = spawnSync('serf', ['version'], { encoding: 'utf8' });
  if (status !== 0) {
    throw new UsageError('bench serf needs HashiCorp Serf on the PATH; on Debian or Ubuntu, run: apt install serf');
  }
  const bundle = await bundleLibrary(code);
  onStart();
  // Loading the keys would stall the relays, and a byte count needs no real time.
  const withKeys = await Promise.all(sizes.map((size) => idleBytesWithKeys(bundle, size)));
  // The relays share this process, so one cluster's sustained writes would delay another's.
  let previous: Promise<unknown> = Promise.resolve();
  const sustainInTurn = (subject: Subject): Promise<SustainedFigures> => {
    const figures = previous.then(() => sustainWrites(subject));
    previous = figures;
    return figures;
  };
  const clusters = sizes.map(async (members, index) => {
    // Joins need much CPU, so they take turns.
    const delay = (JOIN_STAGGER * index) / sizes.length;
    const [library, serf] = await Promise.all([
      run(new LibraryCluster(members, bundle), delay, sustainInTurn),
      run(new SerfCluster(members), JOIN_STAGGER + delay, sustainInTurn),
    ]);
    return { members, library: { ...library, idleBytesPerSecondWithKeys: withKeys[index] }, serf };
  });
  return { serfVersion: stdout.split('\n')[0]!.trim(), clusters: await Promise.all(clusters) };
}

async function run(subject: Subject, delay: number, sustain: typeof sustainWrites): Promise<Figures> {
  await wait(delay);
  try {
    await subject.prepare();
    return await measure(subject, sustain);
  } finally {
    await subject.stop();
  }
}

async function measure(subject: Subject, sustain: typeof sustainWrites): Promise<Figures> {
  const joined = secondsUntil(() => isComplete(subject), PHASES.join);
  await Promise.all([subject.join(), wait(PHASES.join)]);
  const joinSeconds = await joined;
  const joinDatagrams = subject.datagrams / subject.size;
  const joinBytes = subject.bytes / subject.size;
  const idleBytesPerSecond = await measureIdle(subject);
  const before = subject.bytes;
  const writeMilliseconds = await measureWrites(subject);
  const writeBytes = (subject.bytes - before) / subject.size - idleBytesPerSecond * PHASES.idle;
  return {
    joinSeconds,
    joinDatagrams,
    joinBytes,
    idleBytesPerSecond,
    writeMilliseconds,
    bytesPerWrite: writeBytes / WRITES,
    ...(await sustain(subject)),
    falseDeaths: await countFalseDeaths(subject),
    crashSeconds: await measureCrashes(subject),
  };
}

/** The median time until a write has reached every member. */
async function measureWrites(subject: Subject): Promise<number | null> {
  const times: number[] = [];
  for (let count = 0; count < WRITES; count++) {
    const write = { writer: count % subject.size, at: performance.now() };
    await Promise.all([subject.write(write.writer, `shade-${count}`), wait(PHASES.write)]);
    times.push(spreadTime(write, subject.arrivals, subject.size));
  }
  return medianTime(times);
}

async function sustainWrites(subject: Subject): Promise<SustainedFigures> {
  const failures: Error[] = [];
  const figures = await measureSustained({
    size: subject.size,
    arrivals: subject.arrivals,
    bytesSent: () => subject.bytes,
    now: () => performance.now(),
    sleep,
    // Serf replies only after it has gossiped a write, and the next one must not wait for that.
    write: (member, value) => void subject.write(member, value).catch((error: Error) => failures.push(error)),
  });
  if (failures[0] !== undefined) throw failures[0];
  return figures;
}

async function measureIdle(subject: Subject): Promise<number> {
  await wait(PHASES.settle);
  const before = subject.bytes;
  await wait(PHASES.idle);
  return (subject.bytes - before) / PHASES.idle / subject.size;
}

async function countFalseDeaths(subject: Subject): Promise<number | null> {
  const returner = subject.size - 1;
  subject.deaths.length = 0;
  subject.isolated = returner;
  await wait(PHASES.partition);
  subject.isolated = undefined;
  if ((await secondsUntil(() => isComplete(subject), PHASES.heal)) === null) return null;
  await wait(PHASES.settle);
  const mistakes = subject.deaths.filter(({ observer, member }) => observer !== returner && member !== returner);
  return new Set(mistakes.map(({ member }) => member)).size;
}

/** The median time until every survivor has declared a crashed member dead. */
async function measureCrashes(subject: Subject): Promise<number | null> {
  const times: number[] = [];
  for (let victim = 0; victim < CRASHES; victim++) {
    const survivors = subject.views.slice(victim + 1);
    subject.crash(victim);
    times.push((await secondsUntil(() => survivors.every((view) => !view.has(victim)), PHASES.crash)) ?? Infinity);
  }
  return medianTime(times);
}

function isComplete({ views, size }: Subject): boolean {
  return views.every((view) => view.size === size);
}

function wait(seconds: number): Promise<void> {
  return sleep(seconds * 1_000);
}

async function secondsUntil(condition: () => boolean, limit: number): Promise<number | null> {
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1_000;
  while (!condition()) {
    if (elapsed() > limit) return null;
    await wait(0.02);
  }
  return elapsed();
}

const ROWS: readonly (readonly [label: string, figure: keyof Figures, decimals: number])[] = [
  ['Seconds until all have joined', 'joinSeconds', 2],
  [`Datagrams in the first ${PHASES.join} s`, 'joinDatagrams', 0],
  [`Bytes in the first ${PHASES.join} s`, 'joinBytes', 0],
  ['Idle bytes/s', 'idleBytesPerSecond', 0],
  [`Idle bytes/s with ${KEYS} keys`, 'idleBytesPerSecondWithKeys', 0],
  ['Milliseconds until all have a write', 'writeMilliseconds', 0],
  ['Bytes per write', 'bytesPerWrite', 0],
  ...SUSTAINED_ROWS.map(([label, figure]) => [label, figure, 0] as const),
  ['False deaths after one returns', 'falseDeaths', 0],
  ['Seconds until all detect a crash', 'crashSeconds', 1],
];

export function renderComparison({ serfVersion, clusters }: Comparison): string {
  const line = (label: string, cells: string[]): string =>
    label.padEnd(36) + cells.map((cell) => cell.padStart(12)).join('');
  const headings = clusters.flatMap(({ members }) => [`library ${members}`, `Serf ${members}`]);
  const columns = clusters.flatMap(({ library, serf }) => [library, serf]);
  const rows = ROWS.map(([label, figure, decimals]) => {
    const cells = columns.map(({ [figure]: value }) =>
      value === null ? 'timed out' : (value?.toFixed(decimals) ?? 'n/a'),
    );
    return line(label, cells);
  });
  return `${[line('Members', headings), ...rows].join('\n')}

${serfVersion}, LAN profile. Both encrypt, probe once per second, and send through the same kind of relay.
Join time excludes process startup. The row with ${KEYS} keys is counted on the virtual network.
Traffic is per member. Bytes include IP and UDP headers, and Serf's TCP payload.
The library's members share one process. Crash detection is a median of ${CRASHES}.
A write is a tag update in Serf. An isolated write's time is a median of ${WRITES}, and its bytes exclude idle traffic.
Under sustained writes, the time is a median of ${SUSTAINED_WRITES}, and the bytes include idle traffic.
`;
}
