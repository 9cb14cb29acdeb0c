import type { CreateNode, Message, NodeId, Update } from '../gossip/types.ts';
import { isSameUpdate } from '../host/node/observer.ts';
import { filterOutput, linesIn } from '../host/node/output.ts';
import type { TraceListener } from '../host/node/trace.ts';
import { sentenceOf } from '../platform/text/brief.ts';
import { lastScripted } from '../sim/scenario.ts';
import { nodesFor } from '../sim/server.ts';
import { Simulation } from '../sim/simulate.ts';
import type { EventRecorder } from './events/event-recorder.ts';
import type { NodeHistory } from './events/history.ts';
import { observeRequests } from './events/requests.ts';
import { isDown } from './reading.ts';
import { Recorder, type RecorderOptions } from './recorder.ts';
import type { CodeFault, Ending, Frame, Recording, ViewName } from './recording.ts';
import { VIEWS } from './views/views.ts';
import type { Applications } from '../sim/clients/applications.ts';
import { Clients } from '../sim/clients/clients.ts';
import { OBVIOUS_DESIGNS } from '../sim/clients/obvious.ts';
import { isApplication, WORKLOADS } from '../sim/clients/workloads.ts';
import type { CardField } from './cards/card.ts';
import type { CardLog } from './cards/card-log.ts';
import type { INSTRUMENTS } from './instruments.ts';

/** A run is silent after this many rounds without a message or timer, or after a sync interval if that is longer. */
const SILENT_ROUNDS = 5;
/** A larger cluster has no close-ups. */
const MAX_NODES_WITH_CARDS = 200;

/** The node whose events to record, and the round that matters most if they are too many. */
export interface Inspection {
  readonly node: NodeId;
  readonly round?: number | undefined;
}

export interface SessionOptions extends RecorderOptions {
  readonly inspect?: Inspection | undefined;
  /** The step's card. It is recorded for the inspected node, or else with `motion`, for every node. */
  readonly card?: readonly CardField[] | undefined;
  /** If this differs from `view`, the run is recorded in both. */
  readonly reportedView?: ViewName | undefined;
  /** Discard what the nodes print. */
  readonly isSilent?: boolean | undefined;
  /** End once the writes have converged or the nodes have stopped sending. An idle cluster always ends the run. */
  readonly endsEarly?: boolean;
  readonly minRounds?: number;
  /** The code for a view of an application. The default is the obvious designs. */
  readonly applications?: Applications;
  readonly listener?: TraceListener;
  /** Wraps each stretch of work that calls the nodes, for example to limit its time. */
  readonly guard?: <T>(body: () => T) => T;
  readonly describeError?: (error: unknown, simulation: Simulation<Message> | undefined) => CodeFault;
}

/**
 * Simulates a scenario and records it, as far as the caller asks. It creates the nodes on first use, because a deck has
 * thousands of them on slides that may never be shown.
 */
export class Session {
  readonly #options: SessionOptions;
  readonly #createNode: CreateNode;
  readonly #instruments: typeof INSTRUMENTS | undefined;
  readonly #recorder: Recorder;
  readonly #reporter: Recorder | undefined;
  readonly #events: EventRecorder | undefined;
  readonly #cards: CardLog | undefined;
  readonly #keys: readonly string[];
  readonly #lastScripted: number;
  #simulation: Simulation<Message> | undefined;
  #clients: Clients<unknown> | undefined;
  #frame: Frame;
  #outcome: Pick<Recording, 'ending' | 'divergedKeys' | 'fault'> | undefined;
  #recording: Recording | undefined;
  #creating: NodeId = 0;
  #lastActive = 0;
  #pushes = 0;

