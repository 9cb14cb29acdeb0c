/** Makes a partly written step runnable by using the reference solution as a fallback for its unwritten gaps. */
import { resolve } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { functionAround, gapNames, inWritingOrder } from '../content/gap-functions.ts';
import { gapsIn, starterOf, todoIn, type Gap, fillGaps } from '../content/gaps.ts';
import { earlierSolutionsOf, solutionIfGiven } from '../content/material.ts';
import { fileOf, type Step } from '../content/steps.ts';
import { withoutComments } from '../content/without-comments.ts';
import { knownStarters } from './edition.ts';
import { originOf } from './starter-origin.ts';
import { findImports } from './imports.ts';

/** A name with no dot before it: `push(…)` and `...push(…)`, but not `list.push(…)`. */
const NO_PROPERTY = /(?<![\w$]|[^.]\.)[\w$]+/g;
const STRING = /'[^'\n]*'|"[^"\n]*"/g;

/** Fallback code depends on the provided code around the gaps, which the learner may have changed. */
export interface FallbackNeeds {
  /** Imports to restore. "Organize Imports" removes those that a half-written file does not use yet. */
  readonly imports: readonly string[];
  /** Another name was changed or deleted, so the fallback code cannot run. */
  readonly isNameLost: boolean;
}

/** Finds the names that the fallbacks for the `open` functions need, and that `starter` had but `source` lacks. */
function fallbackNeeds(fallbacks: string, open: readonly string[], source: string, starter: string): FallbackNeeds {
  const needed = wordsIn(fallbacks);
  const free = wordsIn(source, NO_PROPERTY);
  const starterImports = findImports(starter);
  const imports = starterImports.flatMap(({ specifier, bindings }) => {
    const lost = bindings.filter(({ local, isType }) => !isType && needed.has(local) && !free.has(local));
    return lost.length === 0 ? [] : [`import { ${lost.map(({ text }) => text).join(', ')} } from '${specifier}';`];
  });
  const imported = wordsIn(starterImports.flatMap(({ bindings }) => bindings.map(({ text }) => text)).join(' '));
  const losesName = (before: string, now: string): boolean => {
    const [given, present] = [wordsIn(before), wordsIn(now)];
    return [...needed].some((name) => given.has(name) && !present.has(name) && !imported.has(name));
  };
  const losesParameter = (name: string): boolean => losesName(parametersOf(name, starter), parametersOf(name, source));
  return { imports, isNameLost: losesName(starter, source) || open.some(losesParameter) };
}

function parametersOf(name: string, code: string): string {
  return new RegExp(String.raw`(?:^\s*|private |function )${name}\b[^(\n]*\(([^)]*)`, 'm').exec(code)?.[1] ?? '';
}

function wordsIn(code: string, word = /[\w$]+/g): Set<string> {
  return new Set(withoutComments(code).replace(STRING, '').match(word));
}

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
export function readPartialStep(root: string, code: string, step: Step): PartialStep | undefined {
  const [source, solution] = [readIfThere(resolve(root, code, fileOf(step))), solutionIfGiven(root, step)];
  if (source === undefined) return undefined;
  if (solution === undefined) return withoutFallbacks(source, knownStarters(root, step)[0] ?? source);
  const partial = parsePartialStep(source, solution);
  if (partial === undefined || partial.open.length === 0) return undefined;
  if (!isBegun(partial)) {
    // Watch mode runs an untouched starter as it is, so it should not have to wait for the version search.
    return {
      gaps: partial.gaps,
      open: partial.open,
      get completed() {
        return (parsePartialStep(source, matchingSolution(root, step, source, solution)) ?? partial).completed;
      },
    };
  }
  const version = matchingSolution(root, step, source, solution);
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

function withoutFallbacks(source: string, starter: string): PartialStep | undefined {
  const partial = parsePartialStep(source, starter);
  if (partial === undefined || partial.open.length === 0) return undefined;
  return { gaps: partial.gaps, open: partial.open.map((gap) => ({ ...gap, isWithheld: true })), completed: source };
}

let lastMatch: { readonly key: string; readonly solution: string } | undefined;

/**
 * The solution for the starter that `source` began as; the current one may call helpers that an older file lacks. The
 * search is slow and ignores the gaps' contents, so most saves reuse its last result.
 */
function matchingSolution(root: string, step: Step, source: string, current: string): string {
  const versions = [current, ...earlierSolutionsOf(root, step)];
  const key = [fillGaps(source, () => []), ...versions].join('\0');
  if (lastMatch?.key !== key) {
    const starters = versions.map((version) => starterOf(version, step.number));
    lastMatch = { key, solution: versions[starters.indexOf(originOf(source, starters))]! };
  }
  return lastMatch.solution;
}

/** Whether at least one gap is written. */
export function isBegun({ gaps, open }: Pick<PartialStep, 'gaps' | 'open'>): boolean {
  return open.length < gaps.length;
}

/** Finds the open gaps and fills them from `solution`. Undefined if the markers are missing, unclosed or unknown. */
export function parsePartialStep(code: string, solution: string): PartialStep | undefined {
  const lines = code.split(/\r?\n/);
  const gaps = gapsIn(code);
  if (gaps.length === 0 || gaps.some(({ closed }) => !closed)) return undefined;
  const reference = new Map(gapsIn(solution).map((gap) => [gap.task, gap]));
  const completed = [...lines];
  const open: OpenGap[] = [];
  for (const gap of gaps) {
    const todo = todoIn(gap);
    if (todo === undefined) continue;
    const solved = reference.get(gap.task);
    if (solved === undefined) return undefined;
    completed[gap.from - 1] = onOneLine(solved);
    completed.fill('', gap.from, gap.from - 1 + gap.lines.length);
    const at = gap.lines.findIndex((text) => text.includes('throw new Error('));
    open.push({ ...functionAround(lines, gap), line: gap.from + at, todo });
  }
  return { gaps: gapNames(code), open: inWritingOrder(open), completed: withOwnTimer(completed.join('\n'), open) };
}

/** The first line of the gap in a function. */
export function lineOfGap(code: string, name: string | undefined): number | undefined {
  const lines = code.split(/\r?\n/);
  return gapsIn(code).find((gap) => functionAround(lines, gap).name === name)?.from;
}

/** In step 05, one gap sets a timer and a later one checks its ID. The fallback must accept the learner's ID. */
function withOwnTimer(code: string, open: readonly OpenGap[]): string {
  const isOpen = (gap: string): boolean => open.some(({ name }) => name === gap);
  const call = '...this.startProbe()';
  if (isOpen('startProbe') || !isOpen('askOthers') || !code.includes(call)) return code;
  const noted = '...(this.probeEffects = this.startProbe())';
  const isOther = "!this.probeEffects?.some((effect) => effect.type === 'timer' && effect.id === timer)";
  return code.replace(call, noted).replace(/timer !== (timerId\(this\.probe\.seq\)|`ping .*?`)/, isOther);
}

function onOneLine({ lines }: Gap): string {
  return lines
    .map((text) => text.trim())
    .filter((text) => !text.startsWith('//'))
    .join(' ');
}
