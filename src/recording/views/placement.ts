/** What the picture says about a node besides its state: its zone, and the part that the scenario gives it. */
import type { NodeId } from '../../gossip/types.ts';
import { NONE } from '../../sim/kinds.ts';
import { hasRollout, releaseOf, type Release } from '../../sim/members/rollout.ts';
import { foundersOf, type Scenario } from '../../sim/scenario.ts';
import { SERVER } from '../../sim/server.ts';

export interface Mark {
  /** The browser writes the word beside the nodes. The terminal adds the symbol to their numbers. */
  readonly word: string;
  readonly symbol: string;
  readonly nodes: readonly NodeId[];
}

export interface Placement {
  /** Each node's zone, as a letter. Empty if the run has a single zone. */
  readonly zones: readonly string[];
  /** Each has at least one node. */
  readonly marks: readonly Mark[];
}

const FIRST_ZONE = 'A'.charCodeAt(0);
const LATEST = new WeakMap<Scenario, { readonly round: number; readonly placement: Placement }>();

/** Returns the same object for as long as the round stays the same. */
export function placementOf(scenario: Scenario, round: number): Placement {
  const key = hasRollout(scenario) ? round : 0;
  if (LATEST.get(scenario)?.round !== key) {
    LATEST.set(scenario, { round: key, placement: { zones: zonesOf(scenario), marks: marksOf(scenario, round) } });
  }
  return LATEST.get(scenario)!.placement;
}

function zonesOf(scenario: Scenario): string[] {
  const { nodes, zones } = scenario;
  const founders = zones === 1 ? 0 : foundersOf(scenario).length;
  if (founders === 0) return [];
  const indexOf = (node: NodeId): number => Math.floor(((node % founders) * zones) / founders);
  return Array.from({ length: nodes }, (_, node) => String.fromCharCode(FIRST_ZONE + indexOf(node)));
}

function marksOf(scenario: Scenario, round: number): Mark[] {
  const { nodes, seeds, faults, server, fastClock, rejoinEvery } = scenario;
  const usesSeeds = rejoinEvery !== Infinity || faults.some(({ type }) => type === 'join');
  const running = (release: Release): NodeId[] =>
    hasRollout(scenario) ? [...Array(nodes).keys()].filter((node) => releaseOf(scenario, node, round) === release) : [];
  const marks: Mark[] = [
    { word: 'seed', symbol: '*', nodes: usesSeeds ? seeds.filter((seed) => seed < nodes) : [] },
    { word: 'server', symbol: 'S', nodes: server > 0 ? [SERVER] : [] },
    { word: 'fast clock', symbol: 'F', nodes: fastClock === NONE ? [] : [fastClock[0]] },
    { word: 'can read', symbol: '~', nodes: running('reads') },
    { word: 'upgraded', symbol: '+', nodes: running('sends') },
  ];
  return marks.filter((mark) => mark.nodes.length > 0);
}