  constructor(options: SessionOptions & { inspect?: never; card?: never }, createNode: CreateNode);
  constructor(options: SessionOptions, createNode: CreateNode, instruments: typeof INSTRUMENTS);
  constructor(options: SessionOptions, createNode: CreateNode, instruments?: typeof INSTRUMENTS) {
    this.#instruments = instruments;
    const { scenario, inspect, card, motion, view, reportedView = view } = options;
    this.#options = options;
    this.#createNode = nodesFor(scenario, createNode);
    this.#recorder = new Recorder(options);
    if (reportedView !== view) this.#reporter = new Recorder({ ...options, view: reportedView, motion: undefined });
    this.#keys = [...new Set(scenario.writes.map(({ key }) => key))];
    const now = (): number => this.#simulation?.now ?? 0;
    this.#events =
      inspect && new instruments!.EventRecorder(inspect.node, { now, round: inspect.round, keys: this.#keys, card });
    if (card !== undefined && motion !== undefined && inspect === undefined && scenario.nodes <= MAX_NODES_WITH_CARDS) {
      const { key, values } = this.#recorder.soFar();
      this.#cards = new instruments!.CardLog(scenario.nodes, card, {
        keys: this.#keys.includes(key) ? [key] : [],
        values,
      });
    }
    this.#lastScripted = lastScripted(scenario, (fault) => (fault.type === 'link' && fault.until) || fault.at);
    this.#frame = this.#closeRound();
  }

