import { gapsIn } from '../../../src/course/content/gaps.ts';
import { findStep } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { withoutComments } from '../../../src/course/content/without-comments.ts';
import { withoutFences } from '../../../src/course/content/without-fences.js';

const PLACEHOLDER = /^\{solution (\d+) ([\w ]+?)(?: without (.+))?\}\s*$/;
const TOKEN = /('[^']*')|\b(?:case|const|continue|else|for|function|if|let|of|return|switch|while)\b/g;
/** Line lengths to try, longest first. Shorter lines allow a larger font, but need more rows. */
const LINE_LENGTHS = [76, 68, 60];
/** The space on a slide is about this many times wider, in characters, than it is high, in rows. */
const COLUMNS_PER_ROW = 5.4;
/** Where to break a long line, best first: after a condition, or before a ternary, a nested object or a parameter. */
const BREAKS = [/(?<=\bif \(.*\)) (?=\w)/, / (?=\? )/, /(?<=,) (?=\w+: \{)/, /(?<=,) /];
const FALLBACK = '<blockquote>Who would like to walk us through their solution?</blockquote>';

/**
 * Replaces each line like `{solution 3 isNewer merge}` with those functions from the step's solution. A trailing
 * `without TEXT` drops the lines that contain TEXT. If the solution is withheld, the slide asks for a volunteer.
 */
export function withSolutionExcerpts(
  markdown: string,
  readSolution: (step: Step) => string | undefined,
  warn: (message: string) => void,
): string {
  const prose = withoutFences(markdown).split('\n');
  const lines = markdown.split('\n').map((line, index) => {
    const [, number, names, omitted] = PLACEHOLDER.exec(prose[index] ?? '') ?? [];
    if (names === undefined) return line;
    const step = findStep(Number(number));
    if (step === undefined) {
      warn(`${line}: there is no step ${number}`);
      return FALLBACK;
    }
    const source = readSolution(step);
    if (source === undefined) return FALLBACK;
    const code = names.split(' ').flatMap((name) => {
      const excerpt = functionLines(source, name);
      if (excerpt === undefined) warn(`${line}: the solution has no function ${name} that starts with a gap`);
      return excerpt === undefined ? [] : ['', ...excerpt];
    });
    const shown = code.slice(1).filter((text) => omitted === undefined || !text.includes(omitted));
    if (shown.length === 0) return FALLBACK;
    const rows = wrapToFit(shown);
    const size = `--rows: ${rows.length}; --columns: ${longest(rows)}`;
    return `<pre class="solution" style="${size}"><code>${rows.map(lineHtml).join('')}</code></pre>`;
  });
  return lines.join('\n');
}

/** The function whose signature is on the line above a gap's marker, without comments or outer indentation. */
function functionLines(source: string, name: string): string[] | undefined {
  const lines = withoutComments(source).split('\n');
  const signature = new RegExp(`^[\\w ]*\\b${name} ?[(:=]`);
  for (const gap of gapsIn(source)) {
    // `from` counts from 1 and points below the marker.
    const first = gap.from - 3;
    if (!signature.test(lines[first] ?? '')) continue;
    const indent = lines[first]!.search(/\S/);
    return lines
      .slice(first, gap.from + gap.lines.length + 1)
      .map((line) =>
        line
          .slice(indent)
          .trimEnd()
          .replace(/^(export|private) /, ''),
      )
      .filter(Boolean);
  }
  return undefined;
}

/** Picks the wrapping that allows the largest font. The style sheet scales the code to fill the slide. */
function wrapToFit(lines: readonly string[]): string[] {
  const extent = (rows: readonly string[]): number => Math.max(longest(rows), rows.length * COLUMNS_PER_ROW);
  const layouts = LINE_LENGTHS.map((length) => lines.flatMap((line) => wrap(line, length)));
  return layouts.sort((a, b) => extent(a) - extent(b))[0]!;
}

function longest(rows: readonly string[]): number {
  return Math.max(...rows.map(({ length }) => length));
}

function wrap(line: string, maxLength: number): string[] {
  if (line.length <= maxLength) return [line];
  const at = BREAKS.map((pattern) => line.search(pattern)).find((index) => index > 0);
  if (at === undefined) return [line];
  return [line.slice(0, at), ' '.repeat(line.search(/\S/) + 2) + line.slice(at + 1)];
}

/** Each line is a block, so a long line wraps below its own indentation. Braces would be read as placeholders. */
export function lineHtml(line: string): string {
  if (line === '') return '<span class="separator"></span>';
  const escaped = line.trimStart().replace(/[&<>{}]/g, (character) => `&#${character.charCodeAt(0)};`);
  const html = escaped.replace(TOKEN, (token, string?: string) => (string ? `<i>${token}</i>` : `<b>${token}</b>`));
  return `<span style="--indent: ${line.search(/\S/)}ch">${html}</span>`;
}
