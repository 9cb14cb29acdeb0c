/**
 * Scores one step file, for the grader and the browser's preview. An unfinished step earns an equal share per correct
 * gap, or its rubric score if that is higher. A failing gap counts as unwritten wherever that scores more.
 */
import { readGaps, replaceGaps, type GapState } from '../../../src/course/content/gap-state.ts';
import { fillGaps, findTodos, gapsIn, lineAt, starterOf } from '../../../src/course/content/gaps.ts';
import { findPastedCode, hasFence } from '../../../src/course/content/pasted-code.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, kindOf, type Rubric, type Step } from '../../../src/course/content/step.ts';
import { matchingVersion } from '../../../src/course/source/starter-origin.ts';
import { findCause, withTodoAdvice } from '../../../src/runner/tests/verdict.ts';
import { isDoneHere, mark, POINTS, shareOfPoints } from './result.ts';
import type { GapResult, Marked, RunResult } from './result-format.ts';
import { filterInTurn, findCorrectGaps, subsetsOf } from './correct-gaps.ts';
import { reachedTodo, rubricScore, type RunTests } from './rubric-score.ts';

/** Only a file that meets its whole rubric earns more. */
const MAX_PARTIAL_POINTS = 9.9;

export interface Attempt {
  readonly step: Step;
  /** The learner's step file. */
  readonly source: string;
  /** Every known version of the solution, the current one first. Empty while it is withheld. */
  readonly solutions: readonly string[];
  /** The same for the starter, which is needed only without the solution. */
  readonly starters: readonly string[];
  readonly rubric: Rubric;
  /** The names that the tests import from the file. */
  readonly exports?: readonly string[];
}

/** An attempt, with the version of the step that it began as. */
interface Unfinished extends Attempt {
  readonly starter: string;
  readonly solution: string | undefined;
  readonly gaps: readonly GapState[];
  readonly asWritten: Marked;
}

export async function scoreAttempt(attempt: Attempt, run: RunTests): Promise<Marked> {
  const { step, source, starters, solutions, rubric } = attempt;
  const asWritten = mark(await run(source), rubric);
  if (isDoneHere(asWritten) || asWritten.refusal !== undefined) return asWritten;
  const solution = solutions.length === 0 ? undefined : matchingVersion(source, solutions);
  const starter = solution === undefined ? matchingVersion(source, starters) : starterOf(solution, step.number);
  const gaps = readGaps(source, starter);
  const areAllFound = gaps.length === gapsIn(starter).length;
  const isRewritten = !areAllFound && findTodos(source).length < findTodos(starter).length;
  const isBegun = isRewritten || gaps.some(({ hasWork }) => hasWork);
  const scored = isBegun ? await rubricScore({ source, starter, rubric, asWritten }, run) : asWritten;

  const unwritten = gaps.filter(({ state }) => state === 'unwritten').map(({ name }) => name);
  const tests = scored.tests.map((test) => withTodoAdvice(test, gaps));
  const result = {
    ...scored,
    tests,
    cause: causeOf(attempt, starter, asWritten),
    ...(unwritten.length > 0 && { unwritten }),
  };
  const { hasLevels, hasApplications } = kindOf(step);
  const hasGaps = gaps.length > 0 && (areAllFound || gapsIn(source).length > 0);
  if (result.points === POINTS || rubric.scored.length === 0) return result;
  const unfinished = { ...attempt, starter, solution, gaps, asWritten };
  let credit: Partial<Marked> = {};
  if (hasLevels || hasApplications) credit = await creditWholeFile(unfinished, result, run);
  else if (hasGaps) credit = await creditGaps(unfinished, isBegun ? scored.points : 0, run);
  return withFencesUnjudged({ ...result, ...credit }, unfinished);
}

/** Code between Markdown fences never runs, and may be correct. */
function withFencesUnjudged(result: Marked, { source, gaps }: Unfinished): Marked {
  if (!hasFence(source)) return result;
  const fenced = gaps.filter(({ start, end }) => hasFence(source.slice(start, end))).map(({ name }) => name);
  const states = result.gaps?.map((gap): GapResult =>
    gap.state === 'failing' && fenced.includes(gap.name) ? { ...gap, state: 'written' } : gap,
  );
  return { ...result, ...(states && { gaps: states }), atLeast: true };
}

