/** Searches files for the source text of unreleased solutions. It does not recognize renamed or minified code. */
import { gunzipSync } from 'node:zlib';
import { gapsIn } from '../../course/content/gaps.ts';
import { withheldHeadings } from '../../course/content/hints.ts';
import { solutionIfGiven } from '../../course/content/material.ts';
import { ALL_STEPS, labelOf, type Step } from '../../course/content/steps.ts';
import { knownStarters } from '../../course/source/edition.ts';
import { SOLUTION_STYLES, styledSolution } from '../../course/content/variants.ts';
import type { Course } from './course.ts';

/** Shorter lines, and single matches, occur in unrelated code by chance. */
const MIN_LINE_LENGTH = 20;
const MIN_MATCHES = 2;
/** With a counted repetition such as `{100,}`, V8 runs out of stack on a match of several megabytes. */
const EMBEDDED_GZIP = /H4sI[A-Za-z0-9+/]+={0,2}/g;

/** Returns the label of the first step whose solution a text contains. */
export type LeakFinder = (text: string) => string | undefined;

export function leakFinder(root: string, released: number): LeakFinder {
  function solutionsOf(step: Step): string[] {
    const styled = SOLUTION_STYLES.map((style) => styledSolution(root, step, style));
    return [solutionIfGiven(root, step), ...styled].filter((source) => source !== undefined);
  }
  const starters = ALL_STEPS.map((step) => knownStarters(root, step)[0] ?? '');
  const handedOut = [...starters, ...ALL_STEPS.slice(0, released).flatMap(solutionsOf)].map(compact).join('\n');
  const gaps = ALL_STEPS.slice(released).flatMap((step) =>
    solutionsOf(step)
      .flatMap(gapsIn)
      .map((gap) => {
        const code = gap.lines.filter((line) => !line.trim().startsWith('//')).map(compact);
        const lines = code.filter((line) => line.length >= MIN_LINE_LENGTH && !handedOut.includes(line));
        return { label: labelOf(step.number), lines: [...new Set(lines)] };
      }),
  );
  return (text) => {
    const content = searchable(text);
    return gaps.find(({ lines }) => {
      const matches = lines.filter((line) => content.includes(line)).length;
      return matches >= Math.max(MIN_MATCHES, lines.length / 2);
    })?.label;
  };
}

/** Finds the hints that the course withholds by their headings, because a lesson may repeat a hint's text. */
export function hintFinder(root: string, { released, hints = 'all' }: Course): LeakFinder {
  if (hints === 'all') return () => undefined;
  const steps = ALL_STEPS.slice(released).map((step) => ({
    label: labelOf(step.number),
    headings: withheldHeadings(root, step, hints).map(compact),
  }));
  const handedOut = ALL_STEPS.slice(0, released).flatMap((step) => withheldHeadings(root, step, 'none'));
  const known = compact(handedOut.join('\n'));
  return (text) => {
    const content = searchable(text);
    return steps.find(({ headings }) => headings.some((each) => content.includes(each) && !known.includes(each)))
      ?.label;
  };
}

function searchable(text: string): string {
  const embedded = (text.match(EMBEDDED_GZIP) ?? []).map(unpack);
  return compact([text, ...embedded].join('\n'));
}

/** One sentence per file in which `findLeak` finds something. */
export function leaksIn(
  files: Iterable<readonly [string, Uint8Array]>,
  findLeak: LeakFinder,
  what = 'the solution',
): string[] {
  const leaks: string[] = [];
  for (const [name, bytes] of files) {
    const step = findLeak(Buffer.from(bytes).toString());
    if (step !== undefined) leaks.push(`${name} contains ${what} for step ${step}`);
  }
  return leaks;
}

/** Ignores what changes when code is reformatted, or embedded in a string. */
function compact(code: string): string {
  return code.replace(/[\s\\'"`]/g, '');
}

function unpack(base64: string): string {
  try {
    return gunzipSync(Buffer.from(base64, 'base64')).toString();
  } catch {
    return '';
  }
}
