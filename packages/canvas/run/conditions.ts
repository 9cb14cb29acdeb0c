/** The faults that affect the network in a given round. */
import type { NodeId } from '../../../src/gossip/types.ts';
import { percent } from '../../../src/platform/text/brief.ts';
import { isPartition } from '../../../src/sim/changes.ts';
import type { LinkFault, Scenario } from '../../../src/sim/scenario.ts';
import { border, type Point } from './place.ts';
import type { Across } from './run-state.ts';

export interface Partition {
  readonly side: readonly NodeId[];
  /** Undefined if no straight line separates the sides. */
  readonly line: Across | undefined;
}

function linkFaultsIn({ faults }: Scenario, round: number): LinkFault[] {
  return faults.filter(
    (fault): fault is LinkFault => fault.type === 'link' && fault.at <= round && round < (fault.until ?? Infinity),
  );
}

export function partitionIn(scenario: Scenario, round: number): LinkFault | undefined {
  return linkFaultsIn(scenario, round).findLast((fault) => isPartition(fault, scenario.nodes));
}

export function outlineOf({ from, to }: LinkFault, places: readonly Point[]): Partition {
  const side = [from, to].find((group) => group !== 'all') ?? [];
  return { side, line: side.length > 1 ? border(places, new Set(side)) : undefined };
}

/** The nodes whose messages to or from every peer are delayed. */
export function slowNodesIn(scenario: Scenario, round: number): NodeId[] {
  return linkFaultsIn(scenario, round).flatMap(({ from, to, latency }) => {
    const groups = [from, to].filter((group) => group !== 'all');
    return latency !== undefined && groups.length === 1 ? groups[0]! : [];
  });
}

/** One phrase for each link fault that is in effect. */
export function describeConditions(scenario: Scenario, round: number): string[] {
  return linkFaultsIn(scenario, round).map((fault) => {
    const { from, to, oneWay, loss, latency } = fault;
    const link = `${rangesOf(from)} ${oneWay === true ? '→' : '↔'} ${rangesOf(to)}`;
    if (isPartition(fault, scenario.nodes)) return `Partition: ${link}`;
    const effects: string[] = [];
    if (loss !== undefined) effects.push(`${percent(loss)} loss`);
    if (latency !== undefined) effects.push(`${latency} ms latency`);
    return `${effects.join(', ')}: ${link}`;
  });
}

const MAX_RANGES = 3;

function rangesOf(group: LinkFault['from']): string {
  if (group === 'all') return 'all';
  const ranges: [NodeId, NodeId][] = [];
  for (const node of group.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last?.[1] === node - 1) last[1] = node;
    else ranges.push([node, node]);
  }
  if (ranges.length > MAX_RANGES) return `${group.length} nodes`;
  return ranges.map(([first, last]) => (first === last ? first : `${first}–${last}`)).join(', ');
}
