import type { CreateNode, Effect, GossipNode, NodeId, Update } from '../../gossip/types.ts';
import { NodeFault } from '../../host/node/node-fault.ts';
import { NodeCaller, type Surroundings } from '../../host/node/validate-effects.ts';
import type { Talk } from '../../view/sequence/talk.ts';
import { Draws } from './draws.ts';
import { backFrom, heardIn, type Given, type Happened, type Moment, type View } from './moment.ts';
import { holdsLists, leaking, Lent, sharing } from './shared-state.ts';

/** From step 04 on, nodes list what they know. */
type Lists = GossipNode<Talk> & { readonly readAll?: () => Update[] };

/** What anybody can see of `node` after an event; `before` is what they saw before it. */
function lookAt(node: Lists, before: View, event: Happened): View {
  const known = new Map<string, Update>();
  for (const key of keysOf(node, before, event)) {
    const update = node.read(key);
    if (update === undefined) continue;
    const { value, version, writer } = update;
    known.set(key, { key: update.key, value, version, writer });
  }
  return {
    known,
    hot: new Set([...known.keys()].filter((key) => node.isHot(key))),
    beliefs: new Map(node.beliefs ?? []),
    idle: node.idle === true,
  };
}

function keysOf(node: Lists, before: View, event: Happened): string[] {
  if (typeof node.readAll === 'function') return node.readAll().map(({ key }) => key);
  // Step 05 also writes rumors itself, about the dead.
  const written = [...(node.beliefs?.keys() ?? [])].map((member) => `dead/${member}`);
  return [...before.known.keys(), ...heardIn({ event }).map(({ key }) => key), ...written];
}

const UNREPEATABLE =
  'behaves differently when the same run is replayed. Do your nodes share a variable outside the class?';

/** What became of an event. */
export interface Played {
  readonly moment: Moment;
  /** What no code may do, whatever the step: it threw, or changed what is not its own. Begins with the node. */
  readonly trouble?: string;
  /** Draws under which it might have gone otherwise. */
  readonly others: readonly (readonly number[])[];
}

const NOTHING: View = { known: new Map(), hot: new Set(), beliefs: new Map(), idle: false };

/** Plays events to nodes of one kind. Each time, a new node lives through all that came before. */
export class NodePlayer {
  readonly #createNode: CreateNode<Talk>;
  readonly #given: Given;
  #moments = 0;

  constructor(createNode: CreateNode<Talk>, given: Given) {
    this.#createNode = createNode;
    this.#given = given;
  }

  /** A node to which nothing has happened yet. */
  begin(node: NodeId): Moment {
    const event = { type: 'began' } as const;
    return {
      node,
      before: undefined,
      event,
      draws: [],
      effects: [],
      said: '[]',
      view: NOTHING,
      number: this.#moments++,
    };
  }

  play(before: Moment, event: Happened, wanted: readonly number[] = []): Played {
    const random = new Draws(before.node);
    const { effects, view, trouble } = this.#live(before, event, wanted, random);
    const { node } = before;
    const said = JSON.stringify(effects);
    return {
      moment: { node, before, event, draws: random.drawn, effects, said, view, number: this.#moments++ },
      others: random.others(),
      ...(trouble !== undefined && { trouble }),
    };
  }

  #live(before: Moment, event: Happened, wanted: readonly number[], random: Draws): Lived {
    const { node: id } = before;
    const members = [...this.#given.members];
    const caller = new NodeCaller<Talk>(new Outside(members));
    const lent = new Lent();
    const live = (node: GossipNode<Talk>, what: Happened, draws: readonly number[], isNow: boolean): Effect<Talk>[] => {
      random.prescribe(draws);
      const handed = copyOf(what);
      if (isNow || (what.type === 'message' && holdsLists(what.message))) lent.add(handed);
      return act(caller, node, handed);
    };
    try {
      const node = caller.create(this.#createNode, { ...this.#given, id, members, random });
      for (const past of [...backFrom(before)].reverse()) {
        const answer = live(node, past.event, past.draws, false);
        if (answer.some((effect) => effect.type === 'send' && holdsLists(effect.message))) lent.add(answer);
        // Those before it were looked at when it was new.
        const said = past === before ? JSON.stringify(answer) : past.said;
        if (said === past.said) continue;
        return { ...before, effects: [], trouble: UNREPEATABLE };
      }
      const answer = live(node, event, wanted, true);
      if (event.type !== 'write' && event.type !== 'began') caller.carryOut(id, event, answer);
      const effects = copyOf(answer);
      const look = (): View => lookAt(node, before.view, event);
      return { effects, view: look(), trouble: lent.trouble ?? sharing(answer) ?? leaking(answer, look) };
    } catch (error) {
      if (!(error instanceof NodeFault)) throw error;
      return { ...before, effects: [], trouble: error.sentence };
    }
  }
}

type Lived = Pick<Moment, 'effects' | 'view'> & Pick<Played, 'trouble'>;

function act(caller: NodeCaller<Talk>, node: GossipNode<Talk>, event: Happened): Effect<Talk>[] {
  if (event.type === 'began') return [];
  if (event.type !== 'write') return caller.handle(node.id, node, event);
  caller.write(node.id, node, event.update);
  return [];
}

/** Messages are data. */
function copyOf<T>(value: T): T {
  if (Array.isArray(value)) return value.map(copyOf) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, held]) => [name, copyOf(held)])) as T;
}

/** The search carries out what nodes ask for. Here it is only looked whether anybody could. */
class Outside implements Surroundings<Talk> {
  readonly round = undefined;
  readonly #members: readonly NodeId[];
  readonly #size: number;
  readonly #before: string;

  constructor(members: readonly NodeId[]) {
    this.#members = members;
    this.#size = members.length;
    this.#before = members.join();
  }

  isPeer(from: NodeId, to: unknown): boolean {
    return to !== from && Number.isInteger(to) && (to as number) >= 0 && (to as number) < this.#size;
  }

  peersOf(): string {
    return `another node, from 0 to ${this.#size - 1}`;
  }

  haveMembersChanged(): boolean {
    return this.#members.join() !== this.#before;
  }

  send(): void {}

  startTimer(): void {}
}