/** Steps 09 and 10 have no shares per gap. Still, an application that does not compile must not cost the others. */
async function creditWholeFile(attempt: Unfinished, result: Marked, run: RunTests): Promise<Partial<Marked>> {
  const { step, source, starter, gaps, rubric, asWritten } = attempt;
  const bound: Partial<Marked> = result.cause === undefined ? {} : { atLeast: true };
  const passesAny = ({ tests }: RunResult): boolean => tests.some(({ passed }) => passed);
  if (!kindOf(step).hasApplications || passesAny(asWritten)) return bound;
  const keeping = (kept: readonly GapState[]): string => replaceGaps(source, without(gaps, kept), starter);
  const tried = gaps.filter(({ hasWork }) => hasWork);
  const working = await filterInTurn(tried, async (gap) => passesAny(await run(keeping([gap]))));
  if (working.length === 0) return tried.length > 1 ? { atLeast: true } : bound;
  return { ...bound, points: Math.min(MAX_PARTIAL_POINTS, mark(await run(keeping(working)), rubric).points) };
}

/** The same cause as in the terminal. The grader writes a location as text, and without `steps/`. */
function causeOf({ step, source, exports = [] }: Attempt, given: string, { trouble }: RunResult): Marked['cause'] {
  const [file, line] = trouble?.place?.split(':') ?? [];
  const cause = findCause(
    { step: step.number, path: `steps/${fileOf(step)}`, source, given, exports },
    trouble && { place: { file: `steps/${file}`, line: Number(line) } },
  );
  return cause && { message: cause.message, place: cause.place && `${fileOf(step)}:${cause.place.line}` };
}

/** Adds no points if code outside the gaps throws or hangs while the file loads. */
async function creditGaps(attempt: Unfinished, rubricPoints: number, run: RunTests): Promise<Partial<Marked>> {
  const { source, starter, solution, gaps, asWritten, rubric } = attempt;
  const tried = gaps.filter(({ state }) => state !== 'unwritten');
  const loadWith = (kept: readonly GapState[]): Promise<RunResult> =>
    run(replaceGaps(source, without(tried, kept), starter), []);
  // An earlier step is at fault. Emptying a gap could hide that, because the compiler drops unused imports.
  if (asWritten.trouble !== undefined && solution !== undefined && (await run(solution, [])).trouble) return {};
  const loaded = asWritten.trouble === undefined ? asWritten : mark(await loadWith([]), rubric);
  if (loaded.trouble !== undefined) {
    return asLowerBound(loaded.trouble.isSyntax ? await creditInStarter(attempt, run) : {});
  }
  const candidates = await filterInTurn(
    tried,
    async (gap) => gap.hasWork && (loaded === asWritten || (await loadWith([gap])).trouble === undefined),
  );

  // After a lost closing brace, a gap seems to reach to the end of the file.
  const marked =
    asWritten.trouble?.isSyntax && candidates.length < tried.length ? await creditInStarter(attempt, run) : {};

  const titles = loaded.tests.filter(({ further, unscored }) => !further && !unscored).map(({ title }) => title);
  const count = gapsIn(starter).length;
  let correct: readonly GapState[] | undefined;
  if (count === 1) correct = candidates.length === 0 || (await isOnlyGapCalled(attempt, run)) ? [] : undefined;
  else if (solution !== undefined) correct = await findCorrectGaps({ ...attempt, solution, titles }, candidates, run);
  const throwing = candidates.filter((gap) => throwsIn(gap, attempt));
  const isHelperBroken = isInHelper(asWritten.trouble?.place);
  const untested = [
    ...(correct === undefined ? without(candidates, throwing) : []),
    ...(isHelperBroken ? without(tried, candidates) : []),
  ];

  // A preview without the solution leaves out the gaps that throw, so the grader must try that too.
  const kept = without(correct ?? untested, throwing);
  const withoutTries = await bestWithoutTries(attempt, kept, without(candidates, kept), run);
  const isMisplaced = (findPastedCode(source, starter)?.kind ?? 'in-gap') !== 'in-gap';
  const shares = shareOfPoints(correct?.length ?? 0, count);
  const points = Math.min(MAX_PARTIAL_POINTS, Math.max(rubricPoints, withoutTries, shares));
  if ((marked.points ?? 0) > points) return asLowerBound(marked);
  return {
    points,
    gaps: gaps.map((gap) => resultOf(gap, correct ?? [], untested)),
    ...((isMisplaced || isHelperBroken || (correct === undefined && candidates.length > 0)) && { atLeast: true }),
  };
}

