/** The options of `join`, and the settings that the library gives to the steps. */
import type { NodeId, NodeSetup, Random } from '../../../src/gossip/types.ts';

export interface Options {
  /** Unique in the cluster. A member keeps its name when it restarts. */
  readonly name: string;
  /** A random string that all members share. It encrypts and authenticates every datagram. */
  readonly secret: string;
  /** Where to look for members, as `host:port`. A host name may have several addresses, and they may change. */
  readonly seeds?: readonly string[];
  /** The IP address or host name to listen on; `0.0.0.0` or `::` for all interfaces. Default: loopback. */
  readonly host?: string;
  /** The UDP port to listen on; 0 for any. Default: that of the first seed that is free on this host, or else any. */
  readonly port?: number;
  /** The probe and gossip interval in milliseconds, the same for all members. Default: 1000. */
  readonly round?: number;
  /**
   * How long a deletion is remembered, in milliseconds. A member that is unreachable for longer can bring the deleted
   * key back. Default: 24 hours.
   */
  readonly tombstoneLifetime?: number;
  /** To how many random peers a member pushes a rumor. Default: 2. */
  readonly fanout?: number;
  /** A rumor cools after this many redundant pushes in a row. Default: 3. */
  readonly k?: number;
  /** How many peers a member asks to probe one that has not replied. Default: 3. */
  readonly proxies?: number;
  /** How long a suspect has to refute, in milliseconds. Default: 4.5 rounds. */
  readonly suspicionTimeout?: number;
  /** The rounds between a member's syncs. Default: 5. */
  readonly repairEvery?: number;
  /** For how many rounds a dead member stays listed. Its address is retried after that, too. Default: 3,600. */
  readonly rememberDead?: number;
}

export type Config = Options & Required<Omit<Options, 'host' | 'port'>>;

/** The steps assume that a round lasts this many milliseconds. Their timers are scaled to the `round` option. */
export const STEP_ROUND = 1_000;
const DAY = 24 * 60 * 60 * 1_000;
export const SUSPICION_ROUNDS = 4.5;
/** Node fires a longer timer at once. */
export const MAX_TIMEOUT = 2 ** 31 - 1;

/** The options that count something. The library's work for each rumor or probe grows with the first three. */
export const COUNTS = {
  fanout: { fallback: 2, min: 1, max: 100 },
  k: { fallback: 3, min: 1, max: 100 },
  proxies: { fallback: 3, min: 0, max: 100 },
  repairEvery: { fallback: 5, min: 1, max: 1000 },
  rememberDead: { fallback: 3_600, min: 1, max: 1_000_000 },
};
const OPTION_NAMES = [
  ...['name', 'secret', 'seeds', 'host', 'port', 'round', 'tombstoneLifetime', 'suspicionTimeout'],
  ...Object.keys(COUNTS),
];

export const random: Random = {
  next: () => Math.random(),
  int: (below) => Math.floor(Math.random() * below),
};

/** Validates the options and fills in defaults. */
export function configure(options: Options): Config {
  const { name, secret, host, port, seeds = [], round = STEP_ROUND, tombstoneLifetime = DAY } = options ?? {};
  if (!name || !secret) throw new TypeError('join needs a unique name and a shared secret');
  for (const [option, value] of Object.entries({ name, secret, host: host ?? '' })) {
    if (typeof value !== 'string') throw new TypeError(`the ${option} must be a string`);
  }
  // Only a warning, because an application may pass its whole configuration.
  for (const option of Object.keys(options)) {
    if (OPTION_NAMES.includes(option)) continue;
    process.emitWarning(`join ignores the unknown option "${option}"; its options are ${OPTION_NAMES.join(', ')}`);
  }
  if (!Array.isArray(seeds)) throw new TypeError("seeds must be an array, such as ['127.0.0.1:7001']");
  if (port !== undefined && !(Number.isInteger(port) && port >= 0 && port <= 65_535)) {
    throw new RangeError(`port must be an integer from 0 to 65535, but is the ${typeof port} ${port}`);
  }
  for (const [option, value] of Object.entries({ round, tombstoneLifetime })) {
    // A numeric string, as from an environment variable, works too.
    if (['number', 'string'].includes(typeof value) && value > 0) continue;
    throw new RangeError(`${option} must be a positive number of milliseconds, but is the ${typeof value} ${value}`);
  }
  // Node fires a timer at once if it is longer than 24 days, and a suspicion lasts several rounds.
  if (round > DAY) throw new RangeError('round must be a finite number of milliseconds, and at most a day');
  return {
    ...options,
    seeds,
    round: Number(round),
    tombstoneLifetime: Number(tombstoneLifetime),
    fanout: readCount(options, 'fanout'),
    k: readCount(options, 'k'),
    proxies: readCount(options, 'proxies'),
    suspicionTimeout: readSuspicionTimeout(options, Number(round)),
    repairEvery: readCount(options, 'repairEvery'),
    rememberDead: readCount(options, 'rememberDead'),
  };
}

/** A numeric string counts as its number. Anything else that is not a number gives NaN. */
function toNumber(value: unknown): number {
  return typeof value === 'number' || (typeof value === 'string' && value.trim() !== '') ? Number(value) : NaN;
}

function readCount(options: Options, option: keyof typeof COUNTS): number {
  const { fallback, min, max } = COUNTS[option];
  const value = options[option] ?? fallback;
  const count = toNumber(value);
  if (Number.isInteger(count) && count >= min && count <= max) return count;
  throw new RangeError(`${option} must be an integer from ${min} to ${max}, but is the ${typeof value} ${value}`);
}

/** A suspect is pinged twice per round, so a shorter timeout could expire before it has had a chance to refute. */
function readSuspicionTimeout({ suspicionTimeout: value }: Options, round: number): number {
  const timeout = toNumber(value ?? SUSPICION_ROUNDS * round);
  if (timeout >= round && timeout <= MAX_TIMEOUT) return timeout;
  const range = `from one round (${round}) to ${MAX_TIMEOUT}`;
  throw new RangeError(`suspicionTimeout must be milliseconds ${range}, but is the ${typeof value} ${value}`);
}

export function nodeSetup(id: NodeId, config: Config): NodeSetup {
  const { fanout, k, proxies, suspicionTimeout, repairEvery, round } = config;
  return {
    id,
    members: [id],
    random,
    fanout,
    k,
    decay: 'feedback-counter',
    pingTimeout: 300,
    proxies,
    probeOrder: 'round-robin',
    suspicionTimeout: Math.round((suspicionTimeout * STEP_ROUND) / round),
    repairEvery,
    // Disabled because they need bonus tasks. The library expires tombstones and rate-limits deltas itself.
    graceRounds: Infinity,
    budget: Infinity,
  };
}
