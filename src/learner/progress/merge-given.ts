import { diff3Merge } from 'node-diff3';
import { fillGaps, gapsIn, withCurrentTasks, type Gap } from '../../course/content/gaps.ts';
import { withPlainImports } from '../../course/source/origin.ts';
import { reword } from './reword.ts';
import { settle, TODO, type Conflict } from './settle.ts';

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
    const missing = names!.split(',').map((name) => name.trim()).filter((name) => name !== '' && isMissing(name));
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
  return imported.trim().replace(/^type /, '').replace(/^.* as /, '');
}

function asComment({ task, lines }: Left): string {
  const place = task === undefined ? 'provided code that has changed:' : `a gap that no longer exists: ${task}`;
  const comments = [`Your lines from ${place}`, ...lines];
  return ['', ...comments.map((line) => `// ${line}`.trimEnd()), ''].join('\n');
}
