/** The figures that a claim can state about a run. They come from the simulator's nodes and trace. */
import type { CreateNode, GossipNode, Message, NodeId, Update } from '../../gossip/types.ts';
import type { TraceEvent, TraceListener } from '../../host/node/trace.ts';
import { newcomersOf, type Scenario } from '../../sim/scenario.ts';
import { nodesFor } from '../../sim/server.ts';
import { Simulation } from '../../sim/simulate.ts';
import { STEADY_KEYS } from '../../sim/steady-writes.ts';
import { WrongPairs } from '../../sim/wrong-pairs.ts';
import { Clients } from '../../sim/clients/clients.ts';
import type { Workload } from '../../sim/clients/workloads.ts';
import { Census, recentCost, type MemberCounts } from '../../sim/members/census.ts';
import { hasRuntime } from '../../host/node/host-event.ts';
import { WINDOW_SECONDS } from '../incidents/dashboard.ts';
import { LostWrites } from './lost-writes.ts';

export type Figure = number | string;
export type Measure = keyof typeof MEASURES;

/** Measures of values refer to the first key that the scenario writes, on the live nodes. */
export const MEASURES = {
  /** The distinct values, sorted, such as `a and b`. A missing or deleted key is `none`. */
  values: (run) => [...new Set(run.values)].sort().join(' and '),
  distinctValues: (run) => new Set(run.values).size,
  /** Nodes without a value. */
  missed: (run) => run.values.filter((value) => value === NONE).length,
  /** Nodes that do not hold the value of the scenario's last write. */
  staleReads: (run) => run.values.filter((value) => value !== run.lastWritten).length,
  /** Nodes that hold the value of the scenario's first write, and of its last. */
  firstWriteHolders: (run) => run.values.filter((value) => value === run.firstWritten).length,
  lastWriteHolders: (run) => run.values.filter((value) => value === run.lastWritten).length,
  /** Nodes that are still spreading the value. */
  hot: (run) => run.live.filter((node) => node.isHot(run.key)).length,
  /** The last round in which a node's value changed. */
  lastChange: (run) => run.lastChange,
  /** The same, if every node has a value by then. */
  allReached: (run): Figure => (run.values.includes(NONE) ? 'never' : run.lastChange),
  sent: (run) => run.simulation.sent,
  /** The messages up to the end of that round, and the most of them that one node sent. */
  sentToReach: (run): Figure => run.costOfReach?.sent ?? NOT_APPLICABLE,
  busiestSender: (run): Figure => run.costOfReach?.busiest ?? NOT_APPLICABLE,
  /** The lost writes of a node that had restarted, that held the newest version, or that had yet to hear of it. */
  lostAfterRestart: (run) => run.lostWrites.count('restarted'),
  lostWhenInformed: (run) => run.lostWrites.count('informed'),
  lostWhenConcurrent: (run) => run.lostWrites.count('concurrent'),
  /** The messages of the last round. */
  sentPerRound: (run) => run.simulation.sent - run.sentBefore,
  /** The digests that were sent. */
  syncs: (run) => run.syncs,
  /** The updates that the average node has pushed, rounded. */
  updatesPerNode: (run) => Math.round(run.pushedUpdates / run.picks.length),
  lost: (run) => run.simulation.lost,
  /** Nodes to which nothing was sent. */
  unpicked: (run) => run.picks.filter((count) => count === 0).length,
  fewestPicks: (run) => Math.min(...run.picks),
  mostPicks: (run) => Math.max(...run.picks),
  /** The first round in which a crashed node was declared dead, and the last. */
  firstDetection: (run) => run.detections[0] ?? 'never',
  lastDetection: (run) => run.detections.at(-1) ?? 'never',
  /** Live nodes that have not declared every crashed node dead. */
  unaware: (run) => run.live.filter((node) => [...run.down].some((id) => node.beliefs?.get(id) !== 'dead')).length,
  /** The round by which every live node had declared every crashed node dead. */
  allAware: (run): Figure => (MEASURES.unaware(run) === 0 ? MEASURES.lastDetection(run) : 'never'),
  /** Nodes that were declared dead at some point while they were running. */
  falseDeaths: (run) => run.falseDeaths.size,
  /** Pairs of live nodes in which one now considers the other dead. */
  falsePositives: (run) => run.wrongPairs.now,
  /** The live peers that the average node now considers dead, rounded. */
  falsePositivesPerNode: (run) => Math.round(run.wrongPairs.now / Math.max(1, run.live.length)),
  peakFalsePositives: (run) => run.peakFalsePositives,
  /** The last round in which one healthy node declared another dead, or 0. */
  lastFlap: (run) => run.lastFlap,
  /** The times that healthy nodes began to consider another healthy node dead. */
  flaps: (run) => run.flaps,
  /** The nodes whose own probes made them suspect a healthy node. */
  accusers: (run) => [...run.accusers].sort((a, b) => a - b).join(' and ') || NONE,
  /** The kB/s that the average node tries to send, as on an incident's dashboard. It needs a bandwidth limit. */
  traffic(run) {
    const recent = run.bytesByRound.slice(-WINDOW_SECONDS);
    const perNode = recent.reduce((sum, bytes) => sum + bytes, 0) / recent.length / run.picks.length;
    return Math.round(perNode / 100) / 10;
  },
  /** The keys whose latest write the average node lacks, averaged over the rounds. It needs steady writes. */
  staleValues: (run) => Math.round((10 * run.staleValues) / run.simulation.round) / 10,
  /** Nodes that were declared dead in the last ten rounds while they were running. */
  recentlyDead: (run) => [...run.falseDeaths.values()].filter((round) => round > run.simulation.round - 10).length,
  /** Step 08: the bytes that the average node sends per round, and the percentage of syncs that go to the dead. */
  bytes: (run) => recentCost(run.members).bytes,
  wastedSyncs: (run) => recentCost(run.members).wasted,
  /** The members that are gone, but that the average node still lists. */
  remembered: (run) => Math.round(run.members.at(-1)?.listedGone ?? 0),
  /** The newcomers that not every member lists. */
  unjoined: (run) => run.members.at(-1)?.presence.filter((state) => state === 'joining').length ?? 0,
  /** The running nodes that a peer has declared dead, whether or not it has forgotten them since. */
  shunned: (run) => run.members.at(-1)?.presence.filter((state) => state === 'shunned').length ?? 0,
  /** The round since which every running node has listed every other as alive. */
  allKnown(run): Figure {
    const round = run.members.findLastIndex(({ missing }) => missing > 0) + 2;
    return round > run.members.length ? 'never' : round;
  },
  /** What an application shows on the live replicas, such as `200` or `[eggs, milk]`. */
  shown(run) {
    const pages = [...new Set(run.clients?.report().shown)].filter((page) => page !== undefined).join(' and ');
    return /^\d+$/.test(pages) ? Number(pages) : pages;
  },
  /** The times that a profile page went back in time. */
  stalePages: (run) => run.clients?.report().tally?.stale ?? NONE,
} satisfies Record<string, (run: MeasuredRun) => Figure>;

