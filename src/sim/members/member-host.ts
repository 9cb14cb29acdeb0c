/** Runs step 08 in the simulator: its `World` turns datagrams and timers into the effects of an ordinary node. */
import type {
  CreateNode,
  Effect,
  GossipEvent,
  Message,
  NodeId,
  NodeSetup,
  Random,
  StoringNode,
  World,
} from '../../gossip/types.ts';
import { describeHostEvent, isHostEvent, type HostEvent, type HostSettings } from '../../host/node/host-event.ts';
import { memberKey, memberUpdate, versionOf } from '../../host/node/membership.ts';
import { FunctionFault } from '../../host/node/node-fault.ts';
import { SeededRandom } from '../../host/node/random.ts';
import { ROUND } from '../../host/node/round.ts';
import { isTermination } from '../../host/node/validate-effects.ts';
import { WRAPPED } from '../../host/node/wrapped.ts';
import { brief } from '../../platform/text/brief.ts';
import { ForgettingNode } from './forgetting-node.ts';
import { hasNewField } from './rollout.ts';
import { OuterNode } from '../../host/node/outer-node.ts';

export interface Member {
  join(seeds: readonly string[]): void;
  leave(): void;
}

/** What step 08 exports. */
export interface MemberCode {
  readonly createNode: CreateNode;
  readonly run: (node: StoringNode, world: World) => Member;
  readonly decode: (bytes: Uint8Array) => unknown;
}

/** Each member stores a record of every other, and lists them all in each digest. */
export const MAX_MEMBERS_WITH_RUNTIME = 200;

/** A blind variant of rumor decay ignores replies, and cools during the first rounds instead. */
const MAX_COOLING_REPLIES = 20;
const RANDOM_SEEDS = 2 ** 30;
const [ENCODER, DECODER] = [new TextEncoder(), new TextDecoder()];

/** A larger cluster runs only the nodes, without their runtime. */
export function memberNodes(code: MemberCode): CreateNode {
  return (setup) => {
    if (setup.members.length > MAX_MEMBERS_WITH_RUNTIME) return code.createNode(setup);
    const node = code.createNode({ ...setup, members: [setup.id] });
    return typeof node?.handle === 'function' ? new MemberHost(code, node as StoringNode, setup) : node;
  };
}

class MemberHost extends OuterNode<Message> {
  readonly hasRuntime = true;
  readonly idle = true;
  readonly #code: MemberCode;
  readonly #random: Random;
  readonly #timers = new Map<string, { readonly after: number; readonly then: () => void }>();
  #member: Member | undefined;
  #listener: Parameters<World['listen']>[0] | undefined;
  #effects: Effect[] = [];
  #timerCount = 0;
  #hasRejected = false;
  /** The share of a new timer's delay that is still to come. */
  #remaining = 1;

  constructor(code: MemberCode, node: StoringNode, setup: NodeSetup) {
    super(node);
    this.#code = code;
    this.#random = new SeededRandom(setup.random.int(RANDOM_SEEDS));
  }

  get [WRAPPED](): object {
    return this.#member ?? this.inner;
  }

  get hasRejected(): boolean {
    return this.#hasRejected;
  }

  handle(event: GossipEvent | HostEvent): Effect[] {
    this.#effects = [];
    this.#hasRejected = false;
    try {
      this.#dispatch(event);
    } catch (error) {
      if (isTermination(error)) throw error;
      throw new FunctionFault(`${describeWork(event)} threw ${brief(error, 300)}`, { cause: error });
    }
    return this.#effects;
  }

  #dispatch(event: GossipEvent | HostEvent): void {
    switch (event.type) {
      case 'message':
        return this.#receive(event.from, event.message);
      case 'timer': {
        const timer = this.#timers.get(event.id);
        this.#timers.delete(event.id);
        return timer?.then();
      }
      case 'start':
        return this.#startAsFounder(event.settings, event.founders);
      case 'join':
        return this.#start(event.settings).join(event.settings.seeds.map(String));
      case 'leave':
        return this.#member?.leave();
      case 'resume':
        for (const [id, { after }] of this.#timers) this.#effects.push({ type: 'timer', id, after });
    }
  }

  #receive(from: NodeId, message: Message): void {
    const bytes = ENCODER.encode(JSON.stringify(message));
    // The member drops a datagram silently, so only `decode` can tell.
    this.#hasRejected = hasNewField(message) && this.#code.decode(bytes) === undefined;
    this.#listener?.(from, bytes);
  }

  /** A founder knows the others, that news has cooled, and it is somewhere within its round. */
  #startAsFounder(settings: HostSettings, founders: readonly NodeId[]): void {
    const from = founders.find((founder) => founder !== this.id);
    for (const founder of founders) {
      const update = memberUpdate(founder, versionOf(0, 'alive'));
      const { key, version, writer } = update;
      const message = { type: 'feedback', key, version, writer, news: false };
      this.inner.write(update);
      for (let reply = 0; from !== undefined && reply < MAX_COOLING_REPLIES && this.inner.isHot(key); reply++) {
        this.inner.handle({ type: 'message', from, message });
      }
    }
    this.#remaining = this.#random.next();
    this.#start(settings);
    this.#remaining = 1;
  }

  #start({ seeds, rememberDead, rejoinEvery }: HostSettings): Member {
    const node = rememberDead === Infinity ? this.inner : new ForgettingNode(this.inner, rememberDead);
    const world: World = {
      random: this.#random,
      send: (to, bytes) => this.#send(to, JSON.parse(DECODER.decode(bytes))),
      after: (milliseconds, then) => this.#after(milliseconds, then),
      listen: (listener) => void (this.#listener = listener),
    };
    this.#member = this.#code.run(node, world);
    if (rejoinEvery !== Infinity) this.#rejoin(seeds, rejoinEvery * ROUND, 0);
    return this.#member;
  }

  /** Like `cluster`, this keeps syncing with the seeds that are not live members. */
  #rejoin(seeds: readonly NodeId[], interval: number, turn: number): void {
    this.#after(interval, () => {
      this.#rejoin(seeds, interval, turn + 1);
      const missing = seeds.filter((seed) => (this.read(memberKey(seed))?.value ?? 'dead') === 'dead');
      const versions = this.readAll().map(({ key, version, writer }) => ({ key, version, writer }));
      const digest = { type: 'digest', versions };
      if (missing.length > 0) this.#send(missing[turn % missing.length]!, digest);
    });
  }

  /** A node's address is its ID as a string. */
  #send(address: NodeId | string, message: Message): void {
    if (!/^\d+$/.test(String(address))) throw new TypeError(`world.send needs an ID or address, not ${brief(address)}`);
    const to = Number(address);
    if (to !== this.id) this.#effects.push({ type: 'send', to, message });
  }

  #after(milliseconds: number, then: () => void): () => void {
    const id = `#${++this.#timerCount}`;
    const after = Math.max(1, Math.round(milliseconds * this.#remaining));
    this.#timers.set(id, { after, then });
    this.#effects.push({ type: 'timer', id, after });
    return () => void this.#timers.delete(id);
  }
}

function describeWork(event: GossipEvent | HostEvent): string {
  if (isHostEvent(event)) return describeHostEvent(event);
  return event.type === 'message' ? `receiving a ${event.message.type} from node ${event.from}` : "a timer's callback";
}
