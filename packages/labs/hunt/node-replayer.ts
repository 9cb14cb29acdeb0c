import type { CreateNode, Effect, GossipNode, NodeId, Update } from '../../../src/gossip/types.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';
import { NodeCaller, type Surroundings } from '../../../src/host/node/validate-effects.ts';
import type { StepMessage } from '../../../src/host/node/notation.ts';
import { ScriptedRandom } from './scripted-random.ts';
import {
  historyOf,
  receivedUpdates,
  type NodeConfig,
  type NodeEvent,
  type Snapshot,
  type ObservedState,
} from './node-snapshot.ts';
import { containsArrays, checkLeakedState, MutationTracker, checkSharedObjects } from './aliasing-checks.ts';

/** Nodes have `readAll` from step 04 on. */
type ListableNode = GossipNode<StepMessage> & { readonly readAll?: () => Update[] };

function observe(node: ListableNode, before: ObservedState, event: NodeEvent): ObservedState {
  const known = new Map<string, Update>();
  for (const key of keysOf(node, before, event)) {
    const update = node.read(key);
    if (update === undefined) continue;
    const { value, version, writer } = update;
    known.set(key, { key: update.key, value, version, writer });
  }
  return {
    known,
    hot: new Set([...known.keys()].filter((key) => node.isHot(key))),
    beliefs: new Map(node.beliefs ?? []),
    idle: node.idle === true,
  };
}

function keysOf(node: ListableNode, before: ObservedState, event: NodeEvent): string[] {
  if (typeof node.readAll === 'function') return node.readAll().map(({ key }) => key);
  // Step 05 also writes its own updates about dead members.
  const written = [...(node.beliefs?.keys() ?? [])].map((member) => `dead/${member}`);
  return [...before.known.keys(), ...receivedUpdates({ event }).map(({ key }) => key), ...written];
}

const NONDETERMINISTIC =
  'behaves differently when the same run is replayed. Do your nodes share a variable outside the class?';

export interface ReplayResult {
  readonly snapshot: Snapshot;
  /** An error in any step, such as throwing or mutating a shared object. The text follows "node N". */
  readonly problem?: string;
  /** Other random draws that could change the outcome. */
  readonly alternatives: readonly (readonly number[])[];
}

const EMPTY_STATE: ObservedState = { known: new Map(), hot: new Set(), beliefs: new Map(), idle: false };

/** Delivers an event to a node by creating a fresh node and replaying its whole history first. */
export class NodeReplayer {
  readonly #createNode: CreateNode<StepMessage>;
  readonly #config: NodeConfig;
  #nextId = 0;

  constructor(createNode: CreateNode<StepMessage>, config: NodeConfig) {
    this.#createNode = createNode;
    this.#config = config;
  }

  /** The snapshot of a node before its first event. */
  begin(node: NodeId): Snapshot {
    const event = { type: 'began' } as const;
    return {
      node,
      before: undefined,
      event,
      draws: [],
      effects: [],
      effectsJson: '[]',
      view: EMPTY_STATE,
      number: this.#nextId++,
    };
  }

  play(before: Snapshot, event: NodeEvent, script: readonly number[] = []): ReplayResult {
    const random = new ScriptedRandom(before.node);
    const { effects, view, problem } = this.#replay(before, event, script, random);
    const { node } = before;
    const effectsJson = JSON.stringify(effects);
    return {
      snapshot: { node, before, event, draws: random.drawn, effects, effectsJson, view, number: this.#nextId++ },
      alternatives: random.alternatives(),
      ...(problem !== undefined && { problem }),
    };
  }

  #replay(before: Snapshot, event: NodeEvent, script: readonly number[], random: ScriptedRandom): EventOutcome {
    const { node: id } = before;
    const members = [...this.#config.members];
    const caller = new NodeCaller<StepMessage>(new ValidationContext(members));
    const mutations = new MutationTracker();
    const deliver = (
      node: GossipNode<StepMessage>,
      input: NodeEvent,
      draws: readonly number[],
      isLatest: boolean,
    ): Effect<StepMessage>[] => {
      random.setScript(draws);
      const copy = deepCopy(input);
      if (isLatest || (input.type === 'message' && containsArrays(input.message))) mutations.add(copy);
      return dispatch(caller, node, copy);
    };
    try {
      const node = caller.create(this.#createNode, { ...this.#config, id, members, random });
      for (const past of [...historyOf(before)].reverse()) {
        const returned = deliver(node, past.event, past.draws, false);
        if (returned.some((effect) => effect.type === 'send' && containsArrays(effect.message)))
          mutations.add(returned);
        // Compare only the latest past event. Earlier ones were compared in previous replays.
        const effectsJson = past === before ? JSON.stringify(returned) : past.effectsJson;
        if (effectsJson === past.effectsJson) continue;
        return { ...before, effects: [], problem: NONDETERMINISTIC };
      }
      const returned = deliver(node, event, script, true);
      if (event.type !== 'write' && event.type !== 'began') caller.carryOut(id, event, returned);
      const effects = deepCopy(returned);
      const observeNode = (): ObservedState => observe(node, before.view, event);
      return {
        effects,
        view: observeNode(),
        problem: mutations.problem ?? checkSharedObjects(returned) ?? checkLeakedState(returned, observeNode),
      };
    } catch (error) {
      if (!(error instanceof NodeFault)) throw error;
      return { ...before, effects: [], problem: error.sentence };
    }
  }
}

type EventOutcome = Pick<Snapshot, 'effects' | 'view'> & Pick<ReplayResult, 'problem'>;

function dispatch(
  caller: NodeCaller<StepMessage>,
  node: GossipNode<StepMessage>,
  event: NodeEvent,
): Effect<StepMessage>[] {
  if (event.type === 'began') return [];
  if (event.type !== 'write') return caller.handle(node.id, node, event);
  caller.write(node.id, node, event.update);
  return [];
}

/** Sufficient because messages are plain data. */
function deepCopy<T>(value: T): T {
  if (Array.isArray(value)) return value.map(deepCopy) as T;
  if (typeof value !== 'object' || value === null) return value;
  const copy = { ...value };
  for (const name in copy) {
    if (typeof copy[name] === 'object') copy[name] = deepCopy(copy[name]);
  }
  return copy;
}

/** Lets `NodeCaller` validate effects without performing them. The search schedules them itself. */
class ValidationContext implements Surroundings<StepMessage> {
  readonly round = undefined;
  readonly #members: readonly NodeId[];
  readonly #size: number;
  readonly #before: string;

  constructor(members: readonly NodeId[]) {
    this.#members = members;
    this.#size = members.length;
    this.#before = members.join();
  }

  isPeer(from: NodeId, to: unknown): boolean {
    return to !== from && Number.isInteger(to) && (to as number) >= 0 && (to as number) < this.#size;
  }

  peersOf(): string {
    return `another node, from 0 to ${this.#size - 1}`;
  }

  haveMembersChanged(): boolean {
    return this.#members.join() !== this.#before;
  }

  send(): void {}

  startTimer(): void {}
}
