/**
 * The learner's files, brought up to date. A newer version of the workshop may bring other code around
 * the gaps, which later steps need.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Message } from 'esbuild';
import { earlierSolutionsOf, readText, solutionIfGiven } from '../../course/content/material.ts';
import { isBefore, isInCourse, stepAt, STEPS } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { knownStarters } from '../../course/source/edition.ts';
import { withoutComments } from '../../course/content/without-comments.ts';
import { tryTransform } from '../../course/source/esbuild.ts';
import { helpersOf, isFile } from '../../course/source/imported-files.ts';
import { isCopyOf, missingIn, originOf } from '../../course/source/starter-origin.ts';
import { decode, decodeAsSaved, savedLike } from '../../platform/text/encoding.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { UsageError } from '../../platform/refusal.ts';
import { restoreFormatting } from './restore-formatting.ts';
import { mergeStepFile, type DisplacedLines, type Merged } from './merge-starter.ts';
import { readBasis, replace, type Change } from '../../learner/progress/replace-files.ts';
import { passingIn } from '../../learner/progress/test-steps.ts';
import { wouldBreak, type Score, type SkippedStep } from './update-dry-run.ts';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';
import { conflictIn, hasConflictInCode } from '../../course/source/conflict-markers.ts';
import { DAMAGED } from '../../course/source/diagnosis.ts';
import { isDamaged, isUtf16, misnamedIn } from '../../course/source/diagnose.ts';
import { findImports } from '../../course/source/imports.ts';

export { tellLeft } from './merge-starter.ts';

const DECLARED = /(?<=^(?:export )?(?:function|const|let|class|interface|type) )[\w$]+/gm;
const TWICE = /^(?:The symbol "(.+)" has already been declared|Duplicate member "(.+)" in class body)/;

/** A name that `merged` declares twice and `mine` did not: the learner and the new given code have both chosen it. */
function nameClash(mine: string, merged: string): string | undefined {
  const before = declaredTwice(mine);
  return declaredTwice(merged).find((name) => !before.includes(name));
}

function declaredTwice(code: string): string[] {
  const found = complaintsAbout(code).flatMap(({ text }) => TWICE.exec(text)?.slice(1).find(Boolean) ?? []);
  return [...found, ...importedAndDeclared(code)];
}

/** esbuild lets this pass in TypeScript, and the declaration wins. */
function importedAndDeclared(code: string): string[] {
  const bare = withoutComments(code);
  const names = findImports(code).flatMap(({ kind, bindings }) => (kind === 'import' ? bindings.map(({ local }) => local) : []));
  return (bare.match(DECLARED) ?? []).filter((name) => names.includes(name));
}

function complaintsAbout(code: string): readonly Message[] {
  return tryTransform(code, { format: 'esm' }).complaints;
}

/** Where files that were only saved anew stay as they were in UTF-16. */
export const BEFORE_UTF8 = '.workshop/utf-16';

/** What an update did. */
export interface Updated extends Change {
  /** What the learner wrote in places that this version does not have. */
  readonly left: readonly (DisplacedLines & { readonly step: Step })[];
  /** Steps that would pass fewer tests with the code of this version: they are as they were. */
  readonly spared: readonly (SkippedStep & { readonly clash?: string })[];
  /** Helpers and spared steps that were in UTF-16, and are in UTF-8 now. */
  readonly converted: readonly string[];
}

/** What to say of a step that was left alone. */
export function tellSpared({ number, clash, unknown }: Updated['spared'][number]): string {
  if (clash !== undefined) {
    const advice = 'If you wrote your own, rename it; if you moved ours, move it back. Then update again.';
    return `Your step ${number} was not changed, because it would declare ${clash} twice. ${advice}`;
  }
  if (unknown !== undefined) {
    const advice = 'If you renamed or removed it, restore it. Then update again.';
    return `Your step ${number} was not changed, because the new code needs "${unknown}" in your file. ${advice}`;
  }
  return `Your step ${number} was not changed, because with the new code it or a later step might pass fewer tests.`;
}

/** The steps for which an update is worth asking for. Those before `step`, if one is named. */
export function outdated(root: string, before?: number): Step[] {
  return STEPS.filter((step) => isInCourse(step.number) && (before === undefined || isBefore(step.number, before)) && mergedFor(root, step, { comments: false }) !== undefined);
}

