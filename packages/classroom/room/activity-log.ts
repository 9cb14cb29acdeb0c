import type { Belief, Message, NodeId, Update } from '../../../src/gossip/types.ts';
import { memberOfKey } from '../../../src/host/node/membership.ts';
import type { TraceEvent } from '../../../src/host/node/trace.ts';
import { MAX_PROXIES, type Outage, type RumorTally, type Source } from './bulletin.ts';
import { RUMOR_KEY } from './notice.ts';

type ProbeMessage = Message & { readonly seq?: number; readonly origin?: NodeId };

/** Keeps what a member's report needs from the trace of its node: the latest rumor, and each peer's latest outage. */
export class ActivityLog {
  /** Once this member has been declared dead, its record is kept even if it is suspected again. */
  subject: NodeId | undefined;
  readonly #self: NodeId;
  readonly #now: () => number;
  readonly #outages = new Map<NodeId, Outage>();
  #rumor: RumorTally & { version: number } = { version: 0, received: 0, pushed: 0 };
  #probe: { target: NodeId; seq: number; at: number; proxies: NodeId[] } | undefined;
  /** The latest message, and the members' states that were news in it. The trace lists a message before its effects. */
  #delivery: { source: Source; states: Map<NodeId, string> } = { source: {}, states: new Map() };

  constructor(self: NodeId, now: () => number) {
    this.#self = self;
    this.#now = now;
  }

  rumor(version: number): RumorTally | undefined {
    return this.#rumor.version === version ? this.#rumor : undefined;
  }

  outage(): Outage | undefined {
    return this.subject === undefined ? undefined : this.#outages.get(this.subject);
  }

  clearOutages(): void {
    this.#outages.clear();
  }

  record(event: TraceEvent): void {
    if (event.type === 'sent') this.#onSent(event.to, event.message);
    if (event.type === 'delivered') this.#onDelivered(event.from, event.message);
    if (event.type === 'learned' && event.from !== undefined) this.#onLearned(event.update);
    if (event.type === 'believes') this.#onBelief(event.peer, event.belief);
  }

  #onSent(to: NodeId, message: ProbeMessage): void {
    // The trace comes before the check of a node's effects, so learner code may have sent anything.
    const { type, seq = -1, origin } = Object(message) as ProbeMessage;
    if (to === this.#self || !Number.isSafeInteger(to)) return;
    if (type === 'push') this.#count(message, 'pushed');
    if (type === 'ping-req' && this.#probe?.seq === seq) this.#probe.proxies = withNode(this.#probe.proxies, to);
    // A ping with a negative number only carries a suspicion.
    if (type !== 'ping' || seq < 0 || typeof origin !== 'number') return;
    if (origin === this.#self) {
      this.#endProbe();
      this.#probe = { target: to, seq, at: this.#now(), proxies: [] };
    } else {
      const outage = this.#openOutage(to);
      this.#outages.set(to, { ...outage, relayedFor: withNode(outage.relayedFor ?? [], origin) });
    }
  }

  /** A probe that is still open when the next one starts has failed. */
  #endProbe(): void {
    if (this.#probe === undefined) return;
    const { target, at, proxies } = this.#probe;
    this.#outages.set(target, { probe: { at, proxies }, ...this.#openOutage(target) });
  }

  #onDelivered(from: NodeId, message: ProbeMessage): void {
    this.#delivery = { source: { via: from, by: message.type }, states: new Map() };
    this.#count(message, 'received');
    if (message.type !== 'ack') return;
    if (message.origin === this.#self && message.seq === this.#probe?.seq) this.#probe = undefined;
    const { suspect, dead } = this.#outages.get(from) ?? {};
    if (suspect === undefined && dead === undefined) this.#outages.delete(from);
  }

  #onLearned({ key, value, version }: Update): void {
    const { source, states } = this.#delivery;
    if (key === RUMOR_KEY && version === this.#rumor.version) this.#rumor = { ...source, ...this.#rumor };
    const member = memberOfKey(key);
    if (member === undefined) return;
    states.set(member, value);
    if (member === this.#self && value === 'alive')
      this.#outages.set(member, { alive: { ...source, at: this.#now() } });
  }

  #onBelief(peer: NodeId, belief: Belief | 'alive'): void {
    const { source, states } = this.#delivery;
    const change = { ...(states.get(peer) === belief && source), at: this.#now() };
    this.#outages.set(peer, { [belief]: change, ...this.#openOutage(peer) });
  }

  /** The record to add to, which is empty if the peer has recovered from its previous outage. */
  #openOutage(peer: NodeId): Outage {
    const outage = this.#outages.get(peer) ?? {};
    const isKept = peer === this.subject && outage.dead !== undefined;
    return outage.alive === undefined || isKept ? outage : {};
  }

  #count({ updates }: Message, field: 'received' | 'pushed'): void {
    const version = Array.isArray(updates) ? updates.find((update) => update?.key === RUMOR_KEY)?.version : undefined;
    if (version > this.#rumor.version) this.#rumor = { version, received: 0, pushed: 0 };
    if (version === this.#rumor.version) this.#rumor = { ...this.#rumor, [field]: this.#rumor[field] + 1 };
  }
}

function withNode(nodes: readonly NodeId[], node: NodeId): NodeId[] {
  return [...new Set([...nodes, node])].slice(0, MAX_PROXIES);
}
