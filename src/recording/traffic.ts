import type { Message, NodeId } from '../gossip/types.ts';
import { MESSAGE_SIZE, OUTCOMES, type Counters, type TrafficCounts, type Outcome } from './recording.ts';
import type { View } from './views/view.ts';

const MAX_MESSAGES = 200;
const MAX_KINDS = 12;
const NO_COUNTERS: Counters = { sent: 0, doubled: 0, news: 0, duplicates: 0, lost: 0, others: 0 };
/** What a failure detector sends all the time. Listed last. */
const ROUTINE = new Set(['ping', 'ack', 'feedback']);

/** Counts the messages of a round, and lists some of them. */
export class Traffic {
  readonly kinds: string[] = [];
  readonly called: Uint32Array;
  readonly #view: View;
  readonly #key: string;
  readonly #callers = new Set<NodeId>();
  #now: { -readonly [K in keyof Counters]: number } = { ...NO_COUNTERS };
  #total: Counters = NO_COUNTERS;
  #kindCounts: number[] = [];
  #notable: number[] = [];
  #routine: number[] = [];
  #unlisted = 0;

  constructor(nodes: number, view: View, key: string) {
    this.called = new Uint32Array(view.detail === 'picks' ? nodes : 0);
    this.#view = view;
    this.#key = key;
  }

  open(): void {
    this.#callers.clear();
    this.#now = { ...NO_COUNTERS };
    this.#kindCounts = this.kinds.map(() => 0);
    this.#notable = [];
    this.#routine = [];
    this.#unlisted = 0;
  }

  sent(from: NodeId, to: NodeId, message: Message): void {
    if (this.called.length > 0) {
      this.called[to]!++;
      this.#callers.add(from);
    }
    if (this.#selects(message)) this.#now.sent++;
    else this.#now.others++;
    const kind = this.#kind(message);
    this.#kindCounts[kind] = (this.#kindCounts[kind] ?? 0) + 1;
  }

  doubled(message: Message): void {
    if (this.#selects(message)) this.#now.doubled++;
  }

  arrived(from: NodeId, to: NodeId, message: Message, news: number): void {
    if (!this.#selects(message)) return;
    if (message.updates === undefined && news === 0) return this.#list(from, to, message, 'plain');
    if (news > 0) this.#now.news++;
    else this.#now.duplicates++;
    this.#list(from, to, message, news > 0 ? 'new' : 'duplicate');
  }

  lost(from: NodeId, to: NodeId, message: Message, reason: Outcome): void {
    if (!this.#selects(message)) return;
    this.#now.lost++;
    this.#list(from, to, message, reason);
  }

  close(): TrafficCounts {
    const messages = this.#messages();
    this.#total = add(this.#total, this.#now);
    const picks = { called: this.called.slice(), callers: this.#callers.size };
    return {
      ...picks,
      now: this.#now,
      total: this.#total,
      kinds: this.#kindCounts,
      messages,
      unlisted: this.#unlisted,
    };
  }

  #selects({ updates }: Message): boolean {
    return this.#view.messages === 'all' || updates?.some(({ key }) => key === this.#key) === true;
  }

  #list(from: NodeId, to: NodeId, message: Message, outcome: Outcome): void {
    const notable = outcome !== 'duplicate' && (outcome !== 'plain' || !ROUTINE.has(message.type));
    const list = notable ? this.#notable : this.#routine;
    if (list.length < MAX_MESSAGES * MESSAGE_SIZE) list.push(from, to, this.#kind(message), OUTCOMES.indexOf(outcome));
    else this.#unlisted++;
  }

  #messages(): Int32Array {
    const notable = rows(this.#notable);
    const routine = rows(this.#routine);
    const kept = Math.min(notable.length, Math.max(MAX_MESSAGES - routine.length, (MAX_MESSAGES * 3) / 4));
    const first = notable.slice(0, kept);
    const rest = routine.slice(0, MAX_MESSAGES - kept);
    this.#unlisted += notable.length + routine.length - first.length - rest.length;
    const listed =
      this.#view.detail === 'causes'
        ? [...first.sort(bySender), ...rest.sort(bySender)]
        : [...first, ...rest].sort(bySender);
    return Int32Array.from(listed.flat());
  }

  #kind(message: Message): number {
    const known = this.kinds.indexOf(message.type);
    if (known !== -1) return known;
    if (this.kinds.length < MAX_KINDS) return this.kinds.push(message.type) - 1;
    this.kinds[MAX_KINDS] = 'of other types';
    return MAX_KINDS;
  }
}

function add(a: Counters, b: Counters): Counters {
  return {
    sent: a.sent + b.sent,
    doubled: a.doubled + b.doubled,
    news: a.news + b.news,
    duplicates: a.duplicates + b.duplicates,
    lost: a.lost + b.lost,
    others: a.others + b.others,
  };
}

function rows(flat: readonly number[]): number[][] {
  return Array.from({ length: flat.length / MESSAGE_SIZE }, (_, i) =>
    flat.slice(i * MESSAGE_SIZE, (i + 1) * MESSAGE_SIZE),
  );
}

function bySender(a: readonly number[], b: readonly number[]): number {
  return a[0]! - b[0]! || a[1]! - b[1]!;
}
