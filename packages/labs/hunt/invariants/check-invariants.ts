import type { NodeConfig, Snapshot } from '../node-snapshot.ts';
import { suspicion } from './suspicion.ts';
import { replies } from './replies.ts';
import { probing } from './probing.ts';
import { antiEntropy } from './anti-entropy.ts';
import { cooling, pushing } from './spreading.ts';
import { refutation } from './refutation.ts';
import { lastWriterWins } from './last-writer-wins.ts';
import type { Mismatch, Invariant } from './invariant.ts';
import { hasFeature } from '../../../../src/course/content/course-steps.ts';

/** Only the first violation is reported, so causes are listed before their consequences. */
const INVARIANTS: readonly Invariant[] = [
  lastWriterWins,
  suspicion,
  refutation,
  cooling,
  replies,
  pushing,
  probing,
  antiEntropy,
];

export function checkInvariants(
  now: Snapshot,
  config: NodeConfig,
  step: number,
): (Mismatch & Pick<Invariant, 'description' | 'isAboutMessages'>) | undefined {
  for (const { description, isAboutMessages, needs, check } of INVARIANTS) {
    if (needs !== undefined && !hasFeature(step, needs)) continue;
    const mismatch = check(now, config, step);
    if (mismatch !== undefined) return { ...mismatch, description: mismatch.rule ?? description, isAboutMessages };
  }
  return undefined;
}
