/** The pictures that finished runs rest on. */
import type { NodeId } from '../../gossip/types.ts';
import { isDown, latestPartitionSide, partitionSide } from '../reading.ts';
import { BELIEF_CODES, WATCHED_KEY, type Recording } from '../recording.ts';
import { crosses, isSync } from './messages.ts';
import type { Role } from './roles.ts';
import type { Context, Link, Outcome } from './view.ts';

/** How each node got the value that it ends with. After a partition, the two sides say more than a tree. */
export function valueTree({ recording, frame }: Context, roleOf: (value: number) => Role): Outcome | undefined {
  if (latestPartitionSide(recording, frame.round) !== undefined) return undefined;
  const links = finalChanges(recording, WATCHED_KEY, (code) => roleOf(code - 1));
  const { key, scenario } = recording;
  const isWrite = ({ to, round }: Link): boolean =>
    scenario.writes.some((write) => write.key === key && write.node === to && write.round === round);
  if (links?.every((link) => link.from !== undefined || isWrite(link)) !== true) return undefined;
  return { kind: 'tree', title: 'who told whom', links };
}

export function membershipOutcome({ recording, frame, subject }: Context): Outcome | undefined {
  if (frame.falselyDead > 0) return undefined;
  if (subject === undefined || !isDown(frame, subject)) return firstCrossing(recording);
  const links = finalChanges(recording, subject, (code) => (code === BELIEF_CODES.dead ? 'aware' : undefined));
  return links && { kind: 'tree', title: `who told whom that ${subject} is dead`, links };
}

/**
 * A link for each node's last change. Undefined if a sender has changed again since, as after a restart: a tree has
 * only one place for each node, so it would show the sender's receivers as sources.
 */
function finalChanges(
  { changes }: Recording,
  subject: NodeId,
  roleOf: (code: number) => Role | undefined,
): Link[] | undefined {
  const { rounds, nodes, froms, values, about } = changes;
  const last = new Map<NodeId, number>();
  for (let i = 0; i < nodes.length; i++) if (about[i] === subject) last.set(nodes[i]!, i);
  const links: Link[] = [];
  for (const i of [...last.values()].sort((a, b) => a - b)) {
    const role = roleOf(values[i]!);
    if (role === undefined) continue;
    const from = froms[i] === -1 ? undefined : froms[i];
    const source = last.get(froms[i]!) ?? Infinity;
    if (from !== undefined && (source >= i || values[source] !== values[i])) return undefined;
    links.push({ from, to: nodes[i]!, round: rounds[i]!, role });
  }
  return links;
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
    return { kind: 'crossing', title, links: [...links.values()] };
  }
  return undefined;
}
