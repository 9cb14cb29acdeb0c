/** A run as a picture for a pipe or a log: one row of the timeline per round, with the story between the rows. */
import type { NodeId } from '../gossip/types.ts';
import { percent } from '../platform/text/brief.ts';
import type { Recording } from '../recording/recording.ts';
import { factsOf } from '../recording/story/facts.ts';
import { counted } from '../recording/story/moment.ts';
import { storyOf } from '../recording/story/story.ts';
import type { Role } from '../recording/views/roles.ts';
import { categoriesOf, contextOf, rolesAfter } from '../recording/views/scene.ts';
import type { Context } from '../recording/views/view.ts';
import { summaryOf, VIEWS } from '../recording/views/views.ts';
import { inline } from '../platform/text/line.ts';
import { wrap } from '../platform/text/wrap.ts';
import { symbolOf } from '../view/glyphs.ts';
import { titleOf } from './panels/header.ts';
import { inOrder, orderFor } from '../view/order.ts';
import { topicOf } from '../view/topics/topics.ts';
import { groupNodes } from './panels/pick-bars.ts';

const COLUMNS = 100;
/** The round and the count get the other columns. */
const MAX_SYMBOLS = 64;

interface Row {
  readonly first: number;
  last: number;
  readonly count: string;
  readonly roles: readonly Role[];
  readonly sentences: readonly string[];
}

/** `details` are lines about a selected node. Only the `end:` line, which scripts may read, is never wrapped. */
export function printedPicture(recording: Recording, details: readonly string[] = []): string[] {
  const { frames, fault, isPreview } = recording;
  const final = contextOf(recording, frames.at(-1)!);
  const order = orderFor(recording, topicOf(recording).order, final.subject);
  const groups = groupNodes(inOrder(recording, order, final.subject), MAX_SYMBOLS);
  const rows = folded(frames.slice(1).map((frame) => rowOf({ ...final, frame }, groups)));
  const { ending, detail } = storyOf(recording);
  const size = groups[0]!.length;
  const symbol = size === 1 ? 'is one node' : `stands for ${size} nodes`;
  const perspective =
    final.subject === undefined
      ? 'what the other nodes believe about that node'
      : `only what that node believes about node ${final.subject}`;
  const lines = [
    describeRun(recording),
    `Count: ${VIEWS[recording.view].keyCount(final).label}.`,
    `Each symbol ${symbol}, sorted by ${order === 'heard' ? 'when the news reached it, not by its ID' : 'ID'}.`,
    ...(size === 1 ? [] : ['A state that fewer nodes are in still gets one symbol.']),
    ...(recording.view === 'beliefs' ? [`It shows ${perspective}.`] : []),
    ...legend(final, rows),
    '',
    ...table(rows),
    '',
    ...[ending, detail, fault?.sentence].filter((text) => text !== undefined).map(inline),
    ...(factsOf(recording).needsMoreRounds ? ['The update was still spreading. To see more, raise --rounds.'] : []),
    ...(factsOf(recording).isCutShort ? ['The run reached its round limit. To see more, raise --rounds.'] : []),
    ...details,
  ];
  return [
    ...lines.flatMap((text) => wrap(text, COLUMNS)),
    `end: ${inline(summaryOf(recording.report ?? recording))}`,
    `${isPreview === true ? 'This was the reference solution. ' : ''}Add --plain for the details of every round.`,
  ];
}

function describeRun(recording: Recording): string {
  const { nodes, loss, seed } = recording.scenario;
  const network = loss === 0 ? '' : ` on a network that drops ${percent(loss, 1)} of messages`;
  return `${inline(titleOf(recording))}: ${counted(nodes, 'node')}${network}, random seed ${seed}`;
}

function rowOf(context: Context, groups: readonly NodeId[][]): Row {
  const { recording, frame } = context;
  const { count, outOf } = VIEWS[recording.view].keyCount(context);
  const roles = rolesAfter(context);
  const moments = storyOf(recording).moments.filter(({ round }) => round === frame.round);
  return {
    first: frame.round,
    last: frame.round,
    count: [count, outOf].flatMap((number) => number?.toLocaleString('en') ?? []).join(' of '),
    roles: representatives(groups.map((nodes) => nodes.map((node) => roles[node]!))),
    sentences: moments.map(({ sentence }) => inline(sentence)),
  };
}

/** One role for each group. Each role gets its share of the symbols, and at least one, where most of its nodes are. */
function representatives(groups: readonly Role[][]): Role[] {
  const counts = groups.map(countRoles);
  const totals = [...countRoles(groups.flat())].sort(([, a], [, b]) => a - b);
  const shown = Array<Role>(groups.length).fill(totals.pop()![0]);
  const free = [...groups.keys()];
  for (const [role, total] of totals) {
    const shareIn = (index: number): number => (counts[index]!.get(role) ?? 0) / groups[index]!.length;
    free.sort((a, b) => shareIn(b) - shareIn(a) || b - a);
    for (const index of free.splice(0, Math.max(1, Math.round(total / groups[0]!.length)))) shown[index] = role;
  }
  return shown;
}

function countRoles(roles: readonly Role[]): Map<Role, number> {
  const counts = new Map<Role, number>();
  for (const role of roles) counts.set(role, (counts.get(role) ?? 0) + 1);
  return counts;
}

/** Rounds that look the same share a row. A round with a key moment keeps its own. */
function folded(rows: readonly Row[]): Row[] {
  const kept: Row[] = [];
  for (const row of rows) {
    const previous = kept.at(-1);
    const isSame = previous?.count === row.count && previous.roles.join() === row.roles.join();
    if (isSame && previous.sentences.length + row.sentences.length === 0) previous.last = row.last;
    else kept.push(row);
  }
  return kept;
}

/** Lists only the symbols that appear. A view's categories may change from round to round. */
function legend(final: Context, rows: readonly Row[]): string[] {
  const meanings = new Map<Role, string>();
  for (const { first, roles } of rows) {
    for (const { role, label, meaning } of categoriesOf({ ...final, frame: final.recording.frames[first]! })) {
      if (roles.includes(role)) meanings.set(role, meaning ?? label);
    }
  }
  return [...meanings].map(([role, meaning]) => `  ${symbolOf(role, false).text}  ${inline(meaning)}`);
}

function table(rows: readonly Row[]): string[] {
  const rounds = ['round', ...rows.map(({ first, last }) => (first === last ? String(first) : `${first}-${last}`))];
  const counts = ['count', ...rows.map(({ count }) => count)];
  const roundWidth = Math.max(...rounds.map(({ length }) => length));
  const countWidth = Math.max(...counts.map(({ length }) => length));
  const labels = rounds.map((round, i) => `${round.padStart(roundWidth)}  ${counts[i]!.padStart(countWidth)}  `);
  const indent = ' '.repeat(labels[0]!.length);
  return [
    `${labels[0]}nodes`,
    ...rows.flatMap(({ roles, sentences }, i) => [
      labels[i + 1] + roles.map((role) => symbolOf(role, false).text).join(''),
      ...sentences.map((sentence) => indent + sentence),
    ]),
  ];
}
