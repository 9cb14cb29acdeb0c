/** Reads code that was copied from a chat together with its Markdown fence, as CommonMark defines it. */
import { gapsIn } from '../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { exportsOf, fileOf, labelOf, type Step } from '../../../src/course/content/step.ts';

/** A fence may be in a block quote or a list item. In a chat, it may also follow a colon. */
const OPENING = /^(?:((?:[ \t>]|[-+*][ \t]|\d{1,9}[.)][ \t])*)|.*?: )(`{3,}|~{3,})/;
/** A chat may put the closing fence right after the last statement. */
const CLOSING = /(?:^([ \t]*)|(?<=[;}]))(`{3,}|~{3,})\s*$/;
const START_OF_CODE = /^[ \t]{0,8}(\/[*/]|(import|export|const|let|function|class|type|interface) .{0,200}[={;])/m;
/** In a chat, the code may begin where CommonMark has the info string, such as `ts title="merge.ts"`. */
const CODE_AFTER_FENCE = /^\s*(\/[*/]|(import|export|const|let|function|class|type|interface) )|[;}]```/;
const MAX_CLOSING_INDENT = 3;
/** Each alternative also matches if it is never closed. */
const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?(?:\*\/|$)|`(?:\\[^]|[^\\`])*`?|(['"])(?:\\[^]|(?!\1)[^\\\r\n])*\1?/g;
/** An export statement, up to the end of the names that it exports. */
const EXPORT = /(?:^|[;}/])[ \t]{0,16}export (?:\{[^}]{0,500}|(?:async function|function|const|let|var|class) \w+)/gm;

/** Continues a sentence that begins with the file's name. */
export const AMBIGUOUS =
  'has Markdown code fences, and it is unclear which part is the file. Remove everything except the code to test';

interface Block {
  readonly start: number;
  readonly code: string;
}

/**
 * The fenced block that is `file`, such as `03-merge/merge.ts`, with its line numbers kept. Undefined if that is
 * ambiguous. Source code is returned as it is, even if a comment or a string contains a fence, or the learner has
 * pasted one into a gap or a function.
 */
export function withoutFence(text: string, file?: string): string | undefined {
  const lines = text.split(/(?<=\n|\r(?!\n))/);
  const first = lines.findIndex((line) => OPENING.test(line));
  if (first === -1) return text;
  const lead = OPENING.exec(lines[first]!)![0].replace(/[`~]/g, '');
  const before = lines.slice(0, first).join('') + lead;
  if (endsInCommentOrString(before) || gapsIn(before).at(-1)?.closed === false) return text;

  const { blocks, outside } = splitMessage(lines);
  if (blocks.length === 0) return START_OF_CODE.test(text) ? text : '';
  const step = ALL_STEPS.find((each) => fileOf(each) === file);
  const candidates = likelyFiles([...blocks, outside], step);
  // Without a fence around it, there is no telling where the code ends and the message begins.
  if (candidates.includes(outside)) return step !== undefined && endsInBraces(before) ? text : undefined;
  if (new Set(candidates.map(({ code }) => code.trim())).size > 1) return undefined;
  const { start, code } = candidates[0] ?? blocks.sort((a, b) => b.code.length - a.code.length)[0]!;
  return '\n'.repeat(start) + code;
}

function endsInCommentOrString(text: string): boolean {
  const start = text.search(START_OF_CODE);
  if (start === -1) return false;
  // An open comment or string swallows one more character.
  return !`${text.slice(start)}\0`.replace(COMMENT_OR_STRING, '').endsWith('\0');
}

function endsInBraces(text: string): boolean {
  const start = text.search(START_OF_CODE);
  const code = start === -1 ? '' : text.slice(start).replace(COMMENT_OR_STRING, '');
  return code.split('{').length > code.split('}').length;
}

/** The blocks that are not empty, and all the text around them. */
function splitMessage(lines: readonly string[]): { blocks: Block[]; outside: Block } {
  const blocks: Block[] = [];
  let outside = '';
  let index = 0;
  while (index < lines.length) {
    const block = readBlock(lines, index);
    const code = block.join('');
    if (block.length === 0) outside += lines[index]!;
    else if (code.trim() !== '') blocks.push({ start: index, code });
    index += Math.max(1, block.length);
  }
  return { blocks, outside: { start: 0, code: outside } };
}

/** The blocks with the step's header comment or entry points, or else all that export something. */
function likelyFiles(blocks: readonly Block[], step: Step | undefined): Block[] {
  const ofStep = blocks.filter(({ code }) => step !== undefined && isFileOf(step, code));
  return ofStep.length > 0 ? ofStep : blocks.filter(({ code }) => code.search(EXPORT) !== -1);
}

function isFileOf(step: Step, code: string): boolean {
  const header = /^[ \t/*]{0,16}\* Step (\d\d): /m.exec(code)?.[1];
  if (header !== undefined && START_OF_CODE.test(code)) return header === labelOf(step.number);
  const exported = code.match(EXPORT)?.join(' ').split(/\W+/) ?? [];
  return exportsOf(step).every((name) => exported.includes(name));
}

/** The code on each line of the block that opens on line `start`, including the lines of its fences. */
function readBlock(lines: readonly string[], start: number): string[] {
  const [opening, container = '', fence = ''] = OPENING.exec(lines[start]!) ?? [];
  if (opening === undefined) return [];
  const rest = lines[start]!.slice(opening.length);
  const isCode = CODE_AFTER_FENCE.test(rest);
  // With another backtick on its line, this is a code span.
  if (!isCode && fence.startsWith('`') && rest.includes('`')) return [];
  const block: string[] = [];
  let line: string | undefined = isCode ? rest : rest.replace(/.*/, '');
  while (line !== undefined) {
    const [, indent = '', closing = ''] = CLOSING.exec(line) ?? [];
    if (closing.startsWith(fence) && indent.length <= MAX_CLOSING_INDENT) return [...block, line.replace(CLOSING, '')];
    block.push(line);
    line = withoutContainer(lines[start + block.length], container);
  }
  // A closing fence that is too short or indented too far would be a syntax error.
  const end = block.findLastIndex((each) => CLOSING.test(each));
  return end === -1 ? block : [...block.slice(0, end), block[end]!.replace(CLOSING, '')];
}

/** Removes the quote markers and the indentation that the opening fence had. Undefined where the quote has ended. */
function withoutContainer(line: string | undefined, container: string): string | undefined {
  if (line === undefined) return undefined;
  const levels = container.split('>');
  let rest = line;
  for (let depth = 1; depth < levels.length; depth++) {
    const marker = /^[ \t]*>/.exec(rest);
    if (marker === null) return undefined;
    rest = rest.slice(marker[0].length);
  }
  return rest.slice(Math.min(levels.at(-1)!.length, rest.search(/[^ \t]|$/)));
}
