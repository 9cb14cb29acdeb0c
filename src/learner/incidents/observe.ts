/** Runs an investigation's queries in a child process, or reads their published results. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Observation, Observe } from '../../course/incidents/investigation.ts';
import { observationFile, planRun } from '../../course/incidents/queries.ts';
import { codeFolder } from '../../course/source/code-folder.ts';
import { needsDemo } from '../../course/source/edition.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { measureRuns } from '../../runner/claims/measure-runs.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';

/** The learner's code failed in an incident's run. */
export class IncidentFault extends Error {}

export function observerOf(ownCode: string): Observe {
  return async (query, isReference) => {
    const run = planRun(query, runForArguments);
    const { step, scenario } = run;
    if (isReference && needsDemo(join(ROOT, 'solutions'), step)) {
      const file = join(ROOT, observationFile(run));
      if (!existsSync(file)) return undefined;
      return { ...(JSON.parse(gunzipSync(readFileSync(file)).toString()) as Observation), scenario };
    }
    const [measured] = await measureRuns(codeFolder(isReference ? 'solutions' : ownCode, step), [run]);
    if ('fault' in measured!) throw new IncidentFault(`The incident cannot run: ${measured.fault}`);
    return { ...measured!, scenario };
  };
}

/** Answers equal queries with one run. The code must not change in the meantime. */
export function sharingRuns(observe: Observe): Observe {
  const runs = new Map<string, ReturnType<Observe>>();
  return (query, isReference) => {
    const key = JSON.stringify([query, isReference]);
    if (!runs.has(key)) runs.set(key, observe(query, isReference));
    return runs.get(key)!;
  };
}
