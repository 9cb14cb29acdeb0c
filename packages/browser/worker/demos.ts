/** Plays the recordings that replace unreleased solutions. */
import type { Step } from '../../../src/course/content/step.ts';
import { demoFile, replayNodes } from '../../../src/course/source/recorded-nodes.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import { readText, WORKSHOP } from './files.ts';
import { gunzipJson } from '../shared/gunzip-json.ts';

export function hasDemo(step: Step, scenario: Scenario): boolean {
  return WORKSHOP.read(demoFile(step, scenario)) !== undefined;
}

export function loadDemo(step: Step, scenario: Scenario): CreateNode {
  return replayNodes(readDemo(demoFile(step, scenario)));
}

export function readDemo(file: string): unknown {
  return gunzipJson(readText(file));
}
