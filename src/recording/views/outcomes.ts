/** The pictures that finished runs rest on. */
import type { NodeId } from '../../gossip/types.ts';
import { hasManyFalseDeaths, isDown, latestPartitionSide, partitionSide } from '../reading.ts';
import { BELIEF_CODES, WATCHED_KEY, type Recording } from '../recording.ts';
import { MEMBERSHIP_NEWS } from './membership-messages.ts';
import { crosses, isSync } from './messages.ts';
import type { Role } from './roles.ts';
import type { Context, Link, Outcome } from './view.ts';

/** How each node got the value that it ends with. */
export function valueTree({ recording }: Context, roleOf: (value: number) => Role): Outcome {
  return {
    kind: 'tree',
    title: 'who told whom',
    links: finalChanges(recording, WATCHED_KEY, (code) => roleOf(code - 1)),
  };
}

export function membershipOutcome({ recording, frame, subject }: Context): Outcome | undefined {
  const crossing = firstCrossing(recording);
  if (crossing !== undefined || subject === undefined || hasManyFalseDeaths(recording, frame)) return crossing;
  if (!isDown(frame, subject) && recording.refutations.some(({ node }) => node === subject)) {
    const title = `${subject}'s first refutation spreads`;
    const categories = [
      { label: 'heard it', role: 'refutation' },
      { label: 'did not hear it', role: 'empty' },
    ] as const;
    return { kind: 'tree', title, categories, links: firstRefutation(recording, subject) };
  }
  const links = finalChanges(recording, subject, (code) => (code === BELIEF_CODES.dead ? 'aware' : undefined));
  return { kind: 'tree', title: `who told whom that ${subject} is dead`, links };
}

/** A link for each node's last change. A node whose source has changed since then is shown as a root. */
function finalChanges({ changes }: Recording, subject: NodeId, roleOf: (code: number) => Role | undefined): Link[] {
  const { rounds, nodes, froms, values, about } = changes;
  const last = new Map<NodeId, number>();
  for (let i = 0; i < nodes.length; i++) if (about[i] === subject) last.set(nodes[i]!, i);
  return [...last.values()]
    .sort((a, b) => a - b)
    .flatMap((i): Link[] => {
      const role = roleOf(values[i]!);
      const source = last.get(froms[i]!);
      const hasSource = source !== undefined && source < i && values[source] === values[i];
      return role === undefined
        ? []
        : [{ from: hasSource ? froms[i] : undefined, to: nodes[i]!, round: rounds[i]!, role }];
    });
}

function firstRefutation({ frames, refutations }: Recording, subject: NodeId): Link[] {
  const { role } = MEMBERSHIP_NEWS[BELIEF_CODES.alive]!;
  const start = refutations.find(({ node }) => node === subject)!.round;
  const links = new Map<NodeId, Link>([[subject, { from: undefined, to: subject, round: start, role }]]);
  for (const { round, motion } of frames.slice(start)) {
    for (const { from, to, news } of (motion?.flights ?? []).toSorted((a, b) => a.arrive - b.arrive)) {
      const isRefutation = news.some(({ about, belief }) => about === subject && belief === BELIEF_CODES.alive);
      if (isRefutation && links.has(from) && !links.has(to)) links.set(to, { from, to, round, role });
    }
  }
  return [...links.values()];
}

/** The syncs that first crossed a partition after it ended. */
function firstCrossing(recording: Recording): Outcome | undefined {
  const { frames } = recording;
  const side = latestPartitionSide(recording, frames.length - 1);
  const end = frames.findLastIndex(({ round }) => partitionSide(recording, round) !== undefined);
  if (side === undefined) return undefined;
  const members = new Set(side);
  for (const { round, motion } of frames.slice(end + 1)) {
    const syncs = (motion?.flights ?? []).filter(
      (flight) => isSync(flight) && flight.outcome !== 'lost' && crosses(flight, members),
    );
    if (syncs.length === 0) continue;
    const links = new Map<string, Link>();
    for (const { from, to } of syncs) {
      if (!links.has(`${to} ${from}`)) links.set(`${from} ${to}`, { from, to, round, role: 'sync' });
    }
    const title = `the first syncs to cross, in round ${round}`;
    return { kind: 'crossing', title, links: [...links.values()], side };
  }
  return undefined;
}
