import { join } from 'node:path';
import { hasSolutions } from '../../course/content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { ALL_STEPS, standardScenario } from '../../course/content/steps.ts';
import { UsageError } from '../../terminal/usage.ts';
import type { Outcome } from '../jobs/job.ts';
import { describeLimit } from '../../host/failure/describe.ts';

/** Up to so many nodes, keys, updates a round, and letters in all writes, right code is far from every limit. */
const FEW_NODES = 1_000;
const FEW_KEYS = 100;
const FEW_UPDATES = 20_000;
const FEW_LETTERS = 100_000;
const ADVICE = 'use fewer nodes, keys or proxies, shorter values, or a smaller fanout';

/**
 * Refuses a run that was stopped for its size, so that right code is not blamed. What is too large depends on all
 * knobs together, and on the machine: the reference finds out.
 */
export async function refuseIfTooLarge(
  request: RunRequest,
  outcome: Outcome,
  play: (request: RunRequest) => Promise<Outcome>,
): Promise<void> {
  const limit = limitIn(outcome);
  if (limit === undefined) return;
  const code = join(ROOT, 'solutions');
  if (request.code === code) throw tooLarge(limit);
  if (isSmall(request)) return;
  // The step's own run comes first: it takes seconds, and code that is stopped there was not stopped for the size.
  const standard = await play({ ...request, scenario: standardScenario(ALL_STEPS[request.step - 1]!), trace: false });
  if (limitIn(standard) !== undefined) return;
  if (standard.fault === undefined && !hasSolutions(ROOT, request.step)) {
    throw new UsageError(`this code handles the standard run, so this run is probably too large (${limit}): ${ADVICE}`);
  }
  const isSlow = outcome.fault?.failure?.kind === 'timeout';
  const rounds = isSlow ? Math.max(1, outcome.fault!.round) : request.scenario.rounds;
  const itsLimit = limitIn(await play({ ...request, code, scenario: { ...request.scenario, rounds }, trace: false }));
  if (itsLimit !== undefined) throw tooLarge(itsLimit);
  // Right code may be much slower than the reference.
  if (!isSlow || standard.fault !== undefined) return;
  throw new UsageError(
    `this code handles the standard run but seems too slow for this run (a round ${limit}): ` +
      'use fewer nodes or keys; if the code is yours, the bonus task in step 01 speeds up selectPeers',
  );
}

function tooLarge(limit: string): UsageError {
  return new UsageError(`this run is too large even for the reference solution (${limit}): ${ADVICE}`);
}

function limitIn({ fault }: Outcome): string | undefined {
  return fault?.failure && describeLimit(fault.failure);
}

function isSmall({ step, scenario: { nodes, fanout, proxies, writes } }: RunRequest): boolean {
  // There may be a rumor about each member.
  const keys = Math.max(1, writes.length) + (ALL_STEPS[step - 1]!.membership === true ? nodes : 0);
  if (writes.reduce((sum, { key, value }) => sum + key.length + value.length, 0) > FEW_LETTERS) return false;
  return nodes <= FEW_NODES && keys <= FEW_KEYS && nodes * Math.max(fanout, proxies) * keys <= FEW_UPDATES;
}
