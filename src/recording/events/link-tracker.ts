/** Connects one node's effects to the events that they cause, and its events to the effects that caused them. */
import type { GossipEvent, Message, NodeId } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import type { LossReason, TraceEvent } from '../../host/node/trace.ts';
import { timeOf, type Detail, type Link } from './history.ts';

type MessageEvent = Extract<TraceEvent, { readonly message: Message }>;

interface InFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly id: number;
  /** Present if the node sent the message. */
  readonly detail: Detail | undefined;
}

const IN_FLIGHT = 'still in flight at the end';

export class LinkTracker {
  readonly #node: NodeId;
  /** Wrong code may send one object to several peers. */
  readonly #inFlight = new Map<Message, InFlight[]>();
  /** The sends that the node has returned and the trace has not reported yet. */
  readonly #unsent: Detail[] = [];
  #timers: { readonly name: string; readonly due: number; readonly link: Link; readonly detail: Detail }[] = [];
  #latest: InFlight | undefined;
  /** All messages are counted, so that each has the same ID whichever node is inspected. Timer IDs are negative. */
  #messageCount = 0;
  #timerCount = 0;

  constructor(node: NodeId) {
    this.#node = node;
  }

  addMessage(detail: Detail): Detail {
    this.#unsent.push(detail);
    return detail;
  }

  addTimer(detail: Detail, name: string, due: number): Detail {
    this.#timerCount++;
    this.#timers.push({ name, due, link: { node: this.#node, id: -this.#timerCount }, detail });
    detail.fate = 'has not fired by the end';
    return detail;
  }

  causeOf(event: GossipEvent, now: number): Link | undefined {
    if (event.type === 'message') {
      const message = this.#take(event.message, event.from, this.#node);
      return message && { node: message.from, id: message.id };
    }
    if (event.type !== 'timer') return undefined;
    const timer = this.#timers.find(({ name, due }) => name === event.id && due <= now);
    if (timer === undefined) return undefined;
    this.#timers = this.#timers.filter((other) => other !== timer);
    timer.detail.link = timer.link;
    timer.detail.fate = undefined;
    return timer.link;
  }

  listen(event: TraceEvent): void {
    if (event.type === 'sent') this.#messageCount++;
    if ('message' in event && (event.from === this.#node || event.to === this.#node)) this.#track(event);
    if (
      (event.type === 'crashed' || event.type === 'left' || event.type === 'restarted') &&
      event.node === this.#node
    ) {
      for (const { detail } of this.#timers.splice(0)) detail.fate = `canceled: the node ${event.type}`;
    }
  }

  #track(event: MessageEvent): void {
    const { from, to, message } = event;
    if (event.type === 'sent') {
      const id = this.#messageCount;
      const detail = from === this.#node ? this.#unsent.shift() : undefined;
      if (detail !== undefined) Object.assign(detail, { fate: IN_FLIGHT, link: { node: to, id } });
      this.#latest = { from, to, id, detail };
    }
    if (event.type === 'sent' || event.type === 'doubled') {
      this.#inFlight.set(message, [...(this.#inFlight.get(message) ?? []), this.#latest!]);
      return;
    }
    // `causeOf` has already taken a message that this node received.
    if (event.type === 'delivered' && to === this.#node) return;
    const { detail, id } = this.#take(message, from, to) ?? {};
    if (detail === undefined) return;
    if (event.type === 'delivered') {
      const time = timeOf({ round: event.round, offset: event.at % ROUND });
      // The first copy of a duplicated message may have been lost.
      const isFirst = detail.fate === IN_FLIGHT || detail.lostTo !== undefined;
      const fate = isFirst ? `arrived in ${time}` : `${detail.fate}, and again in ${time}`;
      Object.assign(detail, { fate, lostTo: undefined, link: { node: to, id } });
    } else if (detail.fate === IN_FLIGHT) {
      Object.assign(detail, { fate: `lost: ${describeLoss(event.reason, from, to)}`, lostTo: to, link: undefined });
    }
  }

  #take(message: Message, from: NodeId, to: NodeId): InFlight | undefined {
    const copies = this.#inFlight.get(message) ?? [];
    const index = copies.findIndex((copy) => copy.from === from && copy.to === to);
    const [taken] = index === -1 ? [] : copies.splice(index, 1);
    if (copies.length === 0) this.#inFlight.delete(message);
    return taken;
  }
}

function describeLoss(reason: LossReason, from: NodeId, to: NodeId): string {
  if (reason === 'crash') return `node ${to} was down`;
  if (reason === 'rejected') return `the decode of node ${to} dropped it`;
  if (reason === 'queue') return `the send queue of node ${from} was full`;
  return reason === 'cut' ? `the network was cut between ${from} and ${to}` : 'random packet loss';
}
