/** Measures the take-home library on the virtual network, where the figures are the same on any hardware. */
import type { Gossip } from '../template/index.ts';
import { bundleLibrary } from './load-library.ts';
import { SEEDS, VirtualNetwork } from './virtual-network.ts';
import { measureSustained, medianTime, SUSTAINED_ROWS, type Arrival, type SustainedFigures } from './writes.ts';

export const VIRTUAL_SIZES = { usual: [32, 320], min: 4, max: 500 } as const;

export const KEYS = 500;

const WRITES = 5;
const ROUNDS_PER_WRITE = 3;
const SETTLE_ROUNDS = 10;
const JOIN_LIMIT_ROUNDS = 30;

/** Null means that the cluster did not reach the expected state in time. */
export interface VirtualFigures extends SustainedFigures {
  readonly members: number;
  readonly joinMilliseconds: number | null;
  readonly idleBytesPerSecond: number;
  readonly writeMilliseconds: number | null;
  readonly bytesPerWrite: number;
}

export async function measureVirtual(code: string, sizes: readonly number[]): Promise<VirtualFigures[]> {
  const bundle = await bundleLibrary(code);
  const clusters: VirtualFigures[] = [];
  for (const size of sizes) clusters.push(await measure(new VirtualNetwork(bundle), size));
  return clusters;
}

async function measure(net: VirtualNetwork, size: number): Promise<VirtualFigures> {
  const options = { seeds: SEEDS.slice(0, 1) };
  const seed = await net.join('n0', options);
  const start = net.clock.now();
  const joins = Array.from({ length: size - 1 }, (_, index) => net.launch(`n${index + 1}`, options));
  const all = [seed, ...(await net.finish(Promise.all(joins)))];
  const isComplete = (): boolean => all.every((member) => member.members().length === size);
  for (let step = 0; step < JOIN_LIMIT_ROUNDS * 100 && !isComplete(); step++) await net.rounds(0.01);
  const joinMilliseconds = isComplete() ? net.clock.now() - start : null;
  await net.rounds(SETTLE_ROUNDS);

  const phaseRounds = WRITES * ROUNDS_PER_WRITE;
  const beforeIdle = net.bytes;
  await net.rounds(phaseRounds);
  const idleBytes = net.bytes - beforeIdle;
  const beforeWrites = net.bytes;
  const times: number[] = [];
  for (let count = 0; count < WRITES; count++) times.push(await timeWrite(net, all, count));
  return {
    members: size,
    joinMilliseconds,
    idleBytesPerSecond: idleBytes / phaseRounds / size,
    writeMilliseconds: medianTime(times),
    bytesPerWrite: (net.bytes - beforeWrites - idleBytes) / WRITES / size,
    ...(await sustainWrites(net, all)),
  };
}

/** Bytes per member and second, once every member holds the keys. Null if they have not spread in time. */
export async function idleBytesWithKeys(bundle: string, size: number): Promise<number | null> {
  const net = new VirtualNetwork(bundle);
  const all = await net.group(size, { seeds: SEEDS.slice(0, 1) });
  const keys = Array.from({ length: KEYS }, (_, index) => `key/${index}`);
  for (const key of keys) all[0].set(key, String(net.random.next()));
  await net.rounds(2 * SETTLE_ROUNDS);
  if (!all.every((member) => keys.every((key) => member.get(key)))) return null;
  await net.rounds(SETTLE_ROUNDS);
  const before = net.bytes;
  await net.rounds(SETTLE_ROUNDS);
  return (net.bytes - before) / SETTLE_ROUNDS / size;
}

export function sustainWrites(net: VirtualNetwork, all: readonly Gossip[]): Promise<SustainedFigures> {
  const arrivals: Arrival[] = [];
  for (const [observer, member] of all.entries()) {
    member.on('change', (key) => arrivals.push({ observer, writer: Number(key.split('/')[1]), at: net.clock.now() }));
  }
  return measureSustained({
    size: all.length,
    arrivals,
    bytesSent: () => net.bytes,
    now: () => net.clock.now(),
    sleep: (milliseconds) => net.rounds(milliseconds / 1_000),
    write: (writer, value) => {
      arrivals.push({ observer: writer, writer, at: net.clock.now() });
      all[writer]!.set(`color/${writer}`, value);
    },
  });
}

async function timeWrite(net: VirtualNetwork, all: readonly Gossip[], count: number): Promise<number> {
  const start = net.clock.now();
  const delays: number[] = [];
  for (const member of all) member.once('change', () => delays.push(net.clock.now() - start));
  all[count % all.length]!.set('color', `shade-${count}`);
  await net.rounds(ROUNDS_PER_WRITE);
  for (const member of all) member.removeAllListeners('change');
  return delays.length === all.length - 1 ? Math.max(...delays) : Infinity;
}

const ROWS: readonly (readonly [label: string, figure: keyof VirtualFigures])[] = [
  ['Members', 'members'],
  ['Milliseconds until all have joined', 'joinMilliseconds'],
  ['Idle bytes/s', 'idleBytesPerSecond'],
  ['Milliseconds until all have a write', 'writeMilliseconds'],
  ['Bytes per write', 'bytesPerWrite'],
  ...SUSTAINED_ROWS,
];

export function renderVirtual(clusters: readonly VirtualFigures[]): string {
  const rows = ROWS.map(([label, figure]) => {
    const cells = clusters.map((cluster) => (cluster[figure]?.toFixed(0) ?? 'timed out').padStart(12));
    return label.padEnd(36) + cells.join('');
  });
  return `${rows.join('\n')}

A datagram takes 1 ms, and computing takes no time. Traffic is per member.
An isolated write's time is a median of ${WRITES}. Bytes under sustained writes include idle traffic.
`;
}