  /** The same object until another round is recorded. */
  get recording(): Recording {
    this.#recording ??= {
      ...this.#recorder.soFar(),
      cards: this.#cards?.history,
      report: this.#reporter && { ...this.#reporter.soFar(), ...this.#outcome },
      ...this.#outcome,
    };
    return this.#recording;
  }

  /** The events of the inspected node so far. */
  get history(): NodeHistory | undefined {
    const history = this.#events?.history;
    const fault = this.#outcome?.fault;
    return history && fault ? { ...history, notes: [...history.notes, `The run stopped: ${fault.sentence}`] } : history;
  }

  get isOver(): boolean {
    if (this.#simulation === undefined && this.#outcome === undefined) this.#advance(() => this.#start());
    return this.#outcome !== undefined;
  }

  /** Records up to `round`, or to the end of the run. Returns the last recorded round. */
  record(round = Infinity): number {
    while (this.#frame.round < round && !this.isOver) this.#advance(() => this.#playRound());
    return this.#frame.round;
  }

  /** What a node holds after the last recorded round. Code that has failed is not called again. */
  read(node: NodeId, key: string): Update | undefined {
    return this.#outcome?.fault === undefined ? this.#simulation?.read(node, key) : undefined;
  }

  #advance(work: () => void): void {
    const { guard = (body) => body(), describeError } = this.#options;
    this.#recording = undefined;
    const stopFiltering = filterOutput((text) => this.#attribute(text));
    try {
      guard(() => {
        work();
        const ending = this.#ending();
        if (ending === undefined) return;
        this.#outcome = { ending, divergedKeys: this.#keys.filter((key) => this.#agreement(key) === 'diverged') };
      });
    } catch (error) {
      // Code that has failed is not called again, so users keep the pages of the last complete round.
      const { clients } = this.#frame;
      this.#frame = this.#closeRound(clients && { ...clients, events: [] });
      const fault = describeError?.(error, this.#simulation);
      this.#outcome = { fault: fault ?? { sentence: sentenceOf(error), round: this.#frame.round } };
    } finally {
      stopFiltering();
    }
  }

  /** An inspection repeats a run whose output has been shown, so it prints nothing. */
  #attribute(text: string): string {
    if (this.#events !== undefined || this.#options.isSilent === true) {
      this.#instruments?.notePrinted(text);
      return '';
    }
    const { current, round } = this.#simulation ?? { current: this.#creating, round: 0 };
    return linesIn(text)
      .map((line) => `node ${current}, round ${round}: ${line}\n`)
      .join('');
  }

  #start(): void {
    const { scenario, view, listener, applications = OBVIOUS_DESIGNS } = this.#options;
    const listen: TraceListener = (event) => {
      listener?.(event);
      this.#recorder.listen(event);
      this.#reporter?.listen(event);
      this.#events?.listen(event);
      if (event.type === 'believes')
        this.#cards?.noteMembers(event.at, event.node, simulation.nodes[event.node]!, [event.peer]);
      if (event.type === 'sent' || event.type === 'timer') this.#lastActive = event.round;
      if (event.type === 'sent' && event.message.type === 'push') this.#pushes++;
    };
    const polledKey = VIEWS[view].detail === 'versions' ? this.#recorder.key : undefined;
    if (isApplication(view)) {
      const observed = observeRequests(applications, (node) => this.#noteRequest(node), this.#events);
      this.#clients = new Clients<unknown>(scenario, WORKLOADS[view](observed));
    }
    const createNode = this.#clients?.hostedOn(this.#create) ?? this.#create;
    const simulation = new Simulation(scenario, createNode, listen, polledKey);
    const cards = this.#cards;
    simulation.onHandled = cards && ((id, event) => cards.note(simulation.now, id, simulation.nodes[id]!, event));
    this.#simulation = simulation;
  }

  readonly #create: CreateNode = (setup) => {
    this.#creating = setup.id;
    if (setup.id !== this.#events?.node) {
      const node = this.#createNode(setup);
      this.#cards?.created(this.#simulation?.now ?? 0, setup.id, node);
      return node;
    }
    // An application shows its keys, and not the fields of the store below it.
    return this.#events.create(() => this.#createNode(setup), this.#clients === undefined);
  };

  #noteRequest(node: NodeId): void {
    if (this.#simulation !== undefined) this.#simulation.current = node;
  }

  #playRound(): void {
    this.#pushes = 0;
    this.#clients?.route(this.#frame.round + 1);
    this.#simulation!.playRound();
    if (this.#keys.length > 0) {
      for (let node = 0; node < this.#options.scenario.nodes; node++) {
        const update = this.read(node, this.#recorder.key);
        this.#recorder.sample(node, update);
        this.#reporter?.sample(node, update);
      }
    }
    this.#frame = this.#closeRound(this.#clients?.report());
  }

  #closeRound(clients?: Frame['clients']): Frame {
    this.#reporter?.closeRound(clients);
    return this.#recorder.closeRound(clients);
  }

  #ending(): Ending | undefined {
    const { scenario, endsEarly, features = [], minRounds = 0 } = this.#options;
    const { round, falsePositives } = this.#frame;
    if (round < Math.min(minRounds, scenario.rounds)) return undefined;
    // A broadcast storm converges at once. Ending there would make it look like an improvement.
    const isStorm = this.#pushes > scenario.nodes * scenario.fanout;
    if (endsEarly && this.#keys.length > 0 && round >= this.#lastScripted && !isStorm) {
      // The point of rumor decay is that the traffic stops, which happens after convergence. Probes never stop.
      const awaitsSilence = features.includes('decay') && !features.includes('probes');
      const mayAgree = !awaitsSilence && falsePositives === 0;
      if (mayAgree && this.#keys.every((key) => this.#agreement(key) === 'identical')) return 'agreed';
      if (round - this.#lastActive >= Math.max(SILENT_ROUNDS, scenario.repairEvery + 1)) return 'silent';
    }
    if (this.#simulation!.quiet) return 'quiet';
    return round < scenario.rounds ? undefined : 'rounds';
  }

  /** Compares the live nodes. A key is `absent` if each holds a tombstone or nothing, which look alike to a client. */
  #agreement(key: string): 'identical' | 'absent' | 'diverged' {
    let first: Update | undefined;
    let isIdentical = true;
    let hasValue = false;
    for (let node = 0; node < this.#options.scenario.nodes; node++) {
      if (isDown(this.#frame, node)) continue;
      const update = this.read(node, key);
      first ??= update;
      isIdentical &&= update !== undefined && isSameUpdate(update, first);
      hasValue ||= update !== undefined && update.value !== '';
      if (hasValue && !isIdentical) return 'diverged';
    }
    return isIdentical && first !== undefined ? 'identical' : 'absent';
  }
}
