/** Tries an update on two copies of `steps/`: one stays as it is, and one gets the new code, step by step. */
import { spawnSync } from 'node:child_process';
import { basename, join } from 'node:path';
import { hasTodo } from '../../course/content/gaps.ts';
import { readText, solutionIfGiven } from '../../course/content/material.ts';
import { ALL_STEPS, fileOf, type Step } from '../../course/content/steps.ts';
import { findCompiler } from '../../course/source/compiler.ts';
import { howFar } from '../../course/source/partial-step.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { lookAt } from './standing.ts';
import { DOES_NOT_RUN, DONE, PERFECT } from './test-steps.ts';
import { inCopyOfSteps } from '../../course/source/workspace.ts';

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
export type Spared = Step & { readonly unknown?: string };

/** The steps that must not get these texts, because they or a later one would be worse. */
export async function wouldBreak(root: string, merged: ReadonlyMap<Step, string>, score: Score): Promise<Spared[]> {
  const rehearse = async (texts: typeof merged, withStandIns: boolean): Promise<Result> => {
    if (texts.size === 0) return { spared: [], hasStoodIn: false };
    return inCopyOfSteps(root, [], (before) =>
      inCopyOfSteps(root, [], async (after) => {
        const rehearsal = new Rehearsal({ root, before, after, score, withStandIns });
        return { spared: await rehearsal.spared(texts), hasStoodIn: rehearsal.hasStoodIn };
      }),
    );
  };
  const { spared, hasStoodIn } = await rehearse(merged, true);
  if (!hasStoodIn) return spared;
  // A step may pass on an earlier one that is not done, and it must go on passing there too.
  const rest = new Map([...merged].filter(([step]) => !isAmong(spared, step)));
  return [...spared, ...(await rehearse(rest, false)).spared];
}

interface Result {
  readonly spared: Spared[];
  readonly hasStoodIn: boolean;
}

interface Stage {
  readonly root: string;
  readonly before: string;
  readonly after: string;
  readonly score: Score;
  readonly withStandIns: boolean;
}

class Rehearsal {
  hasStoodIn = false;
  readonly #stage: Stage;

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  async spared(merged: ReadonlyMap<Step, string>): Promise<Spared[]> {
    const { root, before, after, score, withStandIns } = this.#stage;
    const files = lookAt(root, 'steps').map(({ file }) => file);
    const lastBegun = files.findLastIndex((file) => file === 'own' || file === 'reference') + 1;
    const spared: Spared[] = [];
    let hasChanged = false;
    for (const step of ALL_STEPS.slice(0, lastBegun)) {
      const file = files[step.number - 1];
      const mine = file === 'missing' ? '' : readText(before, fileOf(step));
      const text = merged.get(step) ?? mine;
      // This also turns UTF-16 into UTF-8, as the update will.
      put(before, step, mine);
      put(after, step, text);
      const isNew = text !== mine;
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
      // A step that stays as it is stands on those that change.
      if (isBegun && hasChanged && !isTaken && (await this.#isWorse(step, result))) return [...merged.keys()];
      hasChanged ||= isTaken;
      if (withStandIns && result < DONE && step.number < lastBegun) await this.#standIn(step);
    }
    return spared;
  }

  /** After a rename, the step's own tests may still pass, and only a step that is not begun yet would fail. */
  async #newUnknownName(step: Step): Promise<string | undefined> {
    const { before, after } = this.#stage;
    const now = await unknownNames(join(after, fileOf(step)));
    const already = now.length === 0 ? [] : await unknownNames(join(before, fileOf(step)));
    return now.find((name) => !already.includes(name));
  }

  async #isWorse(step: Step, result: number): Promise<boolean> {
    const { root, before, score } = this.#stage;
    return result !== PERFECT && result < (await score(root, before, step));
  }

  /** A step that is not done keeps all later scores low, and that would hide any harm. So the reference helps out. */
  async #standIn(step: Step): Promise<void> {
    const { root, before, after, score } = this.#stage;
    const reference = solutionIfGiven(root, step);
    if (reference === undefined) return;
    this.hasStoodIn = true;
    for (const folder of [before, after]) {
      // Later steps may use what the learner has added to this one, so we first try to fill only its open gaps.
      const completed = howFar(root, folder, step)?.completed;
      put(folder, step, completed ?? reference);
      if (completed !== undefined && (await score(root, folder, step)) < DONE) put(folder, step, reference);
    }
  }
}

/** A step that does not run, as when it imports a missing package, may be finished all the same. */
function cannotBeTrusted(mine: string, merged: string, result: number): boolean {
  return result === DOES_NOT_RUN || (result !== PERFECT && hasTodo(merged) && !hasTodo(mine));
}

function isAmong(spared: readonly Spared[], step: Step): boolean {
  return spared.some(({ number }) => number === step.number);
}

function put(folder: string, step: Step, text: string): void {
  replaceFile(join(folder, fileOf(step)), text);
}
