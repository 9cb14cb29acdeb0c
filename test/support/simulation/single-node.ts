import { jsonNodes, type CreateReplica } from '../../../src/course/challenge/json-node.ts';
import type { CreateNode, Message, NodeId, NodeSetup, Update } from '../../../src/gossip/types.ts';
import { withoutWorld } from '../../../src/host/node/forbid-globals.ts';
import { asReceived } from '../../../src/host/node/node-fault.ts';
import { updateText } from '../../../src/host/node/notation.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { EventRecorder } from '../../../src/recording/events/event-recorder.ts';
import { object, refuse, wholeNumber } from '../../../src/sim/checks.ts';
import { KNOB_DEFAULTS, MOST_MS, nodeKnobs, type Knobs } from '../../../src/sim/knobs.ts';
import { oneNode, told, type OneNode } from '../one-node.ts';
import { numbered } from '../show.ts';
import { observe, type Wording } from '../transcript.ts';
import { reportFailures, setLatestRun } from './failure-report.ts';
import { createRandom } from './seeds.ts';
import { specifiedStep } from './running-test.ts';
import { beliefOf, checkKey, checkType, stepOfTest, subjectOf } from './subject.ts';
import type { MessageOfType, MessageType, NodeFactory, PeerState } from './subject.ts';

const OPTIONS = ['id', 'members', 'nodes', 'seed', ...Object.keys(nodeKnobs(KNOB_DEFAULTS))];

export type NodeOptions = Partial<Omit<NodeSetup, 'random'> & Pick<Knobs, 'nodes' | 'seed'>>;

export interface Outgoing<M> {
  readonly to: NodeId;
  readonly message: M;
}

/** One node, without a network: the test plays all of its peers. */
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
  /** The whole update, of which `read` returns the value. */
  stored(key: string): Update | undefined;
  /** Whether the node is still spreading its update for `key`. */
  isHot(key: string): boolean;
  belief(peer: NodeId): PeerState;
}

/** Creates one node. By default it is node 0, and its peers are nodes 1 to 5. */
export function driveNode<M>(createNode: NodeFactory<M>, options: NodeOptions = {}): DrivenNode<M> {
  reportFailures('driveNode');
  const { step, scenario, sendsJson } = subjectOf('driveNode', createNode, options, OPTIONS);
  const { nodes, seed } = scenario;
  const { id = 0, members = numbered(nodes) } = options;
  if (!Array.isArray(members)) refuse('driveNode: members', members, 'an array of node IDs');
  if (!members.includes(id)) refuse('driveNode: id', id, 'one of the members');
  const create: CreateNode = sendsJson ? jsonNodes(createNode as CreateReplica) : (createNode as CreateNode);
  const isInSpecification = specifiedStep() !== undefined;
  let now = (): number => 0;
  const recorder = new EventRecorder(id, { now: () => now() });
  // A step's tests record a node only when they repeat a failure.
  const recorded: CreateNode = isInSpecification ? create : (setup) => recorder.create(() => create(setup));
  const setup = { id, members, random: new SeededRandom(seed), ...nodeKnobs(scenario) };
  const driver: OneNode<Message> = call(() => oneNode(sendsJson ? withoutLabels(recorded) : recorded, setup, options));
  now = driver.now;

  function call<T>(action: () => T): T {
    // A step's test has its own report and guard, and replacing globals for each event would slow every save.
    if (isInSpecification) return action();
    setLatestRun(() => ({ seed, histories: [recorder.history] }));
    return withoutWorld(action);
  }

  function look<T>(read: () => T, wording: Wording<T>): T {
    return call(() => driver.transcript.record(undefined, read, wording));
  }

  function sentBy(action: () => Outgoing<Message>[]): Outgoing<M>[] {
    const sent = call(action);
    return (sendsJson ? sent.map(({ to, message }) => ({ to, message: asReceived(message) })) : sent) as Outgoing<M>[];
  }

  function checkPeer(name: string, peer: NodeId): void {
    // A specification replies to whichever node the code has contacted, and leaves it to the check to object.
    if (isInSpecification) return;
    // With a member list of its own, a node may hear of members that are not on it.
    wholeNumber(name, peer, id === 0 ? 1 : 0, options.members === undefined ? nodes - 1 : Number.MAX_SAFE_INTEGER);
    if (peer === id) refuse(name, peer, 'a peer, not the node itself');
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
      checkPeer('receive: from', from);
      return sentBy(() => driver.tell(from, pack(message)));
    },
    write(update) {
      const { key, value, version, writer } = Object(update) as Update;
      const isValid = typeof key === 'string' && typeof value === 'string' && [version, writer].every(Number.isInteger);
      if (!isValid) refuse('write: update', update, '{ key, value, version, writer }');
      call(() => driver.write(update));
    },
    read(key) {
      checkKey('read', key);
      const update = call(() => driver.read(key));
      return observe(update?.value, {
        did: () => `then held ${updateText(update)}`,
        expected: (value) => `to hold ${JSON.stringify(value) ?? 'nothing'}`,
      });
    },
    stored(key) {
      checkKey('stored', key);
      return call(() => driver.read(key));
    },
    isHot(key) {
      checkKey('isHot', key);
      return look(() => driver.node.isHot(key), {
        did: (isHot) => `${isHot ? 'kept' : 'stopped'} spreading the rumor about ${key}`,
        expected: (isHot) => (isHot ? 'the rumor still hot' : 'the rumor cooled'),
      });
    },
    belief(peer) {
      checkPeer('belief: peer', peer);
      return look(() => beliefOf(driver.node, peer), {
        did: (state) => `considered node ${peer} ${state}`,
        expected: (state) => `node ${peer} ${state}`,
      });
    },
  };
}

/** The `setup` of node 0 among nodes 0 to 5, for calling `push` or `createNode` directly. */
export function createSetup(changes: Partial<NodeSetup> = {}): NodeSetup {
  return { id: 0, members: numbered(6), random: createRandom(), ...nodeKnobs(KNOB_DEFAULTS), ...changes };
}

/** Keeps the messages of one type, and tells TypeScript which fields they have. */
export function ofType<M, T extends MessageType<M>>(
  type: T,
  sent: readonly Outgoing<M>[],
): Outgoing<MessageOfType<M, T>>[] {
  if (!Array.isArray(sent)) refuse('ofType: the second argument', sent, 'an array of sent messages');
  checkType('ofType', type, stepOfTest());
  const matches = sent.filter(({ message }) => message?.type === type);
  // Without a match, what the node sent instead may be the mistake.
  const did = (): string => (matches.length > 0 || sent.length === 0 ? told(matches) : `${told(sent)}, but no ${type}`);
  return observe(matches, { did, noun: type });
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
