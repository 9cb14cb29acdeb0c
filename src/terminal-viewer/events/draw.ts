/** Draws a node's events: as a page with the current one expanded, or as plain text. */
import { changeSummary, timeOf, type NodeEvent, type NodeHistory } from '../../recording/events/history.ts';
import { ascii, cut, cutMark, inline, join, line, type Line, type Size, type Style } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { drawHelp } from '../panels/help.ts';
import { EVENT_KEYS, rowsOf, suggestionsOf, type EventPage } from './page.ts';
import { eventRows, fieldRows, type Row } from '../../playback/events/rows.ts';
import { matchingIndexes } from '../../playback/events/filter.ts';
import { listedIndexes } from '../../playback/events/navigation.ts';
import { fitMenu, menuOf } from '../../terminal/bindings.ts';

const STYLES: Readonly<Record<Row['kind'], Style>> = {
  title: 'bold',
  change: 'fresh',
  field: 'plain',
  effect: 'plain',
  call: 'plain',
  lost: 'dead',
  printed: 'good',
  problem: 'bad',
  none: 'dim',
};
/** A longer row is cut, unless it is selected. */
const MAX_WRAPPED = 2;
/** The share of a row that its title keeps when the changes need the rest. */
const TITLE_SHARE = 0.3;
const MAX_PLAIN_EVENTS = 200;

export function drawEvents(page: EventPage, size: Size, unicode: boolean): Line[] {
  if (page.helpPage !== undefined) return drawHelp(EVENT_KEYS, [], page.helpPage, size);
  const { columns, rows } = size;
  const expected = expectedLines(page, size, unicode);
  const space = Math.max(1, rows - 3 - expected.length);
  const body = bodyOf(page, columns, space, unicode);
  const padding = Array.from({ length: space - body.length }, (): Line => []);
  return [headerOf(page, unicode), ...expected, ...body, ...padding, footerOf(page, columns, unicode)]
    .slice(0, Math.max(0, rows - 1))
    .map((row) => cut(row, columns, cutMark(unicode)));
}

function printableText(text: string, unicode: boolean): string {
  return unicode ? inline(text) : ascii(text.replaceAll('→', '->'));
}

/** A fifth of the window at most, so that the events keep most of it. */
function expectedLines({ navigation: { expected } }: EventPage, { columns, rows }: Size, unicode: boolean): Line[] {
  if (expected === undefined) return [];
  const wrapped = wrap(` expected ${printableText(expected.replaceAll(/\s+/g, ' '), unicode)}`, columns - 1, 2);
  const shown = wrapped.slice(0, Math.floor(rows / 5));
  if (shown.length > 0 && shown.length < wrapped.length) shown.push(`${shown.pop()} ${cutMark(unicode)}`);
  return shown.map((text) => line(text, 'suspect'));
}

function headerOf({ navigation: { at, pending, filter }, showsFields, search }: EventPage, unicode: boolean): Line {
  if (search !== undefined) return line(' Type a field, peer or message type.  tab next  enter apply  esc cancel');
  const recording = line(pending === undefined ? '' : `  RECORDING node ${pending.node}`, 'bold');
  if (at === undefined) return recording;
  const { node, events } = at.history;
  const place = `${showsFields ? 'fields after event' : 'event'} ${at.index + 1} of ${events.length}`;
  const narrowed = filter === undefined ? '' : `, ${matchingIndexes(at.history, filter).length} with ${filter}`;
  return join(
    line(` Node ${node}`, 'bold'),
    line(`, ${timeOf(events[at.index]!)}, ${place}`),
    line(printableText(narrowed, unicode), 'bold'),
    recording,
  );
}

function footerOf(page: EventPage, columns: number, unicode: boolean): Line {
  const { notice } = page.navigation;
  if (page.search !== undefined) {
    const [first = 'no match', ...others] = suggestionsOf(page).map((each) => printableText(each, unicode));
    const typed = printableText(page.search.text, unicode);
    return join(line(` /${typed}_  [${first}]  `, 'bold'), line(others.join('  '), 'dim'));
  }
  if (notice !== undefined) return line(` ${printableText(notice, unicode)}`, 'bold');
  return line(` ${fitMenu(menuOf(EVENT_KEYS, page), columns).join('  ')}`, 'dim');
}

