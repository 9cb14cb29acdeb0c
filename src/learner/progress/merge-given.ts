import { diff3Merge, diffIndices } from 'node-diff3';
import { fillGaps, gapsIn, withCurrentTasks, withoutMarks, type Gap } from '../../course/content/gaps.ts';
import { withPlainImports } from '../../course/source/origin.ts';

type Lines = readonly string[];

/**
 * Brings the comments that a newer version has reworded into somebody's file, and into the file it began as.
 * They are found by their text, so they follow a method that was moved, and never get in the way of an edit.
 * A comment that the learner has changed or deleted stays that way.
 */
function reword(mine: Lines, before: Lines, now: Lines): [mine: string[], before: string[]] {
  const changes = diffIndices([...before], [...now])
    .filter(({ buffer1Content, buffer2Content }) => [...buffer1Content, ...buffer2Content].every(isComment))
    .map(({ buffer1: [start], buffer1Content: old, buffer2Content: reworded }) => {
      // A comment that is new is found by the line below it. If they have edited that line, the merge adds it.
      const below = before.slice(start, start + 1).filter((line) => old.length === 0 && mine.includes(line));
      return { old: [...old, ...below], reworded: [...reworded, ...below] };
    })
    .filter(({ old }) => placesOf(old, before).length === 1);
  const applyAll = (lines: Lines): string[] =>
    changes.reduce(
      (all, { old, reworded }) => {
        const [at, again] = placesOf(old, all);
        return at === undefined || again !== undefined ? all : all.toSpliced(at, old.length, ...reworded);
      },
      [...lines],
    );
  return [applyAll(mine), applyAll(before)];
}

