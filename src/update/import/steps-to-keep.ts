import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { copyFolder } from '../../platform/fs/copy-folder.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { ALL_STEPS, dependenciesOf, fileOf, type Step } from '../../course/content/steps.ts';
import { createSandboxCheck } from '../../grade/hand-in/sandbox-check.ts';
import { DONE, lookThrough, passingIn, scoreOf } from '../../learner/progress/test-steps.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { inCopyOfSteps, inScratchFolder } from '../../course/source/workspace.ts';

/** A caught-up step ranks above a failing one, and below one that the learner finished. */
const CAUGHT_UP = DONE - 1;

/**
 * How many steps `update --from` must leave alone: all up to the last one that is further here than in `from`.
 * A step may need what the ones before it export, so we mix the two folders only when we have to.
 */
export async function stepsToKeep(root: string, from: string): Promise<number> {
  const here = await scoresIn(root, 'steps');
  if (here.every((score) => !score) || !existsSync(join(from, 'steps'))) return 0;

  const there = await scoresWith(root, from, []);
  const isOwn = (score = 0): boolean => score > 0 && score !== CAUGHT_UP;
  const isGain = there.some((score = 0, i) => isOwn(score) && score > (here[i] ?? 0));
  const mustStay = (score = 0, i: number): boolean => {
    // A step that is not begun there is not copied, so it cannot replace one that was caught up.
    if (score === CAUGHT_UP) return score > (there[i] ?? CAUGHT_UP);
    return score > (isGain && isOwn(there[i]) ? there[i]! : 0);
  };
  const kept = here.findLastIndex(mustStay) + 1;
  const lastPassing = here.findLastIndex((score = 0) => score >= CAUGHT_UP) + 1;
  if (kept === 0 || kept >= lastPassing) return kept;

  const mixed = await scoresWith(
    root,
    from,
    ALL_STEPS.filter((_, i) => i < kept || there[i] === undefined),
  );
  const isBroken = here.some((score = 0, i) => score >= CAUGHT_UP && (mixed[i] ?? 0) < CAUGHT_UP);
  return isBroken ? lastPassing : kept;
}

/** Scores the steps in `from` using this folder's packages, and this folder's files for `staying`. */
function scoresWith(root: string, from: string, staying: readonly Step[]): Promise<(number | undefined)[]> {
  return inScratchFolder(root, (copy) => {
    if (staying.length > 0) copyFolder(join(root, 'steps'), copy);
    copyFolder(join(from, 'steps'), copy, (name) => !staying.some((step) => fileOf(step) === name));
    return scoresIn(root, copy);
  });
}

/** The score of each step, or undefined if it is not started. */
async function scoresIn(root: string, code: string): Promise<(number | undefined)[]> {
  const files = lookAt(root, code);
  const scores: (number | undefined)[] = [];
  // A step that was caught up has a fixed score, so its tests are not run.
  const references = ALL_STEPS.filter((_, i) => files[i]!.file === 'reference');
  const caughtUp = new Map(references.map(({ number }) => [number, { summary: 'caught up' }]));
  const sandbox = createSandboxCheck(resolve(root, code));
  for await (const { step, outcome } of lookThrough(root, code, files, sandbox, caughtUp)) {
    if (caughtUp.has(step.number)) scores[step.number - 1] = CAUGHT_UP;
    else scores[step.number - 1] = outcome && Math.max(0, scoreOf(outcome));
  }
  // An earlier step that is open keeps a finished one from passing.
  for (const step of ALL_STEPS.slice(1)) {
    const i = step.number - 1;
    const isUnfinished = dependenciesOf(step).some(({ number }) => (scores[number - 1] ?? 0) < CAUGHT_UP);
    const isHeldBack = files[i]!.file === 'own' && isUnfinished;
    if (!isHeldBack || !hasSolutions(root, i)) continue;
    scores[i] = Math.max(scores[i] ?? 0, await scoreOnReference(root, code, step));
  }
  return scores;
}

function scoreOnReference(root: string, code: string, step: Step): Promise<number> {
  const trial = (copy: string): Promise<number> => passingIn(root, copy, step);
  return inCopyOfSteps(root, ALL_STEPS.slice(0, step.number - 1), trial, code);
}
