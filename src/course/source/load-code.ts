import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CreateNode, SelectPeers } from '../../gossip/types.ts';
import { brief } from '../../platform/text/brief.ts';
import { UsageError } from '../../terminal/usage.ts';
import { tellNoEsbuild } from './esbuild.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { fileOf, type Step } from '../content/steps.ts';
import { callerNode } from '../../host/node/caller-node.ts';
import { firstUnreadable, missingStep, diagnose, diagnoseImportError } from './diagnose.ts';
import { describeDiagnosis } from './diagnosis.ts';
import { jsonNodes } from '../challenge/json-node.ts';
import { loadIsolated } from '../challenge/load-isolated.ts';

/** The nodes of a step, made by the code in `folder`. Throws what the code throws while it loads. */
export async function loadCode(folder: string, step: Step): Promise<CreateNode> {
  const why = diagnose(join(folder, fileOf(step)));
  if (why !== undefined) throw new UsageError(describeDiagnosis(why, fileOf(step)));
  const module = (await import(pathToFileURL(join(folder, fileOf(step))).href).catch((error: unknown) => {
    const reason = firstUnreadable(folder, step) ?? missingStep(folder, error) ?? whyNotCompiled(error, folder);
    throw reason === undefined ? error : new UsageError(reason);
  })) as Record<string, unknown>;
  const name = step.entry === 'picker' ? 'selectPeers' : 'createNode';
  const exported = module[name];
  if (typeof exported !== 'function') {
    throw new UsageError(`${fileOf(step)} must export a function named ${name}; got ${brief(exported)}`);
  }
  if (step.entry === 'replica') return jsonNodes(loadIsolated(join(folder, fileOf(step))));
  return step.entry === 'picker' ? callerNode(exported as SelectPeers) : (exported as CreateNode);
}

function whyNotCompiled(error: unknown, folder: string): string | undefined {
  const diagnosis = diagnoseImportError(error);
  if (diagnosis === undefined) return tellNoEsbuild(error instanceof Error ? error.message : '');
  const { kind, file } = diagnosis;
  return describeDiagnosis(diagnosis, kind === 'missing-export' ? file : slashed(relative(folder, file)));
}
