/** Recognizes an answer that was pasted with its function's header or a Markdown fence, and says what to delete. */
import { bodiesOf, bodyAround, endOfBlock, mentions, parametersOf, startOfBlock, type Body } from './code-outline.ts';
import { gapNames } from './gap-functions.ts';
import { isUnwritten, readGaps, type GapState } from './gap-state.ts';
import { gapsIn, lineAt } from './gaps.ts';
import { blankComments, blankText } from './without-comments.ts';
import { listText } from '../../platform/text/list.ts';

export interface PastedCode {
  readonly message: string;
  readonly line: number;
  /** An `unused` function is outside the gap and never called, so it does not explain a failure. */
  readonly kind: 'in-gap' | 'conflicting' | 'unused';
}

/** A gap's function and a second one with its name. `fences` and `markers` are line numbers. */
interface Duplicate {
  readonly code: string;
  readonly gap: GapState;
  readonly original: Body;
  readonly copy: Body;
  readonly fences: readonly number[];
  readonly markers: readonly number[];
}

const FENCE = /^\s*(?:`{3,}|~{3,})\w*\s*$/;
const TRAILING_FENCE = /[;})]\s*```\s*$/;
const MARKER = /^\s*\/\/ --- your code (?:starts|ends) here/;
const MAX_USES_TRIED = 50;
const MAX_LINES_NAMED = 12;

export function hasFence(source: string): boolean {
  return [FENCE, TRAILING_FENCE].some((fence) => linesMatching(blankComments(source), fence).length > 0);
}

export function findPastedCode(source: string, given: string): PastedCode | undefined {
  const code = blankText(source);
  const secondFile = findSecondFile(source, given);
  if (secondFile !== undefined) return secondFile;
  const [trailing] = linesMatching(blankComments(source), TRAILING_FENCE);
  if (trailing !== undefined) {
    const message = `A Markdown fence is not TypeScript. Remove the backticks at the end of line ${trailing}.`;
    return { message, line: trailing, kind: 'in-gap' };
  }
  const fences = linesMatching(blankComments(source), FENCE);
  const markers = linesMatching(source, MARKER);
  for (const gap of readGaps(source, given)) {
    const bodies = bodiesOf(code, gap.name);
    const arrow = bodies.length === 1 ? findBracelessCopy(code, gap) : undefined;
    if (arrow !== undefined) return arrow;
    if (bodies.length !== 2 || bodiesOf(blankText(given), gap.name).length !== 1) continue;
    const { from = 0 } = gapsIn(source).find(({ task }) => task === gap.task) ?? {};
    const original = bodies.findLast(({ header }) => lineAt(code, header) < from) ?? bodies[0]!;
    const other = bodies.find((body) => body !== original)!;
    // Pasted code has any indentation, so only its braces tell where it ends.
    const copy = { ...other, end: endOfBlock(code, other.start) };
    const pasted = describeCopy({ code, gap, original, copy, fences, markers });
    if (pasted !== undefined) return pasted;
  }
  if (fences.length === 0) return undefined;
  return {
    message: `A Markdown fence is not TypeScript. Delete ${nameLines(fences)}.`,
    line: fences[0]!,
    kind: 'in-gap',
  };
}

/** Finds a second copy of the file: its first statement appears again, and so does the function of every gap. */
function findSecondFile(source: string, given: string): PastedCode | undefined {
  const code = blankText(source);
  const firstExport = code.search(/^export /m);
  const [opening = 'import'] = /^(?:import|export \w+ \w+)/m.exec(blankText(given)) ?? [];
  const openings = [...code.matchAll(new RegExp(`^[ \t]*${opening} `, 'gm'))];
  const start = openings.find(({ index }) => index > firstExport)?.index;
  if (start === undefined || firstExport === -1) return undefined;
  const names = gapNames(given);
  const isRepeated = (name: string): boolean => bodiesOf(code, name).length > bodiesOf(blankText(given), name).length;
  if (names.length === 0 || !names.every(isRepeated)) return undefined;

  const message = `This file contains two copies of the step. ${adviceOnSecondFile(source, given, start)}`;
  return { message, line: lineAt(code, start), kind: 'conflicting' };
}

/** `start` is the offset of the second copy. */
function adviceOnSecondFile(source: string, given: string, start: number): string {
  const code = blankText(source);
  const end = code.slice(0, start).trimEnd().length;
  const above = source.slice(0, end);
  const below = source.slice(end);
  // Deleting one half is safe only if the other has all of the provided code.
  const exports = blankText(given).match(/^export \w+ \w+/gm) ?? [];
  const areWhole = exports.every((each) => above.includes(each) && below.includes(each));
  if (!areWhole || startOfBlock(code, start) !== 0) {
    return "Undo the paste, and copy only each function's body into its gap.";
  }
  const lastLine = lineAt(code, end);
  if (isUnwritten(above, given)) return `Delete lines 1 to ${lastLine}, whose gaps are empty.`;
  if (isUnwritten(below, given)) return `Delete everything below line ${lastLine}, where the gaps are empty.`;
  return `Keep one copy: delete either lines 1 to ${lastLine}, or everything below line ${lastLine}.`;
}

/** An arrow function with the gap's name, which returns an expression and is never used. */
function findBracelessCopy(code: string, { name, start, end }: GapState): PastedCode | undefined {
  const inGap = code.slice(start, end);
  if (mentions(inGap, name) !== 1) return undefined;
  const pattern = new RegExp(String.raw`\b(?:export )?const ${name}\b[^=;]*= *\([^()]*\)[^=;()]*=>(?!\s*\{)`);
  const header = pattern.exec(inGap);
  if (header === null) return undefined;
  const line = lineAt(code, start + header.index);
  const advice = 'Delete its header, up to and including `=>`, and put `return` directly before the expression.';
  return { message: `${describeSecond(name, line)} ${advice}`, line, kind: 'in-gap' };
}

function describeSecond(name: string, line: number): string {
  return `${name} is declared a second time on line ${line}, but the gap takes only its body.`;
}

/** Undefined if the second function may be a helper with the same name. */
function kindOf(duplicate: Duplicate): PastedCode['kind'] | undefined {
  const { code, gap, original, copy, markers } = duplicate;
  const uses = [...code.matchAll(new RegExp(String.raw`(?<![\w$]|[^.]\.)${gap.name}\b`, 'g'))]
    .map(({ index }) => index)
    .filter((at) => (at < copy.header || at > copy.end) && (at < original.header || at > original.start));
  if (copy.header >= original.start && copy.header < gap.end) {
    const isCalledAt = (at: number): boolean => at < gap.end && bodyAround(code, at)?.header === original.header;
    const isCalled = uses.slice(0, MAX_USES_TRIED).some(isCalledAt);
    return isCalled && usesArguments(duplicate) ? undefined : 'in-gap';
  }
  const scope = startOfBlock(code, copy.header);
  if (scope === startOfBlock(code, original.header)) return 'conflicting';
  const copyLine = lineAt(code, copy.header);
  const isInGap = markers.filter((line) => line < copyLine).length % 2 === 1;
  // These keywords are syntax errors in another function's gap.
  if (/^\s*(?:export|private) /.test(code.slice(copy.header, copy.start)) && isInGap) return 'conflicting';
  if (scope !== 0) return undefined;
  // Outside its class, a method is a syntax error.
  if (!/\b(?:function|const)\b/.test(code.slice(copy.header, copy.start))) return 'conflicting';
  return gap.todo === undefined || uses.length > 0 ? undefined : 'unused';
}

function parameterNames(code: string, body: Body): string[] {
  return parametersOf(code, body).match(/(?<=[(,]\s*)\w+(?=\s*[:,)?=])/g) ?? [];
}

/** The code in the gap before and after a copy that is inside it. */
function besideCopy({ code, gap, copy }: Duplicate): string {
  return `${code.slice(gap.start, copy.header)}\n${code.slice(copy.end, gap.end)}`;
}

/** A helper gets the gap's arguments, or closes over them. An example call has its own, and may declare them again. */
function usesArguments(duplicate: Duplicate): boolean {
  if (parameterNames(duplicate.code, duplicate.copy).length === 0) return true;
  const rest = besideCopy(duplicate);
  const isPassed = (name: string): boolean =>
    mentions(rest, name) > 0 && !new RegExp(String.raw`\b(?:const|let|var) ${name}\b`).test(rest);
  return /\breturn\b/.test(rest) || ['this', ...parameterNames(duplicate.code, duplicate.original)].some(isPassed);
}

function describeCopy(duplicate: Duplicate): PastedCode | undefined {
  const { code, gap, original, copy, fences, markers } = duplicate;
  const { name, todo } = gap;
  const kind = kindOf(duplicate);
  if (kind === undefined) return undefined;
  const [line, opening, closing] = [lineAt(code, copy.header), lineAt(code, copy.start), lineAt(code, copy.end)];
  const originalLine = lineAt(code, original.header);
  if (kind !== 'in-gap' && gap.state !== 'unwritten') {
    const advice = `Keep the code that you want in the gap, and then delete lines ${line} to ${closing}.`;
    return { message: `Lines ${originalLine} and ${line} both declare ${name}. ${advice}`, line, kind };
  }
  const wrapper = Array.from({ length: opening - line + 1 }, (_, index) => line + index);
  const ownMarkers = markers.filter((each) => each > line && each < closing);
  // If the paste lacks its last brace, the matching one is provided code, below the gap's end marker.
  if (ownMarkers.length % 2 === 0) wrapper.push(...ownMarkers, closing);
  const body = code.slice(copy.start, copy.end).split('\n');
  const hasOwnLines = body.length > 1 && (body[0]! + body.at(-1)!).trim() === '';
  const extra = [...fences, ...(hasOwnLines ? wrapper : []), ...(todo ? [todo.line] : [])];
  const parameters = (each: Body): string => String(parameterNames(code, each));
  const hasExample = kind === 'in-gap' && mentions(besideCopy(duplicate), name) > 0;
  const sentences = [
    describeSecond(name, line),
    hasOwnLines ? [] : 'Keep only the code between its braces.',
    extra.length === 0 ? [] : `Delete ${nameLines(extra)}.`,
    hasExample ? 'Delete the example that calls it, too.' : [],
    kind === 'in-gap' ? [] : `Then move the body into the gap of the other ${name}.`,
    parameters(copy) === parameters(original) ? [] : `Use the parameter names of line ${originalLine}.`,
  ];
  return { message: sentences.flat().join(' '), line, kind };
}

function linesMatching(text: string, pattern: RegExp): number[] {
  return text.split('\n').flatMap((line, index) => (pattern.test(line) ? index + 1 : []));
}

function nameLines(lines: readonly number[]): string {
  const sorted = lines.toSorted((a, b) => a - b).slice(0, MAX_LINES_NAMED);
  return `${sorted.length === 1 ? 'line' : 'lines'} ${listText(sorted)}`;
}
