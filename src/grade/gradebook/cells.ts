import { decode, encodingOf } from '../../platform/fs/decode.ts';
import { UsageError } from '../../terminal/usage.ts';

/** A cell of a table in a file, and the place of what stands there, quotes included. */
export interface Cell {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

export interface Table {
  readonly rows: readonly (readonly Cell[])[];
  readonly separator: string;
  /** The bytes of the file with other texts in some cells. Everything else is as it was, byte for byte. */
  readonly withTexts: (texts: ReadonlyMap<Cell, string>) => Buffer;
}

const SEPARATORS = [',', ';', '\t'];

/**
 * Reads a file with a table (RFC 4180), such as a learning system or a spreadsheet writes. Libraries read a table
 * and write another one; this is about putting a few texts into the very file that came.
 */
export function tableIn(bytes: Buffer): Table {
  if (encodingOf(bytes) === 'utf-16be') {
    const table = tableIn(swapped(bytes));
    return { ...table, withTexts: (texts) => swapped(table.withTexts(texts)) };
  }
  // One letter a byte, or two, so that what is not touched stays what it was, in whatever letters.
  const wide = encodingOf(bytes) === 'utf-16le';
  const raw = bytes.toString(wide ? 'utf16le' : 'latin1');
  const isLatin = encodingOf(bytes) === 'windows-1252';
  const textOf = (piece: string): string => (wide || isLatin ? piece : decode(Buffer.from(piece, 'latin1')));
  const mark = raw.startsWith('\ufeff') ? 1 : raw.startsWith('\xef\xbb\xbf') ? 3 : 0;
  // A first line `sep=;` is for Excel, and no row.
  const start = mark + (/^"?sep=."?\r?\n/.exec(raw.slice(mark))?.[0].length ?? 0);
  const head = raw
    .slice(start)
    .split(/[\r\n]/, 1)[0]!
    .replace(/"(?:[^"]|"")*"/g, '');
  const separator = [...SEPARATORS].sort((a, b) => head.split(b).length - head.split(a).length)[0]!;
  const rows: Cell[][] = [];
  let row: Cell[] = [];
  for (let at = start; at < raw.length;) {
    const to = raw[at] === '"' ? endOfQuoted(raw, at, separator) : endOfPlain(raw, at, separator);
    const written = raw.slice(at, to);
    row.push({
      text: textOf(written.startsWith('"') ? written.slice(1, -1).replaceAll('""', '"') : written),
      from: at,
      to,
    });
    at = to;
    if (raw[at] === separator) {
      at++;
      if (at < raw.length) continue;
      row.push({ text: '', from: at, to: at });
    }
    if (raw.startsWith('\r\n', at)) at += 2;
    else at++;
    rows.push(row);
    row = [];
  }
  return {
    rows,
    separator,
    withTexts(texts) {
      let [done, at] = ['', 0];
      for (const [{ from, to }, text] of [...texts].sort(([a], [b]) => a.from - b.from)) {
        const quote = raw[from] === '"' || text.includes(separator) ? '"' : '';
        done += `${raw.slice(at, from)}${quote}${text}${quote}`;
        at = to;
      }
      return Buffer.from(done + raw.slice(at), wide ? 'utf16le' : 'latin1');
    },
  };
}

/** Node reads and writes UTF-16 in one byte order only. */
function swapped(bytes: Buffer): Buffer {
  return Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2))).swap16();
}

function endOfQuoted(raw: string, from: number, separator: string): number {
  for (let at = raw.indexOf('"', from + 1); at !== -1; at = raw.indexOf('"', at + 1)) {
    if (raw[at + 1] !== '"') return endOfPlain(raw, at + 1, separator);
    at++;
  }
  const line = raw.slice(0, from).split(/\r\n?|\n/).length;
  throw new UsageError(`line ${line} of the gradebook has an unclosed quote ("): fix it, or export the file again`);
}

function endOfPlain(raw: string, from: number, separator: string): number {
  let at = from;
  while (at < raw.length && raw[at] !== separator && raw[at] !== '\n' && raw[at] !== '\r') at++;
  return at;
}
