/**
 * Reads the outline of code that may be half typed, which a parser would reject. Every function here takes code whose
 * comments and strings are blanked.
 */

/** From offset `start` up to `end`. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface Body extends Span {
  readonly name: string;
  /** The offset of the line that declares the function. */
  readonly header: number;
}

const MAX_HEADER_LENGTH = 600;
const MAX_HEADERS_TRIED = 20;
const FOR_EACH = /^[ \t]{0,40}[\w.()[\]]{1,80}\.forEach\((?:[\w(), ]{1,80}=>)?/gm;

const HEADER = /^([ \t]*)(?:(?:export|private|public|async|const|function) )*(\w+)\b(?= ?[(<:=])/gm;
const CONTROL = ['if', 'for', 'while', 'switch', 'catch', 'return'];

/** The bodies of the functions and methods with this name. */
export function bodiesOf(code: string, name: string): Body[] {
  const headers = [...code.matchAll(HEADER)].filter((header) => header[2] === name);
  return headers.slice(0, MAX_HEADERS_TRIED).flatMap((header) => bodyAfter(code, header) ?? []);
}

/** The innermost named function around an offset. If stray braces end them all too early, it is the last one above. */
export function bodyAround(code: string, offset: number): Body | undefined {
  const headers = [...code.slice(0, offset).matchAll(HEADER)].filter((header) => !CONTROL.includes(header[2]!));
  let nearest: Body | undefined;
  for (const header of headers.slice(-MAX_HEADERS_TRIED).reverse()) {
    const body = bodyAfter(code, header);
    if (body !== undefined && body.end >= offset) return body;
    nearest ??= body;
  }
  return nearest;
}

/** A body whose braces do not match ends by indentation. */
function bodyAfter(
  code: string,
  { index: header, 0: text, 1: indent = '', 2: name = '' }: RegExpExecArray,
): Body | undefined {
  const start = startOfBody(code, header + text.length);
  if (start === undefined) return undefined;
  const end = endOfBlock(code, start);
  const isClosed = end < code.length && code.startsWith(indent, code.lastIndexOf('\n', end) + 1);
  return { name, header, start, end: isClosed ? end : Math.max(start, code.indexOf(`\n${indent}}`, start)) };
}

/** A function's parameter list, with its parentheses. */
export function parametersOf(code: string, body: Body | undefined): string {
  return body === undefined ? '' : code.slice(code.indexOf('(', body.header), code.lastIndexOf(')', body.start) + 1);
}

export function mentions(code: string, name: string): number {
  return code.split(/\W+/).filter((word) => word === name).length;
}

/** Undefined if the name before `from` begins a call or a signature. */
function startOfBody(code: string, from: number): number | undefined {
  const header = code.slice(from, from + MAX_HEADER_LENGTH);
  let depth = 0;
  for (const { 0: token, index } of header.matchAll(/[:|&<,=]\s*\{|[(){};]|\n(?!\s*\{)/g)) {
    if (depth === 0 && token === '{') return from + index + 1;
    if (/[({]/.test(token)) depth++;
    else if (depth === 0) break;
    else if (/[)}]/.test(token)) depth--;
  }
  return undefined;
}

/** The offset after the opening brace of the block that contains `position`. */
export function startOfBlock(code: string, position: number): number {
  let depth = 0;
  for (let at = position - 1; at >= 0; at--) {
    if (code[at] === '}') depth++;
    if (code[at] === '{') depth--;
    if (depth < 0) return at + 1;
  }
  return 0;
}

export function endOfBlock(code: string, position: number): number {
  let depth = 0;
  for (let at = position; at < code.length; at++) {
    if (code[at] === '{') depth++;
    if (code[at] === '}') depth--;
    if (depth < 0) return at;
  }
  return code.length;
}

/** Whether these statements have a `return` that depends on no condition. */
export function alwaysReturns(statements: string): boolean {
  const lastCase = flatten(statements, () => ';')
    .split(/\b(?:case|default)\b/)
    .at(-1)!;
  return /\breturn\b/.test(lastCase.replace(/\b(?:if|else|for|while)\s*return\b/g, ''));
}

/** Whether these statements do more than name or log values and declare variables. */
export function hasEffect(statements: string): boolean {
  if (/^(?!return\b)[\w.]+;?$/.test(statements.trim())) return false;
  // Like a loop, `forEach` does only what its body does.
  const unwrapped = statements.replace(FOR_EACH, '');
  const inert = /\b(?:const|let|var|console|process\.std\w+)\b(?:[=?:&|,]\s+|[^;\n]|\n[ \t]*[.?:&|+])*/g;
  const acts = (flat: string): boolean =>
    /\w/.test(flat.replace(inert, '').replace(/\b(?:if|else|for|debugger)\b/g, ''));
  return acts(flatten(unwrapped, (block) => (acts(block) ? ' block ' : ' ')));
}

/** Drops everything in parentheses and square brackets, and replaces each block, innermost first. */
function flatten(code: string, replaceBlock: (flat: string) => string): string {
  const outer: string[] = [];
  let text = '';
  for (const character of code) {
    if ('([{'.includes(character)) {
      outer.push(text);
      text = '';
    } else if (')]}'.includes(character) && outer.length > 0) {
      text = outer.pop()! + (character === '}' ? replaceBlock(text) : ' ');
    } else text += character;
  }
  return outer[0] ?? text;
}
