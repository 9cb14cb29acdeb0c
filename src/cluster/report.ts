import type { NodeId } from '../gossip/types.ts';
import { printableName } from '../platform/text/printable.ts';
import type { Cluster } from './cluster.ts';
import type { Others } from './look.ts';
import type { PlayedRound } from './play-script.ts';
import type { Mind } from './ipc-messages.ts';

/** A round in a few figures. */
export interface RoundReport extends PlayedRound {
  readonly up: number;
  readonly stopped: number;
  readonly gone: number;
  readonly members: readonly { readonly id: NodeId; readonly pid: number | undefined; readonly state: string }[];
  /** In what the members differ from the truth, a sentence each. */
  readonly errors: readonly string[];
  /** The last write has died with all who knew it. */
  readonly isWriteLost?: true;
  /** Datagrams and bytes sent since the report before, by all who could say. */
  readonly datagrams: number;
  readonly bytes: number;
  readonly others: Others;
}

/** Looks at a cluster once a round. What a member has sent is counted from the look before. */
export class Reporter {
  readonly #cluster: Cluster;
  readonly #before = new Map<string, Mind['traffic']>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Whoever has not answered after so many milliseconds is told of among the errors. */
  async look(played: PlayedRound, patience: number): Promise<RoundReport> {
    const { minds, errors, isWriteLost, others } = await this.#cluster.look(patience);
    let [datagrams, bytes] = [0, 0];
    for (const member of this.#cluster.members) {
      const traffic = minds.get(member.id)?.traffic;
      if (traffic === undefined) continue;
      const key = `${member.id} ${member.life}`;
      datagrams += traffic.sent - (this.#before.get(key)?.sent ?? 0);
      bytes += traffic.bytesSent - (this.#before.get(key)?.bytesSent ?? 0);
      this.#before.set(key, traffic);
    }
    const count = (state: string): number => this.#cluster.members.filter((member) => member.state === state).length;
    const counts = { up: count('up') + count('starting'), stopped: count('stopped'), gone: count('gone') };
    const members = this.#cluster.members.map(({ id, pid, state }) => ({ id, pid, state }));
    return { ...played, ...counts, members, errors, datagrams, bytes, others, ...(isWriteLost && { isWriteLost }) };
  }
}

/** A line for people. */
export function tellRound({ round, done, up, stopped, gone, errors, datagrams, bytes, others }: RoundReport): string {
  const state = [`${up} up`, ...(stopped > 0 ? [`${stopped} paused`] : []), ...(gone > 0 ? [`${gone} down`] : [])].join(', ');
  const truth = errors.length === 0 ? 'converged' : `${errors.length} ${errors.length === 1 ? 'error' : 'errors'}: ${errors[0]}`;
  const deeds = done.length === 0 ? '' : `  (${done.join('; ')})`;
  const elsewhere = others.known === 0 ? '' : ` remote: ${others.alive} of ${others.known} alive;`;
  return printableName(`round ${String(round).padStart(2)}: ${state}; ${truth};${elsewhere} ${datagrams} datagrams, ${(bytes / 1_000).toFixed(1)} kB${deeds}`);
}
