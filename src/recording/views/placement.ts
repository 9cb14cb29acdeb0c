/** Where each node runs, and which nodes are seeds. Both matter only in a run that a node joins. */
import type { NodeId } from '../../gossip/types.ts';
import { foundersOf, type Scenario } from '../../sim/scenario.ts';

export interface Placement {
  /** Each node's zone, as a letter. Empty if the run has a single zone. */
  readonly zones: readonly string[];
  readonly seeds: readonly NodeId[];
}

const FIRST_ZONE = 'A'.charCodeAt(0);
const PLACEMENTS = new WeakMap<Scenario, Placement>();

export function placementOf(scenario: Scenario): Placement {
  if (!PLACEMENTS.has(scenario)) PLACEMENTS.set(scenario, place(scenario));
  return PLACEMENTS.get(scenario)!;
}

function place(scenario: Scenario): Placement {
  const { nodes, zones, seeds, faults } = scenario;
  const hasJoin = faults.some(({ type }) => type === 'join');
  const founders = zones === 1 ? 0 : foundersOf(scenario).length;
  const zoneOf = (node: NodeId): string =>
    String.fromCharCode(FIRST_ZONE + Math.floor(((node % founders) * zones) / founders));
  return {
    zones: founders === 0 ? [] : Array.from({ length: nodes }, (_, node) => zoneOf(node)),
    seeds: hasJoin ? seeds.filter((seed) => seed < nodes) : [],
  };
}
