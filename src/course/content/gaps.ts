/**
 * A solution marks what the learner writes:
 *
 *     // --- your code starts here: pick random peers ---
 *     …
 *     // --- your code ends here ---
 *
 * What the learner starts from is the solution with a TODO in each gap. It is derived, so the two
 * cannot drift apart, and a step can be reset without git.
 */
import { RENAMED_TASKS } from './renamed-tasks.ts';
import { blankComments } from './without-comments.ts';

/**
 * Editing often joins a marker with a neighboring line, so code may precede either one. A commented-out line has none.
 * Neither has a very long line, which would stall the grader with backtracking.
 */
const START = /^(?=.*your code starts)(?!.{1000}|.*\s{100})(?!\s*(?:\*|\/\/(?! ---)))(\s*)(.*?)\/\/ --- your code starts here(?:: ?)?(.*?)(?: *-*\s*| ---+\s*(\S.*))$/;
const END = /^(?=.*your code ends)(?!.{1000}|.*\s{100})(?!\s*(?:\*|\/\/(?! ---)))(.*?)\s*\/\/ --- your code ends here(?: *-*\s*$| ---+\s*(\S.*))?/;
const START_MARKER = '// --- your code starts here';
export const END_MARKER = '// --- your code ends here ---';

/** The part of a file between two marks. */
export interface Gap {
  /** What to write there, in the current wording. This identifies the gap across versions of the workshop. */
  readonly task: string;
  /** The task as this file's marker words it. */
  readonly wording: string;
  readonly lines: readonly string[];
  /** The number of its first line in the file. */
  readonly from: number;
  /** The white space before its mark. */
  readonly indent: string;
  /** Is there a mark where it ends? */
  readonly closed: boolean;
}

/** The gaps of a file, in their order; none when the marks are gone. Learners edit these files, so the marks may be odd. */
export function gapsIn(code: string): Gap[] {
  const gaps: { task: string; wording: string; lines: string[]; from: number; indent: string; closed: boolean }[] = [];
  let inside = false;
  for (const [i, text] of code.split(/\r?\n/).entries()) {
    const [, indent, , wording] = START.exec(text) ?? [];
    const [, before] = END.exec(text) ?? [];
    if (indent !== undefined && wording !== undefined) {
      gaps.push({ task: RENAMED_TASKS.get(wording) ?? wording, wording, lines: [], from: i + 2, indent, closed: false });
      inside = true;
    } else if (before !== undefined) {
      if (inside && before !== '') gaps.at(-1)!.lines.push(before);
      if (inside) gaps.at(-1)!.closed = true;
      inside = false;
    } else if (inside) gaps.at(-1)!.lines.push(text);
  }
  return gaps;
}

/** Names each marker that no longer delimits its gap, or that hides code. A file without any markers is fine. */
export function markerProblems(code: string): string[] {
  const lines = code.split(/\r?\n/);
  const gaps = gapsIn(code);
  const problems = new Map<number, string>();
  for (const gap of gaps) {
    if (!gap.closed) problems.set(gap.from - 1, `has no end marker. Add this line after your code: ${END_MARKER}`);
    const task = findTodos(gap.lines.join('\n'))[0]?.message.replace(/^TODO step \d+: /, '') ?? gap.task;
    if ((RENAMED_TASKS.get(task) ?? task) === gap.task) continue;
    problems.set(gap.from - 1, `no longer matches its TODO. It was: ${START_MARKER}: ${task} ---`);
  }
  let isOpen = false;
  for (const [i, text] of lines.entries()) {
    const [start, end] = [START.exec(text), END.exec(text)];
    if ((start?.[4] ?? end?.[2]) !== undefined) {
      problems.set(i + 1, 'is a comment, so the code after it does not run. Move that code to its own line.');
    } else if (end !== null && start === null && !isOpen) {
      problems.set(i + 1, `ends a gap whose start marker is damaged or missing. It should begin: ${START_MARKER}`);
    }
    isOpen = start !== null || (isOpen && end === null);
  }
  return [...problems].sort(([a], [b]) => a - b).map(([number, problem]) => `The marker on line ${number} ${problem}`);
}

