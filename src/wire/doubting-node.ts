import type { Effect, GossipEvent, Message, NodeId, StoringNode, Update } from '../gossip/types.ts';
import { OuterNode } from '../host/node/outer-node.ts';
import { incarnationOf, memberKey, stateOf, versionOf } from '../host/node/membership.ts';

const MAX_PINGS_PER_ROUND = 32;
/** In milliseconds. The limit ensures that even an always-busy member detects crashes. */
const EXTENSION = 4_500;
const MAX_EXTENSIONS = 6;

/**
 * Treats a secondhand report of a death as a suspicion, and pings suspects so that their acks can refute it.
 * Otherwise, a member that returns from a partition gets healthy members declared dead.
 *
 * While this process is degraded, it also extends suspicion timeouts: the refutation may be waiting in its own queue.
 */
export class DoubtingNode extends OuterNode<Message> {
  readonly #isDegraded: () => boolean;
  #nextSuspect = 0;

  constructor(inner: StoringNode, isDegraded: () => boolean = () => false) {
    super(inner);
    this.#isDegraded = isDegraded;
  }

  handle(event: GossipEvent): Effect[] {
    if (event.type === 'round') return [...this.#pingSuspects(), ...this.inner.handle(event)];
    if (event.type === 'timer') return this.#onTimer(event.id);
    if (!Array.isArray(event.message.updates)) return this.inner.handle(event);
    const { from, message } = event;
    const reported: readonly Update[] = event.message.updates;
    const doubted = new Set(reported.filter((update) => this.#isDoubtful(update, from, reported)));
    if (doubted.size === 0) return this.inner.handle(event);

    const updates = reported.map((update) => (doubted.has(update) ? asSuspicion(update) : update));
    const effects = this.inner.handle({ ...event, message: { ...message, updates } });
    if (message.type !== 'push') return effects;
    // Without feedback on the original update, the sender would keep pushing it.
    const feedback = [...doubted].map(({ key, version, writer }) => {
      return send(from, { type: 'feedback', key, version, writer, news: false });
    });
    return [...effects, ...feedback];
  }

  /** A timer's ID gets a leading plus sign for each extension. */
  #onTimer(timer: string): Effect[] {
    const [, extensions = '', id] = /^(\+*)(suspect .*)$/.exec(timer) ?? [];
    if (id !== undefined && extensions.length < MAX_EXTENSIONS && this.#isDegraded()) {
      return [{ type: 'timer', id: `+${timer}`, after: EXTENSION }];
    }
    return this.inner.handle({ type: 'timer', id: id ?? timer });
  }

  #isDoubtful({ key, value, version, writer: member }: Update, from: NodeId, others: readonly Update[]): boolean {
    if (stateOf(version) !== 'dead') return false;
    if (value !== 'dead' || key !== memberKey(member) || member === from || member === this.id) return false;
    if ((this.read(key)?.value ?? 'dead') === 'dead') return false;
    const address = `address/${member}`;
    const hasLeft = [this.read(address), ...others].some((each) => each?.key === address && each.value === 'left');
    return !hasLeft;
  }

  #pingSuspects(): Effect[] {
    const suspicions = [...this.beliefs].flatMap(([member, belief]) => {
      return belief === 'suspect' ? (this.read(memberKey(member)) ?? []) : [];
    });
    return Array.from({ length: Math.min(suspicions.length, MAX_PINGS_PER_ROUND) }, () => {
      const suspicion = suspicions[this.#nextSuspect++ % suspicions.length]!;
      return send(suspicion.writer, { type: 'ping', seq: -1, origin: this.id, updates: [{ ...suspicion }] });
    });
  }
}

function asSuspicion(death: Update): Update {
  return { ...death, value: 'suspect', version: versionOf(incarnationOf(death.version), 'suspect') };
}

function send<M extends Message>(to: NodeId, message: M): Effect {
  return { type: 'send', to, message };
}
