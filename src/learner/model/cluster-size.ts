/** Estimates the traffic of a cluster of any size from three short runs with the learner's settings. */
import type { Reading } from '../../course/claims/claims.ts';
import { CLUSTER_STEP } from '../../course/content/course-steps.ts';
import { COUNT, KILOBYTES_PER_SECOND, PER_SECOND, type Quantity } from '../../platform/text/read-number.ts';
import { counted } from '../../recording/story/moment.ts';
import { KNOB_DEFAULTS } from '../../sim/knobs.ts';
import type { Finding } from './findings.ts';
import { flagsOf, phrasesOf, type Tuning } from '../../course/claims/tuning.ts';
import { decidedTuning } from './settings.ts';

export interface ClusterSize {
  readonly nodes: number;
  readonly writes: number;
  readonly bandwidth: number;
}

export interface SizeField {
  readonly name: keyof ClusterSize;
  readonly label: string;
  readonly quantity: Quantity;
  readonly min: number;
  readonly max: number;
}

export const SIZE_FIELDS: readonly SizeField[] = [
  { name: 'nodes', label: 'Nodes', quantity: COUNT, min: 2, max: 100_000 },
  { name: 'writes', label: 'Writes per second, in the whole cluster', quantity: PER_SECOND, min: 0, max: 1_000_000 },
  { name: 'bandwidth', label: 'kB/s that each node may send', quantity: KILOBYTES_PER_SECOND, min: 1, max: 1e9 },
];

export const SIZING_READING: Reading = { measure: 'bytes', round: undefined };

const [SMALL, LARGE] = [12, 24];
/** In incident 6, a cluster overloads at about half of the rate that fills its links. */
const SAFE_SHARE = 0.5;
/** Probes fail if one digest occupies the link this long. In simulations, 0.66 s was healthy, and 0.92 s was not. */
const MAX_DIGEST_SECONDS = 0.8;

/** The arguments of `play` for two idle clusters, and for the larger one with a write per second. */
export function sizingRuns(findings: readonly Finding[]): string[][] {
  // The link fault sets the usual latency. It only replaces the step's own faults.
  const healthy = [String(CLUSTER_STEP.number), '--rounds', '40', '--slow', `all@1:${String(KNOB_DEFAULTS.latency)}`];
  const flags = flagsOf(trafficSettings(findings));
  const run = (nodes: number): string[] => [...healthy, ...flags, '--nodes', String(nodes)];
  return [run(SMALL), run(LARGE), [...run(LARGE), '--write-rate', '1']];
}

/** The decided settings that change the traffic of a healthy cluster. */
function trafficSettings(findings: readonly Finding[]): Partial<Tuning> {
  const { proxies: _proxies, suspicionTimeout: _timeout, ...others } = decidedTuning(findings);
  return others;
}

/** Undefined for a usable value. */
export function refuseSize({ min, max }: SizeField, value: number): string | undefined {
  return value >= min && value <= max ? undefined : `Enter a number from ${min} to ${max.toLocaleString('en')}.`;
}

/** `bytes` has the reading of each of `sizingRuns`. The results are in kB/s per node; `list` is a part of `idle`. */
export function estimateTraffic(
  [small = 0, large = 0, busy = 0]: readonly number[],
  nodes: number,
): { readonly idle: number; readonly perWrite: number; readonly list: number } {
  const perMember = (large - small) / (LARGE - SMALL);
  return {
    idle: (large + perMember * (nodes - LARGE)) / 1000,
    perWrite: (busy - large) / 1000,
    list: (perMember * nodes) / 1000,
  };
}

/** The paragraphs of the answer. `code` says whose code was measured. */
export function describeSize(
  findings: readonly Finding[],
  bytes: readonly number[],
  size: ClusterSize,
  code: string,
): string[] {
  const { nodes, writes, bandwidth } = size;
  const { idle, perWrite, list } = estimateTraffic(bytes, nodes);
  const total = idle + writes * perWrite;
  const ceiling = (bandwidth - idle) / perWrite;
  const interval = decidedTuning(findings).repairEvery;
  const digestSeconds = (list * (interval ?? KNOB_DEFAULTS.repairEvery)) / bandwidth;
  const burst = `each digest blocks the link for ${amount(digestSeconds)} s, and acks wait behind it.`;
  let verdict = 'That fits.';
  if (1000 * digestSeconds > KNOB_DEFAULTS.pingTimeout) verdict = `That leaves little margin: ${burst}`;
  if (total > SAFE_SHARE * bandwidth) verdict = 'That leaves little margin: one full queue can start an overload.';
  if (digestSeconds > MAX_DIGEST_SECONDS) verdict = `That does not fit, because ${burst}`;
  if (total > bandwidth) verdict = 'That does not fit.';
  const limit =
    ceiling > 0 && digestSeconds <= MAX_DIGEST_SECONDS
      ? `The links are full at ${amount(ceiling)} writes per second; plan for half of that.`
      : 'The member list alone is too much for these links: sync a part of it at a time, or compare hashes.';
  const settings = phrasesOf(trafficSettings(findings)).join(', ') || 'the default settings';
  return [
    `With ${counted(nodes, 'node')} and ${counted(writes, 'write')} per second, each node sends about ` +
      `${amount(total)} of its ${amount(bandwidth)} kB/s. ${verdict}`,
    `Probes and the member list take ${amount(idle)} kB/s, which grows with the cluster. Every node passes on every ` +
      `write, at ${amount(perWrite)} kB each. ${limit}`,
    `This is extrapolated from ${code}, on ${SMALL} and ${LARGE} nodes, with ${settings}, ` +
      `${KNOB_DEFAULTS.valueBytes}-byte values, 20 keys and no failures. More keys enlarge each digest, and a write ` +
      'that is quickly overwritten costs less.',
  ];
}

function amount(value: number): string {
  return value.toLocaleString('en', value < 100 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 });
}
