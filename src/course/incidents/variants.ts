/** A variant is the same incident with another culprit. Equal numbers give a whole class the same one. */
import type { NodeId } from '../../gossip/types.ts';
import type { Incident, IncidentRun } from '../content/incidents.ts';

export const MAX_VARIANT = 999;

/** Two nodes that trade places. */
export type Swap = readonly [NodeId, NodeId];

export function swapped(node: NodeId, [one, other]: Swap): NodeId {
  if (node === one) return other;
  return node === other ? one : node;
}

/** Variant 1 is the incident as written. The others go through all candidates before one repeats. */
export function swapFor({ diagnosis }: Incident, variant: number): Swap | undefined {
  if (diagnosis?.culprit === undefined) return undefined;
  const { culprit, candidates } = diagnosis;
  // Counting up would make the next culprit easy to guess.
  const scrambled = (node: NodeId): number => Math.imul(node + 1, 0x9e3779b1) >>> 0;
  const others = candidates.filter((node) => node !== culprit).sort((a, b) => scrambled(a) - scrambled(b));
  const other = [culprit, ...others][(variant - 1) % (others.length + 1)]!;
  return other === culprit ? undefined : [culprit, other];
}

/** The incident's text and claims, with two nodes swapped. */
export function withSwap(incident: Incident, swap: Swap | undefined): Incident {
  if (swap === undefined || incident.diagnosis === undefined) return incident;
  const rename = (text: string): string =>
    text.replaceAll(/(?<=\b[Nn]ode )\d+/g, (node) => String(swapped(Number(node), swap)));
  const claimsOf = ({ conditions }: IncidentRun): IncidentRun['conditions'] =>
    conditions.map((each) =>
      each.measure === 'accusers' ? { ...each, expected: String(swapped(Number(each.expected), swap)) } : each,
    );
  return {
    ...incident,
    briefing: incident.briefing.map(rename),
    hints: incident.hints.map(rename),
    conditions: claimsOf(incident),
    diagnosis: { ...incident.diagnosis, culprit: swap[1] },
    remedies: incident.remedies.map((each) => ({
      ...each,
      title: rename(each.title),
      outcome: each.outcome.map(rename),
      conditions: claimsOf(each),
    })),
    explanation: incident.explanation.map(rename),
  };
}
