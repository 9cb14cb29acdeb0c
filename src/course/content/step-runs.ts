/** A step's own runs, and the views that show them. */
import { deepFreeze } from '../../platform/deep-freeze.ts';
import type { ViewName } from '../../recording/recording.ts';
import { changesMembership, DEFAULTS, type Scenario } from '../../sim/scenario.ts';
import type { Step } from './step.ts';

/** The views that have something to show for a run. The default comes first, and shows the writes if there are any. */
export function viewsOf(step: Step, scenario: Scenario): ViewName[] {
  const { dataView, otherViews = [], membership } = step;
  const topic = topicOf(step, scenario);
  if (dataView === undefined || scenario.writes.length === 0) return [topic, ...otherViews];
  const reported = reportedViewOf(step, scenario);
  if (membership !== true) return [reported];
  return reported === dataView ? [dataView, topic] : ['rumor', topic, dataView];
}

/** The view that decides when a run ends, and words its `end:` line and the rounds of `--plain`. Scripts rely on it. */
export function reportedViewOf(step: Step, scenario: Scenario): ViewName {
  const { writes, faults } = scenario;
  const topic = topicOf(step, scenario);
  const { dataView = topic } = step;
  const hasSeveralValues = writes.some(({ value }) => value !== writes[0]!.value);
  const hasDelete = faults.some(({ type }) => type === 'forget');
  return hasSeveralValues || hasDelete ? dataView : topic;
}

export function topicOf({ view }: Step, scenario: Scenario): ViewName {
  return changesMembership(scenario) ? 'members' : view;
}

/** A step's run without any flags. */
export function standardScenario(step: Step): Scenario {
  // A test may pass these on to step code, which must not change them for the next run.
  return { ...DEFAULTS, ...deepFreeze(step.run) };
}

/** The run that both editions show after a save, and that the lesson quotes. */
export function featuredScenario(step: Step): Scenario {
  const scenario = standardScenario(step);
  const writes = step.featuredWrite === undefined ? scenario.writes : [step.featuredWrite];
  return { ...scenario, writes, seed: step.featuredSeed ?? scenario.seed };
}

/** The same run as arguments of `play`. */
export function featuredArguments({ number, featuredSeed, featuredWrite: write }: Step): string {
  const seedFlag = featuredSeed === undefined ? '' : ` --seed ${featuredSeed}`;
  const writeFlag = write === undefined ? '' : ` --write ${write.node}=${write.value}@${write.round}`;
  return `${number}${seedFlag}${writeFlag}`;
}
