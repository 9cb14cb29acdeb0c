/** Tells what is notable about the playground's cluster, from the nodes' state alone. */
import type { NodeId, Update } from '../../gossip/types.ts';
import type { Feature } from '../../recording/recording.ts';
import { isSameWrite, type NodeState, type Round } from './cluster.ts';

export const DARES = {
  lost: { needs: 'merge', text: 'Lose a write.', hint: 'Tell two nodes at once.' },
  missed: { needs: 'decay', text: 'Make a rumor miss a node.', hint: 'Drag to cut the network.' },
  mistaken: { needs: 'probes', text: 'Get a working node declared down.', hint: 'No crashing it: try loss.' },
} as const satisfies Record<string, { needs: Feature; text: string; hint: string }>;

export type Dare = keyof typeof DARES;

export interface Observation {
  /** Stays the same for as long as the same thing is true. */
  readonly id: string;
  readonly text: string;
  readonly meets?: Dare;
}

/** The ID of the observation that the nodes disagree, and that gossip has stopped changing that. */
export const STALLED = 'stalled';

/** Nodes that never stop gossiping count as stuck after this many rounds without a change. */
const STUCK_ROUNDS = 6;
/** A suspicion from the time of a crash can still run out this many rounds after the node is back. */
const ROUNDS_TO_CLEAR = 10;

/** A write that some node still holds. */
interface Tracked {
  readonly update: Update;
  readonly round: number;
  /** The last round in which another node stored it. */
  spreadIn: number;
  /** A later write was made on a node that held this one. */
  isSuperseded?: boolean;
  /** A node has given it up for another. */
  isBeaten?: boolean;
}

export class Observer {
  /** The live nodes that are considered dead, except those for which that began with a real crash. */
  falselyDead: readonly NodeId[] = [];
  #round = 0;
  #nodes: readonly NodeState[] = [];
  #tracked: Tracked[] = [];
  #lastChange = 0;
  /** For each node that peers may rightly consider dead, the last round in which it was down. */
  readonly #crashes = new Map<NodeId, number>();
  /** The values of the writes that were lost since the latest one. */
  readonly #lost = new Set<string>();
  #ignored: Observation | undefined;
  #isStalled = false;
  #wasRepaired = false;
  #hadFalsePositives = false;

