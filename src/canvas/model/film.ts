import type { Belief, CreateNode, Message, NodeId, Update } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import { sentenceOf } from '../../platform/text/brief.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { Simulation } from '../../sim/simulate.ts';
import type { TraceEvent, TraceListener } from '../../host/node/trace.ts';
import type { Film as TerminalFilm } from '../../view/film/film.ts';
import { FilmMaker } from '../../view/film/film-maker.ts';
import { withUpdateLabels } from '../../view/topics/replicas.ts';
import { topicNamed, type TopicName } from '../../view/topics/topics.ts';
import { NOBODY, type Change, type Flight, type Frame, type NodeState, type Totals } from './frame.ts';

/** The key whose spread is drawn. */
export const RUMOR = 'rumor';

export interface FilmOptions {
  /** The key to draw, if it is not {@link RUMOR}. */
  readonly key?: string;
  /** Reads the key around every event, for a protocol whose messages do not list their updates. */
  readonly polls?: boolean;
}

/**
 * A run, played round by round and only as far as somebody looks. The terminal's film of it shows how each
 * round ended; what a picture that moves needs, the moments in between, is added here.
 *
 * Rounds that were recorded stay, which makes rewinding free; a change of the world makes a new film of a
 * new scenario, whose past is the same because the same scenario and the same code give the same run.
 */
export class Film {
  readonly scenario: Scenario;
  readonly frames: Frame[] = [];
  /** The values that are written, in the order of writing. Who wrote them makes no difference. */
  readonly values: { readonly version: number; readonly value: string }[] = [];
  /** What the code threw, if there is a {@link fault}. */
  cause: unknown;
  readonly #key: string;
  /** Makes the nodes. Thousands of them stand in a deck, and most slides are not looked at yet. */
  readonly #begin: () => Simulation<Message>;
  #simulation: Simulation<Message> | undefined;
  #fault: string | undefined;
  readonly #maker: FilmMaker;
  readonly #states: NodeState[];
  /** For each node, whom it does not believe alive. */
  readonly #doubted: Map<NodeId, Belief>[];
  readonly #open = new Map<number, Flight[]>();
  readonly #calls: Uint32Array;
  readonly #view: TopicName;
  #changes: Change[] = [];
  #flights: Flight[] = [];
  #latest = -1;
  #roundStart = 0;

