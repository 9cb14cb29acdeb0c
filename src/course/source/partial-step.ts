/** Makes a partly written step runnable by using the reference solution as a fallback for its unwritten gaps. */
import { memoize } from '../../platform/text/memoize.ts';
import { inWritingOrder, namedGaps } from '../content/gap-functions.ts';
import { readGaps } from '../content/gap-state.ts';
import { gapsIn, starterOf, type Gap } from '../content/gaps.ts';
import { fileOf, type Step } from '../content/step.ts';
import { fallbackNeeds, withOwnTimer } from './fallbacks.ts';
import { matchingVersion } from './starter-origin.ts';
import type { WorkshopFiles } from './workshop-files.ts';

/** A gap that the learner has not written yet. */
export interface OpenGap {
  /** The enclosing function. */
  readonly name: string;
  /** The line of its TODO. */
  readonly line: number;
  /** The message that its TODO throws. */
  readonly todo: string;
  /** The doc comment of the enclosing function. */
  readonly about: string;
  /** Its solution is not released, so it keeps its TODO, and the tests that reach it wait. */
  readonly isWithheld?: true;
}

export interface PartialStep {
  /** The functions with a gap, in the order of the file. */
  readonly gaps: readonly string[];
  /** In the order in which to write them. */
  readonly open: readonly OpenGap[];
  /** The file with the reference solution in its open gaps. Line numbers are preserved. */
  readonly completed: string;
}

/** Reads the step's file in the folder `code`. Undefined if no gap is open or the fallbacks cannot run. */
export function readPartialStep(files: WorkshopFiles, code: string, step: Step): PartialStep | undefined {
  const [source, solution] = [files.read(`${code}/${fileOf(step)}`), files.solution(step)];
  if (source === undefined) return undefined;
  if (solution === undefined) return withoutFallbacks(source, files.starters(step)[0] ?? source);
  const partial = parsePartialStep(source, solution);
  if (partial === undefined || partial.open.length === 0) return undefined;
  if (!isBegun(partial)) {
    // Watch mode runs an untouched starter as it is, so it should not have to wait for the version search.
    return {
      gaps: partial.gaps,
      open: partial.open,
      get completed() {
        return (parsePartialStep(source, matchingVersion(source, files.solutions(step))) ?? partial).completed;
      },
    };
  }
  const version = matchingVersion(source, files.solutions(step));
  const best = parsePartialStep(source, version) ?? partial;
  const lines = source.split(/\r?\n/);
  const fallbacks = best.completed.split('\n').filter((line, i) => line !== lines[i]);
  const { imports, isNameLost } = fallbackNeeds(
    fallbacks.join('\n'),
    best.open.map(({ name }) => name),
    source,
    starterOf(version, step.number),
  );
  // Imports are hoisted, so appending them works and preserves line numbers.
  return isNameLost ? undefined : { ...best, completed: [best.completed, ...imports].join('\n') };
}

/** The step's solution, or its starter while that is withheld. */
export function givenCode(files: WorkshopFiles, step: Step): string | undefined {
  return files.solution(step) ?? files.starters(step)[0];
}

function withoutFallbacks(source: string, starter: string): PartialStep | undefined {
  const partial = parsePartialStep(source, starter);
  if (partial === undefined || partial.open.length === 0) return undefined;
  return { gaps: partial.gaps, open: partial.open.map((gap) => ({ ...gap, isWithheld: true })), completed: source };
}

/** Whether at least one gap is written. */
export function isBegun({ gaps, open }: Pick<PartialStep, 'gaps' | 'open'>): boolean {
  return open.length < gaps.length;
}

/** Finds the open gaps and fills them from `solution`. Undefined if the markers are missing, unclosed or unknown. */
export const parsePartialStep = memoize((code: string, solution: string): PartialStep | undefined => {
  const lines = code.split(/\r?\n/);
  const gaps = namedGaps(code);
  if (gaps.length === 0 || gaps.some(({ closed }) => !closed)) return undefined;
  const reference = new Map(gapsIn(solution).map((gap) => [gap.task, gap]));
  const completed = [...lines];
  const open: OpenGap[] = [];
  // A gap that the solution lacks is read by its own markers.
  const states = [...readGaps(code, solution), ...readGaps(code, code)];
  const names: string[] = [];
  for (const gap of gaps) {
    const { name = gap.name, state, todo } = states.find(({ task }) => task === gap.task) ?? {};
    names.push(name);
    if (state !== 'unwritten' || todo!.line < gap.from || todo!.line >= gap.from + gap.lines.length) continue;
    const solved = reference.get(gap.task);
    if (solved === undefined) return undefined;
    completed.fill('', gap.from - 1, gap.from - 1 + gap.lines.length);
    completed[todo!.line - 1] = onOneLine(solved);
    open.push({ about: gap.about, name, line: todo!.line, todo: todo!.message });
  }
  return { gaps: names, open: inWritingOrder(open), completed: withOwnTimer(completed.join('\n'), open) };
});

/** The first line of the gap in a function. */
export function lineOfGap(code: string, name: string | undefined): number | undefined {
  return namedGaps(code).find((gap) => gap.name === name)?.from;
}

function onOneLine({ lines }: Gap): string {
  return lines
    .map((text) => text.trim())
    .filter((text) => !text.startsWith('//'))
    .join(' ');
}