/** The file with other lines in its gaps; a gap for which `fill` has no answer stays as it is. Line ends become LF. */
export function fillGaps(code: string, fill: (gap: Gap, index: number) => readonly string[] | undefined): string {
  const lines = code.split(/\r?\n/);
  const gaps = gapsIn(code);
  for (const [index, gap] of [...gaps.entries()].reverse()) {
    const filled = gap.closed ? fill(gap, index) : undefined;
    if (filled === undefined) continue;
    const sharesLine = gap.lines.length > 0 && END.test(lines[gap.from - 2 + gap.lines.length]!);
    lines.splice(gap.from - 1, gap.lines.length, ...filled, ...(sharesLine ? [gap.indent + END_MARKER] : []));
  }
  return lines.join('\n');
}

/** The file as somebody would have it who has no use for the marks. */
export function withoutMarks(code: string): string {
  const kept = code.split('\n').flatMap((text) => {
    if (!START.test(text) && !END.test(text)) return [text];
    const before = text.slice(0, text.indexOf('// --- your code')).trimEnd();
    return before === '' ? [] : [before];
  });
  return kept.join('\n');
}

/** The file with the current wording in its markers and TODOs, including TODOs whose markers were deleted. */
export function withCurrentTasks(code: string): string {
  return code.replace(/^.+$/gm, (line) => {
    const wording = START.exec(line)?.[3] ?? /TODO step \d\d: ([^'"]*)/.exec(line)?.[1] ?? '';
    const task = RENAMED_TASKS.get(wording);
    return task === undefined ? line : line.replace(wording, () => task);
  });
}

/** The file with the TODOs of a step that has been given a new number. */
export function withStepNumber(code: string, step: number): string {
  return code.replace(/TODO step \d+: /g, todo(step, ''));
}

/** The sentences that an untouched step throws, in the order of its gaps. */
export function todosOf(solution: string, step: number): string[] {
  return gapsIn(solution).map(({ wording }) => todo(step, wording));
}

/** What the learner starts from. With `only`, one gap is open, counted from 0, and the others are filled. */
export function starterOf(solution: string, step: number, only?: number): string {
  return fillGaps(solution, ({ indent, wording }, index) => (only === undefined || only === index ? [`${indent}throw new Error('${todo(step, wording)}');`] : undefined));
}

const TODO = 'TODO step ';

function todo(step: number, task: string): string {
  return `${TODO}${String(step).padStart(2, '0')}: ${task}`;
}

/** A TODO, however a formatter has laid it out. */
const THROWN = /throw new Error\(\s*(['"])(TODO step (?:(?!\1).)*)\1,?\s*\);?/;

/** A statement that throws a TODO, from offset `start` up to `end`. */
export interface Todo {
  readonly message: string;
  /** In the current wording, like the task of a {@link Gap}. */
  readonly task: string;
  readonly start: number;
  readonly end: number;
  readonly line: number;
}

/** Each TODO takes a pass over the file, and a submission could have thousands. */
const MAX_TODOS = 100;

/** Finds every TODO outside comments, with or without markers around it. */
export function findTodos(code: string): Todo[] {
  return [...blankComments(code).matchAll(new RegExp(THROWN, 'g'))].slice(0, MAX_TODOS).map((match) => {
    const message = match[2]!;
    const wording = message.replace(/^TODO step \d+: /, '');
    const task = RENAMED_TASKS.get(wording) ?? wording;
    return { message, task, start: match.index, end: match.index + match[0].length, line: lineAt(code, match.index) };
  });
}

export function lineAt(code: string, offset: number): number {
  return code.slice(0, offset).split('\n').length;
}
