import { resolve } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { gapsIn, starterOf, todoIn, type Gap, fillGaps } from '../content/gaps.ts';
import { earlierSolutionsOf, solutionIfGiven } from '../content/material.ts';
import { fileOf, type Step } from '../content/steps.ts';
import { withoutComments } from '../content/without-comments.ts';
import { knownStarters } from './edition.ts';
import { originOf } from './origin.ts';

const IMPORT = /^import \{([^}]+)\} from ('[^']+');/gm;
/** A name with no dot before it: `push(…)` and `...push(…)`, but not `list.push(…)`. */
const NO_PROPERTY = /(?<![\w$]|[^.]\.)[\w$]+/g;
const STRING = /'[^'\n]*'|"[^"\n]*"/g;

/** The reference's lines for the open gaps use what was given around them, and the learner may have changed that. */
export interface StandInNeeds {
  /** The imports that are gone. "Organise imports" removes all that a half-written file does not use yet. */
  readonly imports: readonly string[];
  /** Something else was renamed or deleted, so those lines cannot run. */
  readonly isNameLost: boolean;
}

/** What the lines in `standIns`, for the functions `open`, miss in the file `mine`, which began as `starter`. */
function standInNeeds(standIns: string, open: readonly string[], mine: string, starter: string): StandInNeeds {
  const needed = wordsIn(standIns);
  const free = wordsIn(mine, NO_PROPERTY);
  const imports = [...starter.matchAll(IMPORT)].flatMap(([, names = '', from]) => {
    const lost = names
      .split(',')
      .map((name) => name.trim())
      .filter((name) => needed.has(name) && !free.has(name));
    return lost.length === 0 ? [] : [`import { ${lost.join(', ')} } from ${from};`];
  });
  const imported = wordsIn(starter.match(/(?<=^import .*)\{.*\}/gm)?.join('\n') ?? '');
  const losesName = (before: string, now: string): boolean => {
    const [given, there] = [wordsIn(before), wordsIn(now)];
    return [...needed].some((name) => given.has(name) && !there.has(name) && !imported.has(name));
  };
  const losesParameter = (name: string): boolean => losesName(parametersOf(name, starter), parametersOf(name, mine));
  return { imports, isNameLost: losesName(starter, mine) || open.some(losesParameter) };
}

function parametersOf(name: string, code: string): string {
  return new RegExp(String.raw`(?:^\s*|private |function )${name}\b[^(\n]*\(([^)]*)`, 'm').exec(code)?.[1] ?? '';
}

function wordsIn(code: string, word = /[\w$]+/g): Set<string> {
  return new Set(withoutComments(code).replace(STRING, '').match(word));
}

/** A gap that is still to be written, as the learner is told of it. */
export interface OpenGap {
  /** The function that it stands in. */
  readonly name: string;
  /** The line of its TODO. */
  readonly line: number;
  /** What it throws as long as nothing is written. */
  readonly todo: string;
  /** What it is for: the comment above its function. */
  readonly about: string;
  /** Its solution is not released, so it keeps its TODO, and the tests that reach it wait. */
  readonly isWithheld?: true;
}

/** How far a file is. */
export interface SoFar {
  /** The functions with a gap, in the order of the file. */
  readonly gaps: readonly string[];
  readonly open: readonly OpenGap[];
  /** The file with the reference in its open gaps, so that what is written can run already. No line moves. */
  readonly completed: string;
}

/** How far the step's file in the folder `code` is, if some of its gaps are open. */
export function howFar(root: string, code: string, step: Step): SoFar | undefined {
  const [mine, solution] = [readIfThere(resolve(root, code, fileOf(step))), solutionIfGiven(root, step)];
  if (mine === undefined) return undefined;
  if (solution === undefined) return withoutStandIns(mine, knownStarters(root, step)[0] ?? mine);
  const far = soFar(mine, solution);
  if (far === undefined || far.open.length === 0) return undefined;
  if (!isBegun(far)) {
    // Watch mode runs an untouched starter as it is, so it should not have to wait for the version search.
    return {
      gaps: far.gaps,
      open: far.open,
      get completed() {
        return (soFar(mine, matchingSolution(root, step, mine, solution)) ?? far).completed;
      },
    };
  }
  const version = matchingSolution(root, step, mine, solution);
  const best = soFar(mine, version) ?? far;
  const lines = mine.split(/\r?\n/);
  const standIns = best.completed.split('\n').filter((line, i) => line !== lines[i]);
  const { imports, isNameLost } = standInNeeds(
    standIns.join('\n'),
    best.open.map(({ name }) => name),
    mine,
    starterOf(version, step.number),
  );
  // Imports count wherever they stand, and at the end they move no line.
  return isNameLost ? undefined : { ...best, completed: [best.completed, ...imports].join('\n') };
}

