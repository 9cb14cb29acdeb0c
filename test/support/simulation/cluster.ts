import { jsonNodes, type CreateReplica } from '../../../src/course/challenge/json-node.ts';
import { replayCommand } from '../../../src/course/scenario/replay.ts';
import type { CreateNode, Message, NodeId } from '../../../src/gossip/types.ts';
import { withoutWorld } from '../../../src/host/node/forbid-globals.ts';
import { asReceived, NodeFault } from '../../../src/host/node/node-fault.ts';
import { nodesText } from '../../../src/host/node/notation.ts';
import type { TraceEvent } from '../../../src/host/node/trace.ts';
import type { FailedRun } from '../../../src/runner/tests/own-tests.ts';
import { noOtherFields, object, probability, refuse, ScenarioError, wholeNumber } from '../../../src/sim/checks.ts';
import { KNOB_NAMES, MOST_MS, type Knobs } from '../../../src/sim/knobs.ts';
import { Simulation } from '../../../src/sim/simulate.ts';
import { literal, observe, settingsText, settingTexts, Transcript } from '../transcript.ts';
import { reportFailures, setLatestRun } from './failure-report.ts';
import { Script, type LinkChange } from './script.ts';
import { beliefOf, checkKey, checkType, subjectOf } from './subject.ts';
import type { MessageOfType, MessageType, NodeFactory, PeerState, Subject } from './subject.ts';
import { saveReplay } from '../../../src/course/scenario/save-replay.ts';

const MAX_ROUNDS = 10_000;
const OPTIONS = KNOB_NAMES.filter((name) => name !== 'rounds');

export type ClusterOptions = Partial<Omit<Knobs, 'rounds'>>;

/** The links between two groups of nodes, in both directions unless `oneWay` is set. A missing group means all. */
export interface Links {
  readonly from?: readonly NodeId[];
  readonly to?: readonly NodeId[];
  readonly oneWay?: boolean;
}

export interface SentMessage<M> {
  readonly round: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: M;
}

export interface MessageFilter<T> {
  readonly type?: T;
  readonly from?: NodeId;
  readonly to?: NodeId;
  /** Only messages from the rounds after this one. */
  readonly after?: number;
}

/** Creates a simulated cluster. By default it has six nodes, numbered from 0, on a network that loses nothing. */
export function createCluster<M>(createNode: NodeFactory<M>, options: ClusterOptions = {}): Cluster<M> {
  reportFailures('createCluster');
  const subject = subjectOf('createCluster', createNode, options, OPTIONS);
  return new Cluster(
    subject,
    subject.sendsJson ? jsonNodes(createNode as CreateReplica) : (createNode as CreateNode),
    options,
  );
}

/** Time passes only in `run`. Writes and faults take effect at the start of the next round. */
export class Cluster<M = unknown> {
  readonly #subject: Subject;
  readonly #simulation: Simulation<Message>;
  readonly #transcript: Transcript;
  readonly #script = new Script();
  readonly #crashed = new Set<NodeId>();
  /** The messages sent in each round, from round 1 on. */
  readonly #sent: SentMessage<Message>[][] = [];
  /** By peer, the first node that declared it dead while it was running. */
  readonly #accusers = new Map<NodeId, NodeId>();
  /** The node that a replay selects. */
  #selected: NodeId = 0;

  constructor(subject: Subject, createNode: CreateNode, options: ClusterOptions) {
    this.#transcript = new Transcript(() => `a cluster started${settingsText(settingTexts(options))}`);
    this.#transcript.replay = () => this.#describe().replay;
    this.#subject = subject;
    this.#simulation = withoutWorld(() => new Simulation(subject.scenario, createNode, (event) => this.#log(event)));
    this.#select();
  }

  /** The number of rounds that have run. */
  get round(): number {
    return this.#simulation.round;
  }

  /** Simulates this many rounds, of 1,000 ms each. */
  run(rounds: number): void {
    wholeNumber('run: rounds', rounds, 1, MAX_ROUNDS);
    this.#select();
    if (this.round + rounds > MAX_ROUNDS) throw new ScenarioError(`run: a cluster is limited to ${MAX_ROUNDS} rounds`);
    this.#transcript.recordRounds(rounds, () => this.#play(rounds));
  }

