import type { Step } from '../../course/content/steps.ts';
import type { StepOutcome } from '../../runner/tests/outcome.ts';
import { TestRunner } from '../../runner/tests/runner.ts';
import type { Trial } from '../../runner/quick/run-tests.ts';
import { Workers } from '../../runner/quick/workers.ts';

/** A run of the tests of a step, and the environment of the process that does it. */
export interface Asked extends Trial {
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Runs the tests of steps against many solutions: in a few processes that live long, and where something
 * does not hold there, once more as the learner's loop runs them. Its word counts.
 */
export class Runners {
  readonly #root: string;
  readonly #quick: Workers;
  #learners: Promise<TestRunner> | undefined;
  /** A test runner runs one thing at a time. */
  #before: Promise<unknown> = Promise.resolve();

  constructor(root: string, most?: number) {
    this.#root = root;
    this.#quick = new Workers(root, most);
  }

  /** What `judge` finds wrong. It may be asked twice, and is right the second time. */
  async judge(step: Step, asked: Asked, judge: (outcome: StepOutcome) => string[]): Promise<string[]> {
    const { env, ...trial } = asked;
    const outcome = await this.#quick.run(step, trial, env);
    if (outcome !== undefined && judge(outcome).length === 0) return [];
    return judge(await this.#runAsLearners(step, asked));
  }

  /** One quick run. Undefined if the code does not load or does not return. */
  tryCode(step: Step, source: string, env: Asked['env']): Promise<StepOutcome | undefined> {
    return this.#quick.run(step, { source, untilFailure: true }, env);
  }

  async close(): Promise<void> {
    this.#quick.close();
    await (await this.#learners)?.close();
  }

  async #runAsLearners(step: Step, asked: Asked): Promise<StepOutcome> {
    const runner = await (this.#learners ??= TestRunner.open({ root: this.#root, code: 'solutions', ahead: true }));
    const run = this.#before.then(() => runner.run(step, asked));
    this.#before = run.catch(() => undefined);
    return run;
  }
}
