import { gzipSync } from 'node:zlib';
import type { Random } from '../../../src/gossip/types.ts';
import { readScript } from '../../../src/cluster/script.ts';
import { fillGaps, gapsIn } from '../../../src/course/content/gaps.ts';
import { jsonIn } from '../../../src/course/source/read-json.ts';
import { scenarioIn } from '../../../src/course/scenario/scenario-flags.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { zip } from '../../../src/platform/fs/zip-writer.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { tarEntries } from '../../grading/intake.ts';
import { zipEntries } from '../../../src/platform/archives/zip.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { sealWith } from '../../../src/datagram/codec.ts';
import { heapNow } from './fuzz-datagrams.ts';
import { encodeFrame, frameReader } from '../../classroom/server.ts';

/** A parser of untrusted input, with valid samples to mutate. */
interface Parser {
  readonly samples: readonly (string | Uint8Array)[];
  readonly read: (bytes: Buffer) => unknown;
}

const CODE = 'a\n  // --- your code starts here: do it ---\n  return 1;\n  // --- your code ends here ---\n';
const MAX_BYTES = 100_000;
const CIPHER = sealWith('fuzz');

export const PARSERS: Readonly<Record<string, Parser>> = {
  scenario: {
    samples: [
      '{"nodes":8,"rounds":3,"budget":"unlimited","latency":[10,20]}',
      '{"writes":[{"node":0,"round":1,"key":"a","value":"b","version":1}]}',
      '{"faults":[{"type":"crash","node":1,"at":2},{"type":"link","from":[1],"to":"all","loss":1,"at":1,"until":3}]}',
    ],
    read: (bytes) => {
      const read = scenarioIn(jsonIn(bytes, 'a file'), 'a file');
      return defineScenario({ ...standardScenario(STEPS[1]!), ...read });
    },
  },
  'cluster script': {
    samples: ['kill 3@5; stop 4@8-12; start 3@9; leave 2@6; write 0=a@2; cut 0-3@5-10; loss 0.1@4-8'],
    read: (bytes) => readScript(bytes.toString(), 30, 8),
  },
  zip: {
    samples: [zipOf({ 'steps/02-push/push.ts': CODE, 'größe.ts': '' })],
    read: (bytes) => contents(zipEntries(bytes)),
  },
  'tar.gz': {
    samples: [tarOf('steps/02-push/push.ts', CODE)],
    read: (bytes) => contents(tarEntries(gzipSync(bytes, { level: 1 }), MAX_BYTES)),
  },
  gaps: {
    samples: [CODE, CODE.replaceAll('\n', '\r\n')],
    read: (bytes) => fillGaps(bytes.toString(), (gap) => [`${gap.indent}${gapsIn(bytes.toString()).length}`]),
  },
  datagram: {
    samples: [CIPHER.seal({ from: 1, to: 2, life: 3, number: 4, part: 0, parts: 1, bytes: Buffer.from('{}') })],
    read: (bytes) => CIPHER.open(bytes),
  },
  frame: {
    samples: [encodeFrame({ name: 'a', datagram: Buffer.from('{}') })!],
    read: (bytes) => frameReader(() => undefined)(bytes),
  },
};

/** How many mutated samples were accepted and rejected. */
export interface FuzzCounts {
  readonly read: number;
  readonly refused: number;
}

/**
 * Runs a parser on `times` mutated samples. It must return or throw a one-line `Refusal`. Any other error is rethrown
 * with the input that caused it.
 */
export function fuzz(name: string, times: number, seed: number): FuzzCounts {
  const { samples, read } = PARSERS[name]!;
  const random = new SeededRandom(seed, 5);
  const fed = { read: 0, refused: 0 };
  for (let i = 0; i < times; i++) {
    const bytes = mutate(Buffer.from(samples[random.int(samples.length)]!), random);
    try {
      read(bytes);
      fed.read++;
    } catch (error) {
      if (!(error instanceof Refusal) || error.message.includes('\n')) {
        throw new Error(`the ${name} parser threw on ${bytes.toString('base64')}`, { cause: error });
      }
      fed.refused++;
    }
  }
  return fed;
}

export interface FuzzReport {
  readonly seed: number;
  readonly seconds: number;
  readonly fed: Readonly<Record<string, FuzzCounts>>;
  /** In bytes, after the first round and at the end. */
  readonly heap: readonly [early: number, late: number];
}

const BATCH_SIZE = 500;

/** Fuzzes each parser in turn until the time is up, with a new seed for each round. */
export function fuzzAll(seconds: number, seed: number): FuzzReport {
  const end = performance.now() + seconds * 1_000;
  const fed = Object.fromEntries(Object.keys(PARSERS).map((name) => [name, { read: 0, refused: 0 }]));
  let early = 0;
  for (let round = 0; round === 0 || performance.now() < end; round++) {
    for (const [name, sum] of Object.entries(fed)) {
      const { read, refused } = fuzz(name, BATCH_SIZE, seed + round);
      sum.read += read;
      sum.refused += refused;
    }
    if (round === 0) early = heapNow();
  }
  return { seed, seconds, fed, heap: [early, heapNow()] };
}

export function renderFuzzReport({ seed, seconds, fed, heap }: FuzzReport): string {
  const rows = Object.entries(fed).map(([name, { read, refused }]) =>
    [name.padEnd(16), ...[read, refused].map((count) => String(count).padStart(10))].join(''),
  );
  const [early, late] = heap.map((bytes) => (bytes / 2 ** 20).toFixed(1));
  return `${['damaged files          read   refused', ...rows].join('\n')}
Seed ${seed}, ${seconds} s: no unexpected exceptions. Heap: ${early} MB after the first round, ${late} MB at the end.
`;
}

/** Applies one to four mutations. Each replaces, deletes or duplicates some bytes, or truncates the input. */
function mutate(original: Buffer, random: Random): Buffer {
  let bytes = original;
  for (let changes = random.int(4); changes >= 0; changes--) {
    const from = random.int(bytes.length + 1);
    const to = Math.min(bytes.length, from + random.int(12));
    const [before, part, after] = [bytes.subarray(0, from), bytes.subarray(from, to), bytes.subarray(to)];
    const noise = Buffer.from(Array.from({ length: 1 + random.int(4) }, () => random.int(256)));
    const mutations = [
      [before, noise, after],
      [before, after],
      [before, part, part, after],
      [before, part],
    ];
    bytes = Buffer.concat(mutations[random.int(mutations.length)]!);
  }
  return bytes;
}

function contents(entries: readonly Entry[]): Uint8Array[] {
  return entries.filter(({ kind }) => kind === 'file').map(({ bytes }) => bytes(MAX_BYTES));
}

function zipOf(files: Readonly<Record<string, string>>): Buffer {
  return Buffer.concat([...zip(Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) })))]);
}

/** Builds a POSIX ustar archive with one file. */
function tarOf(name: string, text: string): Buffer {
  const header = Buffer.alloc(512);
  header.write(name);
  header.write(text.length.toString(8).padStart(11, '0'), 124);
  header.write('0', 156);
  header.write('ustar', 257);
  const data = Buffer.alloc(Math.ceil(text.length / 512) * 512);
  data.write(text);
  return Buffer.concat([header, data]);
}