const NONE = 'none';
const NOT_APPLICABLE = 'n/a';

export class MeasuredRun {
  readonly simulation: Simulation<Message>;
  readonly clients: Clients<unknown> | undefined;
  readonly key: string;
  readonly firstWritten: string;
  readonly lastWritten: string;
  readonly picks: number[];
  readonly down = new Set<NodeId>();
  readonly detections: number[] = [];
  /** The last round in which each was declared dead. */
  readonly falseDeaths = new Map<NodeId, number>();
  readonly bytesByRound: number[] = [];
  readonly accusers = new Set<NodeId>();
  readonly wrongPairs = new WrongPairs();
  /** One entry for each round, if the nodes have a runtime. */
  readonly members: MemberCounts[] = [];
  readonly lostWrites = new LostWrites(
    (node) => this.simulation.nodes[node]!.read(this.key),
    () => this.live.map(({ id }) => id),
  );
  /** The traffic up to the last round in which a value changed. */
  #costOfChanges = { sent: 0, busiest: 0 };
  readonly #sentBy: number[];
  peakFalsePositives = 0;
  sentBefore = 0;
  syncs = 0;
  pushedUpdates = 0;
  lastChange = 0;
  lastFlap = 0;
  flaps = 0;
  /** The sum, over the rounds, of the steadily written keys whose latest write the average node lacks. */
  staleValues = 0;
  /** The highest version of each such key. */
  readonly #written = new Map<string, number>();
  /** For each healthy node, the healthy peers that now consider it dead. */
  readonly #declaredBy = new Map<NodeId, Set<NodeId>>();
  /** A node is healthy unless a link fault singles it out. */
  readonly #unhealthy: Set<NodeId>;
  /** True until the round's first delivery. Until then, a new belief is the node's own conclusion. */
  #isRoundStart = true;
  /** The nodes that have yet to join. */
  readonly #absent: Set<NodeId>;
  readonly #listener: TraceListener | undefined;
  readonly #census: Census | undefined;

