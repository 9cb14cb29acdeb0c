import { decode, encodingOf } from '../../platform/fs/text-encoding.ts';
import { UsageError } from '../../platform/refusal.ts';

/** A CSV cell's value and its range in the file, including any quotes. */
export interface Cell {
  readonly text: string;
  readonly from: number;
  readonly to: number;
  /** For a cell that a short row lacks: how many separators must be added before it. */
  readonly missingSeparators?: number;
}

export interface Table {
  readonly rows: readonly (readonly Cell[])[];
  readonly separator: string;
  /** Returns the file with the given cells replaced. Every other byte is preserved. */
  readonly replaceCells: (texts: ReadonlyMap<Cell, string>) => Buffer;
}

const SEPARATORS = [',', ';', '\t'];
const SAMPLE_LINES = 20;

/**
 * Parses a CSV file (RFC 4180) from an LMS or a spreadsheet for editing in place. CSV libraries serialize the whole
 * table again, but we need to change a few cells and leave the rest of the file as it is.
 */
export function parseCsv(bytes: Buffer): Table {
  if (encodingOf(bytes) === 'utf-16be') {
    const table = parseCsv(swapByteOrder(bytes));
    return { ...table, replaceCells: (texts) => swapByteOrder(table.replaceCells(texts)) };
  }
  // Decode with a fixed-width encoding, so that untouched bytes round-trip whatever the real encoding is.
  const isUtf16 = encodingOf(bytes) === 'utf-16le';
  const raw = bytes.toString(isUtf16 ? 'utf16le' : 'latin1');
  const isLatin = encodingOf(bytes) === 'windows-1252';
  const textOf = (piece: string): string => (isUtf16 || isLatin ? piece : decode(Buffer.from(piece, 'latin1')));
  const bomLength = raw.startsWith('\ufeff') ? 1 : raw.startsWith('\xef\xbb\xbf') ? 3 : 0;
  // A first line such as `sep=;` is a directive for Excel, not a row.
  const start = bomLength + (/^"?sep=."?\r?\n/.exec(raw.slice(bomLength))?.[0].length ?? 0);
  const separator = detectSeparator(raw.slice(start));
  const rows: Cell[][] = [];
  let row: Cell[] = [];
  for (let offset = start; offset < raw.length;) {
    const to = raw[offset] === '"' ? endOfQuoted(raw, offset, separator) : endOfUnquoted(raw, offset, separator);
    const field = raw.slice(offset, to);
    row.push({
      text: textOf(field.startsWith('"') ? field.slice(1, -1).replaceAll('""', '"') : field),
      from: offset,
      to,
    });
    offset = to;
    if (raw[offset] === separator) {
      offset++;
      if (offset < raw.length) continue;
      row.push({ text: '', from: offset, to: offset });
    }
    if (raw.startsWith('\r\n', offset)) offset += 2;
    else offset++;
    rows.push(row);
    row = [];
  }
  return {
    rows,
    separator,
    replaceCells(texts) {
      let [output, offset] = ['', 0];
      let addedSeparators = 0;
      for (const [{ from, to, missingSeparators = 0 }, text] of [...texts].sort(([a], [b]) => byPosition(a, b))) {
        const needsQuotes = raw[from] === '"' || text.includes(separator) || /["\r\n]/.test(text);
        const field = needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
        // The added cells of a short row share one position, and each needs only the separators that are still missing.
        if (from > offset) addedSeparators = 0;
        output += raw.slice(offset, from) + separator.repeat(missingSeparators - addedSeparators);
        output += isUtf16 || isLatin ? field : Buffer.from(field).toString('latin1');
        addedSeparators = missingSeparators;
        offset = to;
      }
      return Buffer.from(output + raw.slice(offset), isUtf16 ? 'utf16le' : 'latin1');
    },
  };
}

function byPosition(a: Cell, b: Cell): number {
  return a.from - b.from || (a.missingSeparators ?? 0) - (b.missingSeparators ?? 0);
}

/** Some programs omit the empty cells at the end of a row. */
export function padRow(row: readonly Cell[], length: number): readonly Cell[] {
  const end = row.at(-1)!.to;
  const added = Array.from({ length: Math.max(0, length - row.length) }, (_, index) => ({
    text: '',
    from: end,
    to: end,
    missingSeparators: index + 1,
  }));
  return [...row, ...added];
}

/** Looks at several lines, because the first may be a title. */
function detectSeparator(raw: string): string {
  const lines = raw.replace(/"[^"]*"/g, '').split(/[\r\n]+/, SAMPLE_LINES);
  const linesWith = (separator: string): number => lines.filter((line) => line.includes(separator)).length;
  // Commas also occur in titles, names and numbers, so the other separators win if as many lines have them.
  const [, ...others] = SEPARATORS;
  const common = others.find((separator) => linesWith(separator) >= Math.max(2, linesWith(',')));
  const header = lines.find((line) => SEPARATORS.some((separator) => line.includes(separator))) ?? '';
  return common ?? SEPARATORS.toSorted((a, b) => header.split(b).length - header.split(a).length)[0]!;
}

/** Node reads and writes UTF-16 in one byte order only. */
function swapByteOrder(bytes: Buffer): Buffer {
  return Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2))).swap16();
}

function endOfQuoted(raw: string, from: number, separator: string): number {
  for (let offset = raw.indexOf('"', from + 1); offset !== -1; offset = raw.indexOf('"', offset + 1)) {
    if (raw[offset + 1] !== '"') return endOfUnquoted(raw, offset + 1, separator);
    offset++;
  }
  const line = raw.slice(0, from).split(/\r\n?|\n/).length;
  throw new UsageError(`line ${line} of the gradebook has an unclosed quote ("): fix it, or export the file again`);
}

function endOfUnquoted(raw: string, from: number, separator: string): number {
  let offset = from;
  while (offset < raw.length && raw[offset] !== separator && raw[offset] !== '\n' && raw[offset] !== '\r') offset++;
  return offset;
}
