/** Loads step code from the in-memory workshop folder. */
import { jsonNodes, type CreateReplica } from '../../src/course/challenge/json-node.ts';
import { withPrivateModules } from '../../src/course/challenge/private-modules.ts';
import { fileOf } from '../../src/course/content/steps.ts';
import type * as LoadCode from '../../src/course/source/load-code.ts';
import type { CreateNode, SelectPeers } from '../../src/gossip/types.ts';
import { callerNode } from '../../src/host/node/caller-node.ts';
import { UsageError } from '../../src/terminal/usage.ts';
import { createLoader, evaluate, resolveImport } from '../worker/learner-code.ts';
import { patienceSeconds } from './heartbeat.ts';
import { stopIfEndless } from './loop-limit.ts';
import { relative } from './path.ts';

export const loadCode: typeof LoadCode.loadCode = async (folder, step) => {
  const path = relative('/', `${folder}/${fileOf(step)}`);
  const name = step.entry === 'picker' ? 'selectPeers' : 'createNode';
  const exported = stopIfEndless(patienceSeconds() * 1000, () => createLoader()(path))[name];
  if (typeof exported !== 'function') throw new UsageError(`${fileOf(step)} must export a function named ${name}`);
  if (step.entry === 'replica') return jsonNodes(loadIsolated(path));
  return step.entry === 'picker' ? callerNode(exported as SelectPeers) : (exported as CreateNode);
};

export function loadIsolated(file: string): CreateReplica {
  return withPrivateModules(relative('/', file), {
    resolve: resolveImport,
    evaluate: (path, module, require, globals) => evaluate(path, module.exports, require, globals),
  });
}

export function codeFolder(name: string): string {
  if (name !== 'steps' && name !== 'solutions') throw new UsageError(`--code ${name}: expected steps or solutions`);
  return `/${name}`;
}
