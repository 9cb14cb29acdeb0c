/** The playground's cluster: a simulation without an end, which takes its faults and writes one round at a time. */
import type { Belief, CreateNode, Effect, GossipEvent, Message, NodeId, Update } from '../../../src/gossip/types.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';
import { DEFAULT_KEY, DEFAULTS, type Fault, type Write } from '../../../src/sim/scenario.ts';
import { Simulation } from '../../../src/sim/simulate.ts';
import { places, sides } from '../run/place.ts';
import type { Across } from '../run/run-state.ts';

/** Just enough to fill a disc, in which a finger can hit one node. */
export const PLACES = places(64);
export const NODE_IDS: readonly NodeId[] = [...PLACES.keys()];

/** As in the standard runs of steps 05 to 07. */
const K = 3;
/** With step 07's usual five, most writes just after a heal take more than ten rounds to reach every node. */
const REPAIR_EVERY = 2;
/** Several times the reference's busiest round. Wrong code would otherwise fill the memory. */
const MAX_EVENTS_PER_ROUND = 200_000;
/** Further messages are counted, but not drawn. */
const MAX_TRANSFERS = { news: 600, repair: 200, checks: 150 };

export interface Conditions {
  /** Nodes read it only when they start. */
  readonly fanout: number;
  readonly loss: number;
  readonly hasRepair: boolean;
  readonly down: readonly NodeId[];
  readonly cut: Across | undefined;
}

export interface ClientWrite {
  readonly node: NodeId;
  readonly value: string;
  /** The page made it, and not the visitor. */
  readonly isScripted?: boolean;
  /** It started by itself, before the visitor's first action. */
  readonly isOpening?: boolean;
}

export interface RoundInput extends Conditions {
  /** Round 1 starts new nodes. */
  readonly number: number;
  readonly seed: number;
  readonly writes: readonly ClientWrite[];
}

export interface NodeState {
  readonly update: Update | undefined;
  readonly isHot: boolean;
  /** By member. It is undefined for one that this node considers alive. */
  readonly beliefs: readonly (Belief | undefined)[];
}

/** Spreading the written value, with the replies; anti-entropy; and probes with the membership updates they cause. */
export type Purpose = 'news' | 'repair' | 'checks';

/** A message to draw: one that carries the written value, one that changed a belief, or a ping that was lost. */
export interface Transfer {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly purpose: Purpose;
  readonly value: string | undefined;
  readonly told?: { readonly about: NodeId; readonly belief: Belief | undefined };
  outcome: 'news' | 'known' | 'lost';
}

export interface AppliedWrite {
  readonly update: Update;
  /** What the node held before. */
  readonly previous: Update | undefined;
  readonly isStored: boolean;
}

export interface Round {
  readonly nodes: readonly NodeState[];
  readonly writes: readonly AppliedWrite[];
  readonly transfers: readonly Transfer[];
  readonly cost: Readonly<Record<Purpose, number>>;
}

export class LiveCluster {
  simulation: Simulation<Message> | undefined;
  readonly #createNode: CreateNode;
  #input!: RoundInput;
  #held: (Update | undefined)[] = [];
  #beliefs: NodeState['beliefs'][] = [];
  #writes: AppliedWrite[] = [];
  #transfers: Transfer[] = [];
  #inFlight = new Map<Message, Transfer[]>();
  #cost = { news: 0, repair: 0, checks: 0 };
  #events = 0;

  constructor(createNode: CreateNode) {
    this.#createNode = createNode;
  }

  /** Throws a `NodeFault` if the nodes' code fails. */
  play(input: RoundInput): Round {
    const wasDown = input.number === 1 ? [] : this.#input.down;
    this.#input = input;
    if (input.number === 1) this.#start();
    const simulation = this.simulation!;
    this.#writes = [];
    this.#transfers = [];
    this.#inFlight = new Map();
    this.#cost = { news: 0, repair: 0, checks: 0 };
    this.#events = 0;
    simulation.reschedule({
      writes: input.writes.map((write) => this.#numbered(write)),
      faults: faultsOf(input, wasDown),
    });
    simulation.playRound();
    const nodes = simulation.nodes.map((node, id) => ({
      update: this.#read(id),
      isHot: node.isHot(DEFAULT_KEY) === true,
      beliefs: this.#readBeliefs(id),
    }));
    return { nodes, writes: this.#writes, transfers: worthDrawing(this.#transfers), cost: this.#cost };
  }

  #start(): void {
    const { seed, fanout } = this.#input;
    this.#held = [];
    this.#beliefs = [];
    this.simulation = undefined;
    const scenario = { ...DEFAULTS, nodes: PLACES.length, k: K, repairEvery: REPAIR_EVERY, seed, fanout, writes: [] };
    this.simulation = new Simulation(scenario, (setup) => {
      const node = this.#createNode(setup);
      const handle = node.handle.bind(node);
      // A sync starts with a digest. Withholding that turns repair off without a restart.
      node.handle = (event) => (this.#input.hasRepair ? handle(event) : withoutDigests(handle(event)));
      return node;
    });
    this.simulation.onHandled = (node, event, effects) => this.#observe(node, event, effects);
  }

  /** A client knows only the version on its own node, so two writes can get the same one. */
  #numbered({ node, value }: ClientWrite): Write {
    return { round: this.#input.number, node, key: DEFAULT_KEY, value, version: (this.#held[node]?.version ?? 0) + 1 };
  }

  #observe(node: NodeId, event: GossipEvent | undefined, effects: readonly Effect[] | undefined): void {
    if (event === undefined) return this.#noteWrite(node);
    if (event.type === 'message') this.#noteArrival(event.from, node, event.message);
    else this.#readBeliefs(node);
    // The simulator rejects malformed effects after this call, with a better message.
    const sends = Array.isArray(effects) ? effects.filter((effect) => effect?.type === 'send' && effect.message) : [];
    this.#events += 1 + sends.length;
    if (this.#events > MAX_EVENTS_PER_ROUND) {
      throw new NodeFault(node, this.#input.number, 'the nodes send messages or set timers without end');
    }
    for (const { to, message } of sends) this.#noteSend(node, to, message, event);
  }

  #noteWrite(node: NodeId): void {
    const { key, value, version } = this.#numbered(this.#input.writes.find((write) => write.node === node)!);
    const update = { key, value, version, writer: node };
    const previous = this.#held[node];
    this.#writes.push({ update, previous, isStored: isSameWrite(this.#read(node), update) });
  }

  #noteSend(from: NodeId, to: NodeId, message: Message, cause: GossipEvent): void {
    const purpose = purposeOf(message);
    const value = valueIn(message);
    this.#cost[purpose]++;
    if (value === undefined && !(cause.type === 'round' && message.type === 'ping')) return;
    // A message counts as lost until it arrives.
    const transfer: Transfer = { from, to, purpose, value, outcome: 'lost' };
    this.#transfers.push(transfer);
    this.#inFlight.set(message, [...(this.#inFlight.get(message) ?? []), transfer]);
  }

