/** Puts the outcome of a run into words, for a recording's story and for the playground's live cluster. */
import type { NodeId } from '../../gossip/types.ts';
import { counted, nameNodes, outOf } from './moment.ts';
import { capitalized } from '../../platform/text/sentence.ts';

/** The playground comes before the lessons that explain the standard terms. */
const TERMS = {
  standard: { live: 'live', isDown: 'is down', dead: 'dead', partitioned: 'partitioned' },
  everyday: { live: 'working', isDown: 'has crashed', dead: 'down', partitioned: 'cut' },
} as const;

/** `live` counts the nodes that are up. `subject` is what spreads, such as `the rumor`. */
export type Fact =
  /** `when` is a phrase such as `after 5 rounds`. */
  | { readonly kind: 'reached all'; readonly subject: string; readonly live: number; readonly when: string }
  | {
      readonly kind: 'stalled' | 'cooled';
      readonly subject: string;
      readonly live: number;
      readonly reached: number;
    }
  /** The values are as they should be shown. */
  | {
      readonly kind: 'disagreement';
      readonly held: readonly { value: string; count: number }[];
      readonly empty: number;
    }
  /** `aware` nodes consider it dead. */
  | {
      readonly kind: 'undetected';
      readonly node: NodeId;
      readonly aware: number;
      readonly live: number;
      readonly isUnderWay: boolean;
    }
  | { readonly kind: 'detected'; readonly nodes: readonly NodeId[]; readonly live: number; readonly round?: number }
  | { readonly kind: 'split'; readonly state: 'partitioned' | 'healing' | 'healed'; readonly isComplete: boolean };

const MAX_LISTED_VALUES = 2;
const MAX_NAMED_NODES = 3;

export function narrate(fact: Fact, terms: keyof typeof TERMS = 'standard'): string {
  const { live, isDown, dead, partitioned } = TERMS[terms];
  const liveNode = `${live} node`;
  switch (fact.kind) {
    case 'reached all': {
      const all = fact.live === 1 ? `The only ${liveNode} knows` : `All ${counted(fact.live, liveNode)} know`;
      return `${all} ${fact.subject} ${fact.when}.`;
    }
    case 'cooled':
      return (
        `${capitalized(fact.subject)} reached ${outOf(fact.reached, fact.live, 'node')} before they all stopped ` +
        `spreading it. It missed ${counted(fact.live - fact.reached, 'node')}.`
      );
    case 'stalled':
      return `${capitalized(fact.subject)} stalls: it reaches only ${outOf(fact.reached, fact.live, 'node')}.`;
    case 'disagreement': {
      const holding = (count: number, what: string): string => `${counted(count, 'node holds', 'nodes hold')} ${what}`;
      const groups =
        fact.held.length > MAX_LISTED_VALUES
          ? [`they hold ${fact.held.length} different values`]
          : fact.held.map(({ value, count }) => holding(count, value));
      if (fact.empty > 0) groups.push(holding(fact.empty, 'nothing'));
      return `The nodes still disagree: ${groups.join(', and ')}.`;
    }
    case 'undetected': {
      const { node, aware, isUnderWay } = fact;
      if (aware === 0)
        return `Node ${node} ${isDown}, but no ${liveNode} considers it ${dead}${isUnderWay ? ' yet' : ''}.`;
      const share = outOf(aware, fact.live, liveNode);
      return `${isUnderWay ? `So far, only ${share} have` : `Only ${share}`} found out that node ${node} is ${dead}.`;
    }
    case 'detected': {
      const { nodes, round } = fact;
      const names = nodes.length > MAX_NAMED_NODES ? `the ${nodes.length} crashed nodes` : nameNodes(nodes);
      const all = `${round === undefined ? 'All' : `By round ${round}, all`} ${fact.live} ${liveNode}s`;
      return `${all} know that ${names} ${nodes.length === 1 ? 'is' : 'are'} ${dead}.`;
    }
    case 'split': {
      const state = { partitioned: `is ${partitioned}`, healing: 'is still split', healed: 'stays split' }[fact.state];
      return `The cluster ${state}: each side considers ${fact.isComplete ? '' : 'most of '}the other ${dead}.`;
    }
  }
}
