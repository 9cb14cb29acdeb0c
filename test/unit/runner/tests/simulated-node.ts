import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import type { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { ROOT } from '../../support/cli.ts';

const PUSH = '02-push/push.ts';
const BODY = 'if (updates.length === 0) return [];';

/** Asserts that an error thrown in a simulated node is reported with its source line. */
export async function expectLineInSimulatedNode(runner: TestRunner): Promise<void> {
  const wrong = `if (setup.members.length === 40) (undefined as any).length;\n${BODY}`;
  const source = readFileSync(join(ROOT, 'solutions', PUSH), 'utf8').replace(BODY, wrong);
  const outcome = await runner.run(STEPS[1]!, { source });
  const failed = outcome.tests.find(({ passed }) => !passed)!;
  expect(failed.message).toMatch(/^node \d+, round \d+: handle\(.*\) threw TypeError: /);
  const line = source.split('\n').findIndex((text) => text.includes('undefined as any')) + 1;
  expect(failed.place).toMatchObject({ file: `solutions/${PUSH}`, line });
}
