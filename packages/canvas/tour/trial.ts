/** One of a decision's runs, for the tour. */
import { measureByRound } from '../../../src/course/claims/claims.ts';
import { conditionsOf, trialArguments, type Decision } from '../../../src/course/claims/decision.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import { standardScenario, topicOf } from '../../../src/course/content/step-runs.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { KNOB_NAMES, knobRow } from '../../../src/sim/knobs.ts';
import { readSettings, scenarioOf, type Settings } from '../run/settings.ts';

/** After this much work, the page gets a turn. */
const SLICE_MS = 12;

/** A flag of `play` has the name of the attribute that sets the same thing. */
export function trialSettings(decision: Decision, value: string, seed: number): Settings {
  const words = trialArguments(decision, value, seed);
  const step = stepAt(Number(words[0]));
  const standard = standardScenario(step);
  const valueOf = (flag: string): string | null =>
    words.filter((_, i) => words[i - 1] === `--${flag}`).join(' ') || null;
  // This attribute differs from its flag.
  const renamed: Record<string, string | undefined> = {
    writes: valueOf('write')?.replace(/(\d+)=(\S*)@(\d+)/g, '$3:$1:$2'),
  };
  const given = readSettings({ getAttribute: (name) => renamed[name] ?? valueOf(name) });
  const defaults = KNOB_NAMES.filter((name) => valueOf(knobRow(name).flag) === null);
  return {
    ...given,
    ...Object.fromEntries(defaults.map((name) => [name, standard[name]])),
    step: step.number,
    nodes: Math.max(given.nodes, valueOf('nodes') === null ? standard.nodes : 0),
    view: topicOf(step, scenarioOf(given)),
    writes: renamed.writes === undefined ? standard.writes : given.writes,
    faults: given.faults.length > 0 ? given.faults : standard.faults,
  };
}

/** Runs trusted code on the page's own thread, in slices. */
export async function measureTrial(
  decision: Decision,
  value: string,
  seed: number,
  createNode: CreateNode,
  signal?: AbortSignal,
): Promise<Figure[]> {
  const settings = trialSettings(decision, value, seed);
  const run = {
    step: stepAt(settings.step),
    scenario: scenarioOf(settings),
    conditions: conditionsOf(decision),
  };
  let result: Figure[] = [];
  let deadline = 0;
  for (const figures of measureByRound(run, createNode)) {
    result = figures;
    if (performance.now() < deadline) continue;
    await new Promise((resolve) => setTimeout(resolve));
    signal?.throwIfAborted();
    deadline = performance.now() + SLICE_MS;
  }
  return result;
}
