import { starterOf, todosOf } from '../../../src/course/content/gaps.ts';
import { parsePartialStep } from '../../../src/course/source/partial-step.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { alternativesOf, mistakesOf, type Mistake, type Variant } from '../../../src/course/content/variants.ts';
import type { StepOutcome } from '../../../src/runner/tests/outcome.ts';
import type { Finding } from './finding.ts';
import { judgeDeclarations, judgeGap, judgeMistake, judgeRight, judgeStarter, seenFailure } from './judge.ts';
import { isHintRight } from './hint-accuracy.ts';
import { messageLinesOf, updateMessages, type MessageLines } from './mistake-messages.ts';
import type { Trial } from '../../../src/runner/quick/run-tests.ts';
import type { Runners } from './pooled-test-runner.ts';

/** What came of running the tests of a step against everything they must tell apart. */
export interface Runs {
  readonly findings: readonly Finding[];
  readonly tests: number;
  readonly gaps: number;
  readonly mistakes: number;
  readonly alternatives: number;
  /** What learners with each mistake would see, in the order in which they are told. */
  readonly seen: readonly Seen[];
}

export interface Seen {
  readonly mistake: Variant;
  /** The first test that fails. */
  readonly by: string;
  readonly reads: MessageLines;
  /** Is the hint for the faulty gap? Undefined if there is no choice of gaps. */
  readonly hinted: boolean | undefined;
}

export interface RunsOptions {
  /** Under how many other seeds the step tests run, in place of those that learners see. */
  readonly outerSeeds?: number;
  /** Which wrong and other right solutions are run, by their place in the list. Unless told: all, and each gap by itself. */
  readonly wanted?: (variant: Variant, place: number) => boolean;
}

/** The environment variable that shifts the seeds, as read in `test/support/seed.ts`: one seed, or `1-100`. */
const OUTER_SEED = 'RUMOR_OUTER_SEED';

const SEEN_BY_LEARNERS = '0';

