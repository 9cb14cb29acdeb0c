import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fillGaps, withoutMarks } from './gaps.ts';
import { readDocument, type Document, type Fence } from './markdown.ts';
import { filesIn, readText, solutionOf } from './material.ts';
import { fileOf, type Step } from './steps.ts';

/** Lines of a file and what to put in their place, as a `diff` block has them. */
export type Edit = readonly string[];

/** Begins the next place in a file; what follows on its line is for the reader. */
const NEXT_PLACE = /^@@/;

/** The lines that an edit wants to change are not in the file, or not any more. */
export class LostLinesError extends Error {
  override readonly name = 'LostLinesError';
  readonly lines: readonly string[];

  constructor(lines: readonly string[]) {
    super(`cannot find the block that starts with ${JSON.stringify(lines[0])}`);
    this.lines = lines;
  }
}

/**
 * The file with the edit made. Each part of it is found by its own lines, wherever they stand, but after
 * the part before it. So the file may change around them.
 */
export function applyEdit(code: string, edit: Edit): string {
  const lines = code.split('\n');
  let from = 0;
  for (const part of partsOf(edit)) {
    const old = part.filter((line) => !line.startsWith('+')).map((line) => line.slice(1));
    const now = part.filter((line) => !line.startsWith('-')).map((line) => line.slice(1));
    const at = lines.findIndex((_, i) => i >= from && old.every((line, j) => lines[i + j] === line));
    if (at === -1) throw new LostLinesError(old);
    lines.splice(at, old.length, ...now);
    from = at + now.length;
  }
  return lines.join('\n');
}

function partsOf(edit: Edit): string[][] {
  const parts: string[][] = [[]];
  for (const line of edit) {
    if (NEXT_PLACE.test(line)) parts.push([]);
    else parts.at(-1)!.push(line);
  }
  return parts.filter((part) => part.length > 0);
}

/** A solution that is written otherwise than the reference. */
export interface Variant {
  /** Where it is told, with its line: `test/mistakes/03-merge.md:12`. */
  readonly where: string;
  /** What is different, or wrong, in a sentence without its full stop. */
  readonly title: string;
  /** The whole file. Undefined where the reference no longer has the lines that differ. */
  readonly source: string | undefined;
  /** Which lines those are. */
  readonly lost?: string;
}

/** What learners get wrong. */
export interface Mistake extends Variant {
  /** The heading, then its aliases: earlier headings that an instructor's slides may still use. */
  readonly names: readonly string[];
  /** Why one might write it so. */
  readonly tempting: string | undefined;
  /** What the learner then reads: the test that fails, and its message. Not known of a new one. */
  readonly reads: Fence | undefined;
}

/** Where the mistakes of a step are told. */
export const mistakesFile = (step: Step): string => `test/mistakes/${step.folder}.md`;

/** Why a mistake has no source. Mistakes are kept as changes to single lines of the solution. */
export function tellUnfit(step: Step): string {
  return `solutions/${fileOf(step)} was edited or formatted, so its known mistakes no longer apply: restore that file`;
}

const TEMPTING = 'Tempting: ';
const ALIAS = /^<!-- alias: (.+) -->/;

/** The wrong solutions of a step, as its file tells them from top to bottom. */
export function mistakesOf(root: string, step: Step): Mistake[] {
  return sectionsOf(root, mistakesFile(step)).map((section) => ({
    ...variantOf(root, step, section),
    names: [section.title, ...section.prose.flatMap(({ text }) => ALIAS.exec(text)?.[1] ?? [])],
    tempting: section.prose.find(({ text }) => text.startsWith(TEMPTING))?.text.slice(TEMPTING.length),
    reads: section.fences.find(({ language }) => language === 'text'),
  }));
}

/** The other right ways: those that differ by a few lines from one document, and the rest as whole files. */
export function alternativesOf(root: string, step: Step): Variant[] {
  const folder = `test/alternatives/${step.folder}`;
  const whole = filesIn(root, folder).map((name): Variant => {
    const source = readText(root, `${folder}/${name}`);
    return { where: `${folder}/${name}`, title: /^ \* style: (.+)$/m.exec(source)?.[1] ?? '', source };
  });
  return [...sectionsOf(root, `${folder}.md`).map((section) => variantOf(root, step, section)), ...whole];
}

/** A part of a document, from its heading to the next. */
type Section = Document & { readonly title: string; readonly line: number };

function sectionsOf(root: string, where: string): Section[] {
  if (!existsSync(join(root, where))) return [];
  const { headings, prose, fences } = readDocument(root, where);
  const starts = headings.filter(({ level }) => level === 2);
  return starts.map(({ text, line }, i) => {
    const end = starts[i + 1]?.line ?? Infinity;
    const isInside = (each: { readonly line: number }): boolean => each.line > line && each.line < end;
    return { where, title: text, line, headings: [], prose: prose.filter(isInside), fences: fences.filter(isInside) };
  });
}

function variantOf(root: string, step: Step, { where, title, line, fences }: Section): Variant {
  const linesOf = (wanted: string): readonly string[] | undefined =>
    fences.find(({ language }) => language === wanted)?.lines;
  const gap = linesOf('ts');
  const told = { where: `${where}:${line}`, title };
  try {
    // Where a step has one gap, it may be shown as somebody would have filled it.
    const solution = gap === undefined ? solutionOf(root, step) : fillGaps(solutionOf(root, step), () => gap);
    return { ...told, source: applyEdit(withoutMarks(solution), linesOf('diff') ?? []) };
  } catch (error) {
    if (!(error instanceof LostLinesError)) throw error;
    return { ...told, source: undefined, lost: error.message };
  }
}
