/** Finds the mistakes in a course's steps that would give away a solution or produce a wrong grade. */
import { gapsIn, starterOf, type Gap } from './gaps.ts';
import { solutionIfGiven } from './material.ts';
import { fileOf, type Step } from './step.ts';
import { withoutComments } from './without-comments.ts';

export interface Problem {
  /** A file, with a line number if there is one. */
  readonly where: string;
  /** What is wrong, and how to fix it. */
  readonly problem: string;
}

const START_MARKER = '// --- your code starts here: the task ---';
const END_MARKER = '// --- your code ends here ---';
const MARKER = /^\s*\/\/ --- your code (starts here(: ?.*| *-*\s*)|ends here *-*\s*)$/;
/** Each pattern relies on different parts of a marker, so that a typo in one part cannot hide it. */
const MARKER_LOOKALIKES = [
  /^\s*\/[/*]\W*(\w+\s+)?(code|solution)\s+(start|begin|end)s?\s+here/i,
  /^\s*\/[/*]\s*[\p{Pd}=*#~]{2}.*\b(start|begin|end)s?\s+here/iu,
  /[\p{Pd}=]{2}\s*your\s+code\b/iu,
];
/** Less code than this, such as `return [];`, may also occur outside its gap by chance. */
const MIN_TELLING_LENGTH = 30;

/** Solutions that a student edition lacks are skipped. */
export function stepProblems(root: string, steps: readonly Step[]): Problem[] {
  return steps.flatMap((step) => {
    const solution = solutionIfGiven(root, step);
    return solution === undefined ? [] : solutionProblems(step, solution);
  });
}

export function solutionProblems(step: Step, solution: string): Problem[] {
  const file = `solutions/${fileOf(step)}`;
  const unmatched = unmatchedMarker(solution);
  if (unmatched !== undefined) return [{ where: `${file}:${unmatched.line}`, problem: unmatched.problem }];
  const gaps = gapsIn(solution);
  if (gaps.length === 0) {
    const fix = `Put the learner's part between "${START_MARKER}" and "${END_MARKER}"`;
    return [{ where: file, problem: `there is no gap, so the starter would be the solution. ${fix}` }];
  }
  const starter = starterOf(solution, step.number);
  return gaps.flatMap((gap, index) => {
    const problem = gapProblem(gap, gaps.slice(0, index), starter);
    return problem === undefined ? [] : [{ where: `${file}:${gap.from - 1}`, problem }];
  });
}

/** Stricter than `gapsIn`, which has to tolerate whatever learners do to their markers. */
function unmatchedMarker(solution: string): { line: number; problem: string } | undefined {
  let open: number | undefined;
  for (const [index, text] of solution.split('\n').entries()) {
    if (!MARKER_LOOKALIKES.some((pattern) => pattern.test(text))) continue;
    const line = index + 1;
    const isEnd = /^[^:]*\bends?\b/i.test(text);
    if (!MARKER.test(text)) {
      const fix = `Write it on its own line, exactly as "${isEnd ? END_MARKER : START_MARKER}"`;
      return { line, problem: `this marker is misspelled, so the starter could contain the solution. ${fix}` };
    }
    if (isEnd && open === undefined) {
      return { line, problem: `this gap has no start marker. Add "${START_MARKER}" above its code` };
    }
    if (!isEnd && open !== undefined) break;
    open = isEnd ? undefined : line;
  }
  if (open === undefined) return undefined;
  return { line: open, problem: `this gap has no end marker. Add "${END_MARKER}" below its code` };
}

function gapProblem({ task, wording, lines }: Gap, earlier: readonly Gap[], starter: string): string | undefined {
  if (task === '') return `this gap has no task. Write its marker as "${START_MARKER}"`;
  if (/['\\]/.test(wording)) return 'a task cannot contain quotes or backslashes. Reword it';
  if (earlier.some((gap) => gap.task === task)) return 'an earlier gap has the same task. Reword one of them';
  const code = compact(withoutComments(lines.join('\n')));
  if (code === '') return 'this gap is empty, so its solution is in the starter. Move that code between the markers';
  if (code.length >= MIN_TELLING_LENGTH && compact(starter).includes(code)) {
    return "the starter contains this gap's solution. Remove the copy outside the markers";
  }
  return undefined;
}

/** Also drops comment prefixes, so that a commented-out copy is found. */
function compact(code: string): string {
  return code.replace(/^\s*(\/\/|\*)|\s/gm, '').replaceAll('//', '');
}
