import { join } from 'node:path';
import { expect, test } from 'vitest';
import { measureScorecard } from '../scorecard/scorecard.ts';
import { ROOT } from '../../../test/unit/support/cli.ts';

test('step 07 converges on every level, as lesson 09 says, but is too expensive when idle', async () => {
  const { designs } = await measureScorecard(join(ROOT, 'solutions'), { seed: 1 });
  const { levels } = designs.find(({ name }) => name === 'step 07')!;
  expect(levels.map(({ rounds }) => rounds !== undefined)).toEqual([true, true, true, true, true]);
  expect(levels[4]!.passed).toBe(false);
});
