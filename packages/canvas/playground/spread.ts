/** Follows one spread, from a write until gossip has nothing left to do. Each finished spread is a row of results. */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import { isSameWrite, type NodeState, type Round, type RoundInput } from './cluster.ts';
import type { Row } from '../../../src/learner/model/record/playground-row.ts';

/** Without a change for this many rounds, repair is not going to find anything, and endless gossip is stuck. */
const ROUNDS_TO_GIVE_UP = { repair: 6, gossip: 10 };

export interface Spread extends Row {
  readonly age: number;
  readonly isOver: boolean;
  readonly isScripted: boolean;
  /** The writes that no client has knowingly replaced. If there are several, they conflict. */
  readonly contenders: readonly Update[];
  /** Those that were written during this spread. */
  readonly ownWrites: readonly Update[];
  /** Each way in which a node has given up one contender for another. */
  readonly switches: readonly (readonly [from: Update, to: Update])[];
  readonly repairedNodes: readonly NodeId[];
  /** The value of the latest write, if its node did not store it. */
  readonly ignored: string | undefined;
}

export interface Observed {
  readonly input: RoundInput;
  readonly before: readonly NodeState[];
  readonly round: Round;
  /** Whether the nodes are meant to stop spreading a rumor. */
  readonly hasDecay: boolean;
}

/** Returns `previous` itself if it is over, and the round has changed no value. */
export function followSpread(previous: Spread | undefined, observed: Observed): Spread | undefined {
  const { input, before, round } = observed;
  const held = before.map(({ update }) => update);
  const stored = round.writes.filter(({ isStored }) => isStored);
  for (const { update } of stored) held[update.writer] = update;
  const changes = round.nodes.flatMap(({ update: to }, node) =>
    to === undefined || isSameWrite(held[node], to) ? [] : [[held[node], to] as const],
  );
  const isChanged = stored.length > 0 || changes.length > 0;
  const isRunning = previous !== undefined && !previous.isOver;
  if (!isRunning && !isChanged && round.writes.length === 0) return previous;

  const spread = isRunning ? previous : begin(previous, observed);
  const age = spread.age + 1;
  const contenders = [
    ...spread.contenders.filter((each) => !stored.some((write) => isSameWrite(write.previous, each))),
    ...stored.map(({ update }) => update),
  ];
  const switches = [...spread.switches];
  for (const [from, to] of changes) {
    const isKnown = switches.some(([a, b]) => isSameWrite(a, from) && isSameWrite(b, to));
    if (!isKnown && contenders.some((each) => isSameWrite(each, from))) switches.push([from!, to]);
  }
  const repairs = round.transfers.filter(({ purpose, outcome }) => purpose === 'repair' && outcome === 'news');
  const repairedNodes = [...new Set([...spread.repairedNodes, ...repairs.map(({ to }) => to)])];
  const lastWrite = round.writes.at(-1);
  const ownWrites = [...spread.ownWrites, ...stored.map(({ update }) => update)];
  const news = ownWrites.length === 0 ? contenders : contenders.filter((each) => ownWrites.includes(each));
  const faults = (isChanged || spread.missed > 0) && {
    loss: Math.max(spread.loss, input.loss),
    wasCut: spread.wasCut || input.cut !== undefined,
    crashed: Math.max(spread.crashed, input.down.length),
  };
  const next: Spread = {
    ...spread,
    ...faults,
    hasRepair: spread.hasRepair || input.hasRepair,
    writes: ownWrites.length,
    rounds: isChanged ? age : spread.rounds,
    messages: spread.messages + round.cost.news + round.cost.repair,
    missed: missedBy(news, round.nodes, input.down).length,
    repaired: repairedNodes.length,
    isScripted: spread.isScripted || input.writes.some(({ isScripted }) => isScripted === true),
    isOpening: spread.isOpening === true || input.writes.some(({ isOpening }) => isOpening === true),
    ignored: lastWrite === undefined ? spread.ignored : lastWrite.isStored ? undefined : lastWrite.update.value,
    age,
    contenders,
    ownWrites,
    switches,
    repairedNodes,
  };
  return { ...next, isOver: isOver(next, observed) };
}

export function rowOf(spread: Row, { id: code, step }: { readonly id?: string; readonly step?: number } = {}): Row {
  const { fanout, loss, hasRepair, wasCut, crashed, writes, rounds, messages, missed, repaired } = spread;
  const origin = { ...(spread.isOpening === true && { isOpening: true }), ...(code !== undefined && { code, step }) };
  return { fanout, loss, hasRepair, wasCut, crashed, writes, rounds, messages, missed, repaired, ...origin };
}

/** The working nodes that hold a write. */
export function holdersOf(write: Update, nodes: readonly NodeState[], down: readonly NodeId[]): NodeId[] {
  return [...nodes.keys()].filter((node) => !down.includes(node) && isSameWrite(nodes[node]!.update, write));
}

/** The working nodes that lack the contender which most of them hold. */
export function missedBy(
  contenders: readonly Update[],
  nodes: readonly NodeState[],
  down: readonly NodeId[],
): NodeId[] {
  const [reached = []] = contenders.map((each) => holdersOf(each, nodes, down)).sort((a, b) => b.length - a.length);
  return [...nodes.keys()].filter((node) => !down.includes(node) && !reached.includes(node));
}

function begin(previous: Spread | undefined, { input, before }: Observed): Spread {
  const contenders = previous?.contenders.filter((each) => holdersOf(each, before, []).length > 0) ?? [];
  const settings = { fanout: input.fanout, loss: 0, hasRepair: false, wasCut: false, crashed: 0 };
  const figures = { writes: 0, rounds: 0, messages: 0, missed: 0, repaired: 0, age: 0 };
  const story = { contenders, ownWrites: [], switches: [], repairedNodes: [], ignored: undefined };
  return { ...settings, ...figures, ...story, isOver: false, isScripted: false };
}

function isOver({ age, rounds, missed }: Spread, { input, round, hasDecay }: Observed): boolean {
  const isQuiet = round.nodes.every(({ isHot }, node) => !isHot || input.down.includes(node));
  if (missed === 0 && (isQuiet || !hasDecay)) return true;
  if (!isQuiet) return age - rounds >= ROUNDS_TO_GIVE_UP.gossip;
  return !input.hasRepair || age - rounds >= ROUNDS_TO_GIVE_UP.repair;
}
