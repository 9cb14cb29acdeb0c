import { join } from 'node:path';
import { withoutMarks } from '../../../course/content/gaps.ts';
import { solutionOf } from '../../../course/content/material.ts';
import { fileOf, type Step } from '../../../course/content/steps.ts';
import { alternativesOf, mistakesOf, type Variant } from '../../../course/content/variants.ts';
import { isHuntable } from '../../../explore/hunt/scenarios.ts';
import type { Finding } from '../finding.ts';
import { runJob } from '../../../runner/jobs/run-job.ts';
import type { Request, SearchJob } from './child.ts';

/** What small worlds say of some steps. */
export interface SmallWorlds {
  /** Right code that breaks a promise: then the promise is wrong, or the code. */
  readonly findings: readonly Finding[];
  /** The code of the mistakes that a small world shows. Where they stand changes when their messages do. */
  readonly shown: ReadonlySet<string>;
}

/** A way to write a step. */
interface Way {
  readonly step: Step;
  readonly isRight: boolean;
  readonly where: string;
  readonly source: string;
}

/** Searches the solutions, the other right ways and the known mistakes of these steps, all in one process. */
export async function searchSmallWorlds(root: string, steps: readonly Step[]): Promise<SmallWorlds> {
  const ways = steps.filter(isHuntable).flatMap((step) => waysOf(root, step));
  if (ways.length === 0) return { findings: [], shown: new Set() };
  const request: Request = { root, sources: ways.map(({ step, source }) => ({ step: step.number, source })) };
  const about = { step: steps[0]!, code: join(root, 'solutions') };
  const job = await runJob<SearchJob>(join(import.meta.dirname, 'child.ts'), request, about);
  if (!job.ok) {
    const { where } = ways[job.fault.round]!;
    return {
      findings: [{ where, problem: `crashed the counterexample search: ${job.fault.sentence}` }],
      shown: new Set(),
    };
  }
  const broken = ways.map((way, i) => ({ ...way, did: job.result[i] })).filter(({ did }) => did !== undefined);
  return {
    findings: broken
      .filter(({ isRight }) => isRight)
      .map(({ where, did }) => ({ where, problem: `should be correct, but violates an invariant: a node ${did}` })),
    shown: new Set(broken.filter(({ isRight }) => !isRight).map(({ source }) => source)),
  };
}

function waysOf(root: string, step: Step): Way[] {
  const solution = { where: `solutions/${fileOf(step)}`, source: withoutMarks(solutionOf(root, step)) };
  const told = (variants: readonly Variant[], isRight: boolean): Way[] =>
    // The tests tell of those whose lines are lost.
    variants.flatMap(({ where, source }) => (source === undefined ? [] : [{ step, isRight, where, source }]));
  return [
    { step, isRight: true, ...solution },
    ...told(alternativesOf(root, step), true),
    ...told(mistakesOf(root, step), false),
  ];
}
