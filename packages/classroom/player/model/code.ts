import { nearMiss } from '../../../../src/course/source/misnamed-steps.ts';
import { CLUSTER_STEP, findStep, stepAt } from '../../../../src/course/content/course-steps.ts';
import { fileOf, kindOf, labelOf } from '../../../../src/course/content/step.ts';
import type { CreateNode, SelectPeers } from '../../../../src/gossip/types.ts';
import { callerNode } from '../../../../src/host/node/caller-node.ts';
import { mistakes, reliable, solutions, standalone } from 'virtual:course';
import { sortedByCoin, type Runtime, type Settings } from '../../../canvas/runs.ts';
import { simulatedNode, simulatedReliableNode } from './standalone.ts';
import * as presenter from './presenter-code.ts';
import { memberNodes, type MemberCode } from '../../../../src/sim/members/member-host.ts';

/** Whose code runs: the reference solutions, or the presenter's own (dev server only). */
export type Code = 'solutions' | 'steps';

type Loaders = Record<string, () => Promise<unknown>>;

/** The keys of `steps` are paths from this folder. */
const TO_ROOT = '../../../../';

let steps: Loaders = presenter.steps;
let lastProblem: string | undefined;
/** A load has failed, and nobody has said why yet. */
let unexplained = false;
const onChange = new Set<() => void>();

/** Can this deck run the presenter's own code? A built one cannot. */
const hasSteps = Object.keys(steps).length > 0;

/** Whose code the address of the page asks for, as far as this deck has it, and what is to be said about that. */
export function codeWanted(address: URLSearchParams): { readonly code: Code; readonly note: string } {
  if (address.get('code') !== 'steps') return { code: 'solutions', note: '' };
  if (hasSteps) return { code: 'steps', note: 'Your own code from steps/. Save a file to rerun it.' };
  return { code: 'solutions', note: 'This deck was built with the solutions. To use your own code, run node rumor slides.' };
}

/** Calls `listener` when the presenter saved a step. Answers how to stop that. */
export function whenCodeChanges(listener: () => void): () => void {
  onChange.add(listener);
  return () => onChange.delete(listener);
}

/**
 * The node of a step, from the step's own file. Step 01 has no node: there a caller stands in, with
 * the step's `selectPeers`, or with the biased shuffle if `chooser` says so.
 *
 * Throws an error whose message can be shown when the file is missing or cannot be read.
 */
export async function loadNode({ step, chooser, mistake }: Pick<Settings, 'step' | 'chooser' | 'mistake'>, code: Code): Promise<CreateNode> {
  const given = findStep(step);
  if (given === undefined) throw new Error(`This course has no step ${step}. To add it, name it in course-order.txt.`);
  if (kindOf(given).isIsolated) throw new Error(`A slide cannot simulate step ${step}. Use node rumor play ${step}.`);
  if ((code === 'solutions' || mistake !== undefined) && solutions[step] === undefined) throw notReleased(`the solution for step ${labelOf(step)}`);
  if (mistake !== undefined) return loadMistake(step, mistake);
  const where = `${code}/${fileOf(given)}`;
  const load = code === 'steps' ? steps[TO_ROOT + where] : solutions[step];
  if (load === undefined) {
    const instead = Object.keys(steps).find((path) => nearMiss(path.split('/')) === fileOf(given));
    const advice = instead === undefined ? '' : `; found ${instead.replace(TO_ROOT, '')} instead, so rename that file`;
    throw new Error(`${where} is missing${advice}.`);
  }
  const module = (await load().catch((error: unknown) => {
    unexplained = lastProblem === undefined;
    throw new Error(`${where} could not be loaded: ${lastProblem ?? String(error)}`);
  }));
  return nodeIn(module, step, where, chooser);
}

/** The reference solution of step 08, with the runtime around its node. */
export async function loadRuntime(): Promise<Runtime> {
  const load = solutions[CLUSTER_STEP.number];
  if (load === undefined) throw notReleased(`the solution for step ${labelOf(CLUSTER_STEP.number)}`);
  return (await load()) as Runtime;
}

/** The node of rumor-mongering.ts, or with additions, of reliable-gossip.ts. Throws an error whose message can be shown if the file is withheld. */
export async function loadStandalone(additions: string | null): Promise<CreateNode> {
  if (additions?.trim()) {
    if (reliable === undefined) throw notReleased('reliable-gossip.ts');
    return simulatedReliableNode(await reliable(), additions.trim().split(/\s+/));
  }
  if (standalone === undefined) throw notReleased('rumor-mongering.ts');
  return simulatedNode(await standalone());
}

/** The node of a step that somebody has got wrong, in a way that test/mistakes knows. */
async function loadMistake(step: number, title: string): Promise<CreateNode> {
  const load = Object.hasOwn(mistakes, title) ? mistakes[title] : undefined;
  if (load === undefined) throw new Error(`Cannot simulate the mistake “${title}”. Run node rumor check for details.`);
  return nodeIn(await load(), step, title, 'step');
}

export function notReleased(code: string): Error {
  return new Error(`This runs ${code}, which is not released yet.`);
}

function nodeIn(module: unknown, step: number, where: string, chooser: Settings['chooser']): CreateNode {
  const { createNode, selectPeers } = module as { createNode?: CreateNode; selectPeers?: SelectPeers };
  if (kindOf(stepAt(step)).picksPeers && selectPeers !== undefined) return callerNode(chooser === 'coin' ? sortedByCoin : selectPeers);
  if (createNode === undefined) throw new Error(`${where} does not export createNode.`);
  return kindOf(stepAt(step)).hasRuntime ? memberNodes(module as unknown as MemberCode) : createNode;
}

if (import.meta.hot) {
  import.meta.hot.on('vite:error', ({ err }) => {
    lastProblem = err.message;
    // The reason comes by another way than the step, and may come after the load has failed.
    if (unexplained) tellListeners();
  });
  import.meta.hot.on('vite:beforeUpdate', () => {
    lastProblem = undefined;
  });
  import.meta.hot.accept('./presenter-code.ts', (module) => {
    if (module === undefined) return;
    steps = module.steps as Loaders;
    tellListeners();
  });
}

function tellListeners(): void {
  unexplained = false;
  for (const listener of onChange) listener();
}
