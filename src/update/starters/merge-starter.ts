import { diff3Merge, diffIndices } from 'node-diff3';
import { fillGaps, gapsIn, withCurrentTasks, withoutMarks, findTodos, type Gap } from '../../course/content/gaps.ts';
import { withoutImports, withPlainImports, missingIn } from '../../course/source/starter-origin.ts';
import type { Step } from '../../course/content/step.ts';
import { findImports, type Binding } from '../../course/source/imports.ts';

type Lines = readonly string[];

/**
 * Applies a newer version's comment changes to both the learner's file and the merge base. Comments are matched by
 * text, so they follow a moved method and never conflict with an edit. Comments that the learner changed or deleted are
 * left alone.
 */
function reword(mine: Lines, before: Lines, now: Lines): [mine: string[], before: string[]] {
  const changes = diffIndices([...before], [...now])
    .filter(({ buffer1Content, buffer2Content }) => [...buffer1Content, ...buffer2Content].every(isComment))
    .map(({ buffer1: [start], buffer1Content: old, buffer2Content: reworded }) => {
      // A new comment is anchored to the line below it. If the learner edited that line, the merge adds it instead.
      const below = before.slice(start, start + 1).filter((line) => old.length === 0 && mine.includes(line));
      return { old: [...old, ...below], reworded: [...reworded, ...below] };
    })
    .filter(({ old }) => indexesOf(old, before).length === 1);
  const applyAll = (lines: Lines): string[] =>
    changes.reduce(
      (all, { old, reworded }) => {
        const [at, again] = indexesOf(old, all);
        return at === undefined || again !== undefined ? all : all.toSpliced(at, old.length, ...reworded);
      },
      [...lines],
    );
  return [applyAll(mine), applyAll(before)];
}

