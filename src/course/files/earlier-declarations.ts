/**
 * Up to 0.7.0, an instructor declared steps and points by editing these files. An upgrade leaves an edited one in
 * place, and `update` converts it. Until then, this copy has another course than the one that its students have.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../platform/refusal.ts';
import { MANIFEST_FILE } from '../source/edition.ts';

export const EARLIER_FILES = [
  'src/course/content/steps.ts',
  'src/course/content/stress-runs.ts',
  'src/grade/scoring/rubrics.ts',
];

export const CONVERT_BY_HAND = 'See "Steps and points from 0.7.0" in docs/upgrading.md';

/** In a student edition, they are only left over from the previous one. */
export function earlierDeclarations(root: string): string[] {
  if (existsSync(join(root, MANIFEST_FILE))) return [];
  return EARLIER_FILES.filter((name) => existsSync(join(root, name)));
}

export function refuseEarlierDeclarations(root: string): void {
  const names = earlierDeclarations(root);
  if (names.length === 0) return;
  throw new UsageError(
    `your changes to ${names.join(' and ')} have no effect in this version, so steps or points would be wrong. ` +
      `Run node rumor update, which moves them into the steps' folders. ${CONVERT_BY_HAND}`,
  );
}