  #play(rounds: number): void {
    try {
      withoutWorld(() => {
        for (let i = 0; i < rounds; i++) {
          this.#simulation.reschedule(this.#script.takeRound());
          this.#simulation.playRound();
        }
      });
    } catch (error) {
      if (error instanceof NodeFault) this.#select(error.node);
      throw error;
    }
  }

  /** A client's write. By default, its version is one higher than any that the key had in earlier rounds. */
  write(node: NodeId, key: string, value: string, version?: number): void {
    this.#checkRunning('write', node);
    checkKey('write', key);
    if (typeof value !== 'string') refuse('write: value', value, 'a string');
    if (version !== undefined) wholeNumber('write: version', version, 1, Number.MAX_SAFE_INTEGER);
    this.#script.write(node, key, value, version);
    this.#transcript.note(`node ${node} wrote ${key}=${JSON.stringify(value)}`);
  }

  /** Stops a node. Its timers, and the messages sent to it, are lost. */
  crash(node: NodeId): void {
    this.#checkRunning('crash', node);
    this.#checkNoPendingWrite('crash', node);
    this.#crashed.add(node);
    this.#script.changeNode('crash', node);
    this.#transcript.note(`node ${node} crashed`);
  }

  /** Resumes a crashed node, with the state that it had. */
  recover(node: NodeId): void {
    this.#checkId('recover: node', node);
    if (!this.#crashed.delete(node)) throw new ScenarioError(`recover: node ${node} has not crashed`);
    this.#script.changeNode('recover', node);
    this.#transcript.note(`node ${node} recovered`);
  }

  /** Replaces a node, crashed or not, with a new one that has no state. */
  restart(node: NodeId): void {
    this.#checkId('restart: node', node);
    this.#checkNoPendingWrite('restart', node);
    this.#crashed.delete(node);
    this.#script.changeNode('restart', node);
    this.#transcript.note(`node ${node} restarted`);
  }

  /** Drops every message between two groups. A node in neither group can still reach both. */
  partition(one: readonly NodeId[], other: readonly NodeId[], ...more: never[]): void {
    if (more.length > 0) throw new ScenarioError('partition takes two groups; call it once for each pair of groups');
    const from = this.#group('partition: the first group', one);
    const to = this.#group('partition: the second group', other);
    const shared = from.find((node) => to.includes(node));
    if (shared !== undefined) throw new ScenarioError(`partition: node ${shared} is in both groups`);
    this.#script.changeLinks('partition', { from, to, loss: 1 });
    this.#transcript.note(`the links between ${nodesText(from)} and ${nodesText(to)} went down`);
  }

  /** Drops each message on these links with a probability from 0 to 1. */
  setLoss(loss: number, links: Links = {}): void {
    probability('setLoss: loss', loss);
    this.#script.changeLinks('loss', { ...this.#links('setLoss', links), loss });
    this.#transcript.note(`setLoss(${loss}, ${literal(links)})`);
  }

  /** Makes each message on these links take this long. */
  setLatency(milliseconds: number, links: Links = {}): void {
    wholeNumber('setLatency: milliseconds', milliseconds, 1, MOST_MS);
    this.#script.changeLinks('latency', { ...this.#links('setLatency', links), latency: milliseconds });
    this.#transcript.note(`setLatency(${milliseconds}, ${literal(links)})`);
  }

  /** Undoes every `partition`, `setLoss` and `setLatency`. Crashed nodes stay down. */
  heal(...none: never[]): void {
    if (none.length > 0) throw new ScenarioError('heal takes no arguments: it restores every link');
    this.#script.heal();
    this.#transcript.note('the network healed');
  }

  /** The value that a node has for `key`. */
  read(node: NodeId, key: string): string | undefined {
    this.#checkRunning('read', node);
    checkKey('read', key);
    this.#checkNoPendingWrite('read', node, key);
    this.#select(node);
    return this.#simulation.read(node, key)?.value;
  }

  /** The distinct values that running nodes have for `key`, sorted. A cluster that has converged has one. */
  values(key: string): (string | undefined)[] {
    const text = (values: readonly unknown[]): string =>
      values.map((value) => JSON.stringify(value) ?? 'nothing').join(' or ');
    return observe(
      this.#survey(this.#running(), (node) => this.read(node, key)),
      {
        did: (values) => `left the nodes holding ${text(values)}`,
        expected: (values) => `${text(values)} on every node`,
      },
    );
  }

  /** What `node` believes about `peer`. */
  belief(node: NodeId, peer: NodeId): PeerState {
    this.#checkRunning('belief', node);
    this.#checkId('belief: peer', peer);
    this.#select(node);
    return beliefOf(this.#simulation.nodes[node]!, peer);
  }

  /** The distinct beliefs that the other running nodes have about `peer`, sorted. */
  beliefsAbout(peer: NodeId): PeerState[] {
    this.#checkId('beliefsAbout: peer', peer);
    const others = this.#running().filter((node) => node !== peer);
    const beliefs = this.#survey(others, (node) => this.belief(node, peer));
    // A false positive spreads, so the rarest answer is no clue to where it began.
    const accuser = this.#crashed.has(peer) ? undefined : this.#accusers.get(peer);
    if (accuser !== undefined && this.#simulation.nodes[accuser]?.beliefs?.get(peer) === 'dead') this.#select(accuser);
    return observe(beliefs, {
      did: (states) => `left the other nodes considering node ${peer} ${states.join(' or ')}`,
      expected: (states) => `all of them to consider it ${states.join(' or ')}`,
    });
  }

  /** The messages sent so far, oldest first, including those that were lost. */
  messages<T extends MessageType<M>>(filter: MessageFilter<T> = {}): SentMessage<MessageOfType<M, T>>[] {
    object('messages: filter', filter);
    noOtherFields('filter.', filter, ['type', 'from', 'to', 'after']);
    const { type, from, to, after = 0 } = filter;
    if (type !== undefined) checkType('messages', type, this.#subject.step);
    if (from !== undefined) this.#checkId('messages: from', from);
    if (to !== undefined) this.#checkId('messages: to', to);
    wholeNumber('messages: after', after, 0, this.round);
    const matches = this.#sent
      .slice(after)
      .flat()
      .filter((sent) => type === undefined || sent.message.type === type)
      .filter((sent) => (from === undefined || sent.from === from) && (to === undefined || sent.to === to));
    this.#select(from ?? matches.at(-1)?.from);
    return matches.map((sent) => ({ ...sent, message: asReceived(sent.message) as MessageOfType<M, T> }));
  }

  #log(event: TraceEvent): void {
    if (event.type === 'round') this.#sent.push([]);
    if (event.type === 'believes' && event.belief === 'dead' && !this.#crashed.has(event.peer)) {
      this.#accusers.set(event.peer, this.#accusers.get(event.peer) ?? event.node);
    }
    if (event.type !== 'sent') return;
    const { round, from, to, message } = event;
    // The receiver may modify the message.
    this.#sent.at(-1)!.push({ round, from, to, message: structuredClone(message) });
  }

  /** Selects a node with the rarest answer, which is the likeliest cause of a failed assertion. */
  #survey<T extends string | undefined>(nodes: readonly NodeId[], ask: (node: NodeId) => T): T[] {
    const groups = new Map<T, NodeId[]>();
    for (const node of nodes) {
      const answer = ask(node);
      if (!groups.has(answer)) groups.set(answer, []);
      groups.get(answer)!.push(node);
    }
    const [rarest] = [...groups.values()].sort((a, b) => a.length - b.length);
    this.#select(rarest?.[0]);
    // `sort` puts undefined last without comparing it.
    return [...groups.keys()].sort((a, b) => (a! < b! ? -1 : 1));
  }

  #select(node: NodeId = this.#selected): void {
    this.#selected = node;
    setLatestRun(() => this.#describe());
  }

  #describe(): FailedRun {
    const { step, scenario } = this.#subject;
    const { seed } = scenario;
    if (step === undefined || this.round === 0) return { seed };
    const played = { ...scenario, ...this.#script.history(), rounds: this.round };
    return { seed, replay: replayCommand(saveReplay, step, played, { round: this.round, node: this.#selected }) };
  }

  #running(): NodeId[] {
    return [...this.#simulation.nodes.keys()].filter((node) => !this.#crashed.has(node));
  }

  #links(caller: string, links: Links): LinkChange {
    object(`${caller}: links`, links);
    noOtherFields('links.', links, ['from', 'to', 'oneWay']);
    const { from, to, oneWay = false } = links;
    if (typeof oneWay !== 'boolean') refuse(`${caller}: oneWay`, oneWay, 'true or false');
    return {
      from: from === undefined ? 'all' : this.#group(`${caller}: from`, from),
      to: to === undefined ? 'all' : this.#group(`${caller}: to`, to),
      ...(oneWay && { oneWay }),
    };
  }

  #group(name: string, nodes: readonly NodeId[]): NodeId[] {
    if (!Array.isArray(nodes) || nodes.length === 0) refuse(name, nodes, 'an array of node IDs, such as [0, 1]');
    for (const node of nodes) this.#checkId(`${name} has a node that`, node);
    return [...nodes];
  }

  #checkId(name: string, node: NodeId): void {
    wholeNumber(name, node, 0, this.#subject.scenario.nodes - 1);
  }

  #checkRunning(caller: string, node: NodeId): void {
    this.#checkId(`${caller}: node`, node);
    if (this.#crashed.has(node))
      throw new ScenarioError(`${caller}: node ${node} has crashed; recover or restart it first`);
  }

  #checkNoPendingWrite(caller: string, node: NodeId, key?: string): void {
    if (!this.#script.pendingWritesAt(node).some((write) => key === undefined || write.key === key)) return;
    throw new ScenarioError(`${caller}: the write to node ${node} takes effect in the next round; call run(1) first`);
  }
}
