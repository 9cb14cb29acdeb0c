/** Set FAULT_RUNS for a longer search, and FAULT_SEED for a different one. A failure is shrunk before it is shown. */
import * as fc from 'fast-check';
import { test } from 'vitest';
import { bundleLibrary } from '../bench/load-library.ts';
import { runScenario, scenarios } from './fault-model.ts';
import { SOLUTIONS, solutionFolder } from './members.ts';

const numRuns = Number(process.env.FAULT_RUNS ?? 4);
const seed = Number(process.env.FAULT_SEED ?? 1);

test.for(SOLUTIONS)(
  `the library keeps its promises in ${numRuns} random fault scenarios on the %s solution`,
  { timeout: numRuns * 60_000 },
  async (solution) => {
    const bundle = await bundleLibrary(solutionFolder(solution));
    const property = fc.property(scenarios, (scenario) => runScenario(bundle, scenario));
    await fc.assert(property, { numRuns, seed: seed + SOLUTIONS.indexOf(solution) });
  },
);