  constructor(
    scenario: Scenario,
    createNode: CreateNode,
    isReplica: boolean,
    workload?: Workload<unknown>,
    listener?: TraceListener,
  ) {
    this.#listener = listener;
    this.clients = workload && new Clients(scenario, workload);
    this.key = scenario.writes[0]?.key ?? '';
    this.firstWritten = scenario.writes[0]?.value || NONE;
    this.lastWritten = scenario.writes.findLast(({ key }) => key === this.key)?.value || NONE;
    this.picks = Array.from({ length: scenario.nodes }, () => 0);
    this.#sentBy = [...this.picks];
    const groups = scenario.faults.flatMap((fault) => (fault.type === 'link' ? [fault.from, fault.to] : []));
    this.#unhealthy = new Set(groups.flatMap((group) => (group !== 'all' && group.length === 1 ? group : [])));
    const polledKey = isReplica ? this.key : undefined;
    const nodes = this.clients?.hostedOn(createNode) ?? nodesFor(scenario, createNode);
    this.simulation = new Simulation(scenario, nodes, (event) => this.#listen(event), polledKey);
    this.simulation.ignoreCooling();
    if (hasRuntime(this.simulation.nodes[0]!)) this.#census = new Census(scenario);
    this.#absent = newcomersOf(scenario);
  }

  get live(): GossipNode[] {
    return this.simulation.nodes.filter(({ id }) => !this.down.has(id) && !this.#absent.has(id));
  }

  get values(): string[] {
    return this.live.map((node) => node.read(this.key)?.value || NONE);
  }

  get costOfReach(): { readonly sent: number; readonly busiest: number } | undefined {
    return this.values.includes(NONE) ? undefined : this.#costOfChanges;
  }

  playRound(): void {
    this.#isRoundStart = true;
    this.sentBefore = this.simulation.sent;
    this.bytesByRound.push(0);
    this.clients?.route(this.simulation.round + 1);
    this.simulation.playRound();
    if (this.#census !== undefined) this.members.push(this.#census.close());
    this.peakFalsePositives = Math.max(this.peakFalsePositives, this.wrongPairs.now);
    if (this.lastChange === this.simulation.round) {
      const busiest = this.#sentBy.reduce((most, count) => Math.max(most, count));
      this.#costOfChanges = { sent: this.simulation.sent, busiest };
    }
    if (this.#written.size > 0) this.#countStaleValues();
  }

  #countStaleValues(): void {
    const { live } = this;
    for (const [key, version] of this.#written) {
      const behind = live.filter((node) => (node.read(key)?.version ?? 0) < version);
      this.staleValues += behind.length / Math.max(1, live.length);
    }
  }

  #listen(event: TraceEvent): void {
    this.#listener?.(event);
    this.wrongPairs.listen(event);
    this.#census?.listen(event);
    if (event.type === 'restarted') this.lostWrites.noteRestart(event.node);
    if (event.type === 'sent') this.#noteSent(event);
    else if (event.type === 'delivered') this.#isRoundStart = false;
    else if (event.type === 'believes') this.#noteBelief(event);
    else if (event.type === 'crashed' || event.type === 'left') this.down.add(event.node);
    else if (event.type === 'recovered' || event.type === 'restarted' || event.type === 'joined')
      this.#noteUp(event.node);
    else if (event.type === 'learned' && event.update.key === this.key) this.lastChange = event.round;
    else if (event.type === 'wrote') this.#noteWrite(event.update);
  }

  #noteWrite(update: Update): void {
    const { key, version } = update;
    if (key === this.key) this.lostWrites.noteWrite(update);
    if (STEADY_KEYS.includes(key)) this.#written.set(key, Math.max(version, this.#written.get(key) ?? 0));
  }

  #noteUp(node: NodeId): void {
    this.down.delete(node);
    this.#absent.delete(node);
  }

  #noteSent({ round, from, to, message, bytes = 0 }: Extract<TraceEvent, { type: 'sent' }>): void {
    // In step 09, a message can be any JSON value.
    const { type, updates } = Object(message) as { type?: unknown; updates?: unknown };
    this.picks[to]!++;
    this.#sentBy[from]!++;
    this.bytesByRound[round - 1]! += bytes;
    if (type === 'digest') this.syncs++;
    if (type === 'push' && Array.isArray(updates)) this.pushedUpdates += updates.length;
  }

  #noteBelief({ node, peer, belief, round }: Extract<TraceEvent, { type: 'believes' }>): void {
    if (this.down.has(peer)) {
      if (belief === 'dead') this.detections.push(round);
      return;
    }
    if (belief === 'dead') this.falseDeaths.set(peer, round);
    if (this.#unhealthy.has(peer)) return;
    if (belief === 'suspect' && this.#isRoundStart) this.accusers.add(node);
    if (this.#unhealthy.has(node)) return;
    const declaredBy = this.#declaredBy.get(peer) ?? new Set<NodeId>();
    this.#declaredBy.set(peer, declaredBy);
    if (belief !== 'dead') return void declaredBy.delete(node);
    if (declaredBy.size === 0) this.flaps++;
    declaredBy.add(node);
    this.lastFlap = round;
  }
}
