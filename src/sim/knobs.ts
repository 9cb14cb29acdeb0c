import type { Decay, NodeSetup, ProbeOrder } from '../gossip/types.ts';
import { ROUND } from '../host/node/round.ts';
import { BYTES, KILOBYTES_PER_SECOND, MILLISECONDS, ROUNDS } from '../platform/text/read-number.ts';
import { choice, fraction, limit, nodeList, NONE, pair, schedule, span, whole, type Kind, type Pair, type Schedule } from './kinds.ts';
import type { VersionRule } from './versions.ts';

/** What a node is told besides who it is. */
export type NodeKnobs = Omit<NodeSetup, 'id' | 'members' | 'random'>;

/** Something about a run that can be turned. */
export interface Knob<T> {
  readonly kind: Kind<T>;
  readonly default: T;
  /** Who is handed it: each node, in its setup, or only the world around them. */
  readonly to: 'node' | 'world';
  /** The flag of `play`, and the attribute in the deck. */
  readonly flag: string;
  /** What stands for the value in the help: `--seed N`. */
  readonly value: string;
  readonly help: string;
}

export const MOST_NODES = 2_000_000;
const MOST_ROUNDS = 100_000;
/** No message and no time-out outlasts so many milliseconds. */
export const MOST_MS = 1000 * ROUND;

const ROLLOUT = pair('+', [1, 0], 'the first round and the rounds between nodes, such as 5+3');

/**
 * Every knob, a row each. Types, defaults, checks, flags, what a node is set up with and what the
 * deck can show are read off these. A node's knob has its type and its meaning in NodeSetup, the
 * word that steps know; without a row here, nothing compiles.
 */
