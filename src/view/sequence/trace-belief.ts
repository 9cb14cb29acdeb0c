import type { NodeId } from '../../gossip/types.ts';
import type { Recording } from '../../recording/recording.ts';
import type { ProbeMessage } from '../../recording/probes.ts';
import type { Row, Sequence } from './diagram.ts';
import { beliefText, keyText, messageLabel, valueText } from '../../host/node/notation.ts';
import { valueIn } from '../../recording/reading.ts';

/** A node's belief, and the messages that caused it. */
export interface Reason {
  /** `17 is dead`, or the value of the watched key. */
  readonly belief: string;
  /** The failed probe, if there was one, followed by the gossip path. */
  readonly stories: readonly Sequence[];
}

/** An entry of `film.changes`. */
interface Change {
  readonly at: number;
  readonly round: number;
  readonly node: NodeId;
  /** The sender, or −1 for a local change. */
  readonly from: NodeId;
  readonly value: number;
  /** −1 for the watched key. */
  readonly about: NodeId;
}

/** See `Changes` for the encoding. */
const SUSPECT = 1;
const BELIEFS = ['alive', 'suspect', 'dead'];

/**
 * Traces what `node` believes at the end of `round` back to the failed probe or client write that started it. Undefined
 * if the node is still in its initial state.
 */
export function traceBelief(film: Recording, node: NodeId, round: number, subject?: NodeId): Reason | undefined {
  const believed = (about?: NodeId): Change | undefined =>
    lastChange(
      film,
      Infinity,
      (each) => each.node === node && each.round <= round && (about ?? each.about) === each.about,
    );
  const latest = (subject === undefined ? undefined : believed(subject)) ?? believed();
  if (latest === undefined) return undefined;
  if (latest.about === -1 && valueIn(film.frames[round]!.cells[node]!) === -1) return undefined;
  const changes = [latest];
  for (let each = causeOf(film, latest); each !== undefined; each = causeOf(film, each)) changes.unshift(each);
  const first = changes.findIndex(({ from }) => from !== -1);
  if (first === -1) return { belief: beliefIn(film, latest), stories: [originDiagram(film, changes)] };
  const [found, gossip] = [changes.slice(0, first), gossipDiagrams(film, changes.slice(first))];
  // A client write needs no diagram of its own.
  const [head, ...rest] = gossip as [Sequence, ...Sequence[]];
  const stories =
    latest.about === -1
      ? [{ ...head, rows: [...found.flatMap((change) => rowsOf(film, change)), ...head.rows] }, ...rest]
      : [...(found.length === 0 ? [] : [originDiagram(film, found)]), ...gossip];
  return { belief: beliefIn(film, latest), stories };
}

/** The diagram of a client write or failed probe. Proxies go between the prober and its target. */
function originDiagram(film: Recording, changes: readonly Change[]): Sequence {
  const rows = changes.flatMap((change) => rowsOf(film, change));
  const nodes = new Set(rows.flatMap((row) => ('node' in row ? [row.node] : [row.from, row.to])));
  const [{ node, about }] = changes as [Change, ...Change[]];
  const proxies = [...nodes].filter((each) => each !== node && each !== about);
  return { nodes: [node, ...proxies, ...(nodes.has(about) ? [about] : [])], rows };
}

/** More columns would leave no space for labels. */
const MAX_COLUMNS = 8;

/** The gossip path from left to right, split into several diagrams if it is long. */
function gossipDiagrams(film: Recording, changes: readonly Change[]): Sequence[] {
  const stories: Sequence[] = [];
  for (let at = 0; at < changes.length; at += MAX_COLUMNS - 1) {
    const part = changes.slice(at, at + MAX_COLUMNS - 1);
    const nodes = [part[0]!.from, ...part.map(({ node }) => node)];
    stories.push({ nodes, rows: part.flatMap((change) => rowsOf(film, change)) });
  }
  return stories;
}

/** The change that caused this one: the sender's matching change, or the node's own earlier suspicion. */
function causeOf(film: Recording, { at, node, from, value, about }: Change): Change | undefined {
  if (from !== -1)
    return lastChange(film, at, (each) => each.node === from && each.about === about && each.value === value);
  const isTimeout = about !== -1 && !film.probes.has(at);
  return isTimeout
    ? lastChange(film, at, (each) => each.node === node && each.about === about && each.value === SUSPECT)
    : undefined;
}

function lastChange(film: Recording, before: number, matches: (change: Change) => boolean): Change | undefined {
  const { rounds, nodes, froms, values, about } = film.changes;
  for (let at = Math.min(before, nodes.length) - 1; at >= 0; at--) {
    const change = {
      at,
      round: rounds[at]!,
      node: nodes[at]!,
      from: froms[at]!,
      value: values[at]!,
      about: about[at]!,
    };
    if (matches(change)) return change;
  }
  return undefined;
}

function rowsOf(film: Recording, change: Change): Row[] {
  const { at, round, node, from, about } = change;
  const belief = beliefIn(film, change);
  const note = (text: string): Row => ({ round, node, text: `* ${text}` });
  if (from !== -1) return [{ round, from, to: node, text: belief, fate: 'arrives' }];
  if (about === -1) return [note(`writes ${belief}`)];
  const probe = film.probes.get(at);
  if (probe === undefined) return [note('suspicion timed out'), note(belief)];
  return [...probe.map((message) => probeRow(round - 1, message)), note('no ack received'), note(belief)];
}

function probeRow(round: number, { from, to, message, fate }: ProbeMessage): Row {
  const probe = message.type === 'ping' && message.origin === from ? 'start' : 'follow-up';
  return { round, from, to, text: messageLabel(message), fate, probe };
}

function beliefIn({ key, values }: Recording, { about, value }: Change): string {
  if (about !== -1) return beliefText(about, BELIEFS[value]!);
  return `${keyText(key)}=${valueText(values[value - 1] ?? '', values)}`;
}
