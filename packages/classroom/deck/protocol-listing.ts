/** Puts the standalone protocol files on slides, and into their simulations. */
import { withoutComments } from '../../../src/course/content/without-comments.ts';
import { withoutFences } from '../../../src/course/content/without-fences.js';
import { lineHtml } from './solution-excerpts.ts';

const PLACEHOLDER = /^\{protocol((?: \w+)*)( \|.*)?\}\s*$/;
const RELIABLE_PLACEHOLDER = /^\{reliable((?: \w+)+)( \|.*)?\}\s*$/;
const DRIVER = /^\/\/ The driver/m;
/** A function other than `createNode`, or the declarations of the node's state. */
const PART = /^( *)function (\w+)\([^]*?^\1\}$|^(?: {2}const \w+ = new Map.*\n)+/gm;
/** The listing has two columns, and these functions make up the second. */
const SECOND_COLUMN = ['merge', 'isNewer', 'decay'];

interface Part {
  readonly name: string;
  readonly lines: readonly string[];
}

/** `{protocol merge decay | old ... hot.set + hot.delete | next}` names two functions, and has two stops. */
interface Placeholder {
  readonly text: string;
  readonly names: readonly string[];
  /** For each stop of the slide's simulation, the lines to highlight: `TEXT` or `FIRST ... LAST`. */
  readonly stops: readonly (readonly string[])[];
}

type Warn = (message: string) => void;

/** The deck runs in a browser, where a driver has no place. */
export function withoutDriver(source: string): string {
  return source.split(DRIVER)[0]!;
}

/**
 * Replaces the line `{protocol}` with the whole listing, and `{protocol push}` with that function. `source` is
 * undefined if the file is withheld.
 */
export function withProtocolListings(markdown: string, source: string | undefined, warn: Warn): string {
  return replacePlaceholders(markdown, PLACEHOLDER, (placeholder) => {
    if (source === undefined) return fallback('rumor decay');
    if (placeholder.names.length > 0) return excerptHtml(placeholder, source, warn);
    const parts = partsOf(source);
    const second = parts.filter(({ name }) => SECOND_COLUMN.includes(name));
    return [parts.filter((part) => !second.includes(part)), second].map(columnHtml).join('');
  });
}

/**
 * Replaces the line `{reliable push sync}` with those functions of reliable-gossip.ts, as a diff against the first
 * file. `source` is undefined if the file is withheld.
 */
export function withReliableListings(
  markdown: string,
  source: string | undefined,
  firstSource: string | undefined,
  warn: Warn,
): string {
  return replacePlaceholders(markdown, RELIABLE_PLACEHOLDER, (placeholder) =>
    source === undefined ? fallback('anti-entropy') : excerptHtml(placeholder, source, warn, firstSource ?? ''),
  );
}

function replacePlaceholders(markdown: string, pattern: RegExp, render: (placeholder: Placeholder) => string): string {
  const prose = withoutFences(markdown).split('\n');
  const lines = markdown.split('\n').map((text, index) => {
    const [, names, highlights = ''] = pattern.exec(prose[index] ?? '') ?? [];
    if (names === undefined) return text;
    const stops = highlights.split('|').slice(1);
    return render({
      text,
      names: names.split(' ').slice(1),
      stops: stops.map((stop) => stop.trim().split(' + ').filter(Boolean)),
    });
  });
  return lines.join('\n');
}

/** The style sheet scales the functions to fill their box. Lines that `earlierSource` lacks are marked as added. */
function excerptHtml({ text, names, stops }: Placeholder, source: string, warn: Warn, earlierSource?: string): string {
  const rows = names.flatMap((name) => {
    const lines = linesOf(source, name);
    if (lines.length === 0) warn(`${text}: the protocol has no function ${name}`);
    const earlier = earlierSource === undefined ? lines : linesOf(earlierSource, name);
    return ['', ...lines].map((line) => ({ line, isAdded: line !== '' && !earlier.includes(line) }));
  });
  rows.shift();
  const lines = rows.map(({ line }) => line);
  const highlighted = stops.map((ranges) =>
    ranges.flatMap((range) => {
      const indexes = indexesIn(lines, range);
      if (indexes.length === 0) warn(`${text}: no line matches "${range}"`);
      return indexes;
    }),
  );
  const html = rows.map(({ line, isAdded }, index) => {
    const at = highlighted.flatMap((indexes, stop) => (indexes.includes(index) ? [stop] : []));
    const tag = isAdded ? 'ins' : 'span';
    return line === ''
      ? lineHtml(line)
      : `<${tag} class="line" data-stops="${at.join(' ')}">${lineHtml(line)}</${tag}>`;
  });
  const size = `--rows: ${lines.length}; --columns: ${Math.max(1, ...lines.map(({ length }) => length))}`;
  return `<pre class="solution excerpt" style="${size}"><code>${html.join('')}</code></pre>`;
}

/** The first line that contains `TEXT`, or from the first with `FIRST` to the next with `LAST`. */
function indexesIn(lines: readonly string[], range: string): number[] {
  const [first = '', last = first] = range.split(' ... ');
  const start = lines.findIndex((line) => line.includes(first));
  const end = lines.findIndex((line, index) => index >= start && line.includes(last));
  return start === -1 ? [] : [...lines.keys()].slice(start, end + 1);
}

function fallback(topic: string): string {
  return `<blockquote>This code is released with the solution for ${topic}.</blockquote>`;
}

function linesOf(source: string, name: string): readonly string[] {
  return partsOf(source).find((part) => part.name === name)?.lines ?? [];
}

function partsOf(source: string): Part[] {
  return [...withoutComments(withoutDriver(source)).matchAll(PART)].map(([code, indent = '  ', name = 'state']) => {
    const lines = code.split('\n').filter((line) => line.trim() !== '');
    return { name, lines: lines.map((line) => withoutSignatureTypes(line.slice(indent.length).trimEnd())) };
  });
}

/** Two columns fit on a slide only without them. */
function withoutSignatureTypes(line: string): string {
  return line.startsWith('function ') ? line.replace(/: [^,){]*[^,){ ]/g, '') : line;
}

function columnHtml(parts: readonly Part[]): string {
  const blocks = parts.map(({ lines }) => `<code>${lines.map(lineHtml).join('')}</code>`);
  return `<pre class="solution protocol">${blocks.join('')}</pre>`;
}