function isComment(line: string): boolean {
  return /^\s*(\/[/*]|\*)/.test(line) && withoutMarks(line) === line;
}

/** Finds every occurrence of `part`, ignoring whitespace and quotes. */
function indexesOf(part: Lines, lines: Lines): number[] {
  const plain = (line: string): string => line.replace(/[\s'"]/g, '');
  const [wanted, all] = [part.map(plain), lines.map(plain)];
  return [...all.keys()].filter((at) => wanted.every((line, i) => all[at + i] === line));
}

const TODO = "throw new Error('TODO ";

/** A diff3 conflict: `a` is the learner's version, `o` the original starter and `b` the new one. */
export type Conflict = Readonly<Record<'a' | 'o' | 'b', readonly string[]>>;

function resolveConflict(conflict: Conflict): readonly string[] {
  // The gap's contents are restored after the merge.
  if (conflict.o.some((line) => line.includes(TODO))) return conflict.b;
  return withBothChanges(conflict) ?? withGivenCode(conflict);
}

/** Merges changes to adjacent lines, which diff3 reports as a conflict. Undefined if the changes overlap. */
function withBothChanges({ a: mine, o: before, b: now }: Conflict): string[] | undefined {
  // Both may have imported the same name.
  if (now.some((line) => line.startsWith('import '))) return undefined;
  const changes = [mine, now]
    .flatMap((changed) => diffIndices([...before], [...changed]))
    .map(({ buffer1: [start, length], buffer2Content: lines }) => ({ start, end: start + length, lines }))
    .toSorted((a, b) => a.start - b.start || a.end - b.end);
  if (changes.some(({ start }, i) => start < (changes[i - 1]?.end ?? 0))) return undefined;
  return changes.reduceRight((all, { start, end, lines }) => all.toSpliced(start, end - start, ...lines), [...before]);
}

/** Resolves overlapping changes in favor of the provided code, keeping lines the learner added above or below it. */
function withGivenCode({ a: mine, o: before, b: now }: Conflict): readonly string[] {
  const isOld = (line: string): boolean => before.includes(line);
  const first = mine.findIndex(isOld);
  if (first === -1) return [...(before.length === 0 ? mine : []), ...now];
  const last = mine.findLastIndex(isOld);
  // Lines that replace provided code are edits of it. Keeping them would duplicate that code.
  const above = before.slice(0, before.indexOf(mine[first]!)).some(isCode) ? [] : mine.slice(0, first);
  const below = before.slice(before.lastIndexOf(mine[last]!) + 1).some(isCode) ? [] : mine.slice(last + 1);
  return [...above, ...now, ...below];
}

function isCode(line: string): boolean {
  return !/^\s*($|\/[/*]|\*|import )/.test(line);
}

/** The merged file. Displaced lines are appended to `text` as a comment. */
export interface Merged {
  readonly text: string;
  readonly left: readonly DisplacedLines[];
}

/** The learner's lines from a removed gap or, if there is no `task`, from provided code that has changed. */
export interface DisplacedLines {
  readonly task?: string;
  readonly lines: readonly string[];
}

/**
 * Merges the starter's changes from `before` to `now` into the learner's file. The learner's edits are kept, except
 * that the new starter wins conflicts outside the gaps.
 */
export function mergeStarter(mine: string, before: string, now: string): Merged {
  // A reworded marker is adjacent to the learner's code, so a line-based merge would see a conflict in every gap.
  return mergeLines(withCurrentTasks(mine), withCurrentTasks(before), withCurrentTasks(now));
}

/**
 * Like `mergeStarter`, but also accepts a finished file whose markers were deleted. Undefined if the learner rewrote
 * the file. `restore` undoes an editor's formatting of the provided code.
 */
export function mergeStepFile(
  mine: string,
  before: string,
  now: string,
  restore: (given: string, text: string) => string = (_, text) => text,
): Merged | undefined {
  if (gapsIn(mine).length > 0) return mergeStarter(restore(before, mine), before, now);
  if (missingIn(mine, before) > 0 || findTodos(mine).length > 0) return undefined;
  const bare = withoutMarks(before);
  return mergeStarter(restore(bare, mine), bare, withoutMarks(now));
}

/** Tells the learner where their displaced lines are. */
export function tellLeft({ step, task }: DisplacedLines & { readonly step: Step }): string {
  const why = task === undefined ? 'has changed where you edited the provided code' : `no longer has the gap “${task}”`;
  return `Step ${step.number} ${why}: your lines are now in a comment at the end of the file.`;
}

function mergeLines(mine: string, before: string, now: string): Merged {
  const linesOf = (text: string): string[] => withPlainImports(text).split('\n');
  const regions = diff3Merge(...reword(linesOf(mine), linesOf(before), linesOf(now)), linesOf(now));
  const merged = regions.flatMap(({ ok, conflict }) => ok ?? resolveConflict(conflict!)).join('\n');
  const refilled = fillGaps(merged, (gap, i) => (isOpen(gap) ? matchingGap(gap, i, mine)?.lines : undefined));
  const isKept = (gap: Gap): boolean => refilled.includes(gap.lines.join('\n'));
  const left: DisplacedLines[] = gapsIn(mine).filter((gap) => gap.closed && !isOpen(gap) && !isKept(gap));
  // Gaps and named imports are put back on their own.
  const around = new Set(linesOf(fillGaps(mine, () => [])).map((line) => (isNamedImport(line) ? '' : line)));
  const lost = regions.flatMap(({ conflict }) => (conflict ? lostIn(conflict) : []));
  const lines = lost.filter((line) => around.has(line));
  if (lines.length > 0) left.push({ lines });
  return { text: withImportsOf(mine, refilled) + left.map(asComment).join(''), left };
}

/** The learner's lines that resolving the conflict drops, ignoring those that were only reformatted. */
function lostIn(conflict: Conflict): string[] {
  const plain = (line: string): string => line.replace(/[\s'";]/g, '');
  const known = new Set(['', ...conflict.o, ...resolveConflict(conflict)].map(plain));
  return conflict.a.filter((line) => !known.has(plain(line)));
}

function isOpen({ lines }: Gap): boolean {
  return lines.every((line) => line.trim() === '' || line.includes(TODO));
}

/** The learner's filled gap for the same task or, if the task was reworded, at the same index. */
function matchingGap({ task }: Gap, index: number, mine: string): Gap | undefined {
  const gaps = gapsIn(mine);
  const filled = gaps.filter((gap) => gap.closed && !isOpen(gap));
  return filled.find((gap) => gap.task === task) ?? filled.find((gap) => gap === gaps[index]);
}

function isNamedImport(line: string): boolean {
  const [found] = findImports(line);
  return found?.kind === 'import' && found.start === 0 && found.bindings.length > 0 && found.bindings.every(isNamed);
}

function isNamed({ imported }: Binding): boolean {
  return imported !== '*' && imported !== 'default';
}

/** Restores the learner's imports that the merged `text` still uses but no longer has. */
function withImportsOf(mine: string, text: string): string {
  const present = findImports(text).filter(({ kind }) => kind === 'import');
  const given = new Set(present.flatMap(({ bindings }) => bindings.map(({ local }) => local)));
  const body = withoutImports(text);
  const isUsed = (name: string): boolean =>
    new RegExp(`(?<![\\p{L}\\p{N}_$.])${name.replaceAll('$', '\\$')}(?![\\p{L}\\p{N}_$])`, 'u').test(body);
  const plain = withPlainImports(mine);
  const added = findImports(plain).flatMap(({ kind, isTypeOnly, bindings, specifierStart }) => {
    const named = bindings.filter(isNamed);
    const missing = named.filter(({ local }) => !given.has(local) && isUsed(local)).map((binding) => binding.text);
    if (kind !== 'import' || missing.length === 0) return [];
    const [restOfLine] = plain.slice(specifierStart - 1).split(/\r?\n/, 1);
    return [`import ${isTypeOnly ? 'type ' : ''}{ ${missing.join(', ')} } from ${restOfLine}\n`];
  });
  const at = present[0]?.start ?? 0;
  return text.slice(0, at) + added.join('') + text.slice(at);
}

function asComment({ task, lines }: DisplacedLines): string {
  const place = task === undefined ? 'provided code that has changed:' : `a gap that no longer exists: ${task}`;
  const comments = [`Your lines from ${place}`, ...lines];
  return ['', ...comments.map((line) => `// ${line}`.trimEnd()), ''].join('\n');
}
