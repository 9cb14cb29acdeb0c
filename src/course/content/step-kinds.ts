/** What each kind of step exports, and how its code is run. Other code asks for these properties, not for the kind. */
import { APPLICATION_METHODS } from '../../sim/clients/applications.ts';

export interface StepKind {
  /** The functions that the step's file must export. */
  readonly exports: readonly string[];
  /** The learner's function that a fault during a run is attributed to. */
  readonly handler: string;
  /** Each call to an exported function gets a private copy of the step's modules. */
  readonly isIsolated: boolean;
  /** The code only picks peers. The workshop supplies a node that sends to them in every round. */
  readonly picksPeers: boolean;
  /** The code has a runtime of its own, with timers, `join` and `leave`. */
  readonly hasRuntime: boolean;
  /** The nodes send arbitrary JSON, instead of the course's messages. */
  readonly sendsJson: boolean;
  /** The step is judged by levels, each with a scenario and hints of its own. */
  readonly hasLevels: boolean;
  /** Each export is an independent application, which runs on the nodes of `STORE_STEP`. */
  readonly hasApplications: boolean;
}

const NODE: StepKind = {
  exports: ['createNode'],
  handler: 'handle',
  isIsolated: false,
  picksPeers: false,
  hasRuntime: false,
  sendsJson: false,
  hasLevels: false,
  hasApplications: false,
};

export const STEP_KINDS = {
  picker: { ...NODE, exports: ['selectPeers'], handler: 'selectPeers', picksPeers: true },
  node: NODE,
  member: { ...NODE, exports: ['createNode', 'run'], handler: 'your code', hasRuntime: true },
  replica: { ...NODE, isIsolated: true, sendsJson: true, hasLevels: true },
  applications: { ...NODE, exports: Object.keys(APPLICATION_METHODS), isIsolated: true, hasApplications: true },
} satisfies Record<string, StepKind>;
