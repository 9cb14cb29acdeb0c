/** Edits single cells of a CSV file from an LMS or a spreadsheet, and leaves every other byte as it is. */
import { CsvError, parse } from 'csv-parse/sync';
import { UsageError } from '../../../src/platform/refusal.ts';
import { decodeExactly, encodeAs, encodingOf } from '../../../src/platform/text/encoding.ts';

/** A CSV cell's value, and its range in the file's text as UTF-8, including any quotes. */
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
  /** Returns the file with the given cells replaced, in its own encoding. */
  readonly replaceCells: (texts: ReadonlyMap<Cell, string>) => Buffer;
}

const SEPARATORS = [',', ';', '\t'];
const SAMPLE_LINES = 20;
/** A byte order mark, and a first line such as `sep=;`, which is a directive for Excel. */
const PREAMBLE = /^(?:\uFEFF|ï»¿)?("?sep=."?\r?\n)?/;

export function parseCsv(bytes: Buffer): Table {
  const encoding = encodingOf(bytes);
  const whole = decodeExactly(bytes, encoding);
  const preamble = PREAMBLE.exec(whole)![0];
  const separator = detectSeparator(whole.slice(preamble.length));
  const body = Buffer.from(whole.slice(preamble.length));
  return {
    rows: rowsIn(body, separator),
    separator,
    replaceCells(texts) {
      let [output, offset] = [preamble, 0];
      let addedSeparators = 0;
      for (const [{ from, to, missingSeparators = 0 }, text] of [...texts].sort(([a], [b]) => byPosition(a, b))) {
        const needsQuotes =
          body.toString('utf8', from, to).startsWith('"') || text.includes(separator) || /["\r\n]/.test(text);
        // The added cells of a short row share one position, and each needs only the separators that are still missing.
        if (from > offset) addedSeparators = 0;
        output += body.toString('utf8', offset, from) + separator.repeat(missingSeparators - addedSeparators);
        output += needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
        addedSeparators = missingSeparators;
        offset = to;
      }
      return Buffer.from(encodeAs(output + body.toString('utf8', offset), encoding));
    },
  };
}

function rowsIn(body: Buffer, delimiter: string): Cell[][] {
  let from = 0;
  // The parser tells where each cell ends. The next one begins after the separator or the line ending.
  function cast(text: string, { bytes: to }: { readonly bytes: number }): Cell {
    const cell = { text, from, to };
    from = to + (body.toString('latin1', to, to + 2) === '\r\n' ? 2 : 1);
    return cell;
  }
  const options = { delimiter, record_delimiter: ['\r\n', '\n', '\r'], relax_column_count: true, relax_quotes: true };
  try {
    return parse(body, { ...options, cast }) as unknown as Cell[][];
  } catch (error) {
    if (!(error instanceof CsvError) || error.code !== 'CSV_QUOTE_NOT_CLOSED') throw error;
    const line = body.toString('utf8', 0, from).split(/\r\n?|\n/).length;
    throw new UsageError(`line ${line} of the gradebook has an unclosed quote ("): fix it, or export the file again`);
  }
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
