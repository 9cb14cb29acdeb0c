import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { gapNames } from './gap-functions.ts';
import { fillGaps, gapsIn, withoutMarks } from './gaps.ts';
import type { Document, Fence } from './markdown.ts';
import { readDocument } from './read-document.ts';
import { filesIn, readText, solutionIfGiven, solutionOf } from './material.ts';
import { fileOf, type Step } from './step.ts';

/** The lines of a `diff` code block. */
export type Edit = readonly string[];

/** Starts a hunk. The rest of the line is ignored. */
const HUNK_HEADER = /^@@/;

/** The file does not contain the lines that an edit replaces. */
export class LostLinesError extends Error {
  override readonly name = 'LostLinesError';
  readonly lines: readonly string[];

  constructor(lines: readonly string[]) {
    super(`cannot find the block that starts with ${JSON.stringify(lines[0])}`);
    this.lines = lines;
  }
}

/** Applies the hunks in order. They are located by content, so changes elsewhere in the file do not break them. */
export function applyEdit(code: string, edit: Edit): string {
  const lines = code.split('\n');
  let from = 0;
  for (const hunk of hunksOf(edit)) {
    const old = hunk.filter((line) => !line.startsWith('+')).map((line) => line.slice(1));
    const replacement = hunk.filter((line) => !line.startsWith('-')).map((line) => line.slice(1));
    const at = lines.findIndex((_, i) => i >= from && old.every((line, j) => lines[i + j] === line));
    if (at === -1) throw new LostLinesError(old);
    lines.splice(at, old.length, ...replacement);
    from = at + replacement.length;
  }
  return lines.join('\n');
}

function hunksOf(edit: Edit): string[][] {
  const hunks: string[][] = [[]];
  for (const line of edit) {
    if (HUNK_HEADER.test(line)) hunks.push([]);
    else hunks.at(-1)!.push(line);
  }
  return hunks.filter((hunk) => hunk.length > 0);
}

/** An implementation that differs from the reference solution. */
export interface Variant {
  /** Where it is defined, such as `test/mistakes/03-merge.md:12`. */
  readonly where: string;
  /** Describes the difference in one sentence, without a final period. */
  readonly title: string;
  /** The whole file, or undefined if the diff no longer applies to the reference solution. */
  readonly source: string | undefined;
  /** Why the diff does not apply. */
  readonly lost?: string;
}

/** A known learner mistake. */
export interface Mistake extends Variant {
  /** The heading, then its aliases: earlier headings that an instructor's slides may still use. */
  readonly names: readonly string[];
  /** Why a learner might make this mistake. */
  readonly tempting: string | undefined;
  /** The title and message of the failing test. Undefined until they have been recorded. */
  readonly reads: Fence | undefined;
}

export const mistakesFile = (step: Pick<Step, 'folder'>): string => `test/mistakes/${step.folder}.md`;

/** Why a mistake has no source. Mistakes are kept as changes to single lines of the solution. */
export function describeStaleMistakes(step: Step): string {
  return `solutions/${fileOf(step)} was edited or formatted, so its known mistakes no longer apply: restore that file`;
}

const TEMPTING = 'Tempting: ';
const ALIAS = /^<!-- alias: (.+) -->/;

/** A step's known mistakes, in file order. */
export function mistakesOf(root: string, step: Step): Mistake[] {
  return sectionsOf(root, mistakesFile(step)).map((section) => ({
    ...variantOf(root, step, section),
    names: [section.title, ...section.prose.flatMap(({ text }) => ALIAS.exec(text)?.[1] ?? [])],
    tempting: section.prose.find(({ text }) => text.startsWith(TEMPTING))?.text.slice(TEMPTING.length),
    reads: section.fences.find(({ language }) => language === 'text'),
  }));
}

/** A step's other correct solutions. Small variations are diffs in one document; the rest are whole files. */
export function alternativesOf(root: string, step: Step): Variant[] {
  const folder = `test/alternatives/${step.folder}`;
  const whole = filesIn(root, folder).map((name): Variant => {
    const source = readText(root, `${folder}/${name}`);
    return { where: `${folder}/${name}`, title: /^ \* style: (.+)$/m.exec(source)?.[1] ?? '', source };
  });
  return [...alternativeSections(root, step).map((section) => variantOf(root, step, section)), ...whole];
}

export const workedAnswerFile = (step: Pick<Step, 'folder'>): string => `solutions/${step.folder}/README.md`;

/** The worked answer comes first, as the plain alternative, unless an instructor has written their own. */
function alternativeSections(root: string, step: Step): Section[] {
  const sections = sectionsOf(root, `test/alternatives/${step.folder}.md`);
  if (sections.some((section) => hasStyle(section, 'plain'))) return sections;
  const where = workedAnswerFile(step);
  const answers = sectionsOf(root, where);
  const fences = gapNames(solutionIfGiven(root, step) ?? '').flatMap((name) => {
    const whole = answers.find(({ title }) => title === `\`${name}\``)?.fences[0];
    // The gap is the function's body, without its indentation.
    return whole === undefined
      ? []
      : { ...whole, lines: whole.lines.slice(1, -1).map((line) => line.replace(/^ {1,2}/, '')) };
  });
  if (fences.length === 0) return sections;
  return [{ where, title: 'Plain: the worked answer', line: 1, headings: [], prose: [], fences }, ...sections];
}

function hasStyle({ title }: Section, style: SolutionStyle): boolean {
  return title.toLowerCase().startsWith(`${style}:`);
}

/** The alternatives that together form a whole course. Their headings start with `Plain:` and `Unusual:`. */
export const SOLUTION_STYLES = ['plain', 'unusual'] as const;
export type SolutionStyle = (typeof SOLUTION_STYLES)[number];

/**
 * A step's whole file in this style, with its markers. It is the reference solution if the step has no such
 * alternative, and undefined while the solution is withheld.
 */
export function styledSolution(root: string, step: Step, style: SolutionStyle): string | undefined {
  const reference = solutionIfGiven(root, step);
  if (reference === undefined) return undefined;
  const section = alternativeSections(root, step).find((each) => hasStyle(each, style));
  return withGapBlocks(reference, section?.fences ?? []) ?? reference;
}

/** Fills the gaps with the `ts` blocks, if there are any. Returns undefined if their numbers differ. */
function withGapBlocks(solution: string, fences: readonly Fence[]): string | undefined {
  const blocks = fences.filter(({ language }) => language === 'ts');
  if (blocks.length === 0) return solution;
  if (blocks.length !== gapsIn(solution).length) return undefined;
  return fillGaps(solution, ({ indent }, index) => blocks[index]!.lines.map((line) => indent + line));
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
  const origin = { where: `${where}:${line}`, title };
  const solution = withGapBlocks(solutionOf(root, step), fences);
  if (solution === undefined)
    return { ...origin, source: undefined, lost: 'expected a diff, or one ts block for each gap' };
  const edit = fences.find(({ language }) => language === 'diff')?.lines ?? [];
  try {
    return { ...origin, source: applyEdit(withoutMarks(solution), edit) };
  } catch (error) {
    if (!(error instanceof LostLinesError)) throw error;
    return { ...origin, source: undefined, lost: error.message };
  }
}
