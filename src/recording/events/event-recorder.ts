/** Records what one node does in each event. It wraps only that node, and only in a run that is being inspected. */
import type { Effect, GossipEvent, Message, NodeId } from '../../gossip/types.ts';
import { asReceived } from '../../host/node/node-fault.ts';
import { linesIn } from '../../host/node/output.ts';
import { ROUND } from '../../host/node/round.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import { unwrap } from '../../host/node/wrapped.ts';
import { brief } from '../../platform/text/brief.ts';
import type { Detail, MessageEnd, NodeEvent, NodeHistory } from './history.ts';
import { LinkTracker } from './link-tracker.ts';
import { StateReader } from './state-reader.ts';
import { changesBetween, fieldsOf, inline, shareUnchanged, type Value } from './value.ts';
import { messageParts, type StepMessage } from '../../host/node/notation.ts';
import type { CardField } from '../cards/card.ts';
import { EventCards } from '../cards/event-cards.ts';
import type { ReadableNode } from '../cards/read-card.ts';
import { describeHostEvent, isHostEvent, type HostEvent } from '../../host/node/host-event.ts';

/** The methods that change a node, besides `handle`. */
const COMMANDS = new Set<unknown>(['write', 'forget', 'bury', 'welcome']);
/** Of each kind, in one event. */
const MAX_DETAILS = 100;
const MAX_PRINTED_LENGTH = 500;
/** In values copied. It keeps the inspection of a huge node to about a second. */
const MAX_WORK = 2_000_000;
const WORK_PER_EVENT = 100;
const NO_STATE: Value = { kind: 'node', labels: [], values: [] };

const HIDDEN_NOTE = 'State in closures or #private fields is hidden; read, isHot and beliefs are shown instead.';
const PLAYBACK_NOTE = "This is a recording, without the solution's fields; read, isHot and beliefs are shown instead.";
const CREATED = 'created';
const RESTARTED = 'restarted, with no state';
const FAULT_TITLES = { crashed: 'crashed', recovered: 'recovered, with its old state' };

/** An event whose code is running. Its details are collected by kind, and put in order when it ends. */
interface OpenEvent {
  readonly event: NodeEvent;
  readonly calls: Detail[];
  readonly printed: Detail[];
  readonly lines: Map<string, Set<number>>;
}

type Input = Pick<NodeEvent, 'cause' | 'received'>;

let running: OpenEvent | undefined;

/** Attributes output to the event that is being recorded, if there is one. */
export function notePrinted(text: string): void {
  for (const line of running === undefined ? [] : linesIn(text)) {
    const shown = line.length > MAX_PRINTED_LENGTH ? `${line.slice(0, MAX_PRINTED_LENGTH)}…` : line;
    // An infinite loop may print forever.
    if (running!.printed.length <= MAX_DETAILS) running!.printed.push({ kind: 'printed', text: shown });
  }
}

/** Instrumented code calls this for each statement that it runs. */
export function noteLines(file: string, first: number, last: number): void {
  if (running === undefined) return;
  const lines = running.lines.get(file) ?? new Set();
  running.lines.set(file, lines);
  for (let line = first; line <= last; line++) lines.add(line);
}

export interface EventRecorderOptions {
  /** Simulated time, in milliseconds. */
  readonly now: () => number;
  /** If the whole run is too much to record, the part from this round on is kept. */
  readonly round?: number | undefined;
  /** Keys to ask a node with hidden state about, besides those in its messages. */
  readonly keys?: readonly string[];
  /** Also read the node's card after each event. */
  readonly card?: readonly CardField[] | undefined;
}

export class EventRecorder {
  readonly node: NodeId;
  /** What the history cannot show, besides what the recorder notices. */
  readonly notes = new Set<string>();
  readonly #options: EventRecorderOptions;
  readonly #reader = new StateReader();
  readonly #links: LinkTracker;
  readonly #cards: EventCards | undefined;
  #subject: () => unknown = () => ({});
  #holder: ReadableNode | undefined;
  /** The keys in the current event's messages. */
  #concerned: string[] = [];
  #events: NodeEvent[] = [];
  #state = NO_STATE;
  #open: OpenEvent | undefined;
  #firstRound = 0;
  #stoppedIn: number | undefined;

  constructor(node: NodeId, options: EventRecorderOptions) {
    this.node = node;
    this.#options = options;
    this.#links = new LinkTracker(node);
    this.#cards = options.card && new EventCards(options.card);
    for (const key of options.keys ?? []) this.#reader.keys.add(key);
  }

  get eventCount(): number {
    return this.#events.length;
  }

