import { diffComm } from 'node-diff3';
import { fillGaps, gapsIn } from '../../course/content/gaps.ts';
import { tryTransform } from '../../course/source/esbuild.ts';

const COMMENT = String.raw`\/\/[^\n]*|\/\*[\s\S]*?\*\/`;
const STRING = ["'", '"', '`'].map((quote) => String.raw`${quote}(?:[^${quote}\\\n]|\\.)*${quote}`).join('|');
/** A single token, so that its parentheses are not matched with those of the code that replaced it. */
const TODO = String.raw`throw new Error\('TODO [^']*'\)`;
const WORD_OR_SYMBOL = String.raw`[\p{L}\p{N}_$]+|\S`;
/** Semicolons and trailing commas, which formatters add and remove. */
const OPTIONAL_PUNCTUATION = String.raw`(?:;|,(?=\s*[)\]}]))*`;
/** A token includes its leading whitespace. */
const TOKEN = new RegExp(
  String.raw`\s*(?:${COMMENT}|${TODO}|${STRING}|${WORD_OR_SYMBOL})${OPTIONAL_PUNCTUATION}`,
  'gu',
);

/**
 * Undoes a formatter's changes to the provided code, so that the file can be merged line by line. Gaps and added code
 * keep the learner's formatting. A file that was not reformatted is returned unchanged.
 */
export function restoreFormatting(starter: string, source: string): string {
  const before = new Set(source.split('\n'));
  const formatted = inLayoutOf(starter, source);
  const after = new Set(formatted.split('\n'));
  // Imports are normalized separately.
  const isRestored = (line: string): boolean => after.has(line) && !before.has(line) && !line.startsWith('import ');
  return starter.split('\n').some(isRestored) && programOf(formatted) === programOf(source) ? formatted : source;
}

/** What the code does, without layout or comments. Undefined if it does not parse. */
function programOf(code: string): string | undefined {
  return tryTransform(code, { minifyWhitespace: true }).code;
}

function inLayoutOf(starter: string, source: string): string {
  const written = gapsIn(source);
  const starts = gapsIn(starter);
  const around = fillGaps(source, ({ task }, i) => (starts.find((gap) => gap.task === task) ?? starts[i])?.lines);
  const [own, provided] = [tokenize(around), tokenize(starter)];
  let [at, providedAt] = [0, 0];
  let text = '';
  let startsLine = false;
  const isLayout = formattingDetector();
  for (const { common, buffer1, buffer2 } of diffComm(own.map(normalize), provided.map(normalize)) as DiffRegion[]) {
    const isOwn = common === undefined && !isLayout([...buffer1!, ...buffer2!].join(''));
    const end = providedAt + (common ?? buffer2!).length;
    const tokens = isOwn ? own.slice(at, at + buffer1!.length) : provided.slice(providedAt, end);
    // A word that the learner added at the start of a provided line, such as `export`, stays on that line.
    if (startsLine && !own[at]?.includes('\n') && tokens[0]?.includes('\n')) tokens[0] = ` ${tokens[0].trimStart()}`;
    startsLine = isOwn && tokens.some((token) => /^\s*\n/.test(token));
    // The learner may have extended a provided statement past its semicolon.
    if (isOwn && /^\s*[).]/.test(tokens[0] ?? '') && !own[at - 1]?.endsWith(';')) text = text.replace(/;$/, '');
    text = tokens.reduce(appendToken, text);
    at += (common ?? buffer1!).length;
    providedAt = end;
  }
  return fillGaps(`${text}\n`, (_, i) => written[i]?.lines);
}

/** Recognizes differences that formatters cause: pairs of parentheses, and the leading `|` of a union. */
function formattingDetector(): (difference: string) => boolean {
  let open = 0;
  return (difference) => {
    if (difference === '(') open++;
    else if (difference === ')' && open > 0) open--;
    else return difference === '' || difference === '|';
    return true;
  };
}

/** Tokens that both files share, or each file's version of a difference. */
type DiffRegion = Partial<Readonly<Record<'common' | 'buffer1' | 'buffer2', readonly string[]>>>;

function tokenize(text: string): string[] {
  return text.match(TOKEN) ?? [];
}

/** Removes the differences between formatting styles. */
function normalize(token: string): string {
  return token
    .trim()
    .replace(/[;,]+$/, '')
    .replace(/^"([^']*)"$/, "'$1'")
    .replace(/\s+/g, ' ');
}

/** Starts a new line if the token would otherwise become part of a line comment. */
function appendToken(text: string, token: string): string {
  const isBehindComment = /(^|\n|\s)\/\/[^\n]*$/.test(text.slice(text.lastIndexOf('\n') + 1));
  return isBehindComment && !/^\s*\n/.test(token) ? `${text}\n${token}` : text + token;
}
