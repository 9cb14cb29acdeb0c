/** The tour's runs. They use the reference solutions, or the recordings that replace withheld ones. */
import { solutions } from 'generated:tour';
import { TrialsView } from '../../src/browser-viewer/trials.ts';
import { Run } from '../../src/playback/run.ts';
import type { Settings } from '../../src/playback/settings.ts';
import { TOUR_NODES, tourDemoFile, trialsFile } from '../../src/playback/tour.ts';
import { measureTrial } from '../../src/playback/trial.ts';
import { SEEDS, type Decision } from '../../src/course/claims/decision.ts';
import type { Figure } from '../../src/course/claims/measures.ts';
import { replayNodes } from '../../src/course/source/recorded-nodes.ts';
import type { CreateNode } from '../../src/gossip/types.ts';
import { textOfPart } from '../page/late-parts.ts';
import { unpack } from '../page/worker-client.ts';

const runs = new Map<string, Promise<Run>>();
const tables = new Map<Decision, TrialsView>();

/** Screens that show the same run share it, so it is simulated once. */
export function runFor(settings: Settings, code: string | undefined): Promise<Run> {
  // The reader may change these runs.
  if (code !== undefined) return createRun(settings, TOUR_NODES[code]);
  const key = JSON.stringify(settings);
  if (!runs.has(key)) runs.set(key, createRun(settings));
  return runs.get(key)!;
}

/** The values that the reader has tried are kept until the page is closed. */
export function trialsOf(decision: Decision): TrialsView {
  const createNode = solutions[Number(decision.run[0])];
  const measure = async (value: string, seed: number, signal: AbortSignal): Promise<Figure[]> => {
    if (createNode !== undefined) return measureTrial(decision, value, seed, createNode, signal);
    const published = (await loadRecording(trialsFile(decision, value))) as Figure[][];
    return published[SEEDS.indexOf(seed)]!;
  };
  if (!tables.has(decision)) tables.set(decision, new TrialsView(decision, measure));
  return tables.get(decision)!;
}

async function createRun(
  settings: Settings,
  createNode: CreateNode | undefined = solutions[settings.step],
): Promise<Run> {
  const run = new Run(settings, () => []);
  run.load(createNode ?? replayNodes(await loadRecording(tourDemoFile(settings))));
  return run;
}

async function loadRecording(id: string): Promise<unknown> {
  const packed = await unpack(await textOfPart(id));
  return JSON.parse(await packed.text());
}
