import { join } from 'node:path';
import { withoutMarks } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { alternativesOf, mistakesOf, type Variant } from '../../../../src/course/content/variants.ts';
import { isHuntable } from '../../../labs/results.ts';
import type { Finding } from '../finding.ts';
import { runJob } from '../../../../src/runner/jobs/run-job.ts';
import type { Request, SearchJob } from './child.ts';

export interface VariantSearch {
  /** Supposedly correct code that violates an invariant. Either the code or the invariant is wrong. */
  readonly findings: readonly Finding[];
  /** The mistakes that have a counterexample, identified by source because updating messages shifts their lines. */
  readonly shown: ReadonlySet<string>;
}

interface Implementation {
  readonly step: Step;
  readonly isRight: boolean;
  readonly where: string;
  readonly source: string;
}

/** Searches the solutions, alternatives and known mistakes of these steps for counterexamples, in one process. */
export async function searchVariants(root: string, steps: readonly Step[]): Promise<VariantSearch> {
  const implementations = steps.filter(isHuntable).flatMap((step) => implementationsOf(root, step));
  if (implementations.length === 0) return { findings: [], shown: new Set() };
  const request: Request = {
    root,
    sources: implementations.map(({ step, source }) => ({ step: step.number, source })),
  };
  const options = { step: steps[0]!, code: join(root, 'solutions') };
  const job = await runJob<SearchJob>(join(import.meta.dirname, 'child.ts'), request, options);
  if (!job.ok) {
    const { where } = implementations[job.fault.round]!;
    return {
      findings: [{ where, problem: `crashed the counterexample search: ${job.fault.sentence}` }],
      shown: new Set(),
    };
  }
  const broken = implementations
    .map((each, i) => ({ ...each, did: job.result[i] }))
    .filter(({ did }) => did !== undefined);
  return {
    findings: broken
      .filter(({ isRight }) => isRight)
      .map(({ where, did }) => ({ where, problem: `should be correct, but violates an invariant: a node ${did}` })),
    shown: new Set(broken.filter(({ isRight }) => !isRight).map(({ source }) => source)),
  };
}

function implementationsOf(root: string, step: Step): Implementation[] {
  const solution = { where: `solutions/${fileOf(step)}`, source: withoutMarks(solutionOf(root, step)) };
  const fromVariants = (variants: readonly Variant[], isRight: boolean): Implementation[] =>
    // Variants whose diff no longer applies are reported by the test run.
    variants.flatMap(({ where, source }) => (source === undefined ? [] : [{ step, isRight, where, source }]));
  return [
    { step, isRight: true, ...solution },
    ...fromVariants(alternativesOf(root, step), true),
    ...fromVariants(mistakesOf(root, step), false),
  ];
}