function asLowerBound(credit: Partial<Marked>): Partial<Marked> {
  return credit.points === MAX_PARTIAL_POINTS ? credit : { ...credit, atLeast: true };
}

function isInHelper(place: string | undefined): boolean {
  return place !== undefined && !ALL_STEPS.some((step) => place.startsWith(`${fileOf(step)}:`));
}

/** Whether the tests get as far as a step's only gap. They do not if the file has lost its export, for example. */
async function isOnlyGapCalled({ source, starter, gaps }: Unfinished, run: RunTests): Promise<boolean> {
  const { tests, trouble } = await run(replaceGaps(source, gaps, starter));
  return [...tests, trouble ?? {}].some(reachedTodo);
}

/** A lost brace or a half-typed helper is outside the markers, so this scores the marked code in a fresh starter. */
async function creditInStarter(attempt: Unfinished, run: RunTests): Promise<Partial<Marked>> {
  const marked = gapsIn(attempt.source).filter(({ closed }) => closed);
  const source = fillGaps(attempt.starter, ({ task }) => marked.find((gap) => gap.task === task)?.lines);
  if (source === attempt.source || source === attempt.starter) return {};
  const { points, gaps } = await scoreAttempt({ ...attempt, source }, run);
  const states =
    gaps ??
    readGaps(source, attempt.starter).map(({ name }): GapResult => ({
      name,
      state: points === POINTS ? 'correct' : 'written',
    }));
  const lineOf = (name: string): number | undefined => attempt.gaps.find((gap) => gap.name === name)?.todo?.line;
  return {
    points: Math.min(MAX_PARTIAL_POINTS, points),
    // A gap may fail only because the starter lacks the learner's helpers.
    gaps: states.map(({ name, state, line }) => ({
      name,
      state: state === 'failing' ? 'written' : state,
      ...(line && { line: lineOf(name) ?? line }),
    })),
  };
}

/** The best rubric score with the code of `kept` and of any of the `failing` gaps, and a TODO in the others. */
async function bestWithoutTries(
  { source: original, starter, gaps, rubric, asWritten: originalRun }: Unfinished,
  kept: readonly GapState[],
  failing: readonly GapState[],
  run: RunTests,
): Promise<number> {
  let best = 0;
  const stopped: GapState[][] = [];
  for (const subset of subsetsOf(failing)) {
    const dropped = without(gaps, [...kept, ...subset]).filter(({ state }) => state !== 'unwritten');
    const hasWork = kept.length + subset.length > 0;
    if (hasWork && dropped.length === 0) continue;
    // Infinite loops take seconds to stop, and more failing code will not end them.
    if (stopped.some((earlier) => without(earlier, subset).length === 0)) continue;
    const source = replaceGaps(original, dropped, starter);
    const asWritten = source === original ? originalRun : mark(await run(source), rubric);
    if (asWritten.trouble !== undefined) stopped.push(subset);
    // Without work in a gap, only what the learner wrote elsewhere can earn points.
    const { points } = hasWork ? await rubricScore({ source, starter, rubric, asWritten }, run) : asWritten;
    best = Math.max(best, points);
  }
  return best;
}

function throwsIn({ start, end }: GapState, { step, source, asWritten }: Unfinished): boolean {
  return asWritten.tests.some((test) => {
    const [file, line] = test.place?.split(':') ?? [];
    if (test.further || test.unscored || file !== fileOf(step) || reachedTodo(test)) return false;
    return Number(line) >= lineAt(source, start) && Number(line) <= lineAt(source, end);
  });
}

function resultOf(gap: GapState, correct: readonly GapState[], untested: readonly GapState[]): GapResult {
  const { name, state, todo } = gap;
  if (correct.includes(gap)) return { name, state: 'correct' };
  if (state === 'blocked') return { name, state, line: todo!.line };
  if (state === 'unwritten') return { name, state };
  return { name, state: untested.includes(gap) ? 'written' : 'failing' };
}

function without(gaps: readonly GapState[], others: readonly GapState[]): GapState[] {
  return gaps.filter((gap) => !others.includes(gap));
}
