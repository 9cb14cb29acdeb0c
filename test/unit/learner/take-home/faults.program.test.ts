/** Set FAULT_RUNS for a longer search, and FAULT_SEED for a different one. A failure is shrunk before it is shown. */
import { join } from 'node:path';
import fc from 'fast-check';
import { test } from 'vitest';
import { bundleLibrary } from '../../../../src/authoring/bench/serf/load-library.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { runScenario, scenarios } from './fault-model.ts';

const numRuns = Number(process.env.FAULT_RUNS ?? 8);
const seed = Number(process.env.FAULT_SEED ?? 1);

test(`the library keeps its promises in ${numRuns} random fault scenarios`, { timeout: numRuns * 20_000 }, async () => {
  const bundle = await bundleLibrary(join(ROOT, 'solutions'));
  const property = fc.asyncProperty(scenarios, (scenario) => runScenario(bundle, scenario));
  await fc.assert(property, { numRuns, seed });
});
