/** Puts the standalone protocol files on slides, and into their simulations. */
import { withoutComments } from '../../course/content/without-comments.ts';
import { withoutFences } from '../../course/content/without-fences.js';
import { lineHtml } from './solution-excerpts.ts';

const PLACEHOLDER = /^\{protocol((?: \w+)*)\}\s*$/;
const RELIABLE_PLACEHOLDER = /^\{reliable((?: \w+)+)\}\s*$/;
const DRIVER = /^\/\/ The driver/m;
/** A function other than `createNode`, or the declarations of the node's state. */
const PART = /^( *)function (\w+)\([^]*?^\1\}$|^(?: {2}const \w+ = new Map.*\n)+/gm;
/** The listing has two columns, and these functions make up the second. */
const SECOND_COLUMN = ['merge', 'isNewer', 'decay'];

interface Part {
  readonly name: string;
  readonly lines: readonly string[];
}

/** A driver starts as soon as its file is imported. */
export function withoutDriver(source: string): string {
  return source.split(DRIVER)[0]!;
}

/**
 * Replaces the line `{protocol}` with the whole listing, and `{protocol push}` with the column that contains `push`,
 * in which that function is highlighted. `source` is undefined if the file is withheld.
 */
export function withProtocolListings(
  markdown: string,
  source: string | undefined,
  warn: (message: string) => void,
): string {
  return replacePlaceholders(markdown, PLACEHOLDER, (names, line) => {
    if (source === undefined) return fallback('rumor decay');
    const parts = partsOf(source);
    for (const name of names) {
      if (!parts.some((part) => part.name === name)) warn(`${line}: the protocol has no function ${name}`);
    }
    const second = parts.filter(({ name }) => SECOND_COLUMN.includes(name));
    const columns = [parts.filter((part) => !second.includes(part)), second];
    const relevant = columns.filter((column) => column.some(({ name }) => names.includes(name)));
    return (relevant.length > 0 ? relevant : columns).map((column) => columnHtml(column, names)).join('');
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
  warn: (message: string) => void,
): string {
  return replacePlaceholders(markdown, RELIABLE_PLACEHOLDER, (names, line) => {
    if (source === undefined) return fallback('anti-entropy');
    const blocks = names.map((name) => {
      const lines = linesOf(source, name);
      if (lines.length === 0) warn(`${line}: the protocol has no function ${name}`);
      return `<code>${diffHtml(linesOf(firstSource ?? '', name), lines)}</code>`;
    });
    return `<pre class="solution protocol diff">${blocks.join('')}</pre>`;
  });
}

function replacePlaceholders(
  markdown: string,
  placeholder: RegExp,
  render: (names: string[], line: string) => string,
): string {
  const prose = withoutFences(markdown).split('\n');
  const lines = markdown.split('\n').map((line, index) => {
    const names = placeholder.exec(prose[index] ?? '')?.[1];
    return names === undefined ? line : render(names.split(' ').slice(1), line);
  });
  return lines.join('\n');
}

function fallback(topic: string): string {
  return `<blockquote>This code is released with the solution for ${topic}.</blockquote>`;
}

function linesOf(source: string, name: string): readonly string[] {
  return partsOf(source).find((part) => part.name === name)?.lines ?? [];
}

/** Marks the lines that are new or changed. A slide has no room for the lines that they replace. */
function diffHtml(before: readonly string[], after: readonly string[]): string {
  return after.map((line) => (before.includes(line) ? lineHtml(line) : `<ins>${lineHtml(line)}</ins>`)).join('');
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

function columnHtml(parts: readonly Part[], highlighted: readonly string[]): string {
  const blocks = parts.map(({ name, lines }) => {
    const emphasis = highlighted.includes(name) ? ' class="highlighted"' : ' class="dimmed"';
    return `<code${highlighted.length === 0 ? '' : emphasis}>${lines.map(lineHtml).join('')}</code>`;
  });
  return `<pre class="solution protocol">${blocks.join('')}</pre>`;
}