  get history(): NodeHistory {
    // Code that is stopped from outside skips every `finally`.
    if (this.#open !== undefined) this.#close([{ kind: 'problem', text: 'did not return' }], this.#state);
    const notes = [
      ...this.notes,
      this.#reader.hasHiddenState && (this.#reader.isPlayback ? PLAYBACK_NOTE : HIDDEN_NOTE),
      this.#reader.isAbbreviated && 'Very large values are abbreviated, and changes in the omitted part are not shown.',
      this.#firstRound > 0 &&
        `This node does too much to record it all. The events start in round ${this.#firstRound}.`,
      this.#stoppedIn !== undefined &&
        `This node does too much to record it all. The events end in round ${this.#stoppedIn}.`,
    ];
    const events = this.#events.length > 0 ? this.#events : [this.#newEvent('no events')];
    return { node: this.node, events, notes: notes.filter((note) => note !== false) };
  }

  /** Adds what the network and the faults did. Without a trace, messages have no fates. */
  readonly listen = (event: TraceEvent): void => {
    this.#links.listen(event);
    if (!('node' in event) || event.node !== this.node) return;
    if ((event.type === 'crashed' || event.type === 'recovered') && this.#isRecording()) {
      this.#events.push(this.#newEvent(FAULT_TITLES[event.type]));
    }
  };

  /** Creates the node, and returns a stand-in that records its events. */
  create<N extends { readonly handle: unknown }>(createNode: () => N, showsFields = true): N {
    const title = this.#events.length === 0 ? CREATED : RESTARTED;
    let node: N | undefined;
    this.show(() => ({}));
    this.record(title, () => {
      node = createNode();
      if (!showsFields) return;
      this.#subject = () => unwrap(Object(node));
      this.#holder = Object(node);
    });
    return typeof node?.handle === 'function' ? this.#standInFor(node) : node!;
  }

  /** Replaces what is shown as the node's state. */
  show(subject: () => unknown): void {
    this.#subject = subject;
    this.#state = this.#readState();
  }

  /** Shows the card of a function's caller, which holds what `read` returns. `updates` are the call's subject. */
  showCard(read: ReadableNode['read'], updates: unknown): void {
    this.#holder = { read };
    this.#noteKeys(updates);
    this.#cards?.after(this.#holder, this.#reader.keys, []);
  }

  /** The proxy has its own target, because a frozen one would not let it replace methods. */
  #standInFor<N extends object>(node: N): N {
    const get = (_: object, name: string | symbol): unknown => {
      const member: unknown = Reflect.get(node, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]): unknown => {
        const call = (): unknown => member.apply(node, args);
        if (name === 'handle') return this.#handle(args[0] as GossipEvent, call);
        if (!COMMANDS.has(name) || this.#open !== undefined) return call();
        this.#noteKeys(name === 'write' ? args : []);
        return this.record(this.describeCall(String(name), args), call);
      };
    };
    return new Proxy({}, { get }) as N;
  }

  #handle(event: GossipEvent, call: () => unknown): unknown {
    const cause = this.#links.causeOf(event, this.#options.now());
    if (!this.#isRecording()) return call();
    if (event.type === 'message') this.#noteMessage(event.message);
    const received = event.type === 'message' ? this.#readMessage(event.message, event.from) : undefined;
    const local = this.#describeLocal(event);
    const title = received === undefined ? local : describeMessage(received, 'from');
    return this.record(title, call, (effects) => this.#describeEffects(effects), { cause, received });
  }

  #describeLocal(event: GossipEvent | HostEvent): string {
    if (isHostEvent(event)) return describeHostEvent(event);
    return event.type === 'timer' ? `timer ${this.describe(event.id)} fires` : 'round starts';
  }

  /** Runs `call` as one event. A call within another event is part of that one. */
  record<T>(title: string, call: () => T, describeResult?: (result: T) => Detail[], input?: Input): T {
    if (this.#open !== undefined || !this.#isRecording()) return call();
    const event = this.#newEvent(title, input);
    const before = this.#readState();
    const outside = this.#events.length === 0 ? [] : changesBetween(this.#state, before);
    for (const { path, text } of limited(outside)) {
      event.details.push({ kind: 'problem', path, text: `changed from outside, before this event: ${path} ${text}` });
    }
    this.#state = before;
    this.#events.push(event);
    running = this.#open = { event, calls: [], printed: [], lines: new Map() };
    let result: T;
    try {
      result = call();
    } catch (error) {
      running = undefined;
      this.#close([{ kind: 'problem', text: `threw ${brief(error, 300)}` }], this.#readState());
      throw error;
    }
    running = undefined;
    const outcome = describeResult?.(result) ?? [];
    this.#close(outcome, this.#readState());
    return result;
  }

