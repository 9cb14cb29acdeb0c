import type { NodeId } from '../../gossip/types.ts';
import { inline, plural } from '../../platform/text/line.ts';
import { lineChart } from '../figures.ts';
import type { Recording, Frame } from '../../recording/recording.ts';
import { isDown, latestPartitionSide, subjectOf, opinionOf } from '../../recording/reading.ts';
import { named, kindWords, MOST_NAMED } from './words.ts';
import { believerWords, denialsOf, hasSuspects } from './believer.ts';
import type { Figure, Topic } from './topic.ts';
import { BELIEFS_VIEW, conditionOf } from '../../recording/views/beliefs.ts';
import { describeHolders } from '../../recording/views/values.ts';

/** Who is believed dead, by whom, and whether it is true. */
export const BELIEFS: Topic = {
  note: 'If one node has crashed, every other node shows what it believes about that one; "is up" and "is DOWN" give its actual state. Select a suspected or dead node to switch to it. Otherwise, or if healthy nodes are declared dead, each node shows what is believed about it. A "falsely dead" node is up, but a peer considers it dead. False positives and suspicions are counted in each direction: 2 live nodes that consider each other dead make 2 false positives.',
  signs: { screen: '(> delivered  ! lost)', plain: '3>7 delivered, 3!7 lost', duplicates: false, kinds: true },
  order: 'heard',
  about: subjectOf,
  ramp: 'dead:  . none   1-9 tenths   # all',
  curves: lineChart,
  figures,
  news: (film, frame) => {
    const kinds = kindWords(film, frame);
    return { told: 'new', rest: [...(kinds.length === 0 ? ['nothing'] : kinds), ...(frame.now.lost > 0 ? [`${frame.now.lost} lost`] : [])] };
  },
  nodeWords: believerWords,
  story: (film, frame) => [
    ...concernedIn(film, frame, subjectOf(film, frame, undefined)).map((subject) => beliefSentence(film, frame, subject)),
    frame.falsePositives === 0 ? '' : BELIEFS_VIEW.counts(film, frame).join(', '),
    denialSentence(film, frame),
    ...writtenWords(film, frame),
    `sent ${kindWords(film, frame).join(', ') || 'nothing'}, ${frame.now.lost} lost`,
  ],
};

const MOST_SUBJECT_ROWS = 2;

function figures(film: Recording, position: number, about: NodeId | undefined): Figure[] {
  const frame = film.frames[position]!;
  const { subjects } = film;
  const written = writtenWords(film, frame).map((words): Figure => ({ words: [words], repeatsLegend: film.cluster !== undefined }));
  if (about === undefined) return [{ words: ['no nodes down or declared dead'] }, ...written];
  const wrong =
    frame.falsePositives > 0
      ? `${plural(frame.falselyDead, 'live node')} seen as dead by a peer`
      : 'no live node seen as dead now';
  // Who will be accused later has no row yet, but the room for it is kept.
  const shown = concernedIn(film, frame, about).slice(0, MOST_SUBJECT_ROWS);
  const kept = Array.from<Figure>({ length: Math.min(subjects.length, MOST_SUBJECT_ROWS) - shown.length }).fill({ words: [], isDetail: true });
  const nodeRows = shown.map((other) => ({ ...truthOf(film, frame, other), isDetail: other !== about, repeatsLegend: true }));
  // A short terminal shows only the first row. Unless a fault singles out a node, that is the whole cluster's.
  const isClusterFirst = BELIEFS_VIEW.subject!(film, frame) === undefined && film.cluster === undefined;
  const hasTotal = isClusterFirst && frame.everFalselyDead > 0;
  const clusterRow: Figure = {
    words: [
      ...(hasTotal ? [`${plural(frame.everFalselyDead, 'node')} ever declared dead while up`] : []),
      wrong,
      ...(hasSuspects(film) ? [plural(denialsOf(film, frame).length, 'refutation')] : []),
      `${plural(frame.total.sent, 'message')} sent`,
      // A real cluster cannot tell which datagrams were lost.
      ...(film.cluster === undefined ? [`${frame.total.lost} lost`] : []),
    ],
    ...(frame.falsePositives === 0 ? {} : { style: 'dead' }),
  };
  // A finished run with a partition is about whether the cluster healed.
  const hasEnded = film.ending !== undefined && position === film.frames.length - 1;
  if (hasEnded && isClusterFirst && latestPartitionSide(film, position) !== undefined) {
    return [{ words: [BELIEFS_VIEW.summary(film, frame)[0]!] }, clusterRow, ...nodeRows.slice(0, -1), ...written, ...kept];
  }
  return [...(isClusterFirst ? [clusterRow, ...nodeRows] : [...nodeRows, clusterRow]), ...written, ...kept];
}

/** The first few nodes to report on: `about`, the followed nodes, and those that a peer doubts now. */
function concernedIn({ followed, subjects }: Recording, { opinions }: Frame, about: NodeId | undefined): NodeId[] {
  if (about === undefined) return [];
  const doubted = subjects.filter((_, i) => (opinions[i]?.dead ?? 0) + (opinions[i]?.suspect ?? 0) > 0);
  return [...new Set([about, ...followed, ...doubted])].slice(0, MOST_NAMED);
}

/** What is so, and what is believed. */
function truthOf(film: Recording, frame: Frame, subject: NodeId): Figure {
  const down = isDown(frame, subject);
  const { suspect, dead } = opinionOf(film, frame, subject);
  const alive = film.scenario.nodes - frame.crashed - suspect - dead;
  const wrong = !down && dead > 0;
  const others = [...(hasSuspects(film) ? [`${suspect} suspect it`] : []), `${alive} consider it alive`];
  return { words: [`node ${subject} is ${down ? 'DOWN' : conditionOf(film, frame, subject)}`, `${dead} ${wrong ? 'wrongly ' : ''}consider it dead`, ...others], ...(wrong ? { style: 'dead' } : {}) };
}

function beliefSentence(film: Recording, frame: Frame, subject: NodeId): string {
  const { suspect, dead } = opinionOf(film, frame, subject);
  const down = isDown(frame, subject);
  if (!down && suspect + dead === 0) return '';
  const up = film.scenario.nodes - frame.crashed;
  return `node ${subject} is ${conditionOf(film, frame, subject)}, ${dead} of ${up} consider it dead${suspect > 0 ? `, ${suspect} suspect it` : ''}${!down && dead > 0 ? ' (false positive)' : ''}`;
}

function denialSentence({ refutations }: Recording, { round }: Frame): string {
  const nodes = refutations.filter((denial) => denial.round === round).map(({ node }) => node);
  return nodes.length === 0 ? '' : `refuted by ${named(nodes)}`;
}

function writtenWords(film: Recording, frame: Frame): string[] {
  if (film.values.length === 0) return [];
  return [frame.knowing === 0 && frame.latest === -1 ? 'no value has been written yet' : inline(`for "${film.key}", ${describeHolders(film, frame)}`)];
}
