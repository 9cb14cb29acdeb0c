import { join } from 'node:path';
import { hasSolutions } from '../../course/content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { stepAt } from '../../course/content/course-steps.ts';
import { standardScenario } from '../../course/content/step-runs.ts';
import { UsageError } from '../../platform/refusal.ts';
import type { Outcome } from '../jobs/job.ts';
import { describeLimit } from '../../host/failure/describe.ts';

/** Below these sizes, correct code is far from every limit. Updates are per round; characters cover all writes. */
const FEW_NODES = 1_000;
const FEW_KEYS = 100;
const FEW_UPDATES = 20_000;
const FEW_CHARACTERS = 100_000;
const ADVICE = 'use fewer nodes, keys or proxies, shorter values, or a smaller fanout';

/**
 * Throws a usage error if a run was stopped because of its size, so that correct code is not blamed. The threshold
 * depends on all the settings and on the machine, so this tries the same run with the reference solution.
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
  // Try the standard run first. It is quick, and if it also hits a limit, size is not the cause.
  const standard = await play({ ...request, scenario: standardScenario(stepAt(request.step)), trace: false });
  if (limitIn(standard) !== undefined) return;
  if (standard.fault === undefined && !hasSolutions(ROOT, request.step)) {
    throw new UsageError(`this code handles the standard run, so this run is probably too large (${limit}): ${ADVICE}`);
  }
  const isSlow = outcome.fault?.failure?.kind === 'timeout';
  const rounds = isSlow ? Math.max(1, outcome.fault!.round) : request.scenario.rounds;
  const referenceLimit = limitIn(
    await play({ ...request, code, scenario: { ...request.scenario, rounds }, trace: false }),
  );
  if (referenceLimit !== undefined) throw tooLarge(referenceLimit);
  // Correct code may be much slower than the reference.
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
  const keys = Math.max(1, writes.length) + (stepAt(step).membership === true ? nodes : 0);
  if (writes.reduce((sum, { key, value }) => sum + key.length + value.length, 0) > FEW_CHARACTERS) return false;
  return nodes <= FEW_NODES && keys <= FEW_KEYS && nodes * Math.max(fanout, proxies) * keys <= FEW_UPDATES;
}
