/** Step 01's visualization: how often each node was picked, as bars against the fair share. */
import type { NodeId } from '../../gossip/types.ts';
import { join, line, type Line, type Span } from '../../platform/text/line.ts';
import type { Recording, Frame } from '../../recording/recording.ts';
import { shareOf, sharesOf } from '../../recording/reading.ts';
import { symbolOf } from '../../view/glyphs.ts';
import { legendRow } from './legend.ts';
import type { FrameContext } from './context.ts';

const MAX_HEIGHT = 20;
const MAX_BAR_WIDTH = 3;
const MAX_PLAIN_BARS = 60;
const PLAIN_WIDTH = 40;

export function drawPickBars(context: FrameContext, rows: number): Line[] {
  const { film, frame, glyphs, options, size } = context;
  const last = film.frames.at(-1)!;
  const margin = Math.max(4, String(last.called[sharesOf(last).most]).length) + 2;
  const room = Math.max(1, size.columns - margin - fairLabel(last).length - 5);
  const groups = groupNodes(context.topic.layout?.(film, context.order) ?? [...frame.called.keys()], room);
  const width = Math.min(MAX_BAR_WIDTH, Math.floor(room / groups.length));
  const label = (text: string): Line => line(`${text} `.padStart(margin), 'dim');
  const usual = symbolOf('picked', false);
  const flags = groups.map(
    (nodes) => nodes.map(glyphs.of).find(({ text }) => text !== usual.text) ?? { ...usual, text: ' ' },
  );

  const flagRow = flags.map((flag, i) => {
    const isSelected = groups[i]!.includes(options.mark ?? -1);
    return line((isSelected ? '^' : flag.text).padEnd(width), isSelected ? 'bold' : flag.style);
  });
  const axis = context.topic.orderWords?.(context.order) ?? nodeAxis(groups, width);
  const title = heading(groups).length < size.columns ? heading(groups) : `mean picks, ${groups[0]!.length} per bar`;
  const above = rows >= 3 ? [line(` ${title}`, 'dim')] : [];
  const below = [
    ...(rows >= 9 ? [join(label(''), ...flagRow)] : []),
    ...(rows >= 5 ? [join(label('node'), line(axis, 'dim'))] : []),
    ...(rows >= 9
      ? [
          legendRow(
            glyphs.legend.filter(({ text }) => text !== usual.text),
            size.columns,
          ),
        ]
      : []),
  ];

  // The scale comes from the last round, so the bars grow as the run plays.
  const top = Math.ceil(Math.max(1, ...groups.map((nodes) => meanPicks(last, nodes))));
  const height = Math.min(MAX_HEIGHT, top, rows - above.length - below.length);
  const levelOf = (picks: number): number => (picks === 0 ? 0 : Math.max(1, Math.round((picks * height) / top)));
  const levels = groups.map((nodes) => levelOf(meanPicks(frame, nodes)));
  const fairLevel = Math.max(1, levelOf(sharesOf(frame).mean));
  const block = width === 1 ? '▊' : '█';
  const bar = (options.unicode ? block : '#').repeat(Math.max(1, width - 1));
  const rule = options.unicode ? '─' : '-';

  const bars = Array.from({ length: height }, (_, row) => {
    const level = height - row;
    const fill = level === fairLevel ? rule : ' ';
    const cells = flags.map(({ style }, i) => padded({ text: levels[i]! >= level ? bar : '', style }, width, fill));
    const fair = level === fairLevel ? line(`${rule}${rule} ${fairLabel(frame)}`) : [];
    return join(label(row === 0 ? String(top) : ''), ...cells, fair);
  });
  return [...above, ...bars, ...below];
}

/** One bar per line, with its count first, so that a screen reader gets the same information. */
export function plainPickBars(film: Recording): string[] {
  const frame = film.frames.at(-1)!;
  const shares = sharesOf(frame);
  const groups = groupNodes([...frame.called.keys()], MAX_PLAIN_BARS);
  const top = Math.max(1, ...groups.map((nodes) => meanPicks(frame, nodes)));
  const fair = Math.round((shares.mean * PLAIN_WIDTH) / top);
  const names = groups.map((nodes) => (nodes.length === 1 ? `node ${nodes[0]}` : `nodes ${nodes[0]}-${nodes.at(-1)}`));
  const nameWidth = Math.max(...names.map((name) => name.length));
  const rows = groups.map((nodes, i) => {
    const picks = meanPicks(frame, nodes);
    const bar = '#'.repeat(Math.round((picks * PLAIN_WIDTH) / top)).padEnd(fair);
    const kinds = nodes.map((node) => shareOf(frame.called[node]!, shares));
    const flags = (kinds.includes('neglected') ? ' too rarely' : '') + (kinds.includes('favoured') ? ' too often' : '');
    const count = picks.toFixed(0).padStart(4);
    return `${names[i]!.padEnd(nameWidth)} ${count} ${bar.slice(0, fair)}|${bar.slice(fair)}${flags}`;
  });
  return [`${heading(groups)} (| marks the ${fairLabel(frame)}):`, ...rows];
}

function padded(span: Span, width: number, fill: string): Line {
  return join([span], line(fill.repeat(width - span.text.length)));
}

function heading(groups: readonly NodeId[][]): string {
  const size = groups[0]!.length;
  return `times each node was picked${size === 1 ? '' : `, mean of ${size} nodes per bar`}`;
}

function fairLabel(frame: Frame): string {
  return `fair share ${Number(sharesOf(frame).mean.toFixed(1))}`;
}

export function groupNodes(nodes: readonly NodeId[], maxGroups: number): NodeId[][] {
  const size = Math.ceil(nodes.length / maxGroups);
  return Array.from({ length: Math.ceil(nodes.length / size) }, (_, i) => nodes.slice(i * size, (i + 1) * size));
}

function meanPicks(frame: Frame, nodes: readonly NodeId[]): number {
  return nodes.reduce((sum, node) => sum + frame.called[node]!, 0) / nodes.length;
}

function nodeAxis(groups: readonly NodeId[][], width: number): string {
  const digits = String(groups.at(-1)![0]).length;
  const stride = [1, 5].find((bars) => bars * width > digits) ?? 10;
  return groups.map(([first], i) => (i % stride === 0 ? String(first).padEnd(stride * width) : '')).join('');
}
