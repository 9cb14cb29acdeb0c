/** Tells what is notable about the playground's cluster, from the nodes' state alone. */
import type { NodeId, Update } from '../../gossip/types.ts';
import type { Feature } from '../../recording/recording.ts';
import { isSameWrite, type NodeState, type Round } from './cluster.ts';

export const DARES = {
  lost: { needs: 'merge', text: 'Lose a write.', hint: 'Tell two nodes at once.' },
  missed: { needs: 'decay', text: 'Make a rumor miss a node.', hint: 'What could be in its way?' },
  accused: { needs: 'probes', text: 'Get a working node declared down.', hint: 'Make it seem silent.' },
} as const satisfies Record<string, { needs: Feature; text: string; hint: string }>;

export type Dare = keyof typeof DARES;

export interface Observation {
  /** Stays the same for as long as the same thing is true. */
  readonly id: string;
  readonly text: string;
  readonly meets?: Dare;
}

/** Nodes that never stop gossiping count as stuck after this many rounds without a change. */
const STUCK_ROUNDS = 6;
/** A suspicion from the time of a crash can still run out this many rounds after the node is back. */
const ROUNDS_TO_CLEAR = 10;

/** A write that some node still holds. */
interface Tracked {
  readonly update: Update;
  readonly round: number;
  /** A later write was made on a node that held this one. */
  isSuperseded?: boolean;
  /** The value for which a node gave it up. */
  beatenBy?: string;
}

export class Observer {
  /** The live nodes that are considered dead, except those for which that began with a real crash. */
  accused: readonly NodeId[] = [];
  #round = 0;
  #nodes: readonly NodeState[] = [];
  #tracked: Tracked[] = [];
  #lastChange = 0;
  /** For each node that peers may rightly consider dead, the last round in which it was down. */
  readonly #crashes = new Map<NodeId, number>();
  /** What became of the writes, since the latest one. */
  #fate: Observation | undefined;
  #isStalled = false;
  #wasRepaired = false;
  #wereAccused = false;