/** The current event in full, with as many of its neighbors as fit. */
function bodyOf(page: EventPage, columns: number, space: number, unicode: boolean): Line[] {
  const { at } = page.navigation;
  if (at === undefined) return [];
  const { events } = at.history;
  const labelWidth = String(events.at(-1)!.round).length + 1;
  const label = ({ round }: NodeEvent): string => `r${round}`.padEnd(labelWidth);
  const blocks = rowsOf(page).map(({ kind, text }, index) => {
    const isSelected = index === page.cursor;
    const prefix = index === 0 ? `${label(events[at.index]!)} ` : ' '.repeat(labelWidth + 3);
    const wrapped = wrap(prefix + printableText(text, unicode), columns - 3, index === 0 ? prefix.length + 4 : 2);
    const shown = isSelected ? wrapped : wrapped.slice(0, MAX_WRAPPED);
    if (shown.length < wrapped.length) shown.push(`${shown.pop()} ${cutMark(unicode)}`);
    const mark = index === (page.cursor ?? 0) ? ' > ' : '   ';
    return shown.map((part, row) => join(line(row === 0 ? mark : '   ', 'bold'), line(part, STYLES[kind])));
  });
  const current = blocks.flat();
  if (current.length > space) return scrolled(blocks, page.cursor ?? 0, space);
  if (page.showsFields) return current;
  const neighbor = (index: number): Line => collapsed(events[index]!, label(events[index]!), columns, unicode);
  const listed = listedIndexes(page.navigation);
  const place = listed.indexOf(at.index);
  const spare = space - current.length;
  const before = Math.min(place, Math.max(Math.ceil(spare / 2), spare - (listed.length - place - 1)));
  return [
    ...listed.slice(place - before, place).map(neighbor),
    ...current,
    ...listed.slice(place + 1, place + 1 + spare - before).map(neighbor),
  ];
}

function collapsed(event: NodeEvent, label: string, columns: number, unicode: boolean): Line {
  const title = line(`   ${label} ${printableText(event.title, unicode)}`, 'dim');
  const summary = printableText(changeSummary(event), unicode);
  if (summary === '') return title;
  const width = Math.max(Math.ceil(columns * TITLE_SHARE), columns - summary.length - 2);
  return join(cut(title, width, cutMark(unicode)), line(`  ${summary}`));
}

/** Keeps the selected block on the screen, and counts the lines below it that are not. */
function scrolled(blocks: readonly Line[][], cursor: number, space: number): Line[] {
  const lines = blocks.flat();
  const start = blocks.slice(0, cursor).flat().length;
  const end = start + (blocks[cursor]?.length ?? 0);
  const first = Math.min(start, lines.length - space, Math.max(0, end - space + 1));
  if (first + space >= lines.length || space < 2) return lines.slice(first, first + space);
  const hidden = lines.length - first - space + 1;
  return [...lines.slice(first, first + space - 1), line(`   ... ${hidden} more lines: press down`, 'dim')];
}

/** The events of one round and the fields afterward, or the last events if there is no round. */
export function plainEvents(
  { node, events, notes }: NodeHistory,
  round: number | undefined,
  unicode: boolean,
): string[] {
  const wanted = round === undefined ? events : events.filter((event) => event.round === round);
  const shown = wanted.slice(-MAX_PLAIN_EVENTS);
  const last = events.findLast((event) => event.round <= (round ?? Infinity));
  const heading = round === undefined ? `events of node ${node}` : `events of node ${node} in round ${round}`;
  return [
    `${heading}:${wanted.length === 0 ? ' none' : ''}`,
    ...(shown.length < wanted.length ? [`  ${wanted.length - shown.length} earlier events are left out`] : []),
    ...shown.flatMap((event) =>
      eventRows(event).map(({ text }, index) => (index === 0 ? `  ${timeOf(event)}: ${text}` : `    ${text}`)),
    ),
    ...(last === undefined ? [] : ['fields afterward:', ...fieldRows(last).map(({ text }) => `  ${text}`)]),
    ...notes,
  ].map((text) => printableText(text, unicode));
}
