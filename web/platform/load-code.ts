/** Loads step code from the in-memory workshop folder. */
import type { CreateReplica } from '../../src/course/challenge/json-node.ts';
import { withPrivateModules, type ModuleHost } from '../../src/course/challenge/private-modules.ts';
import { fileOf, exportsOf, kindOf } from '../../src/course/content/steps.ts';
import type * as LoadCode from '../../src/course/source/load-code.ts';
import { UsageError } from '../../src/platform/refusal.ts';
import { createLoader, evaluate, resolveImport } from '../worker/learner-code.ts';
import { patienceSeconds } from './heartbeat.ts';
import { stopIfEndless } from './loop-limit.ts';
import { relative } from './path.ts';
import { storeCode } from '../../src/course/source/store-code.ts';
import { nodesOf } from '../../src/course/source/step-nodes.ts';

export const loadCode: typeof LoadCode.loadCode = async (folder, step) => {
  const path = relative('/', `${folder}/${fileOf(step)}`);
  const name = exportsOf(step)[0]!;
  const exported = stopIfEndless(patienceSeconds() * 1000, () => createLoader()(path))[name];
  if (typeof exported !== 'function') throw new UsageError(`${fileOf(step)} must export a function named ${name}`);
  const store = kindOf(step).hasApplications ? storeCode(folder) : undefined;
  if (store !== undefined) return loadCode(store.folder, store.step);
  return nodesOf(step, exported, () => loadIsolated(path));
};

/** The mounted file is always the source to run. */
export function loadIsolated<T = CreateReplica>(file: string, _source?: string, exported = 'createNode'): T {
  const host: ModuleHost = {
    resolve: resolveImport,
    evaluate: (path, module, require, globals) => evaluate(path, module.exports, require, globals),
  };
  return withPrivateModules(relative('/', file), host, exported) as T;
}

export function codeFolder(name: string): string {
  if (name !== 'steps' && name !== 'solutions') throw new UsageError(`--code ${name}: expected steps or solutions`);
  return `/${name}`;
}