  constructor(scenario: Scenario, view: TopicName, createNode: CreateNode, listener?: TraceListener, { key = RUMOR, polls = false }: FilmOptions = {}) {
    this.#key = key;
    this.scenario = scenario;
    this.#view = view;
    this.#states = Array.from({ length: scenario.nodes }, () => NOBODY);
    this.#doubted = Array.from({ length: scenario.nodes }, () => new Map<NodeId, Belief>());
    for (const write of [...scenario.writes].sort((a, b) => a.round - b.round)) if (write.key === this.#key) this.#indexOf(write);
    this.#calls = new Uint32Array(scenario.nodes);
    const topic = topicNamed(view);
    this.#maker = new FilmMaker(scenario, { ...topic, messages: topic.messages === 'all' ? 'all' : 'updates' }, '', key);
    this.#maker.endRound();
    const inTerminal = polls ? withUpdateLabels(this.#maker.listen) : this.#maker.listen;
    const listen = (event: TraceEvent): void => {
      listener?.(event);
      inTerminal(event);
      this.#note(event);
    };
    this.#begin = () => new Simulation(scenario, createNode, listen, polls ? key : undefined);
  }

  get simulation(): Simulation<Message> | undefined {
    return this.#simulation;
  }

  /** Why the recording had to stop, when the code of a node is at fault. */
  get fault(): string | undefined {
    if (this.#simulation !== undefined || this.#fault !== undefined) return this.#fault;
    try {
      this.#simulation = this.#begin();
    } catch (error) {
      this.cause = error;
      this.#fault = sentenceOf(error);
    }
    return this.#fault;
  }

  /** How many rounds can be shown: no more can be recorded once nothing is left to happen. */
  get over(): boolean {
    return this.fault !== undefined || this.#simulation!.quiet || this.frames.length >= this.scenario.rounds;
  }

  /** What the terminal would show of it so far. Its first frame is the world before anything happened. */
  get inTerminal(): TerminalFilm {
    return this.#maker.soFar(this.scenario.nodes);
  }

  /** Records up to and including `round`, or as far as the run goes. Answers how far that is. */
  record(round: number): number {
    while (this.frames.length < round && !this.over) this.#recordRound();
    return this.frames.length;
  }

  #recordRound(): void {
    const start = [...this.#states];
    [this.#changes, this.#flights] = [[], []];
    this.#open.clear();
    this.#roundStart = (this.#simulation!.round + 1) * ROUND;
    try {
      this.#simulation!.playRound();
    } catch (error) {
      this.cause = error;
      this.#fault = sentenceOf(error);
    }
    this.frames.push({ start, changes: this.#changes, flights: this.#flights, latest: this.#latest, totals: this.#total() });
  }

  #note(event: TraceEvent): void {
    switch (event.type) {
      case 'wrote':
        if (event.update.key === this.#key) this.#latest = this.#indexOf(event.update);
        break;
      case 'learned':
        if (event.update.key === this.#key) this.#become(event.at, event.node, { value: this.#indexOf(event.update), hot: true });
        break;
      case 'cooled':
        if (event.key === this.#key) this.#become(event.at, event.node, { hot: false });
        break;
      case 'crashed':
      case 'recovered':
        this.#become(event.at, event.node, { crashed: event.type === 'crashed' });
        break;
      case 'restarted':
        this.#become(event.at, event.node, { crashed: false, value: -1, hot: false });
        break;
      case 'believes':
        this.#believe(event);
        break;
      case 'sent':
      case 'doubled':
        this.#send(event);
        break;
      case 'delivered':
      case 'lost':
        this.#arrive(event);
        break;
    }
  }

  #send({ from, to, at, message }: Extract<TraceEvent, { type: 'sent' | 'doubled' }>): void {
    const flight: Flight = { from, to, message, depart: at - this.#roundStart, arrive: ROUND, outcome: 'under way' };
    this.#flights.push(flight);
    const link = from * this.scenario.nodes + to;
    const waiting = this.#open.get(link);
    if (waiting === undefined) this.#open.set(link, [flight]);
    else waiting.push(flight);
  }

  #arrive(event: Extract<TraceEvent, { type: 'delivered' | 'lost' }>): void {
    const { from, to, at, message } = event;
    if (event.type === 'delivered' && message.type !== 'feedback' && message.type !== 'ack') {
      this.#calls[to]!++;
      if (this.#view === 'calls') this.#become(at, to, { called: this.#calls[to]! });
    }
    const waiting = this.#open.get(from * this.scenario.nodes + to) ?? [];
    const index = waiting.findIndex((flight) => flight.message.type === message.type);
    const [flight] = index < 0 ? [] : waiting.splice(index, 1);
    if (flight === undefined) return;
    flight.arrive = at - this.#roundStart;
    if (event.type === 'lost') flight.outcome = 'lost';
    else flight.outcome = event.news > 0 ? 'news' : message.updates === undefined ? 'taken' : 'known';
  }

  #believe({ at, node, peer, belief }: Extract<TraceEvent, { type: 'believes' }>): void {
    const doubted = this.#doubted[node]!;
    const before = doubted.get(peer);
    if (belief === 'alive') doubted.delete(peer);
    else doubted.set(peer, belief);
    const { accusers, suspecters } = this.#states[peer]!;
    const more = (which: Belief): number => Number(belief === which) - Number(before === which);
    this.#become(at, peer, { accusers: accusers + more('dead'), suspecters: suspecters + more('suspect') });
    this.#become(at, node, { doubts: doubted.size });
  }

  #become(at: number, node: NodeId, what: Partial<NodeState>): void {
    const state = { ...this.#states[node]!, ...what };
    this.#states[node] = state;
    this.#changes.push({ at: at - this.#roundStart, node, state });
  }

  #indexOf(update: Pick<Update, 'version' | 'value'>): number {
    const index = this.values.findIndex(({ version, value }) => version === update.version && value === update.value);
    return index >= 0 ? index : this.values.push(update) - 1;
  }

  #total(): Totals {
    const { total, wrongPairs } = this.#maker.endRound();
    const count = (wanted: (state: NodeState) => boolean): number => this.#states.filter(wanted).length;
    const victim = this.scenario.faults.find((fault) => fault.type === 'crash')?.node;
    return {
      ...total,
      knowing: count(({ value }) => value >= 0 && value === this.#latest),
      hot: count(({ value, hot, crashed }) => value === this.#latest && hot && !crashed),
      holders: this.values.map((_, index) => count(({ value }) => value === index)),
      believers: victim === undefined ? 0 : this.#states[victim]!.accusers,
      accused: count(({ crashed, accusers }) => !crashed && accusers > 0),
      wrongPairs,
      suspicions: this.#suspicions(),
      calls: this.#calls.slice(),
    };
  }

  /** How often somebody alive suspects somebody alive. */
  #suspicions(): number {
    const isUp = (node: NodeId): boolean => !this.#states[node]!.crashed;
    const suspected = this.#doubted.flatMap((doubted, node) => (isUp(node) ? [...doubted] : []));
    return suspected.filter(([peer, belief]) => belief === 'suspect' && isUp(peer)).length;
  }
}
