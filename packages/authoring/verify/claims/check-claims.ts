/** Checks that the stated outcomes hold on several solutions and seeds. */
import { join } from 'node:path';
import { isMet, type Condition } from '../../../../src/course/claims/claims.ts';
import type { Figure } from '../../../../src/course/claims/measures.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { SOLUTION_STYLES } from '../../../../src/course/content/variants.ts';
import { styledFolder } from '../../../../src/course/source/code-folder.ts';
import { inCopyOfSteps } from '../../../../src/course/source/workspace.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import type { ClaimedRun, Measurement } from '../../../../src/runner/claims/measure.ts';
import { measureRuns } from '../../../../src/runner/claims/measure-runs.ts';
import type { Finding } from '../finding.ts';
import { checkDecisions } from './check-decisions.ts';
import { checkEndings } from './check-endings.ts';
import { claimsIn, pagesWithClaims, type PageClaim } from './find-claims.ts';

export interface ClaimOptions {
  /** How many consecutive seeds to run, starting with the page's own. */
  readonly seeds?: number | undefined;
  /** Code folders by name. The default is the reference, plain and unusual solutions. */
  readonly code?: Readonly<Record<string, string>> | undefined;
  /** Leaves the plain and unusual solutions out of that default. */
  readonly referenceOnly?: boolean | undefined;
}

const DEFAULT_SEEDS = 3;
/** The median of fewer runs varies too much. */
const MIN_SEEDS_FOR_MEDIAN = 9;

/** Checks the claims about runs of `step`, on whichever page they are, and how its kept solutions' runs end. */
export async function checkClaims(
  root: string,
  step: Step,
  options: ClaimOptions = {},
): Promise<{ findings: Finding[]; checked: string[] }> {
  const {
    seeds = DEFAULT_SEEDS,
    code = options.referenceOnly === true ? referenceSolution(root) : keptSolutions(root),
  } = options;
  const found = pagesWithClaims(root).flatMap((page) => claimsIn(root, page));
  const findings = found.filter((each) => 'problem' in each);
  const claims = found.filter((each) => 'step' in each).filter((claim) => claim.step.number === step.number);
  const byFolder = Object.entries(code).map(async ([name, folder]): Promise<Finding[]> => {
    const problems = await inCopyOfSteps(root, [], (copy) => checkFolder(copy, claims, seeds), folder);
    if (options.code === undefined)
      problems.push(...(await checkEndings(step, folder, seeds)), ...(await checkDecisions(root, step, folder)));
    return problems.map(({ where, problem }) => ({ where, problem: `${problem} (--code ${name})` }));
  });
  findings.push(...(await Promise.all(byFolder)).flat());
  return { findings, checked: [`${claims.length} ${claims.length === 1 ? 'claim' : 'claims'}`] };
}

function referenceSolution(root: string): Record<string, string> {
  return { solutions: join(root, 'solutions') };
}

export function keptSolutions(root: string): Record<string, string> {
  const styled = SOLUTION_STYLES.map((style) => [style, styledFolder(root, style)] as const);
  return { ...referenceSolution(root), ...Object.fromEntries(styled) };
}

/** `folder` is a disposable copy. Each known mistake is written into it, to import that code's earlier steps. */
async function checkFolder(folder: string, claims: readonly PageClaim[], seeds: number): Promise<Finding[]> {
  const runs = claims.map((claim) => {
    if (claim.mistake === undefined) return seededRuns(claim, seeds);
    const index = claims.findIndex(({ mistake }) => mistake === claim.mistake);
    const step = { ...claim.step, file: `mistake-${index}.ts` };
    replaceFile(join(folder, fileOf(step)), claim.mistake);
    return seededRuns({ ...claim, step }, seeds);
  });
  const remaining = [...(await measureRuns(folder, runs.flat()))];
  return claims.flatMap((claim, index) => {
    const measurements = remaining.splice(0, runs[index]!.length);
    return problemsOf(claim, measurements).map((problem) => ({ where: claim.where, problem }));
  });
}

function seededRuns({ step, scenario, conditions, app, isObvious }: ClaimedRun, seeds: number): ClaimedRun[] {
  const hasMedian = conditions.some((condition) => condition.seeds === 'median');
  const length = hasMedian ? Math.max(seeds, MIN_SEEDS_FOR_MEDIAN) : seeds;
  return Array.from({ length }, (_, n) => ({
    step,
    conditions,
    app,
    isObvious,
    scenario: { ...scenario, seed: scenario.seed + n },
  }));
}

function problemsOf({ conditions, scenario }: PageClaim, measurements: readonly Measurement[]): string[] {
  const failed = measurements.find((each) => 'fault' in each);
  if (failed !== undefined) return [`has a claim whose run fails: ${failed.fault}`];
  return conditions.flatMap((condition, index) => {
    const figures = measurements.filter((each) => 'figures' in each).map((each) => each.figures[index]!);
    if (holds(condition, figures)) return [];
    return [`claims ${condition.text}, but the seeds from ${scenario.seed} give ${figures.join(', ')}`];
  });
}

function holds(condition: Condition, figures: readonly Figure[]): boolean {
  if (condition.seeds === 'quoted') return isMet(condition, figures[0]!);
  if (condition.seeds === 'every') return figures.every((figure) => isMet(condition, figure));
  // A round that never came sorts last.
  const sorted = figures.map((figure) => (typeof figure === 'number' ? figure : Infinity)).sort((a, b) => a - b);
  return isMet(condition, sorted[Math.floor(sorted.length / 2)]!);
}
