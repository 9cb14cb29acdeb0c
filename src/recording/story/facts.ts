/** How a run ended, as data. Its ending is worded from these facts. */
import type { NodeId } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import { splitIn, type Split } from '../camps.ts';
import {
  forgottenBy,
  holdsSince,
  isCutOff,
  isDown,
  knownByAll,
  latestHolders,
  liveNodes,
  opinionOf,
  partitionSide,
  splitsIntoGroups,
  valueIn,
} from '../reading.ts';
import type { FalseDeath, Frame, Recording } from '../recording.ts';
import { leastKnownCrash } from '../views/beliefs.ts';
import { VIEWS } from '../views/views.ts';

/** An update that reaches no further node for this many rounds has stalled. */
const STALLED_ROUNDS = 5;
/** Correct code can miss this many nodes for much longer. */
const LAST_FEW = 2;

/** All counts are of the nodes that are up at the end. */
export interface RunFacts {
  readonly live: number;
  /** The nodes that hold a value for the watched key, those that hold none, and those of them that once did. */
  readonly reached: number;
  readonly missed: number;
  readonly lost: number;
  /** The nodes that are still spreading the winning write, which last-writer-wins determines. */
  readonly hot: number;
  readonly reachedAllIn: number | undefined;
  /** The most common value comes first. */
  readonly held: readonly { readonly value: string; readonly count: number }[];
  /** The value of the winning write, if no node holds it. */
  readonly lostWrite: string | undefined;
  /** The round limit ended the run while the winning write was spreading to nodes that it can reach. */
  readonly needsMoreRounds: boolean;
  /** The round limit ended a run about membership during the detection of a crash, or the repair of a partition. */
  readonly isCutShort: boolean;
  /** The nodes that are down, starting with the one that the fewest peers know about. */
  readonly crashes: readonly Crash[];
  readonly falseDeaths: readonly FalseDeath[];
  /** The live nodes that a peer still considers dead. */
  readonly stillDead: number;
  /** The one of them that the most peers consider dead. */
  readonly mostDoubted: { readonly node: NodeId; readonly peers: number } | undefined;
  /** Known only if the run recorded each node's beliefs. */
  readonly split: Split | undefined;
  readonly isPartitioned: boolean;
  /** The first round after the partition, if the run has exactly one, with several nodes on each side. */
  readonly healedIn: number | undefined;
}

export interface Crash {
  readonly node: NodeId;
  /** The nodes that consider it dead, and the round since which all of them have. */
  readonly aware: number;
  readonly knownIn: number | undefined;
}

const FACTS = new WeakMap<Recording, RunFacts>();

export function factsOf(recording: Recording): RunFacts {
  if (!FACTS.has(recording)) FACTS.set(recording, collectFacts(recording, recording.frames.at(-1)!));
  return FACTS.get(recording)!;
}

function collectFacts(recording: Recording, last: Frame): RunFacts {
  const { frames, values, falseDeaths, features } = recording;
  const live = [...last.cells.keys()].filter((node) => !isDown(last, node));
  const held = values.map((value, index) => ({ value, count: last.holders[index] ?? 0 }));
  const doubted = recording.subjects.map((node, index) => ({ node, peers: last.opinions[index]?.dead ?? 0 }));
  const partitioned = frames
    .filter(({ round }) => partitionSide(recording, round) !== undefined)
    .map(({ round }) => round);
  const after = partitioned[0]! + partitioned.length;
  const healedIn = splitsIntoGroups(recording) && partitioned.at(-1) === after - 1 ? frames[after]?.round : undefined;
  return {
    healedIn,
    isCutShort: partitioned.at(-1) !== last.round && isCutShort(recording, last, healedIn),
    live: liveNodes(recording, last),
    reached: last.knowing,
    missed: last.susceptible,
    lost: forgottenBy(recording, last),
    hot: last.spreading,
    reachedAllIn: knownByAll(recording),
    held: held.filter(({ count }) => count > 0).sort((a, b) => b.count - a.count),
    lostWrite: held[last.latest]?.count === 0 ? values[last.latest] : undefined,
    needsMoreRounds: needsMoreRounds(recording, last, live),
    crashes: features.includes('probes') || recording.view === 'beliefs' ? crashesIn(recording, last) : [],
    falseDeaths,
    stillDead: last.falselyDead,
    mostDoubted: doubted
      .filter(({ node, peers }) => peers > 0 && !isDown(last, node))
      .sort((a, b) => b.peers - a.peers)[0],
    split: splitIn(recording.report ?? recording, last),
    isPartitioned: partitionSide(recording, last.round) !== undefined,
  };
}

