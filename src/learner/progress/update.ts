/**
 * The learner's files, brought up to date. A newer version of the workshop may bring other code around
 * the gaps, which later steps need.
 */
import { cpSync, existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decode } from '../../course/decode.ts';
import { gapsIn, starterOf, withoutMarks } from '../../course/gaps.ts';
import { makeFolder } from '../../course/make-folder.ts';
import { earlierSolutionsOf, solutionOf } from '../../course/material.ts';
import { removeFolder } from '../../course/remove-folder.ts';
import { replaceFile } from '../../course/replace-file.ts';
import { fileOf, STEPS, type Step } from '../../course/steps.ts';
import { isUtf16 } from '../../course/unreadable.ts';
import { isDone } from '../../verdict/outcome.ts';
import { laidOutAs } from './lay-out.ts';
import { mergeGiven, missingIn, originOf, type Merged } from './merge-given.ts';
import { replace, type Change } from './replace-files.ts';
import { testSteps } from './test-steps.ts';

/** What an update did. */
export interface Updated extends Change {
  /** Gaps of the learner's files that this version does not have. */
  readonly left: readonly { readonly step: Step; readonly task: string }[];
  /** Steps that are done, and would not be with the code of this version: they are as they were. */
  readonly spared: readonly Step[];
}

/** What to say of a step that was left alone. */
export function tellSpared({ number }: Step): string {
  return `Step ${number} is done, and would not be with the code of this version, so it is as it was.`;
}

/** The steps whose given code is that of an earlier version. Those before `step`, if one is named. */
export function outdated(root: string, before: number = STEPS.length + 1): Step[] {
  return STEPS.filter((step) => step.number < before && mergedFor(root, step) !== undefined);
}

/** Brings the given code of these steps up to date, after a backup. What passes its tests goes on passing them. */
export async function update(root: string, steps: readonly Step[], now: Date, doneIn: DoneIn = passingIn): Promise<Updated> {
  const merged = new Map(steps.flatMap((step) => {
    const one = mergedFor(root, step);
    return one === undefined ? [] : [[step, one] as const];
  }));
  const spared = await wouldBreak(root, merged, doneIn);
  for (const step of spared) merged.delete(step);
  const change = replace(root, [...merged.keys()], (step) => merged.get(step)!.text, now, { why: 'update' });
  const left = [...merged].flatMap(([step, one]) => one.left.map(({ task }) => ({ step, task })));
  return { ...change, left, spared };
}

/** Undefined for a file that is up to date, not there, or no longer the one that was given. */
function mergedFor(root: string, step: Step): Merged | undefined {
  const file = join(root, 'steps', fileOf(step));
  const mine = existsSync(file) ? decode(readFileSync(file)) : '';
  if (mine === '') return undefined;
  const now = starterOf(solutionOf(root, step), step.number);
  const earlier = earlierSolutionsOf(root, step);
  const before = originOf(mine, [now, ...earlier.map((solution) => starterOf(solution, step.number))]);
  // Merged, a step that was caught up would be the solution of no version, and pass for their own.
  if (before !== now && earlier.includes(mine)) return { text: solutionOf(root, step), left: [] };
  if (before !== now && gapsIn(mine).length > 0) return mergeGiven(laidOutAs(before, mine), before, now);
  if (before !== now) return withoutItsMarks(mine, before) ? mergeGiven(mine, withoutMarks(before), withoutMarks(now)) : undefined;
  // Nothing else of ours could read it.
  return isUtf16(file) ? { text: mine, left: [] } : undefined;
}

/** Has somebody finished the step, and deleted nothing but the marks? */
function withoutItsMarks(mine: string, given: string): boolean {
  return missingIn(mine, given) === 0 && !mine.includes("throw new Error('TODO ");
}

/** The steps whose tests pass now, and would not with these texts. Nothing in `steps/` is touched to find out. */
async function wouldBreak(root: string, merged: ReadonlyMap<Step, Merged>, doneIn: DoneIn): Promise<Step[]> {
  const done = await doneIn(root, 'steps', [...merged.keys()]);
  if (done.length === 0) return [];
  makeFolder(join(root, '.workshop'));
  const folder = mkdtempSync(join(root, '.workshop', 'update-'));
  try {
    cpSync(join(root, 'steps'), folder, { recursive: true });
    for (const [step, { text }] of merged) replaceFile(join(folder, fileOf(step)), text);
    const still = await doneIn(root, folder, done);
    return done.filter((step) => !still.includes(step));
  } finally {
    removeFolder(folder);
  }
}

/** Which of these steps are done, with the code of a folder. */
type DoneIn = (root: string, code: string, steps: readonly Step[]) => Promise<Step[]>;

async function passingIn(root: string, code: string, steps: readonly Step[]): Promise<Step[]> {
  const done: Step[] = [];
  if (steps.length === 0) return done;
  for await (const [step, outcome] of testSteps(root, code, steps)) if (isDone(outcome)) done.push(step);
  return done;
}
