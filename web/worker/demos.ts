/** Plays the recordings that replace unreleased solutions. */
import { gunzipSync } from 'fflate';
import type { Step } from '../../src/course/content/steps.ts';
import { demoFile, replayNodes, type NodeRecording } from '../../src/course/source/recorded-nodes.ts';
import type { CreateNode } from '../../src/gossip/types.ts';
import type { Scenario } from '../../src/sim/scenario.ts';
import { existsSync, readText } from '../platform/files.ts';

export function hasDemo(step: Step, scenario: Scenario): boolean {
  return existsSync(`/${demoFile(step, scenario)}`);
}

export function loadDemo(step: Step, scenario: Scenario): CreateNode {
  const packed = Uint8Array.from(atob(readText(demoFile(step, scenario))), (letter) => letter.charCodeAt(0));
  return replayNodes(JSON.parse(new TextDecoder().decode(gunzipSync(packed))) as NodeRecording);
}
