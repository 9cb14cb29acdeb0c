import { diffComm } from 'node-diff3';
import { fillGaps, gapsIn } from '../../course/content/gaps.ts';
import { tryTransform } from '../../course/source/esbuild.ts';

const COMMENT = String.raw`\/\/[^\n]*|\/\*[\s\S]*?\*\/`;
const STRING = ["'", '"', '`'].map((quote) => String.raw`${quote}(?:[^${quote}\\\n]|\\.)*${quote}`).join('|');
/** One piece, so that its parentheses are not taken for those of the code that stands in its place. */
const TODO = String.raw`throw new Error\('TODO [^']*'\)`;
const WORD_OR_SIGN = String.raw`[\p{L}\p{N}_$]+|\S`;
/** What formatters add and take away. */
const LOOSE = String.raw`(?:;|,(?=\s*[)\]}]))*`;
/** Each with the white space before it. */
const PIECE = new RegExp(String.raw`\s*(?:${COMMENT}|${TODO}|${STRING}|${WORD_OR_SIGN})${LOOSE}`, 'gu');

/**
 * Somebody's file in the layout in which it was given, so that its lines can be compared again after a formatter
 * has been at it. What stands in gaps, and what they have added, is as they have laid it out. Where no formatter
 * has been, the file is as it was.
 */
export function laidOutAs(given: string, mine: string): string {
  const before = new Set(mine.split('\n'));
  const laidOut = inLayoutOf(given, mine);
  const after = new Set(laidOut.split('\n'));
  // Imports are compared in a layout of their own.
  const isBack = (line: string): boolean => after.has(line) && !before.has(line) && !line.startsWith('import ');
  return given.split('\n').some(isBack) && programOf(laidOut) === programOf(mine) ? laidOut : mine;
}

/** What the code does, without layout or comments. Undefined if it does not parse. */
function programOf(code: string): string | undefined {
  return tryTransform(code, { minifyWhitespace: true }).code;
}

function inLayoutOf(given: string, mine: string): string {
  const written = gapsIn(mine);
  const starts = gapsIn(given);
  const around = fillGaps(mine, ({ task }, i) => (starts.find((gap) => gap.task === task) ?? starts[i])?.lines);
  const [own, theirs] = [piecesOf(around), piecesOf(given)];
  let [at, there] = [0, 0];
  let text = '';
  let startsLine = false;
  const isLayout = layoutSpotter();
  for (const { common, buffer1, buffer2 } of diffComm(own.map(plain), theirs.map(plain)) as Stretch[]) {
    const isOwn = common === undefined && !isLayout([...buffer1!, ...buffer2!].join(''));
    const end = there + (common ?? buffer2!).length;
    const pieces = isOwn ? own.slice(at, at + buffer1!.length) : theirs.slice(there, end);
    // A word that they have put at the start of a given line, such as `export`, stays on that line.
    if (startsLine && !own[at]?.includes('\n') && pieces[0]?.includes('\n')) pieces[0] = ` ${pieces[0].trimStart()}`;
    startsLine = isOwn && pieces.some((piece) => /^\s*\n/.test(piece));
    // The given statement may end where the learner's goes on.
    if (isOwn && /^\s*[).]/.test(pieces[0] ?? '') && !own[at - 1]?.endsWith(';')) text = text.replace(/;$/, '');
    text = pieces.reduce(joined, text);
    at += (common ?? buffer1!).length;
    there = end;
  }
  return fillGaps(`${text}\n`, (_, i) => written[i]?.lines);
}

/** Is a difference only a formatter's? Those add and drop pairs of parentheses, and the `|` before a union. */
function layoutSpotter(): (difference: string) => boolean {
  let open = 0;
  return (difference) => {
    if (difference === '(') open++;
    else if (difference === ')' && open > 0) open--;
    else return difference === '' || difference === '|';
    return true;
  };
}

/** Pieces that two files have in common, or what each has in their place. */
type Stretch = Partial<Readonly<Record<'common' | 'buffer1' | 'buffer2', readonly string[]>>>;

function piecesOf(text: string): string[] {
  return text.match(PIECE) ?? [];
}

/** What two formatters agree on. */
function plain(piece: string): string {
  return piece
    .trim()
    .replace(/[;,]+$/, '')
    .replace(/^"([^']*)"$/, "'$1'")
    .replace(/\s+/g, ' ');
}

/** Nothing may slip into the comment before it. */
function joined(text: string, piece: string): string {
  const isBehindComment = /(^|\n|\s)\/\/[^\n]*$/.test(text.slice(text.lastIndexOf('\n') + 1));
  return isBehindComment && !/^\s*\n/.test(piece) ? `${text}\n${piece}` : text + piece;
}
