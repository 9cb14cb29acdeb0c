/** Turns what an investigation wants to see into a scenario. Both editions and `publish` share it. */
import type { NodeId } from '../../gossip/types.ts';
import type { Fault, Scenario } from '../../sim/scenario.ts';
import { stepAt } from '../content/course-steps.ts';
import type { Step } from '../content/step.ts';
import { demoFile } from '../source/recorded-nodes.ts';
import type { Query } from './investigation.ts';
import { swapped, type Swap } from './variants.ts';
import type { WantedRun } from '../scenario/wanted-run.ts';

export interface PlannedRun extends Pick<Query, 'conditions' | 'hasEvidence' | 'omitsLog'> {
  readonly step: Step;
  readonly scenario: Scenario;
}

export function planRun(
  { run, swap, target, conditions, hasEvidence, omitsLog }: Query,
  runFor: (words: readonly string[]) => WantedRun,
): PlannedRun {
  const { step, scenario: written } = runFor(run).request;
  const scenario = withSwappedNodes(written, swap);
  const planned = { step: stepAt(step), scenario, conditions, hasEvidence, omitsLog };
  if (target === undefined) return planned;
  const symptom = withSwappedNodes(runFor(target.symptom).request.scenario, swap);
  return { ...planned, scenario: withTarget(scenario, symptom, target.node) };
}

/** Where a student edition keeps what the reference solution does in a run. */
export function observationFile({ step, scenario }: PlannedRun): string {
  return demoFile(step, scenario).replace('.json.gz', '.observed.json.gz');
}

function withSwappedNodes(scenario: Scenario, swap: Swap | undefined): Scenario {
  if (swap === undefined) return scenario;
  const group = (nodes: readonly NodeId[] | 'all'): readonly NodeId[] | 'all' =>
    nodes === 'all' ? nodes : nodes.map((node) => swapped(node, swap));
  return {
    ...scenario,
    writes: scenario.writes.map((write) => ({ ...write, node: swapped(write.node, swap) })),
    faults: scenario.faults.map((fault): Fault => {
      if (fault.type === 'link') return { ...fault, from: group(fault.from), to: group(fault.to) };
      return { ...fault, node: swapped(fault.node, swap) };
    }),
  };
}

/** The incident's faults stay where they are, and those that the remedy adds move to `node`. */
function withTarget(remedy: Scenario, symptom: Scenario, node: NodeId): Scenario {
  const known = new Set(symptom.faults.map((fault) => JSON.stringify(fault)));
  const added = remedy.faults.filter((fault) => !known.has(JSON.stringify(fault)));
  const moved = added.map((fault) => (fault.type === 'link' ? fault : { ...fault, node }));
  return { ...remedy, faults: [...symptom.faults, ...moved] };
}
