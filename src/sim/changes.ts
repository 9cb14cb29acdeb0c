import type { NodeId } from '../gossip/types.ts';
import { percent } from '../platform/text/brief.ts';
import { DEFAULTS, isNodeFailure, newcomersOf, takesDown, type Fault, type Scenario } from './scenario.ts';

/*
 * Changes to the world from the start of a round on. The rounds before it stay as they were, for a
 * run depends on nothing that is scripted for later.
 */

/** So many rounds at least are played after a change, to see what comes of it. */
const ROUNDS_AFTER = 10;
/** A repair takes longer than the damage, and a run that stops halfway through looks as if it had failed. */
const ROUNDS_AFTER_REPAIR = 25;
const MOST_ROUNDS = 100_000;
const EARLY_CRASH_ROUND = 3;
const LETTERS = 26;

type LinkFault = Extract<Fault, { type: 'link' }>;

/** A scenario that was changed, and a sentence that says how. */
export interface Change {
  readonly scenario: Scenario;
  readonly said: string;
}

/** Is `node` down in `round`? */
export function isDownIn({ faults }: Scenario, node: NodeId, round: number): boolean {
  let down = newcomersOf({ faults }).has(node);
  let since = -1;
  for (const fault of faults) {
    if (!isNodeFailure(fault) || fault.node !== node || fault.at > round || fault.at < since) continue;
    down = takesDown(fault);
    since = fault.at;
  }
  return down;
}

/** Takes a node down from `round` on, or brings it back. Done twice in one round, it undoes itself. */
export function toggleNode(scenario: Scenario, node: NodeId, round: number): Change {
  const others = scenario.faults.filter((fault) => !isNodeFailure(fault) || fault.node !== node || fault.at !== round);
  const wanted = !isDownIn(scenario, node, round);
  const said = `node ${node} ${wanted ? 'goes down' : 'recovers'} in round ${round}`;
  if (isDownIn({ ...scenario, faults: others }, node, round) === wanted) return { scenario: withFaults(scenario, others, round), said };
  // A node that has left, or has yet to join, has no state to recover.
  const latest = others.filter(isNodeFailure).filter((fault) => fault.node === node && fault.at < round).sort((a, b) => b.at - a.at)[0];
  const faults: Fault[] = [...others, { type: wanted ? 'crash' : latest?.type === 'crash' ? 'recover' : 'join', node, at: round }];
  return { scenario: withFaults(scenario, faults, round, wanted ? ROUNDS_AFTER : ROUNDS_AFTER_REPAIR), said };
}

/** Is there a link in `round` that carries nothing? */
export function isCutIn({ faults }: Scenario, round: number): boolean {
  return faults.some((fault) => isCut(fault, round));
}

/** A partition drops everything, in both directions, between two groups that together contain every node. */
export function isPartition({ loss, from, to, oneWay }: LinkFault, nodes: number): boolean {
  if (loss !== 1 || oneWay === true || (from === 'all' && to === 'all')) return false;
  return from === 'all' || to === 'all' || new Set([...from, ...to]).size >= nodes;
}

/** Tells a partition from dead links that leave the nodes connected some other way. */
export function outageIn({ faults, nodes }: Scenario, round: number): 'partition' | 'link' | undefined {
  const cuts = faults.filter(carriesNothing).filter((fault) => lasts(fault, round));
  if (cuts.length === 0) return undefined;
  return cuts.some((fault) => isPartition(fault, nodes)) ? 'partition' : 'link';
}

/** Cuts the network in two halves from `round` on, or mends whatever is cut. */
export function toggleCut(scenario: Scenario, round: number): Change {
  if (isCutIn(scenario, round)) return mend(scenario, round);
  const half = Math.floor(scenario.nodes / 2);
  const ids = Array.from({ length: scenario.nodes }, (_, id) => id);
  const { scenario: cut } = cutBetween(scenario, [ids.slice(0, half), ids.slice(half)], round);
  return { scenario: cut, said: `nodes 0-${half - 1} are partitioned from ${half}-${scenario.nodes - 1} starting in round ${round}` };
}

/** From `round` on nothing passes between two groups. It takes the place of every other cut. */
export function cutBetween(scenario: Scenario, [from, to]: readonly [readonly NodeId[], readonly NodeId[]], round: number): Change {
  const others = mend(scenario, round).scenario.faults.filter((fault) => !(carriesNothing(fault) && fault.at > round));
  const said = `${from.length} nodes are partitioned from the other ${to.length} starting in round ${round}`;
  return { scenario: withFaults(scenario, [...others, { type: 'link', from, to, loss: 1, at: round }], round), said };
}

