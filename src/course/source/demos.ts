/** A student edition has recordings of the lessons' runs in place of the solutions that produced them. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { CreateNode } from '../../gossip/types.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { UsageError } from '../../platform/refusal.ts';
import type { Step } from '../content/step.ts';
import { notReleased } from './workshop-files.ts';
import { demoFile, replayNodes } from './recorded-nodes.ts';

export function requireDemo(step: Step, scenario: Scenario): string {
  const file = join(ROOT, demoFile(step, scenario));
  if (existsSync(file)) return file;
  throw new UsageError(`${notReleased(step)}, so --code solutions can only play the runs shown in the lessons`);
}

export function loadDemo(step: Step, scenario: Scenario): CreateNode {
  const text = gunzipSync(readFileSync(requireDemo(step, scenario))).toString();
  return replayNodes(JSON.parse(text));
}