  /** Returns what is true after this round, most notable first. */
  observe(round: Round): Observation[] {
    this.#round++;
    this.#followWrites(round);
    this.#followBeliefs(round.nodes);
    this.#nodes = round.nodes;
    const live = round.nodes.filter(({ isDown }) => !isDown);
    const agreed = live.every(({ update }) => update?.value === live[0]!.update?.value) ? live[0]?.update : undefined;
    const loss = this.#aboutLoss(live, agreed);
    if (this.#isStalled)
      this.#wasRepaired ||= round.transfers.some((each) => each.purpose === 'repair' && each.outcome === 'news');
    const all = [
      this.#ignored,
      loss,
      agreed === undefined ? this.#aboutDisagreement(live) : undefined,
      this.#aboutBeliefs(),
      // The loss of a write says more than the agreement that follows it.
      agreed !== undefined && loss === undefined ? this.#aboutAgreement(agreed, live.length) : undefined,
      this.#aboutCrashes(),
    ];
    return all.filter((each) => each !== undefined);
  }

  #followWrites({ nodes, writes }: Round): void {
    const before = nodes.map((_, id) => this.#nodes[id]?.update);
    for (const { update, previous, isStored } of writes) {
      const text = `That node ignored “${update.value}”, and kept what it had.`;
      this.#ignored = isStored ? undefined : { id: `ignored ${this.#round}`, text };
      if (!isStored) continue;
      this.#wasRepaired = this.#isStalled = false;
      this.#lost.clear();
      this.#note(previous, { isSuperseded: true });
      this.#tracked.push({ update, round: this.#round, spreadIn: this.#round });
      this.#lastChange = this.#round;
      before[update.writer] = update;
    }
    for (const [id, { update }] of nodes.entries()) {
      if (isSameWrite(update, before[id])) continue;
      this.#lastChange = this.#round;
      this.#note(update, { spreadIn: this.#round });
      this.#note(before[id], { isBeaten: true });
    }
    this.#tracked = this.#tracked.filter((write) => {
      const holders = nodes.filter(({ update }) => isSameWrite(update, write.update));
      const isGone = write.isBeaten === true && holders.every(({ isDown }) => isDown);
      if (isGone && write.isSuperseded !== true) this.#lost.add(write.update.value);
      return holders.length > 0 && !isGone;
    });
  }

  #note(wanted: Update | undefined, facts: Partial<Tracked>): void {
    const write = this.#find(wanted);
    if (write !== undefined) Object.assign(write, facts);
  }

  #find(wanted: Update | undefined): Tracked | undefined {
    return this.#tracked.find(({ update }) => isSameWrite(update, wanted));
  }

  #followBeliefs(nodes: readonly NodeState[]): void {
    for (const [id, { isDown, deadTo }] of nodes.entries()) {
      if (isDown) this.#crashes.set(id, this.#round);
      else if (deadTo === 0 && this.#round - (this.#crashes.get(id) ?? 0) > ROUNDS_TO_CLEAR) this.#crashes.delete(id);
    }
    this.falselyDead = [...nodes.keys()].filter((id) => nodes[id]!.deadTo > 0 && !this.#crashes.has(id));
    this.#hadFalsePositives ||= this.falselyDead.length > 0;
  }

  /** Values are reused, so a lost write is mentioned only while no live node shows its value. */
  #aboutLoss(live: readonly NodeState[], agreed: Update | undefined): Observation | undefined {
    const value = [...this.#lost].find((each) => live.every(({ update }) => update?.value !== each));
    if (value === undefined) return undefined;
    const outcome =
      agreed === undefined ? `“${value}” lost the race. It` : `“${agreed.value}” won the race. “${value}”`;
    return { id: `lost ${value}`, text: `${outcome} is gone, and nobody was warned.`, meets: 'lost' };
  }

  #aboutDisagreement(live: readonly NodeState[]): Observation | undefined {
    const version = Math.max(0, ...live.map(({ update }) => update?.version ?? 0));
    const newest = [...new Set(live.flatMap(({ update }) => (update?.version === version ? update.value : [])))].sort();
    const [value, rival] = newest;
    if (value === undefined) return undefined;
    const holders = (wanted: string): number => live.filter(({ update }) => update?.value === wanted).length;
    const isQuiet = live.every(({ isHot }) => !isHot);
    if (!isQuiet && this.#round - this.#lastChange < STUCK_ROUNDS) {
      if (rival === undefined) return undefined;
      return { id: `race ${version}`, text: `${listOf(newest.map((each) => `“${each}”`))} now race each other.` };
    }
    this.#isStalled = true;
    const outcome =
      rival === undefined
        ? `“${value}” has missed ${nodesText(live.length - holders(value))}`
        : listOf(newest.map((each) => `${holders(each)} say “${each}”`));
    if (!isQuiet) return { id: STALLED, text: `Gossip goes on, but changes nothing: ${outcome}.` };
    return { id: STALLED, text: `The gossip has stopped: ${outcome}.`, meets: 'missed' };
  }

  #aboutAgreement(update: Update, live: number): Observation {
    const id = `agreed ${update.version} ${update.value}`;
    const all = `${live === 1 ? 'The only working node has' : `All ${live} working nodes have`} “${update.value}”`;
    if (this.#wasRepaired) return { id, text: `${all}: repair found those that had missed it.` };
    const write = this.#find(update);
    if (write === undefined) return { id, text: `${all}.` };
    const rounds = write.spreadIn - write.round + 1;
    return { id, text: `${all}, after ${rounds} ${rounds === 1 ? 'round' : 'rounds'} of gossip.` };
  }

  #aboutBeliefs(): Observation | undefined {
    const count = this.falselyDead.length;
    if (count > 0) {
      const text = `${count === 1 ? 'A working node has' : 'Working nodes have'} been declared down by mistake.`;
      return { id: 'mistaken', text, meets: 'mistaken' };
    }
    const returned = this.#nodes.filter(({ isDown, deadTo }) => !isDown && deadTo > 0).length;
    if (returned > 0)
      return { id: 'returned', text: `Some nodes still consider ${nodesText(returned, 'revived ')} down.` };
    return this.#hadFalsePositives ? { id: 'cleared', text: 'No working node is considered down anymore.' } : undefined;
  }

  #aboutCrashes(): Observation | undefined {
    const down = this.#nodes.filter(({ isDown }) => isDown);
    const live = this.#nodes.length - down.length;
    if (down.length === 0 || live === 0 || down.some(({ deadTo }) => deadTo < live)) return undefined;
    const crashes = down.length === 1 ? 'the crash' : `the ${down.length} crashes`;
    return { id: `noticed ${down.length}`, text: `Every working node now knows of ${crashes}.` };
  }
}

function nodesText(count: number, adjective = ''): string {
  return `${count} ${adjective}${count === 1 ? 'node' : 'nodes'}`;
}

function listOf(items: readonly string[]): string {
  return `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}
