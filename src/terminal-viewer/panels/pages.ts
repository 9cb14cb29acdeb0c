import { pagesIn, pageVerdict } from '../../recording/views/clients.ts';
import { beside, join, line, type Line } from '../../platform/text/line.ts';
import { columnsOf } from '../../platform/text/width.ts';
import { drawBox, flow } from '../close-up/cards.ts';
import { inOneRow } from '../close-up/replicas.ts';
import type { FrameContext } from './context.ts';
import { symbolOf } from '../../view/glyphs.ts';

const BOX_ROWS = 3;
const TEXT_COLUMNS = { least: 16, most: 32 };
const ROLES = { right: 'right', behind: 'empty', wrong: 'wrong', down: 'down' } as const;

/** Each replica's count, cart or page, in boxes or else in rows. Undefined if neither fits. */
export function drawPages({ film, frame, size, options }: FrameContext, rows: number): Line[] | undefined {
  const pages = pagesIn(film, frame);
  if (pages === undefined) return undefined;
  const widest = Math.max(...film.frames.map((each) => Math.max(0, ...(pagesIn(film, each) ?? []).map(columnsOf))));
  const inner = Math.min(TEXT_COLUMNS.most, Math.max(TEXT_COLUMNS.least, widest));
  const replicas = pages.map((page, node) => {
    const verdict = frame.clients!.shown[node] === undefined ? 'down' : pageVerdict(frame, node);
    const name = node === options.mark ? `[${node}]` : String(node);
    return { node, name, verdict, text: inOneRow(page, inner), role: ROLES[verdict] };
  });
  const across = Math.min(Math.floor((size.columns - 1) / (inner + 3)), Math.max(4, Math.ceil(pages.length / 2)));
  if (Math.ceil(pages.length / across) * BOX_ROWS > rows) {
    const cells = replicas.map(({ name, text, role }) =>
      line(`${name}: ${text}`.padEnd(inner + 3), symbolOf(role, false).style),
    );
    const lines = flow(cells, size.columns, ' ');
    return lines.length <= rows ? lines : undefined;
  }
  const boxes = replicas.map(({ node, name, verdict, text, role }) => {
    const box = {
      columns: inner + 2,
      rows: BOX_ROWS,
      unicode: options.unicode,
      title: `node ${name}: ${verdict}`,
      isIdle: node !== options.mark,
    };
    return { lines: drawBox({ node, entries: [{ name: 'shows', text, role }] }, box), columns: inner + 3 };
  });
  const lines: Line[] = [];
  for (let first = 0; first < boxes.length; first += across)
    lines.push(...beside(...boxes.slice(first, first + across)));
  return lines.map((row) => join(line(' '), row));
}
