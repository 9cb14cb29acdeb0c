import { deepFreeze } from '../../platform/deep-freeze.ts';
import type { NodeId } from '../../gossip/types.ts';
import type { CardField } from '../../recording/cards/card.ts';
import type { Feature, Metric, ViewName } from '../../recording/recording.ts';
import type { NodeKnobs } from '../../sim/knobs.ts';
import { DEFAULTS, changesMembership, type Fault, type Scenario, type Write } from '../../sim/scenario.ts';
import { STEP_KINDS, type StepKind } from './step-kinds.ts';
import { STRESS_RUNS, type StressRun } from './stress-runs.ts';

/** A node setting that a step's code reads. */
export type Setting = keyof NodeKnobs;

/** One step of the workshop. Other code asks for these properties instead of comparing step numbers. */
export interface Step {
  readonly number: number;
  /** The name of its folder in `steps/`, `solutions/` and everywhere else code is loaded from. */
  readonly folder: string;
  /** The one file that the learner writes. */
  readonly file: string;
  readonly title: string;
  /** Stands for the step on the finish page, if its lesson has no recap. */
  readonly builds?: string;
  /** The view that a run opens in. */
  readonly topic: ViewName;
  /** The view for a scenario that writes several values, if `topic` cannot show them. */
  readonly dataView?: ViewName;
  /** Views that the learner can switch to. */
  readonly otherViews?: readonly ViewName[];
  /** The mechanisms that its nodes have. Views and the invariants of `hunt` depend on them. */
  readonly features?: readonly Feature[];
  /** The order in which to write the gaps, if it is not that of the file. */
  readonly gapOrder?: readonly string[];
  /** The state that a close-up shows for each node. In a small terminal, a card has room for three rows. */
  readonly card?: readonly CardField[];
  /** The run that is shown when nobody asks for another. */
  readonly scenario: Partial<Scenario>;
  /** The seed of the run that follows a save, if the default seed gives an atypical one. `play` ignores it. */
  readonly featuredSeed?: number;
  /** A write that this run adds to the scenario. The run then ends on how many nodes the write has reached. */
  readonly featuredWrite?: Write;
  /** Below a failing test, the first of these that the code harms replaces an unharmed standard run. */
  readonly stressRuns?: readonly StressRun[];
  /** The kind of step, which says what the file exports and how that is run. Read it with {@link kindOf}. */
  readonly entry: keyof typeof STEP_KINDS;
  /** The node settings that have an effect in this step. Network settings always do. */
  readonly settings: readonly Setting[];
  /** An optional step counts in lists, submissions and progress only once the learner has started it. */
  readonly optional?: boolean;
  /** Its code imports no earlier step, so an unfinished one cannot be the cause of a failure. */
  readonly standalone?: boolean;
  /** Each node keeps a full membership list, which limits the size of a run. */
  readonly membership?: boolean;
  /** The figure that its standard run ends on, beside that of the previous step's code in the same scenario. */
  readonly improves?: Metric;
  /** Completes "Without …" in that comparison. The default is the title in lowercase. */
  readonly mechanism?: string;
  /** A half-day workshop ends after this step, so a summary of the course follows it. */
  readonly endsCore?: boolean;
  /** What watch mode's menu offers once the step passes. */
  readonly reward?: 'paper' | 'incidents' | 'cluster' | 'scorecard';
}

const PUSH: readonly Setting[] = ['fanout'];
const DECAY: readonly Setting[] = [...PUSH, 'k', 'decay'];
const PROBING: readonly Setting[] = [...DECAY, 'pingTimeout', 'proxies', 'probeOrder'];
const SUSPICION: readonly Setting[] = [...PROBING, 'suspicionTimeout'];
const REPAIR: readonly Setting[] = [...SUSPICION, 'repairEvery', 'graceRounds', 'budget'];

const TWO_WRITERS: readonly Write[] = [
  { round: 1, node: 0, key: 'rumor', value: 'a', version: 1 },
  { round: 1, node: 20, key: 'rumor', value: 'b', version: 1 },
];

/** For fifteen rounds, nodes 0 to 19 and 20 to 39 cannot reach each other. */
const TWO_HALVES: Fault = { type: 'link', from: idsBelow(20), to: idsBelow(40).slice(20), loss: 1, at: 5, until: 20 };

const COMING_AND_GOING: readonly Fault[] = [
  { type: 'crash', node: 17, at: 16 },
  { type: 'join', node: 39, at: 2 },
  { type: 'leave', node: 5, at: 10 },
];