function isComment(line: string): boolean {
  return /^\s*(\/[/*]|\*)/.test(line) && withoutMarks(line) === line;
}

/** Where `part` stands, even if a formatter has changed its spaces or quotes. */
function placesOf(part: Lines, lines: Lines): number[] {
  const plain = (line: string): string => line.replace(/[\s'"]/g, '');
  const [wanted, all] = [part.map(plain), lines.map(plain)];
  return [...all.keys()].filter((at) => wanted.every((line, i) => all[at + i] === line));
}

const TODO = "throw new Error('TODO ";

/** A place as it is in somebody's file, as it was given, and as it is given now. */
export type Conflict = Readonly<Record<'a' | 'o' | 'b', readonly string[]>>;

/** The lines for a place that both the learner and a newer version have changed. */
function settle(conflict: Conflict): readonly string[] {
  // What stood in a gap is put back there.
  if (conflict.o.some((line) => line.includes(TODO))) return conflict.b;
  return withBothChanges(conflict) ?? withGivenCode(conflict);
}

/** diff3 also sees a conflict in changes to neighbouring lines. Undefined if both have changed the same line. */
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

/** Both have changed the same lines: the given code wins, and what was only added above or below it stays. */
function withGivenCode({ a: mine, o: before, b: now }: Conflict): readonly string[] {
  const isOld = (line: string): boolean => before.includes(line);
  const first = mine.findIndex(isOld);
  if (first === -1) return [...(before.length === 0 ? mine : []), ...now];
  const last = mine.findLastIndex(isOld);
  // Lines that stand in place of given code are edits of it. If we kept them, that code would be there twice.
  const above = before.slice(0, before.indexOf(mine[first]!)).some(isCode) ? [] : mine.slice(0, first);
  const below = before.slice(before.lastIndexOf(mine[last]!) + 1).some(isCode) ? [] : mine.slice(last + 1);
  return [...above, ...now, ...below];
}

function isCode(line: string): boolean {
  return !/^\s*($|\/[/*]|\*|import )/.test(line);
}

/** A file with other given code. What has lost its place stands at its end, as a comment. */
export interface Merged {
  readonly text: string;
  readonly left: readonly Left[];
}

/** Lines of the learner from a gap that is gone, or, without a task, from given code that has changed. */
export interface Left {
  readonly task?: string;
  readonly lines: readonly string[];
}

/**
 * Makes in somebody's file the changes that the given code has seen since they got it. What they have changed
 * or added stays, unless the given code has changed at the same place: then that wins, but for their gaps.
 */
export function mergeGiven(mine: string, before: string, now: string): Merged {
  // A reworded marker is adjacent to the learner's code, so a line-based merge would see a conflict in every gap.
  return mergeLines(withCurrentTasks(mine), withCurrentTasks(before), withCurrentTasks(now));
}

function mergeLines(mine: string, before: string, now: string): Merged {
  const linesOf = (text: string): string[] => withPlainImports(text).split('\n');
  const regions = diff3Merge(...reword(linesOf(mine), linesOf(before), linesOf(now)), linesOf(now));
  const merged = regions.flatMap(({ ok, conflict }) => ok ?? settle(conflict!)).join('\n');
  const refilled = fillGaps(merged, (gap, i) => (isOpen(gap) ? partnerOf(gap, i, mine)?.lines : undefined));
  const isKept = (gap: Gap): boolean => refilled.includes(gap.lines.join('\n'));
  const left: Left[] = gapsIn(mine).filter((gap) => gap.closed && !isOpen(gap) && !isKept(gap));
  // Gaps and named imports are put back on their own.
  const around = new Set(linesOf(fillGaps(mine, () => [])).map((line) => line.replace(IMPORT, '')));
  const lost = regions.flatMap(({ conflict }) => (conflict ? lostIn(conflict) : []));
  const lines = lost.filter((line) => around.has(line));
  if (lines.length > 0) left.push({ lines });
  return { text: withImportsOf(mine, refilled) + left.map(asComment).join(''), left };
}

/** The lines of the learner that settling leaves out. What a formatter has done makes no line theirs. */
function lostIn(conflict: Conflict): string[] {
  const plain = (line: string): string => line.replace(/[\s'";]/g, '');
  const known = new Set(['', ...conflict.o, ...settle(conflict)].map(plain));
  return conflict.a.filter((line) => !known.has(plain(line)));
}

function isOpen({ lines }: Gap): boolean {
  return lines.every((line) => line.trim() === '' || line.includes(TODO));
}

/** The gap of the same task that somebody has filled; where its words have changed, the one in the same place. */
function partnerOf({ task }: Gap, index: number, mine: string): Gap | undefined {
  const gaps = gapsIn(mine);
  const filled = gaps.filter((gap) => gap.closed && !isOpen(gap));
  return filled.find((gap) => gap.task === task) ?? filled.find((gap) => gap === gaps[index]);
}

const IMPORT = /^import (type )?\{([^}]*)\} from (.*)$/gm;

/** Adds what `mine` imports, `text` uses, and nobody brings any more. */
function withImportsOf(mine: string, text: string): string {
  const given = new Set([...text.matchAll(IMPORT)].flatMap(([, , names]) => namesIn(names!)));
  const body = text.replace(/^import .*$/gm, '');
  const isUsed = (name: string): boolean =>
    new RegExp(`(?<![\\p{L}\\p{N}_$.])${name.replaceAll('$', '\\$')}(?![\\p{L}\\p{N}_$])`, 'u').test(body);
  const isMissing = (imported: string): boolean => !given.has(nameOf(imported)) && isUsed(nameOf(imported));
  const added = [...withPlainImports(mine).matchAll(IMPORT)].flatMap(([, type = '', names, from]) => {
    const missing = names!
      .split(',')
      .map((name) => name.trim())
      .filter((name) => name !== '' && isMissing(name));
    return missing.length === 0 ? [] : [`import ${type}{ ${missing.join(', ')} } from ${from}\n`];
  });
  const at = text.search(/^import /m);
  return text.slice(0, Math.max(0, at)) + added.join('') + text.slice(Math.max(0, at));
}

function namesIn(list: string): string[] {
  return list.split(',').map(nameOf);
}

/** `type B as C` brings C. */
function nameOf(imported: string): string {
  return imported
    .trim()
    .replace(/^type /, '')
    .replace(/^.* as /, '');
}

function asComment({ task, lines }: Left): string {
  const place = task === undefined ? 'provided code that has changed:' : `a gap that no longer exists: ${task}`;
  const comments = [`Your lines from ${place}`, ...lines];
  return ['', ...comments.map((line) => `// ${line}`.trimEnd()), ''].join('\n');
}