function withoutStandIns(mine: string, starter: string): SoFar | undefined {
  const far = soFar(mine, starter);
  if (far === undefined || far.open.length === 0) return undefined;
  return { gaps: far.gaps, open: far.open.map((gap) => ({ ...gap, isWithheld: true })), completed: mine };
}

let lastMatch: { readonly key: string; readonly solution: string } | undefined;

/**
 * The solution for the starter that `mine` began as; today's may call helpers that an older file lacks. The search
 * is slow and ignores what is inside the gaps, so most saves reuse its last result.
 */
function matchingSolution(root: string, step: Step, mine: string, current: string): string {
  const versions = [current, ...earlierSolutionsOf(root, step)];
  const key = [fillGaps(mine, () => []), ...versions].join('\0');
  if (lastMatch?.key !== key) {
    const starters = versions.map((version) => starterOf(version, step.number));
    lastMatch = { key, solution: versions[starters.indexOf(originOf(mine, starters))]! };
  }
  return lastMatch.solution;
}

/** Is something written beside what is open? */
export function isBegun({ gaps, open }: Pick<SoFar, 'gaps' | 'open'>): boolean {
  return open.length < gaps.length;
}

/** How far `code` is, of which `solution` is the reference. Undefined where its marks say nothing. */
export function soFar(code: string, solution: string): SoFar | undefined {
  const lines = code.split(/\r?\n/);
  const gaps = gapsIn(code);
  if (gaps.length === 0 || gaps.some(({ closed }) => !closed)) return undefined;
  const reference = new Map(gapsIn(solution).map((gap) => [gap.task, gap]));
  const completed = [...lines];
  const open: OpenGap[] = [];
  for (const gap of gaps) {
    const todo = todoIn(gap);
    if (todo === undefined) continue;
    const theirs = reference.get(gap.task);
    if (theirs === undefined) return undefined;
    completed[gap.from - 1] = onOneLine(theirs);
    completed.fill('', gap.from, gap.from - 1 + gap.lines.length);
    const at = gap.lines.findIndex((text) => text.includes('throw new Error('));
    open.push({ ...functionAround(lines, gap), line: gap.from + at, todo });
  }
  const names = gaps.map((gap) => functionAround(lines, gap).name);
  return { gaps: names, open, completed: withOwnTimer(completed.join('\n'), open) };
}

/** In step 05 one gap names a timer and a later one looks for it. The stand-in takes the name that the learner gave. */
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

const FUNCTION = /^\s*(?:(?:export|private|async|const|function) )*(\w+)\b.*[({]/;
const CONTROL = /^(?:if|for|while|switch|return)$/;

/** The function that a gap stands in, and the comment above that. */
function functionAround(lines: readonly string[], { from }: Gap): Pick<OpenGap, 'name' | 'about'> {
  for (let at = from - 3; at >= 0; at--) {
    const name = FUNCTION.exec(lines[at]!)?.[1];
    if (name !== undefined && !CONTROL.test(name)) return { name, about: commentAbove(lines, at) };
  }
  return { name: '', about: '' };
}

function commentAbove(lines: readonly string[], at: number): string {
  const end = at - 1;
  if (!lines[end]?.trimEnd().endsWith('*/')) return '';
  let start = end;
  while (start > 0 && !lines[start]!.trimStart().startsWith('/**')) start--;
  return lines
    .slice(start, at)
    .map((text) => text.replace(/^\s*(?:\/\*\*|\*(?!\/))? ?/, '').replace(/ ?\*\/\s*$/, ''))
    .join('\n')
    .trim();
}
