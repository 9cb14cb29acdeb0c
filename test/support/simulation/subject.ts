/** Works out which step a test is running, and with which settings. */
import { ALL_STEPS, STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { kindOf, type Step } from '../../../src/course/content/step.ts';
import type { Belief, GossipNode, NodeId, NodeSetup } from '../../../src/gossip/types.ts';
import { STEP_TAG } from '../../../src/course/source/test-names.ts';
import { noOtherFields, object, oneOf, refuse, ScenarioError, wholeNumber } from '../../../src/sim/checks.ts';
import { DEFAULTS, defineScenario, type Scenario } from '../../../src/sim/scenario.ts';
import { specifiedStep, testPath } from './running-test.ts';
import { defaultSeed } from './seeds.ts';

const DEFAULT_NODES = 6;
const MAX_NODES = 1_000;

/** The `createNode` of any step from 02 to 09. `M` is its message type. */
export type NodeFactory<M> = (setup: NodeSetup) => {
  handle(event: never): ({ readonly type: 'send'; readonly message: M } | { readonly type: 'timer' })[];
};

export type MessageType<M> = M extends { readonly type: infer T extends string } ? T : string;
export type MessageOfType<M, T> = unknown extends M ? M : Extract<M, { readonly type: T }>;
export type PeerState = Belief | 'alive';

export interface Subject {
  /** Undefined for a function that wraps a step's `createNode`, which `play` could not replay. */
  readonly step: Step | undefined;
  readonly sendsJson: boolean;
  readonly scenario: Scenario;
}

export function subjectOf(caller: string, createNode: unknown, options: object, allowed: readonly string[]): Subject {
  if (typeof createNode !== 'function') refuse(`${caller}: createNode`, createNode, "a step's createNode function");
  object(`${caller}: options`, options);
  noOtherFields('options.', options, allowed);
  const tag: unknown = Reflect.get(createNode, Symbol.for(STEP_TAG));
  // Only Vitest adds the tag, and a specification must get the same settings in every runner.
  const step = specifiedStep() ?? ALL_STEPS.find(({ number }) => number === tag);
  const context = step ?? stepOfTest();
  const kind = context && kindOf(context);
  if (kind?.picksPeers || kind?.hasApplications) {
    throw new ScenarioError(`${caller} needs the createNode of a step from 02 to 09`);
  }
  const standard = context === undefined ? DEFAULTS : standardScenario(context);
  const { id: _id, members: _members, ...knobs } = options as Partial<NodeSetup>;
  const settings = { ...standard, nodes: DEFAULT_NODES, seed: defaultSeed(), ...knobs, writes: [], faults: [] };
  wholeNumber('nodes', settings.nodes, 2, MAX_NODES);
  return { step, sendsJson: kind?.sendsJson === true, scenario: defineScenario(settings) };
}

export function stepOfTest(): Step | undefined {
  const testFolder = testPath().split('/').at(-2);
  return specifiedStep() ?? ALL_STEPS.find(({ folder }) => folder === testFolder);
}

export function beliefOf({ beliefs }: GossipNode, peer: NodeId): PeerState {
  if (beliefs === undefined) throw new ScenarioError('this node has no beliefs; those of steps 05 to 08 do');
  return beliefs.get(peer) ?? 'alive';
}

export function checkKey(caller: string, key: unknown): void {
  if (typeof key !== 'string' || key === '') refuse(`${caller}: key`, key, 'a non-empty string');
}

const MESSAGE_TYPES = ['push', 'feedback', 'ping', 'ping-req', 'ack', 'digest', 'delta'];

/** A misspelled type would match nothing, and a test that expects no such messages could never fail. */
export function checkType(caller: string, type: string, step: Step | undefined): void {
  if (step !== undefined && STEPS.includes(step)) oneOf(`${caller}: type`, type, MESSAGE_TYPES);
}
