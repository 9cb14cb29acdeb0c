import { join } from 'node:path';
import { MILLISECONDS } from '../../platform/text/read-number.ts';
import { bundleInto } from '../../cluster/bundle.ts';
import { fromHex, makeSecret, usualHost } from '../../cluster/invitation.ts';
import { drawFirst } from '../../cluster/numbering.ts';
import { readScript, type Deed } from '../../cluster/script.ts';
import { codeFolder } from '../../course/source/code-folder.ts';
import { nameOf } from '../../platform/fs/file-errors.ts';
import { makeFolder } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { CLUSTER_STEP } from '../../course/content/course-steps.ts';
import { fileOf } from '../../course/content/step.ts';
import type { NodeId } from '../../gossip/types.ts';
import type { Arguments } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';
import { addressesOf, isForMany, isMistyped, loopbackOr } from '../../wire/own-addresses.ts';
import { firstUnreadable, missingStep } from '../../course/source/diagnose.ts';

export const NODES = 8;
const MOST_NODES = 200;
export const ROUND = 1_000;
export const ROUNDS = 25;
/** So many members more than at the start can be started by key. */
const SPARE = 24;
/** Where memberlist listens, too. */
export const OPEN_PORT = 7946;
/** Ids stay readable, and far from where envelopes end. */
const MOST_FIRST = 2 ** 40;
const PLACE = /^(\[[\da-fA-F:.%\w]+\]|[\w.-]{1,253}):(\d{1,5})$/;

/** What the flags of `cluster` come to. */
export interface Settings {
  readonly program: string;
  readonly codeOf: (id: NodeId) => string;
  readonly nodes: number;
  /** The members that there can be: those that run, and those that may be started. */
  readonly capacity: number;
  readonly round: number;
  /** Infinity: until it is ended. */
  readonly rounds: number;
  readonly deeds: readonly Deed[];
  readonly seed: number;
  /** Others may join, and are told how. */
  readonly open: boolean;
  readonly seeds: readonly string[];
  readonly secret: string;
  readonly label: string | undefined;
  readonly host: string;
  readonly port: number;
  readonly first: NodeId;
}

export async function settingsOf(args: Arguments): Promise<Settings> {
  if (args.positionals.length > 0) throw new UsageError(`unexpected argument ${JSON.stringify(args.positionals[0])}; cluster always runs step 08`);
  const nodes = args.wholeNumber('nodes', 1, MOST_NODES) ?? NODES;
  const rounds = args.wholeNumber('rounds', 0, 100_000) ?? ROUNDS;
  const deeds = readScript(args.text('script') ?? '', rounds === 0 ? Infinity : rounds, nodes);
  const highest = Math.max(nodes - 1, ...deeds.map((deed) => ('id' in deed ? deed.id : 0)));
  const place = await placeOf(args);
  const folder = join(ROOT, '.workshop', 'cluster');
  makeFolder(folder);
  return {
    ...place,
    nodes,
    rounds: rounds === 0 ? Infinity : rounds,
    deeds,
    capacity: Math.max(2, highest + 1, args.text('script') === undefined ? nodes + SPARE : 0),
    round: args.wholeNumber('round', 50, 60_000, MILLISECONDS) ?? ROUND,
    seed: args.wholeNumber('seed', 0, 1e9) ?? 1,
    program: await bundleInto(folder, join(ROOT, 'src', 'cluster', 'member.ts')),
    codeOf: await codesOf(args, folder, nodes),
  };
}

type Place = Pick<Settings, 'open' | 'seeds' | 'secret' | 'label' | 'host' | 'port' | 'first'>;

/** Where the members are, and whose they are. */
async function placeOf(args: Arguments): Promise<Place> {
  const [open, seeds] = [args.on('open'), args.texts('join')];
  const read = (text?: string): string | undefined => (text !== undefined && args.on('hex') ? fromHex(text) : text);
  const secret = read(args.text('secret'));
  const wrong = seeds.find((seed) => !isPlace(seed));
  if (wrong !== undefined) throw new UsageError(`--join ${wrong}: expected HOST:PORT, for example 192.168.1.5:${OPEN_PORT} or [::1]:${OPEN_PORT}`);
  const host = args.text('host')?.replace(/^\[(.+)\]$/, '$1') ?? usualHost(open, seeds);
  if (PLACE.test(host) || host === '' || isMistyped(host) || isForMany(host)) {
    throw new UsageError(`--host ${host || '""'}: expected an address of this machine; set the port with --port`);
  }
  if (seeds.length > 0 && secret === undefined) throw new UsageError('--join needs --secret: the cluster ignores members without its shared secret');
  if (secret === '') throw new UsageError('--secret is empty; use the secret that the other members were started with');
  const port = args.wholeNumber('port', 0, 65_535) ?? (open ? OPEN_PORT : 0);
  // Docker has the same address on every laptop. If our own member answered there, the search would end.
  const others = seeds.filter((seed) => !addressesOf(host, port).includes(seed));
  return {
    open,
    seeds: others.length > 0 ? others : seeds,
    secret: secret ?? makeSecret(),
    label: read(args.text('label')),
    host: await loopbackOr(host),
    port,
    first: args.wholeNumber('first', 0, MOST_FIRST) ?? (seeds.length > 0 ? drawFirst() : 0),
  };
}

function isPlace(text: string): boolean {
  const [, host = '', port = 0] = PLACE.exec(text) ?? [];
  return !isMistyped(host) && Number(port) >= 1 && Number(port) <= 65_535;
}

/** Which code each member runs. */
async function codesOf(args: Arguments, folder: string, nodes: number): Promise<(id: NodeId) => string> {
  const step = CLUSTER_STEP;
  const bundled = async (code: string, flag?: string): Promise<string> => {
    const from = codeFolder(code, step, flag);
    try {
      return await bundleInto(folder, join(from, fileOf(step)));
    } catch (error) {
      throw unreadableIn(from, error) ?? error;
    }
  };
  const own = await bundled(args.text('code') ?? 'steps');
  const mixed = args.text('with');
  if (mixed === undefined) return () => own;
  const [, named, count] = /^(.+):(\d+)$/.exec(mixed) ?? [];
  if (named === undefined || Number(count) > nodes) throw new UsageError(`--with ${mixed}: expected FOLDER:N with N at most ${nodes}, for example solutions:4`);
  const other = await bundled(named, '--with');
  return (id) => (id >= nodes - Number(count) && id < nodes ? other : own);
}

/** What a look at the files says better than whoever tried to run them. */
function unreadableIn(folder: string, error: unknown): UsageError | undefined {
  const why = firstUnreadable(folder, CLUSTER_STEP) ?? missingStep(folder, error);
  return why === undefined ? undefined : new UsageError(`${nameOf(folder)}/${why}`);
}
