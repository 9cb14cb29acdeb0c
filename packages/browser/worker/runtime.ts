/** Loads step code from the folder in memory, and limits its loops. */
import { withPrivateModules } from '../../../src/course/challenge/private-modules.ts';
import { exportsOf, fileOf, kindOf, type Step } from '../../../src/course/content/step.ts';
import { nodesOf } from '../../../src/course/source/step-nodes.ts';
import { storeCode } from '../../../src/course/source/store-code.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { forbidWhileLoading } from '../../../src/host/node/forbid-globals.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import type { Runtime } from '../../../src/runner/jobs/runtime.ts';
import { WORKSHOP } from './files.ts';
import { createLoader, evaluate, resolveImport } from './learner-code.ts';
import { countCall, PATIENCE_MS, stopIfEndless } from './loop-limit.ts';
import { normalize } from '../../../src/course/source/import-candidates.ts';

export const BROWSER: Runtime = {
  files: WORKSHOP,
  loadCode,
  loadIsolated,
  stopIfEndless,
  patience: () => PATIENCE_MS,
  countCall,
  // The page's own timeout replaces the watchdog thread.
  watchStepCode() {},
  stopWatching() {},
};

async function loadCode(folder: string, step: Step): Promise<CreateNode> {
  const name = exportsOf(step)[0]!;
  const module = whileLoading(() => createLoader()(normalize(`${folder}/${fileOf(step)}`)));
  if (typeof module[name] !== 'function') throw new UsageError(`${fileOf(step)} must export a function named ${name}`);
  const store = kindOf(step).hasApplications ? storeCode(WORKSHOP, folder) : undefined;
  if (store !== undefined) return loadCode(store.folder, store.step);
  return nodesOf(step, module, () => loadIsolated(folder, step));
}

/** Runs the top level of step code. */
export function whileLoading<T>(load: () => T): T {
  const endBan = forbidWhileLoading();
  try {
    return stopIfEndless(PATIENCE_MS, load);
  } finally {
    endBan();
  }
}

function loadIsolated<T>(folder: string, step: Step, exported = 'createNode'): T {
  return withPrivateModules(
    normalize(`${folder}/${fileOf(step)}`),
    {
      resolve: resolveImport,
      evaluate: (path, module, require, globals) => evaluate(path, module.exports, require, globals),
    },
    exported,
  ) as T;
}