const KNOBS = {
  nodes: { kind: whole(2, MOST_NODES), default: 40, to: 'world', flag: 'nodes', value: 'N', help: 'number of nodes' },
  /** The most rounds that are played; a run ends before that when nothing is left to happen. */
  rounds: { kind: whole(1, MOST_ROUNDS, ROUNDS), default: 30, to: 'world', flag: 'rounds', value: 'N', help: 'maximum number of rounds' },
  seed: { kind: whole(0, Number.MAX_SAFE_INTEGER), default: 1, to: 'world', flag: 'seed', value: 'N', help: 'random seed; the same seed gives the same run' },
  fanout: { kind: whole(1, MOST_NODES), default: 1, to: 'node', flag: 'fanout', value: 'N', help: 'number of peers each node gossips to per round' },
  k: { kind: whole(1, 1000), default: 2, to: 'node', flag: 'k', value: 'N', help: 'step 04: a rumor cools after k counted pushes (counter) or with probability 1/k (coin)' },
  decay: {
    kind: choice<Decay>('feedback-counter', 'feedback-coin', 'blind-counter', 'blind-coin'),
    default: 'feedback-counter',
    to: 'node',
    flag: 'decay',
    value: 'KIND',
    help: 'step 04: feedback-counter, or with the bonus task, feedback-coin, blind-counter or blind-coin',
  },
  /** The probability that a message is lost. */
  loss: { kind: fraction, default: 0, to: 'world', flag: 'loss', value: 'P', help: 'probability that a message is lost, 0 to 1' },
  /** The probability that a message that is not lost arrives twice. */
  duplicate: {
    kind: fraction,
    default: 0,
    to: 'world',
    flag: 'duplicate',
    value: 'P',
    help: 'probability that a message is delivered twice, 0 to 1',
  },
  /** How long a message travels, in milliseconds: always so long, or between two bounds. */
  latency: { kind: span(1, MOST_MS), default: 50, to: 'world', flag: 'latency', value: 'MS', help: 'message latency, fixed (50) or a range (20-200); a round lasts 1000 ms' },
  bandwidth: {
    kind: limit(1, { ...KILOBYTES_PER_SECOND, isWhole: true }),
    default: Infinity,
    to: 'world',
    flag: 'bandwidth',
    value: 'KB',
    help: 'kB per second that each node can send, or unlimited; its queue holds two seconds of traffic; up to 200 nodes',
  },
  gossipCap: {
    kind: limit(1, { ...KILOBYTES_PER_SECOND, isWhole: true }),
    default: Infinity,
    to: 'world',
    flag: 'gossip-cap',
    value: 'KB',
    help: 'kB per second of --bandwidth that gossip and syncs may use; probes get the rest, and never wait behind them',
  },
  writeRate: {
    kind: schedule(100),
    default: 0 as Schedule,
    to: 'world',
    flag: 'write-rate',
    value: 'N',
    help: 'steps 04 to 09: writes per second in the whole cluster, 0 to 100, spread over 20 keys; 1,5@10 changes to 5 in round 10; up to 200 nodes',
  },
  valueBytes: {
    kind: whole(1, 2000, BYTES),
    default: 200,
    to: 'world',
    flag: 'value-bytes',
    value: 'N',
    help: 'size of each value that --write-rate writes, 1 to 2000',
  },
  server: {
    kind: whole(0, MOST_NODES),
    default: 0,
    to: 'world',
    flag: 'server',
    value: 'N',
    help: 'step 02: instead of gossip, node 0 sends each write to N nodes a round, and retries until they reply',
  },
  versions: {
    kind: choice<VersionRule>('given', 'counter', 'clock', 'hybrid'),
    default: 'given',
    to: 'world',
    flag: 'versions',
    value: 'RULE',
    help: "steps 03 to 08: a write's version is given, or its node takes a counter, its clock, or a hybrid of both",
  },
  fastClock: {
    kind: pair(':', [0, 1], 'a node and its lead in seconds, such as 25:60'),
    default: NONE as Pair,
    to: 'world',
    flag: 'fast-clock',
    value: 'NODE:SECONDS',
    help: "with --versions: this node's clock is ahead of the others",
  },
  pingTimeout: { kind: whole(1, ROUND - 1, MILLISECONDS), default: 300, to: 'node', flag: 'ping-timeout', value: 'MS', help: 'step 05: how long to wait for an ack' },
  proxies: { kind: whole(0, MOST_NODES), default: 3, to: 'node', flag: 'proxies', value: 'N', help: 'step 05: number of proxies for an indirect probe' },
  probeOrder: {
    kind: choice<ProbeOrder>('round-robin', 'random'),
    default: 'round-robin',
    to: 'node',
    flag: 'probe-order',
    value: 'ORDER',
    help: 'step 05: round-robin or random',
  },
  suspicionTimeout: { kind: whole(1, MOST_MS, MILLISECONDS), default: 4500, to: 'node', flag: 'suspicion-timeout', value: 'MS', help: 'step 06: how long a suspect has to refute' },
  repairEvery: { kind: whole(1, MOST_ROUNDS, ROUNDS), default: 5, to: 'node', flag: 'repair-every', value: 'N', help: 'step 07: sync with a random member every N rounds' },
  // Long enough for six comparisons, after which every living node of the usual 40 has heard of a delete.
  graceRounds: { kind: whole(1, MOST_ROUNDS, ROUNDS), default: 30, to: 'node', flag: 'grace-rounds', value: 'N', help: 'step 07: a tombstone is discarded after twice this many rounds; with the bonus task, it is synced only for this many' },
  budget: { kind: limit(1), default: Infinity, to: 'node', flag: 'budget', value: 'N', help: 'step 07 bonus task: maximum updates per message, or unlimited' },
  seeds: { kind: nodeList, default: [0, 1, 2] as readonly number[], to: 'world', flag: 'seed-nodes', value: 'IDS', help: 'step 08: the nodes that a newcomer contacts, such as 0,8,16' },
  zones: { kind: whole(1, 26), default: 1, to: 'world', flag: 'zones', value: 'N', help: 'step 08: label the first members as N equal zones, and newcomers as their replacements in order' },
  rememberDead: { kind: limit(1, ROUNDS), default: Infinity, to: 'world', flag: 'remember-dead', value: 'N', help: 'step 08: forget a member N rounds after its death, or unlimited' },
  sendField: {
    kind: ROLLOUT,
    default: NONE as Pair,
    to: 'world',
    flag: 'send-field',
    value: 'ROUND+N',
    help: 'step 08: from ROUND, one node every N rounds gets a release that sends one more field, and can read it',
  },
  readField: {
    kind: ROLLOUT,
    default: NONE as Pair,
    to: 'world',
    flag: 'read-field',
    value: 'ROUND+N',
    help: 'step 08: the same, for a release that can read that field, but does not send it',
  },
  rejoinEvery: { kind: limit(1, ROUNDS), default: Infinity, to: 'world', flag: 'rejoin-every', value: 'N', help: 'step 08: every N rounds, sync with a seed node that is not a live member' },
} satisfies { readonly [K in keyof NodeKnobs]: Knob<NodeKnobs[K]> & { readonly to: 'node' } } & Readonly<Record<string, Knob<unknown>>>;

type ValueOf<K> = K extends { readonly kind: Kind<infer T> } ? T : never;

/** A value for every knob. */
export type Knobs = { readonly [K in keyof typeof KNOBS]: ValueOf<(typeof KNOBS)[K]> };

export const KNOB_NAMES = Object.keys(KNOBS) as readonly (keyof Knobs)[];

/** The row of a knob whose name is only known at run time. */
export function knobRow(name: keyof Knobs): Knob<unknown> {
  return KNOBS[name] as Knob<unknown>;
}

export const KNOB_DEFAULTS = Object.fromEntries(KNOB_NAMES.map((name) => [name, KNOBS[name].default])) as Knobs;

export const NODE_KNOBS = KNOB_NAMES.filter((name) => KNOBS[name].to === 'node');

/** Those of the knobs that a node is set up with. */
export function nodeKnobs(knobs: Knobs): NodeKnobs {
  return Object.fromEntries(NODE_KNOBS.map((name) => [name, knobs[name]])) as unknown as NodeKnobs;
}

/** Throws a ScenarioError at the first knob that is turned too far. */
export function checkKnobs(knobs: Knobs): void {
  for (const name of KNOB_NAMES) KNOBS[name].kind.check(name, knobs[name]);
}