  #noteArrival(from: NodeId, to: NodeId, message: Message): void {
    const [held, believed = []] = [this.#held[to], this.#beliefs[to]];
    const isNews = !isSameWrite(held, this.#read(to));
    const sent = this.#inFlight.get(message)?.find((transfer) => transfer.to === to);
    if (sent !== undefined) sent.outcome = isNews ? 'news' : 'known';
    // Step 09's messages are opaque, so only their effect shows what they carried.
    if (isNews && sent?.value === undefined) {
      const purpose = purposeOf(message) === 'repair' ? 'repair' : 'news';
      this.#transfers.push({ from, to, purpose, value: this.#held[to]?.value, outcome: 'news' });
    }
    const beliefs = this.#readBeliefs(to);
    const about = beliefs.findIndex((belief, member) => belief !== believed[member]);
    if (about === -1) return;
    const told = { about, belief: beliefs[about] };
    this.#transfers.push({ from, to, purpose: 'checks', value: undefined, told, outcome: 'news' });
  }

  #read(node: NodeId): Update | undefined {
    const update = this.simulation!.read(node, DEFAULT_KEY);
    // A copy, because the node may change its object, and a worker can post only data.
    this.#held[node] = update && {
      key: DEFAULT_KEY,
      value: String(update.value),
      version: +update.version,
      writer: +update.writer,
    };
    return this.#held[node];
  }

  #readBeliefs(node: NodeId): NodeState['beliefs'] {
    const { beliefs } = this.simulation!.nodes[node]!;
    this.#beliefs[node] = NODE_IDS.map((member) => {
      const belief = beliefs?.get(member);
      return belief === 'dead' || belief === 'suspect' ? belief : undefined;
    });
    return this.#beliefs[node];
  }
}

/** Leaves out the pings that arrived. Messages that changed something come first, so that no limit drops them. */
function worthDrawing(transfers: readonly Transfer[]): Transfer[] {
  const notable = transfers
    .filter(({ value, outcome }) => value !== undefined || outcome !== 'known')
    .sort((a, b) => Number(b.outcome === 'news') - Number(a.outcome === 'news'));
  return Object.entries(MAX_TRANSFERS).flatMap(([wanted, limit]) =>
    notable.filter(({ purpose }) => purpose === wanted).slice(0, limit),
  );
}

export function isSameWrite(a: Update | undefined, b: Update | undefined): boolean {
  return a?.version === b?.version && a?.writer === b?.writer && a?.value === b?.value;
}

function faultsOf({ number: at, down, loss, cut }: RoundInput, wasDown: readonly NodeId[]): Fault[] {
  const faults: Fault[] = [
    ...down.filter((node) => !wasDown.includes(node)).map((node): Fault => ({ type: 'crash', node, at })),
    ...wasDown.filter((node) => !down.includes(node)).map((node): Fault => ({ type: 'recover', node, at })),
    { type: 'link', from: 'all', to: 'all', loss, at },
  ];
  const groups = cut && sides(PLACES, ...cut);
  return groups === undefined ? faults : [...faults, { type: 'link', from: groups[0], to: groups[1], loss: 1, at }];
}

function withoutDigests(effects: Effect[]): Effect[] {
  if (!Array.isArray(effects)) return effects;
  return effects.filter((effect) => effect?.type !== 'send' || effect.message?.type !== 'digest');
}

function valueIn({ updates }: Message): string | undefined {
  const update = Array.isArray(updates) ? updates.find((each) => each?.key === DEFAULT_KEY) : undefined;
  return update && String(update.value);
}

function purposeOf(message: Message & { readonly key?: string }): Purpose {
  // A protocol of step 09 sends JSON of its own design, and detects no failures.
  if ('json' in message) return 'news';
  if (message.type === 'digest' || message.type === 'delta') return 'repair';
  return message.key === DEFAULT_KEY || valueIn(message) !== undefined ? 'news' : 'checks';
}
