import { cut, cutMark, join, line, textOf, type Line, type Size } from '../../platform/text/line.ts';
import { wrapLine } from '../../platform/text/wrap.ts';
import { headerLines } from './header.ts';
import { layOut, type Layout, type PictureBlock } from './layout.ts';
import { footerLine } from './footer.ts';
import type { View } from '../session/session.ts';
import type { Prompt } from '../session/page.ts';

/** Windows lower than this, such as an editor's terminal panel, get a one-line header and no rules. */
const COMPACT_BELOW = 20;
/** A notice that would leave the page fewer rows scrolls with it instead. */
const MIN_PAGE_ROWS = 4;

export interface Drawing {
  readonly lines: Line[];
  readonly layout: Layout;
}

/** The whole screen: the header, the page, a package's banner, a notice and the footer. */
export function drawScreen(view: View, { columns, rows }: Size, unicode: boolean): Drawing {
  const compact = rows < COMPACT_BELOW;
  const sentence = (text: string): Line[] => wrapLine(line(` ${text}`, 'bold'), columns - 1);
  const rule = compact ? [] : [line('-'.repeat(columns), 'dim')];
  const list = view.prompt?.list;
  const title = list?.title ?? view.page?.title;
  const viewport = { columns, unicode, compact, plain: false };
  const heading = title === undefined ? headerLines(view.state, columns, compact) : sentence(title);
  const header = [...heading, ...rule, ...((list === undefined && view.page?.pinned?.(viewport)) || [])];
  const prompt = view.prompt && sentence(view.prompt.text);
  const notice = [view.canceled, view.notice].flatMap((text) => (text === undefined ? [] : sentence(text)));
  // Some Windows consoles scroll when the bottom right cell is written. Only a compact screen needs that row.
  const height = compact ? rows : rows - 1;
  const banner = bannerLines(view).flatMap((each) => wrapLine(each, columns - 1));
  const available = Math.max(0, height - banner.length - header.length - rule.length - (prompt?.length ?? 1));
  const pinned = available - notice.length >= MIN_PAGE_ROWS ? notice : [];

  const content = list ? [listBlock(list, unicode)] : (view.page ?? view.home).content(view.state, viewport);
  if (pinned !== notice) content.unshift({ priority: 'essential', lines: notice, minRows: 1 });
  const pageRows = available - pinned.length;
  const layout = layOut(content, { columns, rows: pageRows, unicode }, list ? 0 : view.scroll);
  const body = Array.from({ length: pageRows }, (_, row) => layout.lines[row] ?? []);
  const footer = prompt ?? [footerLine(view, layout, compact ? columns - 1 : columns, unicode)];
  const lines = [...header, ...body, ...rule, ...banner, ...pinned, ...footer].slice(-height);
  return { lines: lines.map((each) => cut(each, columns, cutMark(unicode))), layout };
}

function bannerLines({ overlay }: View): Line[] {
  const [title, ...rest] = overlay?.banner?.lines ?? [];
  return title === undefined ? [] : [join(title, line('  (esc hides)', 'dim')), ...rest];
}

/** Keeps the selection in view, and says how many rows are below. */
function listBlock({ rows, selected }: NonNullable<Prompt['list']>, unicode: boolean): PictureBlock {
  function draw(height: number): Line[] {
    const space = rows.length <= height ? height : Math.max(1, height - 1);
    const first = Math.max(0, Math.min(selected - Math.floor(space / 2), rows.length - height));
    const shown = rows.length - first <= height ? rows.slice(first) : rows.slice(first, first + space);
    const below = rows.length - first - shown.length;
    return [
      ...shown.map((row, index) =>
        first + index === selected ? line(`>${textOf(row)}`, 'bold') : join(line(' '), row),
      ),
      ...(below > 0 && height > 1 ? [line(`      ${unicode ? '↓' : 'down:'} ${below} more`, 'dim')] : []),
    ];
  }
  return { priority: 'essential', minRows: 1, draw };
}
