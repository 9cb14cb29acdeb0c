import type { NodeId } from '../../gossip/types.ts';
import type { Ending, Frame, Recording } from '../../recording/recording.ts';
import { inline } from '../../platform/text/line.ts';

/** So many nodes or messages are named in a sentence. */
export const MOST_NAMED = 8;

export function named(nodes: readonly NodeId[]): string {
  const shown = nodes.slice(0, MOST_NAMED).join(' ');
  return nodes.length > MOST_NAMED ? `${shown} and ${nodes.length - MOST_NAMED} more` : shown;
}

/** How many messages of each type were sent. */
export function kindWords({ kinds }: Recording, frame: Frame): string[] {
  return kinds.flatMap((kind, i) => ((frame.kinds[i] ?? 0) > 0 ? [`${frame.kinds[i]} ${inline(kind)}`] : []));
}

/** Why a film is over, in a sentence and in a word or two. */
export const ENDINGS: Readonly<Record<Ending, { readonly sentence: string; readonly short: string }>> = {
  agreed: { sentence: 'all live nodes have converged', short: 'all agree' },
  silent: { sentence: 'all nodes have stopped sending', short: 'idle' },
  quiet: { sentence: 'all nodes are idle', short: 'idle' },
  rounds: { sentence: 'round limit reached', short: 'last round' },
};