/** Every step, numbered from 1 without gaps. To add one, append it here. */
export const ALL_STEPS: readonly Step[] = [
  {
    number: 1,
    folder: '01-peer-selection',
    file: 'select-peers.ts',
    title: 'Peer selection',
    topic: 'calls',
    card: [{ field: 'picked' }],
    scenario: { fanout: 2, rounds: 20, writes: [] },
    entry: 'picker',
    settings: PUSH,
    standalone: true,
    improves: 'picks',
  },
  {
    number: 2,
    folder: '02-push',
    file: 'push.ts',
    title: 'Push',
    topic: 'rumor',
    dataView: 'values',
    card: ['update'],
    scenario: { rounds: 30 },
    featuredSeed: 18,
    stressRuns: STRESS_RUNS.push,
    entry: 'node',
    settings: PUSH,
    improves: 'reach',
    mechanism: 'push gossip',
  },
  {
    number: 3,
    folder: '03-merge',
    file: 'merge.ts',
    title: 'Merge',
    topic: 'values',
    features: ['merge'],
    card: ['update'],
    scenario: { rounds: 30, writes: TWO_WRITERS },
    featuredSeed: 9,
    stressRuns: STRESS_RUNS.merge,
    entry: 'node',
    settings: PUSH,
    improves: 'values',
    mechanism: 'a merge rule',
  },
  {
    number: 4,
    folder: '04-rumor-decay',
    file: 'rumor-decay.ts',
    title: 'Rumor decay',
    topic: 'rumor',
    dataView: 'values',
    features: ['merge', 'decay'],
    card: ['update', 'heat'],
    scenario: { rounds: 100, k: 2 },
    featuredSeed: 10,
    stressRuns: STRESS_RUNS.decay,
    entry: 'node',
    settings: DECAY,
    improves: 'messages',
    mechanism: 'decay',
    reward: 'paper',
  },
  {
    number: 5,
    folder: '05-failure-detection',
    file: 'failure-detection.ts',
    title: 'Failure detection',
    topic: 'beliefs',
    dataView: 'values',
    features: ['merge', 'decay', 'probes'],
    card: ['update', 'probe', 'belief'],
    scenario: { rounds: 20, fanout: 2, k: 3, writes: [], faults: [{ type: 'crash', node: 17, at: 5 }] },
    featuredSeed: 2,
    stressRuns: STRESS_RUNS.probes,
    entry: 'node',
    settings: PROBING,
    membership: true,
    improves: 'awareness',
    endsCore: true,
  },
  {
    number: 6,
    folder: '06-suspicion',
    file: 'suspicion.ts',
    title: 'Suspicion',
    topic: 'beliefs',
    dataView: 'values',
    features: ['merge', 'decay', 'probes', 'suspicion'],
    gapOrder: ['statement', 'hear', 'alongWith', 'suspect', 'condemn'],
    card: ['update', 'member'],
    scenario: { rounds: 40, fanout: 2, k: 3, writes: [], faults: [{ type: 'link', from: [17], to: 'all', latency: 600, at: 5 }] },
    entry: 'node',
    settings: SUSPICION,
    membership: true,
    improves: 'accused',
  },
  {
    number: 7,
    folder: '07-anti-entropy',
    file: 'anti-entropy.ts',
    title: 'Anti-entropy',
    topic: 'beliefs',
    dataView: 'values',
    features: ['merge', 'decay', 'probes', 'suspicion', 'sync'],
    card: ['update', 'member'],
    scenario: { rounds: 45, fanout: 2, k: 3, writes: [], faults: [TWO_HALVES] },
    featuredWrite: { round: 6, node: 0, key: 'rumor', value: 'a', version: 1 },
    entry: 'node',
    settings: REPAIR,
    membership: true,
    improves: 'falsePositives',
    reward: 'incidents',
  },
  {
    number: 8,
    folder: '08-cluster',
    file: 'cluster.ts',
    title: 'Cluster',
    topic: 'beliefs',
    dataView: 'values',
    features: ['merge', 'decay', 'probes', 'suspicion', 'sync'],
    card: ['update', 'member'],
    scenario: { rounds: 40, fanout: 2, k: 3, writes: [], faults: COMING_AND_GOING },
    stressRuns: STRESS_RUNS.members,
    entry: 'member',
    settings: REPAIR,
    membership: true,
    reward: 'cluster',
  },
  {
    number: 9,
    folder: '09-own-protocol',
    file: 'own-protocol.ts',
    title: 'Your own protocol',
    topic: 'replicas',
    scenario: { nodes: 16, rounds: 40 },
    entry: 'replica',
    settings: [],
    optional: true,
    standalone: true,
    membership: true,
    reward: 'scorecard',
  },
  {
    number: 10,
    folder: '10-applications',
    file: 'applications.ts',
    title: 'Converged is not correct',
    topic: 'counter',
    otherViews: ['cart', 'profile'],
    features: ['merge', 'decay', 'probes', 'suspicion', 'sync'],
    scenario: { nodes: 8, rounds: 70, fanout: 2, k: 3, writes: [] },
    entry: 'applications',
    settings: REPAIR,
    optional: true,
    standalone: true,
    membership: true,
  },
];

