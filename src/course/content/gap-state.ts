/** Says where each gap of a learner's file is, and what state it is in, for every front end and the grader. */
import { memoize } from '../../platform/text/memoize.ts';
import { alwaysReturns, bodiesOf, hasEffect, startOfBlock, type Span } from './code-outline.ts';
import { gapNames, inWritingOrder } from './gap-functions.ts';
import { END_MARKER, findTodos, gapsIn, type Gap, type Todo } from './gaps.ts';
import { blankText, replaceComments } from './without-comments.ts';

/** If a gap is a function's whole body in the starter, it spans that body, whatever became of its markers. */
export interface GapState extends Span {
  /** The enclosing function. */
  readonly name: string;
  readonly task: string;
  /** `unwritten`: only its TODO and comments. `blocked`: code beside a TODO that can still throw. */
  readonly state: 'unwritten' | 'blocked' | 'written';
  /** Absent in a written gap. */
  readonly todo: Todo | undefined;
  /** Whether the code that can run does more than log values and declare unused variables. */
  readonly hasWork: boolean;
}

/**
 * The gaps that can be found, in the order of the file.
 *
 * @param given the starter or the solution, which tells provided code from the learner's
 */
export const readGaps = memoize((source: string, given: string): readonly GapState[] => {
  const [code, givenCode] = [codeOf(source), blankText(given)];
  const [marked, names, todos] = [gapsIn(source), gapNames(given), liveTodos(source)];
  const found = gapsIn(given).flatMap((gap, index): GapState[] => {
    const name = names[index]!;
    const original = spanOf(given, gap);
    const endsBlock = givenCode.slice(original.end).trimStart().startsWith('}');
    const above = givenCode.slice(0, original.start).trimEnd();
    const isBody = endsBlock && bodiesOf(givenCode, name).some(({ start }) => start === above.length);
    const own = marked.find(({ task, closed }) => closed && task === gap.task);
    const span = locate(
      source,
      code,
      name,
      own && spanOf(source, own),
      isBody ? undefined : above.split('\n').at(-1)!.trim(),
    );
    if (span === undefined) return [];

    const todo = todos.find(({ start, end }) => start >= span.start && end <= span.end);
    const before = code.slice(span.start, todo?.start ?? span.end);
    const after = code.slice(todo?.end ?? span.end, span.end);
    const withTodo = /[^\s;]/.test(before + after) ? 'blocked' : 'unwritten';
    const isConditional = todo !== undefined && /\b(?:if|for|switch|try|while)\b/.test(before);
    // Provided code below the gap may use its variables.
    const declaresResult = !endsBlock && sharesVariable(before, givenCode.slice(original.end));
    const hasWork = declaresResult || hasEffect(isConditional ? `${before};${after}` : before);
    return [
      {
        start: span.start,
        end: span.end,
        name,
        task: gap.task,
        state: todo === undefined ? 'written' : withTodo,
        todo,
        hasWork,
      },
    ];
  });
  found.sort((a, b) => a.start - b.start);
  return found.filter(({ end }, index) => end <= (found[index + 1]?.start ?? Infinity));
});

/** Blanks comments and strings. A comment that was left open in a gap must not hide the end of its function. */
function codeOf(source: string): string {
  const closed = replaceComments(source, (comment) => {
    const isOpen = comment.includes(END_MARKER) && (comment.includes('/*', 2) || !comment.endsWith('*/'));
    return isOpen ? comment.replace(/^\/\*/, '??') : comment;
  });
  return blankText(closed);
}

/** The lines between a gap's markers. */
function spanOf(source: string, { from, lines }: Gap): Span {
  const offsetOf = (line: number): number => source.split('\n', line - 1).join('\n').length + 1;
  const start = offsetOf(from);
  return { start, end: lines.length === 0 ? start : offsetOf(from + lines.length - 1) + lines.at(-1)!.length };
}

/** @param lineAbove the last line of provided code, if the gap is only a part of its function */
function locate(
  source: string,
  code: string,
  name: string,
  marked: Span | undefined,
  lineAbove?: string,
): Span | undefined {
  const bodies = bodiesOf(code, name);
  if (marked === undefined) return lineAbove === undefined && bodies.length === 1 ? bodies[0] : undefined;
  const body = bodies.findLast(({ start }) => start <= marked.start);
  if (body === undefined || (body.end > body.start && body.end < marked.start)) return marked;
  if (lineAbove === undefined) return { start: body.start, end: Math.max(body.end, marked.end) };
  const index = code.slice(0, marked.start).lastIndexOf(lineAbove);
  const start = index + lineAbove.length;
  // Two gaps may follow the same provided line.
  const isOwn = index !== -1 && start >= body.start && !source.slice(start, marked.start).includes(END_MARKER);
  return isOwn ? { start, end: marked.end } : marked;
}

function sharesVariable(statements: string, provided: string): boolean {
  const used = new Set(provided.match(/\w+/g));
  const declared = statements.match(/(?<=\b(?:const|let|var) )[^=;\n]+/g)?.join(' ') ?? '';
  return declared.split(/\W+/).some((name) => used.has(name));
}

/** The TODOs that can still throw. One that is left below a `return` does no harm. */
export function liveTodos(source: string): Todo[] {
  const code = blankText(source);
  return findTodos(source).filter(({ start }) => {
    // An earlier gap may be in the same block.
    const from = Math.max(startOfBlock(code, start), source.lastIndexOf(END_MARKER, start));
    return !alwaysReturns(code.slice(from, start));
  });
}

export function isFullyWritten(source: string): boolean {
  return liveTodos(source).length === 0;
}

export function isUnwritten(source: string, given: string): boolean {
  const unwritten = readGaps(source, given).filter(({ state }) => state === 'unwritten');
  return unwritten.length > 0 && unwritten.length === gapsIn(given).length;
}

/** The line of the TODO to replace next. */
export function nextTodoLine(source: string): number | undefined {
  if (findTodos(source).length === 0) return undefined;
  const open = readGaps(source, source).flatMap(({ name, todo }) =>
    todo === undefined ? [] : { name, todo: todo.message, line: todo.line },
  );
  return inWritingOrder(open)[0]?.line;
}

/** What to do about an error that comes from the TODO of a blocked gap. */
export function adviceOnTodo(message: string, gaps: readonly GapState[]): string | undefined {
  const gap = gaps.find(({ state, todo }) => state === 'blocked' && message.includes(todo!.message));
  return gap && `Delete line ${gap.todo!.line}: this leftover TODO blocks your code in ${gap.name}.`;
}

/** The file with the code of `given`, or else nothing, in these gaps. They must be in the order of the file. */
export function replaceGaps(source: string, gaps: readonly GapState[], given = ''): string {
  const replacements = new Map(gapsIn(given).map(({ task, lines }) => [task, lines.join('\n')]));
  return gaps.reduceRight(
    (text, { start, end, task }) => `${text.slice(0, start)}\n${replacements.get(task) ?? ''}\n${text.slice(end)}`,
    source,
  );
}