  /** Lists a call that the current event made, such as a read of step 10's store. */
  noteCall(text: () => string): void {
    if (running !== undefined && running === this.#open) running.calls.push({ kind: 'call', text: text() });
  }

  describeCall(name: string, args: readonly unknown[]): string {
    return `${name}(${args.map((argument) => this.describe(argument)).join(', ')})`;
  }

  /** The result of a function that nodes use, which may be a list of messages to send, or of the peers for them. */
  describeReturned(result: unknown): Detail {
    const isSending = Array.isArray(result) && result.length > 0 && result.every((each) => each?.type === 'send');
    const text = `returned ${this.describe(result)}`;
    if (isSending)
      return { kind: 'effect', text, sent: limited(result).map(({ message, to }) => this.#readMessage(message, to)) };
    const isPicking = Array.isArray(result) && result.length > 0 && result.every(Number.isInteger);
    const picks = isPicking
      ? limited(result).map((peer) => ({ peer: String(peer), type: 'gossip', fields: '' }))
      : undefined;
    return { kind: 'effect', text, sent: picks };
  }

  describe(value: unknown): string {
    return inline(this.#reader.read(value));
  }

  #close(outcome: readonly Detail[], state: Value): void {
    const { event, calls, printed, lines } = this.#open!;
    const isNew = event.title === CREATED || event.title === RESTARTED;
    const fields = isNew ? fieldsOf(state) : changesBetween(this.#state, state);
    const changes = fields.map(({ path, text }): Detail => ({
      kind: 'change',
      path,
      text: `${path} ${isNew ? '= ' : ''}${text}`,
    }));
    if (changes.length === 0) {
      changes.push({ kind: 'none', text: this.#reader.hasHiddenState ? 'no visible change' : 'no fields changed' });
    }
    for (const details of [calls, changes, outcome, printed]) {
      event.details.push(...limited(details));
      if (details.length > MAX_DETAILS) event.details.push({ kind: 'none', text: '… and more' });
    }
    for (const [file, numbers] of lines) event.lines[file] = [...numbers];
    event.state = this.#state = state;
    running = this.#open = undefined;
    if (this.#holder !== undefined) event.card = this.#cards?.after(this.#holder, this.#reader.keys, this.#concerned);
    this.#concerned = [];
    this.#reader.work += WORK_PER_EVENT;
  }

  #newEvent(title: string, input?: Input): NodeEvent {
    const now = this.#options.now();
    const round = Math.floor(now / ROUND);
    return { round, offset: now % ROUND, title, ...input, details: [], state: this.#state, lines: {} };
  }

  #readState(): Value {
    const state = this.#reader.read(this.#subject());
    return shareUnchanged(this.#state, typeof state === 'string' ? NO_STATE : { ...state, kind: 'node' });
  }

  #isRecording(): boolean {
    const round = Math.floor(this.#options.now() / ROUND);
    const wanted = this.#options.round ?? 0;
    if (this.#reader.work > MAX_WORK && round < wanted) {
      this.#events = [];
      this.#firstRound = wanted;
      this.#reader.work = 0;
    }
    if (this.#reader.work > MAX_WORK) this.#stoppedIn ??= round;
    return round >= this.#firstRound && this.#stoppedIn === undefined;
  }

  #noteKeys(updates: unknown): void {
    for (const update of Array.isArray(updates) ? updates : []) {
      if (typeof update?.key !== 'string') continue;
      this.#reader.keys.add(update.key);
      this.#concerned.push(update.key);
    }
  }

  #noteMessage(message: StepMessage | undefined): void {
    for (const named of [message?.updates, message?.versions, [message]]) this.#noteKeys(named);
  }

  #readMessage(message: Message, id: NodeId): MessageEnd {
    const { type, contents } = messageParts(asReceived(message), (value) => this.describe(value));
    return { peer: this.describe(id), type, fields: contents };
  }

  #describeEffects(effects: unknown): Detail[] {
    if (!Array.isArray(effects)) return [{ kind: 'problem', text: `returned ${this.describe(effects)}` }];
    if (effects.length === 0) return [{ kind: 'none', text: 'no effects' }];
    return effects.slice(0, MAX_DETAILS + 1).map((effect: Effect | undefined): Detail => {
      if (effect?.type === 'send') {
        this.#noteMessage(effect.message);
        const sent = this.#readMessage(effect.message, effect.to);
        return this.#links.addMessage({ kind: 'effect', text: `send ${describeMessage(sent, 'to')}`, sent: [sent] });
      }
      if (effect?.type !== 'timer') return { kind: 'problem', text: `returned ${this.describe(effect)} as an effect` };
      const text = `set timer ${this.describe(effect.id)} for ${this.describe(effect.after)} ms`;
      return this.#links.addTimer({ kind: 'effect', text }, effect.id, this.#options.now() + effect.after);
    });
  }
}

function describeMessage({ peer, type, fields }: MessageEnd, direction: 'from' | 'to'): string {
  return `${type} ${direction} ${peer}${fields === '' ? '' : ` ${fields}`}`;
}

function limited<T>(items: readonly T[]): T[] {
  return items.slice(0, MAX_DETAILS);
}