export async function runStep(root: string, step: Step, runners: Runners, options: RunsOptions): Promise<Runs> {
  const solution = solutionOf(root, step);
  const todos = todosOf(solution, step.number);
  const wanted = options.wanted ?? (() => true);
  const mistakes = mistakesOf(root, step).filter(wanted);
  const alternatives = alternativesOf(root, step).filter(wanted);
  const gaps = options.wanted === undefined && todos.length > 1 ? todos : [];
  const seen = new Map<Variant, Omit<Seen, 'hinted'> & { readonly outcome: StepOutcome }>();
  const where = `solutions/${fileOf(step)}`;
  let tests = 0;

  const run = async (about: string, trial: Trial, judge: (outcome: StepOutcome) => string[]): Promise<Finding[]> => {
    const under = async (seeds: string): Promise<Finding[]> => {
      const problems = await runners.judge(step, { ...trial, env: { [OUTER_SEED]: seeds } }, judge);
      return problems.map((problem) => ({ where: about, problem: seeds === SEEN_BY_LEARNERS ? problem : `under outer seed ${seeds}, ${problem}` }));
    };
    const { outerSeeds = 0 } = options;
    if (outerSeeds === 0) return under(SEEN_BY_LEARNERS);
    // Most code is the same in one process, and that saves a hundred. Code that remembers is not.
    if ((await under(`1-${outerSeeds}`)).length === 0) return [];
    const apart = await Promise.all(Array.from({ length: outerSeeds }, (_, i) => under(String(i + 1))));
    return apart.flat();
  };

  const runVariant = async (variant: Variant, trial: Trial, judge: (outcome: StepOutcome, source: string) => string[]): Promise<Finding[]> => {
    const { source } = variant;
    if (source === undefined) return [{ where: variant.where, problem: `cannot be applied to the solution: ${variant.lost}` }];
    return run(variant.where, { ...trial, source }, (outcome) => judge(outcome, source));
  };

  const findings = await Promise.all([
    run(where, { source: starterOf(solution, step.number) }, (outcome) => [...judgeStarter(outcome, todos), ...judgeDeclarations(outcome, parsePartialStep(solution, solution)?.gaps ?? [])]),
    ...gaps.map((todo, i) => run(where, { source: starterOf(solution, step.number, i) }, (outcome) => judgeGap(outcome, todo))),
    // As long as gaps are open, the reference stands in for them, each on one line.
    run(where, { source: parsePartialStep(starterOf(solution, step.number), solution)?.completed }, (outcome) => judgeRight(outcome, true)),
    run(where, {}, (outcome) => {
      tests = outcome.tests.length;
      return judgeRight(outcome, true);
    }),
    ...alternatives.map((each) => runVariant(each, {}, (outcome) => judgeRight(outcome, claimsFurther(each)))),
    ...mistakes.map((each) =>
      runVariant(each, { untilFailure: !mayCrash(each) }, (outcome, source) => {
        const failure = seenFailure(outcome);
        const reads = failure === undefined ? [] : messageLinesOf(root, step, source, failure);
        if (failure !== undefined) seen.set(each, { mistake: each, by: failure.title, reads, outcome });
        // Under other seeds a message may name other nodes.
        const kept = options.outerSeeds === undefined ? each : { ...each, reads: { language: 'text', line: 0, lines: reads } };
        return judgeMistake(kept, outcome, reads);
      }),
    ),
  ]);
  // Most mistakes in one gap become the same code once that gap is replaced.
  const tried = new Map<string, Promise<StepOutcome | undefined>>();
  const tryCode = (source: string): Promise<StepOutcome | undefined> => {
    if (!tried.has(source)) tried.set(source, runners.runQuickly(step, { source, untilFailure: true, env: { [OUTER_SEED]: SEEN_BY_LEARNERS } }));
    return tried.get(source)!;
  };
  const withHints = mistakes.flatMap((each) => seen.get(each) ?? []).map(async ({ outcome, ...rest }): Promise<Seen> => {
    const hinted = options.outerSeeds === undefined ? await isHintRight(outcome, rest.mistake.source!, solution, tryCode) : undefined;
    return { ...rest, hinted };
  });
  return {
    findings: findings.flat(),
    tests,
    gaps: todos.length,
    mistakes: mistakes.length,
    alternatives: alternatives.length,
    seen: await Promise.all(withHints),
  };
}

/** A crash is shown on its simplest example, which only a run of all tests finds. */
export function mayCrash({ reads }: Mistake): boolean {
  return reads === undefined || reads.lines.some((text) => /^ +at {2,}/.test(text));
}

/** Runs only a step's known mistakes, and records their messages. Reports the mistakes that produce none. */
export async function recordMessages(root: string, step: Step, runners: Runners): Promise<Finding[]> {
  const messages = new Map<string, MessageLines>();
  const runs = mistakesOf(root, step).map(async (mistake): Promise<Finding[]> => {
    const { source, where } = mistake;
    if (source === undefined) return [{ where, problem: `cannot be applied to the solution: ${mistake.lost}` }];
    const trial = { source, untilFailure: !mayCrash(mistake), env: { [OUTER_SEED]: SEEN_BY_LEARNERS } };
    // A changed message counts as a problem here, so that Vitest confirms it before it is recorded.
    const problems = await runners.judge(step, trial, (outcome) => {
      const failure = seenFailure(outcome);
      if (failure === undefined) messages.delete(where);
      else messages.set(where, messageLinesOf(root, step, source, failure));
      return judgeMistake(mistake, outcome, messages.get(where) ?? []);
    });
    return messages.has(where) ? [] : problems.map((problem) => ({ where, problem }));
  });
  const findings = (await Promise.all(runs)).flat();
  if (messages.size > 0) updateMessages(root, step, messages);
  return findings;
}

/** Runs the solution of a step alone. */
export async function runSolution(step: Step, runners: Runners, outerSeed: number): Promise<string[]> {
  return runners.judge(step, { env: { [OUTER_SEED]: String(outerSeed) } }, (outcome) => judgeRight(outcome, true));
}

/** An alternative says so when it does the further tasks too. */
function claimsFurther({ title }: Variant): boolean {
  return /the (bonus|further) tasks? too$/.test(title);
}
