import type { NodeId } from '../../gossip/types.ts';
import type { Film } from '../film/film.ts';
import type { ProbeMessage } from '../film/probes.ts';
import type { Row, Story } from './columns.ts';
import { wordsOf } from './talk.ts';

/** What a node has come to believe, and the few messages that have led there. */
export interface Reason {
  /** `17 is dead`, or what the watched key holds. */
  readonly belief: string;
  /** How somebody found out, if nobody had written it; then who told whom. */
  readonly stories: readonly Story[];
}

/** An entry of `film.changes`. */
interface Change {
  readonly at: number;
  readonly round: number;
  readonly node: NodeId;
  /** −1 where nobody has told it. */
  readonly from: NodeId;
  readonly value: number;
  /** −1 for the watched key. */
  readonly about: NodeId;
}

/** Which value stands for what: see `Changes`. */
const SUSPECT = 1;
const OPINIONS = ['alive', 'suspect', 'dead'];

/**
 * How does `node` know, at the end of `round`, what it believes? Back from who told it to who found out, or to
 * the client that wrote it. Undefined if it believes nothing that it was not born with.
 */
export function howItKnows(film: Film, node: NodeId, round: number, subject?: NodeId): Reason | undefined {
  const believed = (about?: NodeId): Change | undefined =>
    lastChange(
      film,
      Infinity,
      (each) => each.node === node && each.round <= round && (about ?? each.about) === each.about,
    );
  const asked = (subject === undefined ? undefined : believed(subject)) ?? believed();
  if (asked === undefined) return undefined;
  const changes = [asked];
  for (let each = causeOf(film, asked); each !== undefined; each = causeOf(film, each)) changes.unshift(each);
  const first = changes.findIndex(({ from }) => from !== -1);
  if (first === -1) return { belief: beliefIn(film, asked), stories: [findingOut(film, changes)] };
  const [found, told] = [changes.slice(0, first), telling(film, changes.slice(first))];
  // What a client has written needs no columns of its own.
  const [begins, ...goesOn] = told as [Story, ...Story[]];
  const stories =
    asked.about === -1
      ? [{ ...begins, rows: [...found.flatMap((change) => rowsOf(film, change)), ...begins.rows] }, ...goesOn]
      : [...(found.length === 0 ? [] : [findingOut(film, found)]), ...told];
  return { belief: beliefIn(film, asked), stories };
}

/** A client wrote, or nobody answered a probe: those who helped stand between the two. */
function findingOut(film: Film, changes: readonly Change[]): Story {
  const rows = changes.flatMap((change) => rowsOf(film, change));
  const nodes = new Set(rows.flatMap((row) => ('node' in row ? [row.node] : [row.from, row.to])));
  const [{ node, about }] = changes as [Change, ...Change[]];
  const helpers = [...nodes].filter((each) => each !== node && each !== about);
  return { nodes: [node, ...helpers, ...(nodes.has(about) ? [about] : [])], rows };
}

/** More columns than this leave no room for words. */
const MOST_COLUMNS = 8;

/** Who told whom, from left to right, and on below where there are many. */
function telling(film: Film, changes: readonly Change[]): Story[] {
  const stories: Story[] = [];
  for (let at = 0; at < changes.length; at += MOST_COLUMNS - 1) {
    const part = changes.slice(at, at + MOST_COLUMNS - 1);
    const nodes = [part[0]!.from, ...part.map(({ node }) => node)];
    stories.push({ nodes, rows: part.flatMap((change) => rowsOf(film, change)) });
  }
  return stories;
}

/** The change that this one follows from: of who told it, or of the node itself, which suspected first. */
function causeOf(film: Film, { at, node, from, value, about }: Change): Change | undefined {
  if (from !== -1)
    return lastChange(film, at, (each) => each.node === from && each.about === about && each.value === value);
  const isVerdict = about !== -1 && film.probes?.has(at) !== true;
  return isVerdict
    ? lastChange(film, at, (each) => each.node === node && each.about === about && each.value === SUSPECT)
    : undefined;
}

function lastChange(film: Film, before: number, matches: (change: Change) => boolean): Change | undefined {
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

function rowsOf(film: Film, change: Change): Row[] {
  const { at, round, node, from, about } = change;
  const belief = beliefIn(film, change);
  const note = (text: string): Row => ({ round, node, text: `* ${text}` });
  if (from !== -1) return [{ round, from, to: node, text: belief, fate: 'arrives' }];
  if (about === -1) return [note(`writes ${belief}`)];
  const probe = film.probes?.get(at);
  if (probe === undefined) return [note('suspicion timed out'), note(belief)];
  return [...probe.map((message) => probeRow(round - 1, message)), note('no ack received'), note(belief)];
}

function probeRow(round: number, { from, to, message, fate }: ProbeMessage): Row {
  const probe = message.type === 'ping' && message.origin === from ? 'start' : 'follow-up';
  return { round, from, to, text: wordsOf(message, from, to), fate, probe };
}

function beliefIn(film: Film, { about, value }: Change): string {
  return about === -1 ? `${film.key}=${film.values[value - 1] ?? ''}` : `${about} is ${OPINIONS[value]}`;
}