  /** Returns what is true after this round, most notable first. */
  observe(round: Round): Observation[] {
    this.#round++;
    this.#followWrites(round);
    this.#followBeliefs(round.nodes);
    this.#nodes = round.nodes;
    const values = this.#aboutValues(round);
    const isAgreed = values?.id.startsWith('agreed') === true;
    const ordered = isAgreed ? [this.#aboutBeliefs(), values] : [values, this.#aboutBeliefs()];
    // The loss of a write says more than the agreement that follows it.
    const all = this.#fate?.meets === 'lost' ? ordered.filter((each) => !isAgreed || each !== values) : ordered;
    return [this.#fate, ...all, this.#aboutCrashes()].filter((each) => each !== undefined);
  }

  #followWrites({ nodes, writes }: Round): void {
    const find = (wanted: Update | undefined): Tracked | undefined =>
      this.#tracked.find(({ update }) => isSameWrite(update, wanted));
    for (const { update, previous, isStored } of writes) {
      const text = `That node ignored “${update.value}”, and kept what it had.`;
      this.#fate = isStored ? undefined : { id: `ignored ${this.#round}`, text };
      if (!isStored) continue;
      this.#wasRepaired = this.#isStalled = false;
      Object.assign(find(previous) ?? {}, { isSuperseded: true });
      this.#tracked.push({ update, round: this.#round });
    }
    for (const [id, { update }] of nodes.entries()) {
      const before =
        writes.find((write) => write.update.writer === id && write.isStored)?.update ?? this.#nodes[id]?.update;
      if (!isSameWrite(update, this.#nodes[id]?.update)) this.#lastChange = this.#round;
      if (update !== undefined && !isSameWrite(update, before))
        Object.assign(find(before) ?? {}, { beatenBy: update.value });
    }
    this.#tracked = this.#tracked.filter((write) => {
      const holders = nodes.filter(({ update }) => isSameWrite(update, write.update));
      const isGone = write.beatenBy !== undefined && holders.every(({ isDown }) => isDown);
      const { value } = write.update;
      // Two writes of the same value lose nothing that a reader could see.
      if (isGone && write.isSuperseded !== true && write.beatenBy !== value) {
        const text = `“${write.beatenBy}” won the race. “${value}” is gone, and nobody was warned.`;
        this.#fate = { id: `lost ${this.#round}`, text, meets: 'lost' };
      }
      return holders.length > 0 && !isGone;
    });
  }

  #followBeliefs(nodes: readonly NodeState[]): void {
    for (const [id, { isDown, accusers }] of nodes.entries()) {
      if (isDown) this.#crashes.set(id, this.#round);
      else if (accusers === 0 && this.#round - (this.#crashes.get(id) ?? 0) > ROUNDS_TO_CLEAR) this.#crashes.delete(id);
    }
    this.accused = [...nodes.keys()].filter((id) => nodes[id]!.accusers > 0 && !this.#crashes.has(id));
    this.#wereAccused ||= this.accused.length > 0;
  }

  #aboutValues({ transfers }: Round): Observation | undefined {
    const live = this.#nodes.filter(({ isDown }) => !isDown);
    const version = Math.max(0, ...live.map(({ update }) => update?.version ?? 0));
    const newest = [...new Set(live.flatMap(({ update }) => (update?.version === version ? update.value : [])))].sort();
    const [value, rival] = newest;
    if (value === undefined) return undefined;
    const holders = (wanted: string): number => live.filter(({ update }) => update?.value === wanted).length;
    if (this.#isStalled)
      this.#wasRepaired ||= transfers.some((each) => each.purpose === 'repair' && each.outcome === 'news');
    if (holders(value) === live.length) return this.#aboutAgreement(value, version, live.length);

    const isQuiet = live.every(({ isHot }) => !isHot);
    if (!isQuiet && this.#round - this.#lastChange < STUCK_ROUNDS) {
      if (rival === undefined) return undefined;
      return {
        id: `race ${version}`,
        text: `${listOf(newest.map((each) => `“${each}”`))} were written at once, and now race.`,
      };
    }
    this.#isStalled = true;
    const outcome =
      rival === undefined
        ? `“${value}” has missed ${nodesText(live.length - holders(value))}`
        : listOf(newest.map((each) => `${holders(each)} say “${each}”`));
    if (!isQuiet) return { id: `stuck ${version}`, text: `Gossip goes on, but changes nothing: ${outcome}.` };
    return { id: `missed ${version}`, text: `The gossip has stopped: ${outcome}.`, meets: 'missed' };
  }

  #aboutAgreement(value: string, version: number, live: number): Observation {
    const id = `agreed ${version} ${value}`;
    const all = `${live === 1 ? 'The only working node has' : `All ${live} working nodes have`} “${value}”`;
    if (this.#wasRepaired) return { id, text: `${all}: repair found those that had missed it.` };
    const written = this.#tracked.findLast(({ update }) => update.value === value)?.round ?? this.#lastChange;
    const rounds = this.#lastChange - written + 1;
    return { id, text: `${all}, after ${rounds} ${rounds === 1 ? 'round' : 'rounds'} of gossip.` };
  }

  #aboutBeliefs(): Observation | undefined {
    const count = this.accused.length;
    if (count > 0) {
      const text = `${count === 1 ? 'A working node has' : 'Working nodes have'} been declared down by mistake.`;
      return { id: 'accused', text, meets: 'accused' };
    }
    const returned = this.#nodes.filter(({ isDown, accusers }) => !isDown && accusers > 0).length;
    if (returned > 0)
      return { id: 'returned', text: `Some nodes still consider ${nodesText(returned, 'revived ')} down.` };
    return this.#wereAccused ? { id: 'cleared', text: 'No working node is considered down anymore.' } : undefined;
  }

  #aboutCrashes(): Observation | undefined {
    const down = this.#nodes.filter(({ isDown }) => isDown);
    const live = this.#nodes.length - down.length;
    if (down.length === 0 || live === 0 || down.some(({ accusers }) => accusers < live)) return undefined;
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