function heldBy({ cells }: Frame, node: NodeId): number {
  return valueIn(cells[node]!);
}

function crashesIn(recording: Recording, last: Frame): Crash[] {
  const first = leastKnownCrash(recording, last);
  // Where members come and go, a newcomer need not know of every earlier death.
  if (first === undefined || last.members !== undefined) return [];
  const others = recording.followed.filter((node) => node !== first && isDown(last, node));
  return [first, ...others].map((node) => {
    const awareIn = (frame: Frame): number => opinionOf(recording, frame, node).dead;
    const knownIn = holdsSince(
      recording,
      (frame) => isDown(frame, node) && awareIn(frame) === liveNodes(recording, frame),
    );
    return { node, aware: awareIn(last), knownIn };
  });
}

function isCutShort(recording: Recording, last: Frame, healedIn: number | undefined): boolean {
  const { frames, ending, view, features, scenario } = recording;
  if (ending !== 'rounds' || view !== 'beliefs' || last.now.sent === 0) return false;
  const ago = (rounds: number): Frame => frames[Math.max(0, last.round - rounds)]!;
  const timeout = features.includes('suspicion') ? Math.ceil(scenario.suspicionTimeout / ROUND) : 0;
  const isDetecting = ({ node, aware, knownIn }: Crash): boolean =>
    knownIn === undefined &&
    (!isDown(ago(STALLED_ROUNDS + timeout), node) || aware > opinionOf(recording, ago(STALLED_ROUNDS), node).dead);
  if (crashesIn(recording, last).some(isDetecting)) return true;
  if (healedIn === undefined || !features.includes('sync') || last.falsePositives === 0) return false;
  // False positives rise for a few rounds after a partition heals, and only then fall.
  return last.round - healedIn <= STALLED_ROUNDS || last.falsePositives < ago(1).falsePositives;
}

/** Code may lack the rule that replaces a value, so only progress that the run has shown counts. */
function needsMoreRounds(recording: Recording, last: Frame, live: readonly NodeId[]): boolean {
  const { frames, ending, view, features } = recording;
  if (ending !== 'rounds' || VIEWS[view].messages !== 'watched' || last.spreading === 0) return false;
  // Without a merge rule, replicas that differ never agree.
  if (!features.includes('merge') && latestHolders(last) < last.knowing) return false;
  const holders = live.filter((node) => heldBy(last, node) === last.latest);
  // A rumor cools while it waits for a partition to heal.
  const round = features.includes('decay') ? last.round + 1 : Number.MAX_SAFE_INTEGER;
  const isReachable = (node: NodeId): boolean =>
    [holders[0]!, holders.at(-1)!].some((holder) => !isCutOff(recording, holder, node, round));
  const behind = live.filter((node) => heldBy(last, node) !== last.latest);
  const recent = frames.slice(-1 - Math.min(STALLED_ROUNDS, Math.ceil(last.round / 2)));
  const recentlyHeld = (matches: (value: number) => boolean): boolean =>
    holders.some((node) => recent.some((frame) => matches(heldBy(frame, node))));
  const replaces = recentlyHeld((value) => value !== -1 && value !== last.latest);
  const fills = behind.length <= LAST_FEW || recentlyHeld((value) => value === -1);
  return (
    recent.some(({ now }) => now.sent > 0) &&
    behind.some((node) => (heldBy(last, node) === -1 ? fills : replaces) && isReachable(node))
  );
}
