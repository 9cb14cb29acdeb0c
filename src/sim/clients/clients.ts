import type { CreateNode, GossipNode, NodeId } from '../../gossip/types.ts';
import { FunctionFault, NodeFault } from '../../host/node/node-fault.ts';
import { SeededRandom } from '../../host/node/random.ts';
import { brief } from '../../platform/text/brief.ts';
import { isDownIn } from '../changes.ts';
import type { Scenario } from '../scenario.ts';
import { storeOn, type Backing } from './applications.ts';
import type { Request, Workload } from './workloads.ts';

/** Above every node's stream, so that the users' choices do not depend on the code. */
const CLIENT_STREAM = 2 ** 30;
/** Marks an application's keys and values, so that none is taken for a membership update or a tombstone. */
const MARK = ':';

/** What users see at the end of a round, beside the truth. */
export interface ClientReport {
  readonly truth: string;
  /** By node. Undefined for a node that is down. */
  readonly shown: readonly (string | undefined)[];
  /** The live nodes that lack a write which another has. */
  readonly behind: readonly NodeId[];
  readonly events: readonly { readonly node: NodeId; readonly text: string }[];
  readonly tally?: Workload<unknown>['tally'];
  /** The keys that the application has written, and whether the live replicas agree on all of them. */
  readonly keys: number;
  readonly isConverged: boolean;
  /** The size of the keys and values on one replica. */
  readonly bytes: number;
}

/** Runs an application on every node of one simulation, and sends it the users' requests. */
export class Clients<App> {
  readonly #scenario: Scenario;
  readonly #workload: Workload<App>;
  readonly #random: SeededRandom;
  readonly #replicas: { readonly app: App; readonly backing: Backing }[] = [];
  readonly #keys = new Set<string>();
  #processes = 0;
  #round = 0;
  #live: NodeId[] = [];
  #due: (Request<App> & { readonly node: NodeId | undefined })[] = [];
  #events: ClientReport['events'][number][] = [];

  constructor(scenario: Scenario, workload: Workload<App>) {
    this.#scenario = scenario;
    this.#workload = workload;
    this.#random = new SeededRandom(scenario.seed, CLIENT_STREAM);
  }

  /** Nodes that serve their requests at the start of each round, and then gossip as usual. */
  hostedOn(createNode: CreateNode): CreateNode {
    return (setup) => {
      const { id } = setup;
      const node = createNode(setup);
      const backing = this.#backingOf(node);
      const app = this.#workload.start(storeOn(backing, id, this.#processes++), backing);
      this.#replicas[id] = { app, backing };
      return {
        id,
        handle: (event) => {
          const due = event.type === 'round' ? this.#due.filter((request) => request.node === id) : [];
          for (const { run } of due) this.#note(id, run(app));
          return node.handle(event);
        },
        write: ({ value }) => this.#note(id, this.#workload.write(app, value)),
        read: (key) => node.read(key),
        isHot: (key) => node.isHot(key),
        get beliefs() {
          return node.beliefs;
        },
      };
    };
  }

  /** Call this before each round. Like a load balancer, it sends requests only to nodes that are up. */
  route(round: number): void {
    const live = [...this.#replicas.keys()].filter((node) => !isDownIn(this.#scenario, node, round));
    this.#round = round;
    this.#live = live;
    this.#events = [];
    this.#due = this.#workload.requestsIn(round).map((request) => {
      const positions = { first: 0, last: -1, random: this.#random.int(Math.max(1, live.length)) };
      return { ...request, node: live.at(positions[request.at]) };
    });
  }

  report(): ClientReport {
    const shown = this.#replicas.map((_, node) => (this.#live.includes(node) ? this.#shownOn(node) : undefined));
    const isAgreed = (key: string): boolean =>
      new Set(this.#live.map((node) => this.#replicas[node]!.backing.read(key)?.value)).size <= 1;
    const { tally } = this.#workload;
    return {
      truth: this.#workload.truth(),
      shown,
      behind: this.#nodesBehind(),
      events: this.#events,
      tally: tally && { ...tally },
      keys: this.#keys.size,
      bytes: this.#bytesOn(this.#live[0] ?? 0),
      isConverged: this.#live.length > 0 && [...this.#keys].every(isAgreed),
    };
  }

  /** Step 03 may break a tie either way, so both sides of one count as behind until they agree. */
  #nodesBehind(): NodeId[] {
    const behind = new Set<NodeId>();
    for (const key of this.#keys) {
      const held = this.#live.map((node) => this.#replicas[node]!.backing.read(key));
      const latest = Math.max(...held.map((update) => update?.version ?? 0));
      const isTied = new Set(held.flatMap((update) => (update?.version === latest ? update.writer : []))).size > 1;
      for (const [index, update] of held.entries()) {
        if (isTied || (update?.version ?? 0) < latest) behind.add(this.#live[index]!);
      }
    }
    return [...behind];
  }

  #bytesOn(node: NodeId): number {
    const { backing } = this.#replicas[node]!;
    const updates = [...this.#keys].flatMap((key) => backing.read(key) ?? []);
    return new TextEncoder().encode(updates.map(({ key, value }) => key + value).join('')).length;
  }

  #shownOn(node: NodeId): string {
    try {
      return this.#workload.shownBy(this.#replicas[node]!.app);
    } catch (error) {
      const sentence = error instanceof FunctionFault ? error.message : `the application threw ${brief(error, 300)}`;
      throw new NodeFault(node, this.#round, sentence, error);
    }
  }

  #note(node: NodeId, text: string | void): void {
    if (text !== undefined) this.#events.push({ node, text });
  }

  #backingOf(node: GossipNode): Backing {
    return {
      read(key) {
        const update = node.read(MARK + key);
        return update && { ...update, key, value: update.value.slice(MARK.length) };
      },
      write: (update) => {
        this.#keys.add(update.key);
        node.write({ ...update, key: MARK + update.key, value: MARK + update.value });
      },
      keys: () => [...this.#keys].filter((key) => node.read(MARK + key) !== undefined),
    };
  }
}
