import { dirname, join } from 'node:path';
import { compileFunction } from 'node:vm';
import { buildSync } from 'esbuild';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, kindOf } from '../../../../src/course/content/step.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { Session, type SessionOptions } from '../../../../src/recording/session.ts';
import { INSTRUMENTS } from '../../../../src/recording/instruments.ts';
import { nodesOf } from '../../../../src/course/source/step-nodes.ts';

/** Compiles `source` in place of a step's solution. Each call of the result evaluates it anew. */
export function compileStep(number: number, source: string): () => CreateNode {
  const resolveDir = dirname(join(ROOT, 'solutions', fileOf(ALL_STEPS[number - 1]!)));
  const stdin = { contents: source, loader: 'ts', resolveDir } as const;
  const { outputFiles } = buildSync({ stdin, bundle: true, write: false, format: 'cjs', logLevel: 'silent' });
  const run = compileFunction(outputFiles[0]!.text, ['module']);
  return () => {
    const module = { exports: {} as { createNode: CreateNode } };
    run(module);
    const step = ALL_STEPS[number - 1]!;
    return kindOf(step).hasRuntime ? nodesOf(step, module.exports, () => undefined) : module.exports.createNode;
  };
}

export function solutionWith(number: number, original = '', replacement = ''): CreateNode {
  const source = solutionOf(ROOT, ALL_STEPS[number - 1]!);
  if (!source.includes(original)) throw new Error(`step ${number} does not contain ${original}`);
  return compileStep(number, source.replace(original, replacement))();
}

/** Plays the run of a `play` command, and inspects one node. */
export function inspect(args: string, createNode: CreateNode, node: number, options: Partial<SessionOptions> = {}) {
  const { scenario, step, app } = runForArguments(args.split(' '), 'solutions').request;
  const view = app ?? ALL_STEPS[step - 1]!.view;
  const session = new Session({ scenario, view, inspect: { node }, ...options }, createNode, INSTRUMENTS);
  session.record();
  return { history: session.history!, film: session.recording };
}
