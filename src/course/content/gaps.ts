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
import { withoutComments } from './without-comments.ts';

const START = /^(\s*)\/\/ --- your code starts here(?:: ?)?(.*?) *-*\s*$/;
const END = /^\s*\/\/ --- your code ends here/;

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
    const [, indent, wording] = START.exec(text) ?? [];
    if (indent !== undefined && wording !== undefined) {
      gaps.push({ task: RENAMED_TASKS.get(wording) ?? wording, wording, lines: [], from: i + 2, indent, closed: false });
      inside = true;
    } else if (END.test(text)) {
      if (inside) gaps.at(-1)!.closed = true;
      inside = false;
    } else if (inside) gaps.at(-1)!.lines.push(text);
  }
  return gaps;
}

/** The file with other lines in its gaps; a gap for which `fill` has no answer stays as it is. Line ends become LF. */
export function fillGaps(code: string, fill: (gap: Gap, index: number) => readonly string[] | undefined): string {
  const lines = code.split(/\r?\n/);
  const gaps = gapsIn(code);
  for (const [index, gap] of [...gaps.entries()].reverse()) {
    const filled = gap.closed ? fill(gap, index) : undefined;
    if (filled !== undefined) lines.splice(gap.from - 1, gap.lines.length, ...filled);
  }
  return lines.join('\n');
}

/** The file as somebody would have it who has no use for the marks. */
export function withoutMarks(code: string): string {
  return code.split('\n').filter((text) => !START.test(text) && !END.test(text)).join('\n');
}

/** The file with the current wording in its markers and TODOs, including TODOs whose markers were deleted. */
export function withCurrentTasks(code: string): string {
  return code.replace(/^.+$/gm, (line) => {
    const wording = START.exec(line)?.[2] ?? /TODO step \d\d: ([^'"]*)/.exec(line)?.[1] ?? '';
    const task = RENAMED_TASKS.get(wording);
    return task === undefined ? line : line.replace(wording, () => task);
  });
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

/** What is thrown by a gap in which nothing has been written. Comments do not count. */
export function todoIn({ lines }: Gap): string | undefined {
  const code = lines.map((text) => text.replace(/\/\/.*/, '').trim()).join(' ').trim();
  const [thrown, , sentence] = THROWN.exec(code) ?? [];
  return thrown === code ? sentence : undefined;
}

/** Does the code throw a TODO anywhere, with or without marks around it? */
export function hasTodo(code: string): boolean {
  return THROWN.test(withoutComments(code));
}

/** The line of the first TODO that is still there. */
export function openGap(code: string): number | undefined {
  for (const { lines, from } of gapsIn(code)) {
    const text = lines.join('\n');
    const at = text.search(THROWN);
    if (at >= 0) return from + text.slice(0, at).split('\n').length - 1;
  }
  return undefined;
}
