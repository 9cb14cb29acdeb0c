/** Tries an update on two copies of `steps/`: one stays as it is, and one gets the new code, step by step. */
import { spawnSync } from 'node:child_process';
import { basename, join } from 'node:path';
import { isFullyWritten } from '../../course/content/gap-state.ts';
import { readText, solutionIfGiven } from '../../course/content/material.ts';
import { ALL_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { findCompiler } from '../../course/source/compiler.ts';
import { readPartialStep } from '../../course/source/partial-step.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { reusableResults } from '../../learner/progress/listed-results.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { DOES_NOT_RUN, DONE, PERFECT } from '../../learner/progress/test-steps.ts';
import { inCopyOfSteps } from '../../course/source/workspace.ts';
import { filesOnDisk } from '../../course/source/files-on-disk.ts';

const FLAGS = ['--ignoreConfig', '--noEmit', '--pretty', 'false', '--lib', 'esnext'];
/** "Cannot find name", "Property does not exist", and the forms of these that make a suggestion. */
const UNKNOWN = /^(.+?)\(\d+,\d+\): error TS(?:2304|2339|2551|2552|2663|18004): [^']*'([^']+)'/gm;

/** The names that a file uses and nothing declares. None if the compiler cannot run here. */
async function unknownNames(file: string): Promise<string[]> {
  const { command, args } = await findCompiler();
  const { stdout } = spawnSync(command, [...args, ...FLAGS, file], { encoding: 'utf8' });
  const errors = [...(stdout ?? '').matchAll(UNKNOWN)];
  return errors.filter(([, path]) => basename(path!) === basename(file)).map(([, , name]) => name!);
}

/** The score of a step with the code of a folder. */
export type Score = (root: string, code: string, step: Step) => Promise<number>;

/** A step that keeps its code. `unknown` is a name that the new code needs and the learner's file does not have. */
export type SkippedStep = Step & { readonly unknown?: string };

/** The steps to skip, because merging them would lower their own score or that of a later step. */
export async function wouldBreak(
  root: string,
  merged: ReadonlyMap<Step, string>,
  score: Score,
): Promise<SkippedStep[]> {
  const tryUpdate = async (texts: typeof merged, allowReference: boolean): Promise<Result> => {
    if (texts.size === 0) return { spared: [], usedReference: false };
    return inCopyOfSteps(root, [], (before) =>
      inCopyOfSteps(root, [], async (after) => {
        const dryRun = new DryRun({ root, before, after, score, allowReference });
        return { spared: await dryRun.spared(texts), usedReference: dryRun.usedReference };
      }),
    );
  };
  const { spared, usedReference } = await tryUpdate(merged, true);
  if (!usedReference) return spared;
  // A step may pass on top of an unfinished one, so check again without the reference solutions.
  const rest = new Map([...merged].filter(([step]) => !isAmong(spared, step)));
  return [...spared, ...(await tryUpdate(rest, false)).spared];
}

interface Result {
  readonly spared: SkippedStep[];
  readonly usedReference: boolean;
}

interface DryRunOptions {
  readonly root: string;
  readonly before: string;
  readonly after: string;
  readonly score: Score;
  readonly allowReference: boolean;
}

class DryRun {
  usedReference = false;
  readonly #options: DryRunOptions;

  constructor(options: DryRunOptions) {
    this.#options = options;
  }

  async spared(merged: ReadonlyMap<Step, string>): Promise<SkippedStep[]> {
    const { root, before, after, score, allowReference } = this.#options;
    const written = lookAt(root, 'steps');
    const known = reusableResults(root, written, {});
    const files = written.map(({ file }) => file);
    const lastBegun = files.findLastIndex((file) => file === 'own' || file === 'reference') + 1;
    const spared: SkippedStep[] = [];
    let hasChanged = false;
    for (const step of ALL_STEPS.slice(0, lastBegun)) {
      const file = files[indexOfStep(step.number)];
      const mine = file === 'missing' ? '' : readText(before, fileOf(step));
      const text = merged.get(step) ?? mine;
      // This also turns UTF-16 into UTF-8, as the update will.
      put(before, step, mine);
      put(after, step, text);
      const isNew = text !== mine;
      const isUnaffected = !isNew && !hasChanged && !this.usedReference;
      if (isUnaffected && (written[indexOfStep(step.number)]!.allReference || known.get(step.number)?.passed)) continue;
      const isBegun = file === 'own' || file === 'reference';
      let result = isBegun ? await score(root, after, step) : 0;
      const isRisky = isNew && file === 'own' && cannotBeTrusted(mine, text, result);
      const unknown = isNew && file === 'own' ? await this.#newUnknownName(step) : undefined;
      if (isBegun && isNew && (isRisky || unknown !== undefined || (await this.#isWorse(step, result)))) {
        spared.push(unknown === undefined ? step : { ...step, unknown });
        put(after, step, mine);
        result = await score(root, after, step);
      }
      const isTaken = isNew && !isAmong(spared, step);
      // An unchanged step still depends on the updated ones.
      if (isBegun && hasChanged && !isTaken && (await this.#isWorse(step, result))) return [...merged.keys()];
      hasChanged ||= isTaken;
      if (allowReference && result < DONE && indexOfStep(step.number) + 1 < lastBegun) await this.#useReference(step);
    }
    return spared;
  }

  /** After a rename, the step's own tests may still pass, and only a step that is not begun yet would fail. */
  async #newUnknownName(step: Step): Promise<string | undefined> {
    const { before, after } = this.#options;
    const now = await unknownNames(join(after, fileOf(step)));
    const already = now.length === 0 ? [] : await unknownNames(join(before, fileOf(step)));
    return now.find((name) => !already.includes(name));
  }

  async #isWorse(step: Step, result: number): Promise<boolean> {
    const { root, before, score } = this.#options;
    return result !== PERFECT && result < (await score(root, before, step));
  }

  /** Substitutes the reference for an unfinished step, which would keep later scores low and hide regressions. */
  async #useReference(step: Step): Promise<void> {
    const { root, before, after, score } = this.#options;
    const reference = solutionIfGiven(root, step);
    if (reference === undefined) return;
    this.usedReference = true;
    for (const folder of [before, after]) {
      // Later steps may use what the learner has added to this one, so we first try to fill only its open gaps.
      const completed = readPartialStep(filesOnDisk(root), folder, step)?.completed;
      put(folder, step, completed ?? reference);
      if (completed !== undefined && (await score(root, folder, step)) < DONE) put(folder, step, reference);
    }
  }
}

/** A step that cannot run, for example because of a missing package, may still be finished. */
function cannotBeTrusted(mine: string, merged: string, result: number): boolean {
  return result === DOES_NOT_RUN || (result !== PERFECT && !isFullyWritten(merged) && isFullyWritten(mine));
}

function isAmong(spared: readonly SkippedStep[], step: Step): boolean {
  return spared.some(({ number }) => number === step.number);
}

function put(folder: string, step: Step, text: string): void {
  replaceFile(join(folder, fileOf(step)), text);
}
