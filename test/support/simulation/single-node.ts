import { jsonNodes, type CreateReplica } from '../../../src/course/challenge/json-node.ts';
import type { CreateNode, Message, NodeId, Update } from '../../../src/gossip/types.ts';
import { withoutWorld } from '../../../src/host/node/forbid-globals.ts';
import { asReceived } from '../../../src/host/node/node-fault.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { EventRecorder } from '../../../src/recording/events/event-recorder.ts';
import { object, refuse, wholeNumber } from '../../../src/sim/checks.ts';
import { KNOB_DEFAULTS, MOST_MS, nodeKnobs, type Knobs, type NodeKnobs } from '../../../src/sim/knobs.ts';
import { oneNode, type OneNode } from '../one-node.ts';
import { numbered } from '../show.ts';
import { reportFailures, setLatestRun } from './failure-report.ts';
import { beliefOf, checkKey, checkType, stepOfTest, subjectOf } from './subject.ts';
import type { MessageOfType, MessageType, NodeFactory, PeerState } from './subject.ts';

const OPTIONS = ['nodes', 'seed', ...Object.keys(nodeKnobs(KNOB_DEFAULTS))];

export type NodeOptions = Partial<NodeKnobs & Pick<Knobs, 'nodes' | 'seed'>>;

export interface Outgoing<M> {
  readonly to: NodeId;
  readonly message: M;
}

/** Node 0, without a network: the test plays all of its peers. */
export interface DrivenNode<M = unknown> {
  /** Fires the timers that are left in this round, and starts the next one. Returns what the node sent. */
  round(): Outgoing<M>[];
  /** Lets time pass, which fires timers but starts no round. Returns what the node sent. */
  wait(milliseconds: number): Outgoing<M>[];
  /** Delivers a message from a peer. Returns what the node sent. */
  receive(from: NodeId, message: M): Outgoing<M>[];
  /** Applies a client's write at once. */
  write(update: Update): void;
  read(key: string): string | undefined;
  belief(peer: NodeId): PeerState;
}

/** Creates node 0. By default, its peers are nodes 1 to 5. */
export function driveNode<M>(createNode: NodeFactory<M>, options: NodeOptions = {}): DrivenNode<M> {
  reportFailures('driveNode');
  const { step, scenario, sendsJson } = subjectOf('driveNode', createNode, options, OPTIONS);
  const { nodes, seed } = scenario;
  const create: CreateNode = sendsJson ? jsonNodes(createNode as CreateReplica) : (createNode as CreateNode);
  let now = (): number => 0;
  const recorder = new EventRecorder(0, { now: () => now() });
  const recorded: CreateNode = (setup) => recorder.create(() => create(setup));
  const setup = { members: numbered(nodes), random: new SeededRandom(seed), ...nodeKnobs(scenario) };
  const driver: OneNode<Message> = call(() => oneNode(sendsJson ? withoutLabels(recorded) : recorded, setup));
  now = driver.now;

  function call<T>(action: () => T): T {
    setLatestRun(() => ({ seed, histories: [recorder.history] }));
    return withoutWorld(action);
  }

  function sentBy(action: () => Outgoing<Message>[]): Outgoing<M>[] {
    return call(action).map(({ to, message }) => ({ to, message: asReceived(message) as M }));
  }

  function pack(message: M): Message & { readonly json?: string } {
    if (sendsJson) return { type: 'json', json: JSON.stringify(message) };
    object('receive: message', message);
    checkType('receive', (message as Message).type, step);
    return structuredClone(message as Message);
  }

  return {
    round(...none: unknown[]) {
      if (none.length > 0) refuse('round: its argument', none[0], 'none, because each call starts one round');
      return sentBy(driver.round);
    },
    wait(milliseconds) {
      wholeNumber('wait: milliseconds', milliseconds, 0, MOST_MS);
      return sentBy(() => driver.wait(milliseconds));
    },
    receive(from, message) {
      wholeNumber('receive: from', from, 1, nodes - 1);
      return sentBy(() => driver.tell(from, pack(message)));
    },
    write(update) {
      const { key, value, version, writer } = Object(update) as Update;
      const isValid = typeof key === 'string' && typeof value === 'string' && [version, writer].every(Number.isInteger);
      if (!isValid) refuse('write: update', update, '{ key, value, version, writer }');
      call(() => driver.node.write({ ...update }));
    },
    read(key) {
      checkKey('read', key);
      return call(() => driver.node.read(key)?.value);
    },
    belief(peer) {
      wholeNumber('belief: peer', peer, 1, nodes - 1);
      return call(() => beliefOf(driver.node, peer));
    },
  };
}

/** Keeps the messages of one type, and tells TypeScript which fields they have. */
export function ofType<M, T extends MessageType<M>>(
  type: T,
  sent: readonly Outgoing<M>[],
): Outgoing<MessageOfType<M, T>>[] {
  if (!Array.isArray(sent)) refuse('ofType: the second argument', sent, 'an array of sent messages');
  checkType('ofType', type, stepOfTest());
  return sent.filter(({ message }) => message?.type === type);
}

/** `oneNode` checks the fields of the course's messages. Step 09 may reuse a name such as `push` with other fields. */
function withoutLabels(create: CreateNode): CreateNode {
  return (setup) => {
    const node = create(setup);
    return {
      id: node.id,
      write: (update) => node.write(update),
      read: (key) => node.read(key),
      isHot: (key) => node.isHot(key),
      handle(event) {
        const effects = node.handle(event);
        if (!Array.isArray(effects)) return effects;
        return effects.map((effect) =>
          effect?.type === 'send' ? { ...effect, message: { ...effect.message, type: 'json' } } : effect,
        );
      },
    };
  };
}