/** Brings the given code of these steps up to date, after a backup. What passes its tests goes on passing them. */
export async function update(root: string, steps: readonly Step[], now: Date, score: Score = passingIn, signal?: AbortSignal): Promise<Updated> {
  const helpers = [...new Set(steps.flatMap((step) => helpersOf(join(root, 'steps'), step)))];
  const named = (files: string[]): string[] => files.filter(isFile).map((file) => slashed(relative(root, file)));
  const files = named([...steps.map((step) => join(root, 'steps', fileOf(step))), ...helpers]);
  const torn = files.filter((file) => hasConflictInCode(readText(root, file)));
  if (torn.length > 1) throw new UsageError(`each of ${torn.join(', ')} ${CONFLICT}`);
  if (torn[0] !== undefined) throw new UsageError(`${torn[0]} ${conflictIn(readText(root, torn[0]))}`);
  const damaged = files.find((file) => isDamaged(readText(root, file)));
  if (damaged !== undefined) throw new UsageError(`${damaged} ${DAMAGED}`);
  const misnamed = steps.map((step) => misnamedIn(join(root, 'steps'), step)).find(Boolean);
  if (misnamed !== undefined) throw new UsageError(`steps/${misnamed}`);
  const converted = saveInUtf8(root, named(helpers));
  const basis = readBasis(root, steps);
  const merged = new Map(steps.flatMap((step) => {
    const one = mergedFor(root, step, { comments: true });
    return one === undefined ? [] : [[step, one] as const];
  }));
  const clashing = [...merged].flatMap(([step, { text }]) => {
    const clash = nameClash(textOf(root, step), text);
    if (clash !== undefined) merged.delete(step);
    return clash === undefined ? [] : [{ ...step, clash }];
  });
  const newTexts = new Map([...merged].map(([step, { text }]) => [step, text]));
  const spared = [...clashing, ...(await wouldBreak(root, newTexts, score))];
  signal?.throwIfAborted();
  for (const { number } of spared) merged.delete(stepAt(number));
  const change = replace(root, [...merged.keys()], (step) => encodedFor(root, step, merged.get(step)!.text), now, { why: 'update' }, { basis });
  // A step that keeps its code must still be saved so that it can be read.
  converted.push(...saveInUtf8(root, spared.map((step) => `steps/${fileOf(step)}`)));
  const left = [...merged].flatMap(([step, one]) => one.left.map((each) => ({ step, ...each })));
  return { ...change, left, spared, converted };
}

/** Saves those of the files that are in UTF-16 anew, and returns them. */
function saveInUtf8(root: string, files: readonly string[]): string[] {
  const inUtf16 = files.filter((file) => isUtf16(join(root, file)));
  for (const file of inUtf16) {
    const bytes = readFileSync(join(root, file));
    replaceFile(join(root, BEFORE_UTF8, file), bytes);
    replaceFile(join(root, file), decodeAsSaved(bytes));
  }
  return inUtf16;
}

/**
 * Undefined for a file that is up to date, not there, or no longer the one that was given. `comments`: is a begun
 * step out of date when only those have changed?
 */
function mergedFor(root: string, step: Step, { comments }: { comments: boolean }): Merged | undefined {
  const mine = textOf(root, step);
  if (mine === '') return undefined;
  // Nothing else of ours could read it.
  const inUtf8 = isUtf16(join(root, 'steps', fileOf(step))) ? { text: mine, left: [] } : undefined;
  const today = solutionIfGiven(root, step);
  const [now, ...starters] = knownStarters(root, step, mine);
  if (now === undefined) return inUtf8;
  const earlier = earlierSolutionsOf(root, step);
  // A step that nobody has begun gets the new comments too: they say what its gaps are for.
  if (mine !== now && starters.includes(mine)) return { text: now, left: [] };
  const before = originOf(mine, [now, ...starters]);
  const isOld = comments ? before !== now : missingIn(mine, before) < missingIn(mine, now);
  // Merged, a step that was caught up would be the solution of no version, and pass for their own.
  if (isOld && today !== undefined && isCopyOf(mine, earlier)) return { text: today, left: [] };
  if (!isOld) return inUtf8;
  return mergeStepFile(mine, before, now, restoreFormatting) ?? inUtf8;
}

function encodedFor(root: string, step: Step, text: string): Buffer {
  return Buffer.from(savedLike(readFileSync(join(root, 'steps', fileOf(step))), text));
}

function textOf(root: string, step: Step): string {
  const file = join(root, 'steps', fileOf(step));
  return existsSync(file) ? decode(readFileSync(file)) : '';
}