/** The steps that every learner does. They are graded by default. */
export const REQUIRED_STEPS: readonly Step[] = ALL_STEPS.filter(({ optional }) => optional !== true);

/** The step whose nodes run as real processes. */
export const CLUSTER_STEP: Step = ALL_STEPS.find(({ reward }) => reward === 'cluster') ?? ALL_STEPS.at(-1)!;

/** The steps that make up the protocol which `cluster`, `room`, the deck and the take-home library run. */
export const STEPS: readonly Step[] = ALL_STEPS.slice(0, CLUSTER_STEP.number);

/** The step that `scorecard` measures. */
export const CHALLENGE: Step = ALL_STEPS.find(({ reward }) => reward === 'scorecard')!;

/** The challenge's first levels need no earlier step. They are a milestone, with this run of `play`. */
export const WHOLE_NODE = {
  levels: 3,
  get run(): string {
    return `${CHALLENGE.number} --write 0=a@1 --loss 0.3 --partition 8@1-10 --restart 3@18 --rounds 78`;
  },
} as const;

export const APPLICATIONS_STEP: Step = ALL_STEPS.find((step) => kindOf(step).hasApplications)!;

/** The step whose nodes replicate the data of applications. */
export const STORE_STEP: Step = ALL_STEPS.find(({ features }) => features?.includes('sync'))!;

export function kindOf({ entry }: Step): StepKind {
  return STEP_KINDS[entry];
}

/** Whether a failure gets the node's card. A card with a single field only repeats what the message quotes. */
export function hasFailureCard({ card = [] }: Step): boolean {
  return card.length > 1;
}

/** The functions that a step's file must export. */
export function exportsOf(step: Step): readonly string[] {
  return kindOf(step).exports;
}

/** Whether each call to one of those functions gets a private copy of the step's modules. */
export function isIsolated(step: Step): boolean {
  return kindOf(step).isIsolated;
}

/** The earlier steps whose code this step may import. */
export function dependenciesOf(step: Step): readonly Step[] {
  return step.standalone === true ? [] : REQUIRED_STEPS.filter(({ number }) => number < step.number);
}

/** The steps that a learner does before this one. Applications need nothing beyond their store. */
export function prerequisitesOf(step: Step): readonly Step[] {
  const last = kindOf(step).hasApplications ? STORE_STEP.number : step.number - 1;
  return REQUIRED_STEPS.filter(({ number }) => number <= last);
}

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

export function topicOf({ topic }: Step, scenario: Scenario): ViewName {
  return changesMembership(scenario) ? 'members' : topic;
}

export function hasFeature(step: number, feature: Feature): boolean {
  return ALL_STEPS[step - 1]?.features?.includes(feature) === true;
}

/** The required step that follows this one, if any. */
export function nextStep(step: Step): Step | undefined {
  return REQUIRED_STEPS.find(({ number }) => number > step.number);
}

/** A step's number as folders and reports write it: `04`. */
export function labelOf(number: number): string {
  return String(number).padStart(2, '0');
}

/** Whether two step folders differ at most in their number, as when a step is renumbered. */
export function isSameName(folder: string, other: string): boolean {
  return folder.replace(/^\d+-/, '') === other.replace(/^\d+-/, '');
}

/** The folder's name without its number, which an instructor may change. A learner's activity is stored under it. */
export function idOf({ folder }: Pick<Step, 'folder'>): string {
  return folder.replace(/^\d+-/, '');
}

function idsBelow(count: number): NodeId[] {
  return Array.from({ length: count }, (_, id) => id);
}

/** The run of a step before anybody changes it. */
export function standardScenario(step: Step): Scenario {
  // A test may pass these on to step code, which must not change them for the next run.
  return { ...DEFAULTS, ...deepFreeze(step.scenario) };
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

/** `04-rumor-decay/rumor-decay.ts`, with slashes on every system. */
export function fileOf(step: Step): string {
  return `${step.folder}/${step.file}`;
}

/** The step's specification: the tests that learners read. */
export function testFileOf({ folder }: Step): string {
  return `test/${folder}.test.ts`;
}

/** The thorough checks that a specification may import. */
export function checksFileOf({ folder }: Step): string {
  return `test/checks/${folder}.ts`;
}
