/** The tour's runs. They use the reference solutions, or the recordings that replace withheld ones. */
import { solutions } from 'generated:tour';
import { Run } from '../../src/canvas/model/run.ts';
import type { Settings } from '../../src/canvas/model/settings.ts';
import { tourDemoFile } from '../../src/canvas/model/tour.ts';
import { replayNodes } from '../../src/course/source/recorded-nodes.ts';
import type { CreateNode } from '../../src/gossip/types.ts';
import { unpack } from '../page/worker-client.ts';

const POLL_MS = 100;
const runs = new Map<string, Promise<Run>>();

/** Screens that show the same run share it, so it is simulated once. */
export function runFor(settings: Settings): Promise<Run> {
  const key = JSON.stringify(settings);
  if (!runs.has(key)) runs.set(key, createRun(settings));
  return runs.get(key)!;
}

async function createRun(settings: Settings): Promise<Run> {
  const run = new Run(settings, () => []);
  run.load(solutions[settings.step] ?? (await loadRecording(tourDemoFile(settings))));
  return run;
}

/** The recordings follow this script in the page. One is complete once another node follows it. */
async function loadRecording(id: string): Promise<CreateNode> {
  while (document.readyState === 'loading' && !document.getElementById(id)?.nextSibling) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  const packed = await unpack(document.getElementById(id)?.textContent ?? '');
  return replayNodes(JSON.parse(await packed.text()));
}
