/** Fits the reference solution of some gaps into a learner's file. */
import { bodiesOf, endOfBlock, parametersOf } from '../content/code-outline.ts';
import { replaceGaps, type GapState } from '../content/gap-state.ts';
import { gapsIn } from '../content/gaps.ts';
import { blankText, withoutComments } from '../content/without-comments.ts';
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
export function fallbackNeeds(
  fallbacks: string,
  open: readonly string[],
  source: string,
  starter: string,
): FallbackNeeds {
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
  const parameters = (name: string, code: string): string => parametersOf(code, bodiesOf(code, name)[0]);
  const losesParameter = (name: string): boolean =>
    losesName(parameters(name, blankText(starter)), parameters(name, blankText(source)));
  return { imports, isNameLost: losesName(starter, source) || open.some(losesParameter) };
}

function wordsIn(code: string, word = /[\w$]+/g): Set<string> {
  return new Set(withoutComments(code).replace(STRING, '').match(word));
}

/** In step 05, one gap sets a timer and a later one checks its ID. The fallback must accept the learner's ID. */
export function withOwnTimer(code: string, open: readonly Pick<GapState, 'name'>[]): string {
  const isOpen = (gap: string): boolean => open.some(({ name }) => name === gap);
  const call = '...this.startProbe()';
  if (isOpen('startProbe') || !isOpen('askOthers') || !code.includes(call)) return code;
  const noted = '...(this.probeEffects = this.startProbe())';
  const isOther = "!this.probeEffects?.some((effect) => effect.type === 'timer' && effect.id === timer)";
  return code.replace(call, noted).replace(/timer !== (timerId\(this\.probe\.seq\)|`ping .*?`)/, isOther);
}

/** The file with the reference solution in these gaps, whether they are written or not. Line numbers change. */
export function withFallbacks(source: string, gaps: readonly GapState[], solution: string): string {
  const fallbacks = gapsIn(solution).flatMap(({ task, lines }) => (gaps.some((gap) => gap.task === task) ? lines : []));
  const { imports } = fallbackNeeds(fallbacks.join('\n'), [], replaceGaps(source, gaps), solution);
  let filled = replaceGaps(source, gaps, solution);
  for (const { name } of gaps) filled = withOriginalParameters(filled, name, solution);
  return [withOwnTimer(filled, gaps), ...imports].join('\n');
}

/** The learner may have renamed the parameters of a function whose whole body is now the solution's. */
function withOriginalParameters(source: string, name: string, solution: string): string {
  const [own, original] = [source, solution].map(blankText).map((code) => {
    const [found] = bodiesOf(code, name);
    if (found === undefined) return undefined;
    // A filled gap leaves a method's closing brace without its indentation, so `found.end` may lie beyond it.
    const body = code.slice(found.start, endOfBlock(code, found.start)).replace(/\s/g, '');
    return { body, start: code.indexOf('(', found.header), end: code.lastIndexOf(')', found.start) };
  });
  if (own === undefined || own.body !== original?.body || own.start > own.end) return source;
  return source.slice(0, own.start) + solution.slice(original.start, original.end) + source.slice(own.end);
}