/** Whatever is cut in `round` is whole from then on. */
export function mend(scenario: Scenario, round: number): Change {
  const faults = scenario.faults.flatMap((fault) => (isCut(fault, round) ? endedBefore(fault as LinkFault, round) : [fault]));
  const event = outageIn(scenario, round) === 'link' ? 'the link is restored' : 'the partition heals';
  return { scenario: withFaults(scenario, faults, round, ROUNDS_AFTER_REPAIR), said: `${event} in round ${round}` };
}

/**
 * The round for a change to a run that has ended. A crash or a partition would find nothing left to disturb, so it
 * moves to the start. Anything else, such as a heal or a write, continues the run in round `next`.
 */
export function roundAfterEnd(scenario: Scenario, change: (round: number) => Change, next: number): number {
  function outageAddedIn(round: number): Fault | undefined {
    const added = change(round).scenario.faults.filter((fault) => !scenario.faults.includes(fault));
    return added.find((fault) => fault.at === round && (fault.type === 'crash' || carriesNothing(fault)));
  }
  const outage = outageAddedIn(next);
  if (outage === undefined) return next;
  // A partition must come before the rumor crosses it. A crash waits, so that the writer has pushed by then.
  let round = outage.type === 'crash' ? Math.min(next, EARLY_CRASH_ROUND) : 1;
  // Where the scenario already has this outage, the same action would end it.
  while (outageAddedIn(round) === undefined) round++;
  return round;
}

/** A client writes at `node` in `round`: something newer than all before, or `again` what was written first. */
export function writeAt(scenario: Scenario, node: NodeId, round: number, again = false): Change {
  const [first] = scenario.writes;
  const key = first?.key ?? DEFAULTS.writes[0]!.key;
  const earlier = scenario.writes.filter((write) => write.key === key);
  const version = again ? (first?.version ?? 1) : 1 + Math.max(0, ...earlier.map((write) => write.version));
  const value = again && first !== undefined ? first.value : String.fromCharCode('a'.charCodeAt(0) + (earlier.length % LETTERS));
  const said = `a client writes “${value}” to node ${node} in round ${round}`;
  return { scenario: longEnough({ ...scenario, writes: [...scenario.writes, { round, node, key, value, version }] }, round), said };
}

const LOSSES = [0, 0.05, 0.1, 0.2, 0.3, 0.5, 0.75];

/** The loss that holds for everybody in `round`: the scenario's, or that of the last link between all. */
export function lossIn({ loss, faults }: Scenario, round: number): number {
  return faults.reduce((latest, fault) => (isLossForAll(fault) && lasts(fault, round) ? (fault.loss ?? latest) : latest), loss);
}

/** One step more loss for everybody from `round` on, or one less; the same scenario where there is none. */
export function stepLoss(scenario: Scenario, more: boolean, round: number): Change {
  const now = lossIn(scenario, round);
  const loss = more ? (LOSSES.find((each) => each > now) ?? now) : (LOSSES.findLast((each) => each < now) ?? now);
  if (loss === now) return { scenario, said: `loss stays at ${percent(loss, 1)}` };
  const ended = scenario.faults.flatMap((fault) => (isLossForAll(fault) && lasts(fault, round) ? endedBefore(fault, round) : [fault]));
  // Where several links apply, the last one counts, and a cut has to stay a cut.
  const cuts = ended.filter((fault) => fault.type === 'link' && fault.loss === 1);
  const others = ended.filter((fault) => !cuts.includes(fault));
  const link: Fault = { type: 'link', from: 'all', to: 'all', loss, at: round };
  return { scenario: withFaults(scenario, [...others, link, ...cuts], round), said: `loss is ${percent(loss, 1)} starting in round ${round}` };
}

function withFaults(scenario: Scenario, faults: readonly Fault[], round: number, after?: number): Scenario {
  return longEnough({ ...scenario, faults }, round, after);
}

function longEnough(scenario: Scenario, round: number, after = ROUNDS_AFTER): Scenario {
  return { ...scenario, rounds: Math.min(MOST_ROUNDS, Math.max(scenario.rounds, round + after)) };
}

function lasts(fault: LinkFault, round: number): boolean {
  return fault.at <= round && round < (fault.until ?? Infinity);
}

function isCut(fault: Fault, round: number): boolean {
  return carriesNothing(fault) && lasts(fault, round);
}

function carriesNothing(fault: Fault): fault is LinkFault {
  return fault.type === 'link' && fault.loss === 1;
}

function isLossForAll(fault: Fault): fault is LinkFault {
  return fault.type === 'link' && fault.from === 'all' && fault.to === 'all' && fault.loss !== undefined && fault.loss < 1;
}

/** The fault until the start of `round`; nothing if it would only start then. */
function endedBefore(fault: LinkFault, round: number): Fault[] {
  return fault.at === round ? [] : [{ ...fault, until: round }];
}
