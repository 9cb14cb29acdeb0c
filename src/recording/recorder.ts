import type { Message, NodeId, Update } from '../gossip/types.ts';
import type { TraceEvent } from '../host/node/trace.ts';
import { DEFAULT_KEY, changesMembership, newcomersOf, type Scenario, type Write } from '../sim/scenario.ts';
import { Beliefs } from './beliefs.ts';
import { ChangeLog } from './change-log.ts';
import { MotionLog, type MotionDetail } from './motion.ts';
import { Probes } from './probes.ts';
import { valueIn } from './reading.ts';
import { BELIEF_CODES } from './recording.ts';
import type { FalseDeath, Feature, Frame, NodeState, Recording, Stored, ViewName } from './recording.ts';
import { Refutations } from './refutations.ts';
import { Traffic } from './traffic.ts';
import { Values } from './values.ts';
import { VIEWS } from './views/views.ts';
import { Census } from '../sim/members/census.ts';

export interface RecorderOptions {
  readonly scenario: Scenario;
  readonly view: ViewName;
  readonly features?: readonly Feature[];
  readonly title?: string;
  readonly hidesCauses?: boolean | undefined;
  readonly isPreview?: boolean | undefined;
  /** The key to watch, instead of the first one written. */
  readonly key?: string;
  /** Also record each frame's `motion`. */
  readonly motion?: MotionDetail | undefined;
}

/** Reduces a trace, from the simulator or from real processes, to a recording. */
export class Recorder {
  readonly key: string;
  readonly #options: RecorderOptions;
  readonly #frames: Frame[] = [];
  readonly #values: Values;
  readonly #beliefs: Beliefs;
  readonly #traffic: Traffic;
  readonly #changes = new ChangeLog();
  readonly #stored: Stored[] = [];
  readonly #assigned: Write[] | undefined;
  readonly #refutations: Refutations;
  readonly #falseDeaths: FalseDeath[] = [];
  /** Present only if the view explains beliefs. */
  readonly #probes: Probes | undefined;
  readonly #motion: MotionLog | undefined;
  readonly #census: Census | undefined;
  #round = 0;
  #isOpen = true;
  /** The message being handled, which is the cause of any belief that follows. */
  #delivery: { readonly from: NodeId; readonly to: NodeId; readonly message: Message } | undefined;

  constructor(options: RecorderOptions) {
    const { nodes, writes } = options.scenario;
    const view = VIEWS[options.view];
    this.#options = options;
    if (options.scenario.versions !== 'given') this.#assigned = [];
    this.key = options.key ?? writes[0]?.key ?? DEFAULT_KEY;
    this.#values = new Values(nodes, view.detail === 'versions');
    this.#beliefs = new Beliefs(options.scenario, (node) => this.#values.isDown(node));
    this.#refutations = new Refutations(options.scenario, (node) => this.#values.isDown(node));
    this.#traffic = new Traffic(nodes, view, this.key);
    if (options.view === 'members' || changesMembership(options.scenario)) this.#census = new Census(options.scenario);
    for (const node of newcomersOf(options.scenario)) this.#values.toggleDown(node);
    if (view.detail === 'causes') this.#probes = new Probes();
    if (options.motion !== undefined) {
      const source = { nodes, key: this.key, stateOf: this.#stateOf, valueIn: this.#valueIn };
      this.#motion = new MotionLog({ ...source, detail: options.motion, countsPicks: view.detail === 'picks' });
    }
    const watched = writes.filter(({ key }) => key === this.key).sort((a, b) => a.round - b.round);
    for (const write of watched) this.#values.indexOf({ ...write, writer: write.node });
  }

  readonly listen = (event: TraceEvent): void => {
    if (event.type !== 'round') this.#motion?.advanceTo(event);
    this.#census?.listen(event);
    switch (event.type) {
      case 'round':
        this.#openRound(event.round, event.at);
        break;
      case 'sent':
        this.#traffic.sent(event.from, event.to, event.message);
        this.#probes?.sent(event.from, event.to, event.message);
        break;
      case 'doubled':
        this.#traffic.doubled(event.message);
        break;
      case 'delivered':
        this.#delivery = event;
        this.#refutations.delivered(event.to, event.message);
        this.#traffic.arrived(event.from, event.to, event.message, event.news);
        this.#probes?.ended(event.from, event.to, event.message, 'arrives');
        break;
      case 'lost':
        this.#traffic.lost(event.from, event.to, event.message, event.reason);
        this.#probes?.ended(event.from, event.to, event.message, 'lost');
        break;
      case 'wrote':
        if (event.update.key === this.key) this.#noteWrite(event.update);
        break;
      case 'learned':
        if (event.update.key === this.key) this.#learn(event.node, event.update, event.from);
        else this.#refutations.learned(event, this.#delivery?.message);
        break;
      case 'cooled':
        if (event.key === this.key) this.#values.cooled(event.node);
        else this.#refutations.cooled(event.node, event.key);
        break;
      case 'timer':
        this.#delivery = undefined;
        break;
      case 'believes':
        this.#noteDoubt(event);
        this.#believes(event.node, event.peer, BELIEF_CODES[event.belief]);
        break;
      case 'crashed':
      case 'recovered':
      case 'restarted':
      case 'joined':
      case 'left':
        this.#setDown(event.node, event.type === 'crashed' || event.type === 'left');
        if (event.type === 'restarted' || event.type === 'joined') this.#restart(event.node);
        break;
    }
    this.#motion?.listen(event);
  };

  /** Takes what a node really holds. The trace misses changes that no message caused, such as an expired tombstone. */
  sample(node: NodeId, update: Update | undefined): void {
    const index = update === undefined ? -1 : this.#values.indexOf(update);
    if (index !== valueIn(this.#values.cells[node]!)) this.#hold(node, index);
  }

  /** Ends the current round without waiting for the next one, and returns its frame. */
  closeRound(clients?: Frame['clients']): Frame {
    if (this.#isOpen) {
      const counts = { ...this.#values.close(), ...this.#beliefs.close(), ...this.#traffic.close() };
      const members = this.#census && { members: this.#census.close() };
      this.#frames.push({ round: this.#round, ...counts, ...members, clients, motion: this.#motion?.close() });
    }
    this.#isOpen = false;
    return this.#frames.at(-1)!;
  }

  /** The rounds that have ended. A growing cluster passes the number of nodes that have started. */
  soFar(nodes?: number): Recording {
    const { scenario, view, features = [], title = '', hidesCauses, isPreview } = this.#options;
    return {
      scenario: nodes === undefined ? scenario : { ...scenario, nodes },
      view,
      features,
      title,
      hidesCauses,
      isPreview,
      key: this.key,
      values: this.#values.labels,
      subjects: [...this.#beliefs.subjects.keys()],
      followed: [...this.#beliefs.followed],
      faulty: [...this.#beliefs.faulty],
      kinds: this.#traffic.kinds,
      frames: this.#frames,
      changes: this.#changes.changes,
      stored: this.#stored,
      ...(this.#assigned && { assigned: this.#assigned }),
      refutations: this.#refutations.all,
      falseDeaths: this.#falseDeaths,
      probes: this.#probes?.kept ?? new Map(),
    };
  }

  #openRound(round: number, at: number): void {
    this.closeRound();
    this.#round = round;
    this.#isOpen = true;
    this.#delivery = undefined;
    this.#traffic.open();
    this.#probes?.open();
    this.#motion?.open(at);
    // A real cluster runs without end, and only its latest round is ever drawn.
    const old = this.#options.motion === 'live' ? this.#frames.at(-3) : undefined;
    if (old !== undefined) this.#frames[this.#frames.length - 3] = { ...old, motion: undefined };
  }

  #noteWrite(update: Update): void {
    const { key, value, version, writer: node } = update;
    this.#values.wrote(update);
    this.#assigned?.push({ round: this.#round, node, key, value, version });
  }

  #learn(node: NodeId, update: Update, from: NodeId | undefined): void {
    this.#hold(node, this.#values.indexOf(update), from);
    if (this.#options.motion === 'live') this.#stored.push({ round: this.#round, at: this.#motion!.at, node, update });
  }

  #hold(node: NodeId, index: number, from: NodeId = -1): void {
    this.#values.hold(node, index);
    if (index !== -1) this.#changes.add(this.#round, this.#motion?.at ?? 0, node, from, index + 1);
  }

  #restart(node: NodeId): void {
    this.#hold(node, -1);
    this.#refutations.restarted(node);
    // The simulator reports the beliefs that a restart erases, but a new process knows nothing about them.
    if (this.#options.motion !== 'live') return;
    this.#delivery = undefined;
    for (const [peer, { beliefs }] of this.#beliefs.subjects) {
      if (beliefs[node] !== BELIEF_CODES.alive) this.#believes(node, peer, BELIEF_CODES.alive);
    }
  }

  #setDown(node: NodeId, isDown: boolean): void {
    if (this.#values.isDown(node) === isDown) return;
    this.#values.toggleDown(node);
    this.#beliefs.toggledDown(node);
  }

  #noteDoubt({ at, node, peer, belief }: Extract<TraceEvent, { type: 'believes' }>): void {
    if (belief === 'suspect') this.#refutations.suspected(at, node, peer);
    if (!this.#beliefs.isFirstFalseDeath(peer, BELIEF_CODES[belief])) return;
    const wasSuspect = this.#beliefs.subjects.get(peer)?.beliefs[node] === BELIEF_CODES.suspect;
    const explanation = this.#delivery?.to === node ? {} : this.#refutations.explain(at, node, peer, wasSuspect);
    this.#falseDeaths.push({ round: this.#round, node, peer, ...explanation });
  }

  #believes(node: NodeId, peer: NodeId, belief: number): void {
    this.#beliefs.believes(node, peer, belief);
    if (this.#probes === undefined) return;
    const from = this.#delivery?.to === node ? this.#delivery.from : -1;
    const change = this.#changes.add(this.#round, this.#motion?.at ?? 0, node, from, belief, peer);
    if (from === -1 && belief !== BELIEF_CODES.alive) this.#probes.explain(change, node, peer);
  }

  readonly #stateOf = (node: NodeId): NodeState => ({
    cell: this.#values.cells[node]!,
    ...this.#beliefs.reputationOf(node),
    wasPicked: (this.#traffic.called[node] ?? 0) > 0,
  });

  readonly #valueIn = ({ updates }: Message): number => {
    const update = this.#values.labels.length === 0 ? undefined : updates?.find(({ key }) => key === this.key);
    return update === undefined ? -1 : this.#values.find(update);
  };
}
