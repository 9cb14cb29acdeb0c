import { lookOf } from '../drawing/looks.ts';
import { sceneOf } from '../../../src/recording/views/scene.ts';
import { callerNode } from '../../../src/host/node/caller-node.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { createNode as pushNode } from '../../../solutions/02-push/push.ts';
import { createNode as mergeNode } from '../../../solutions/03-merge/merge.ts';
import { createNode as rumorNode } from '../../../solutions/04-rumor-decay/rumor-decay.ts';
import { createNode as detectorNode } from '../../../solutions/05-failure-detection/failure-detection.ts';
import { createNode as suspiciousNode } from '../../../solutions/06-suspicion/suspicion.ts';
import { createNode as repairingNode } from '../../../solutions/07-anti-entropy/anti-entropy.ts';
import { createNode as clusterNode } from '../../../solutions/08-cluster/cluster.ts';
import { heightsSoFar } from '../drawing/curves.ts';
import { sortedByCoin } from '../run/coin-sort.ts';
import type { Frame } from '../../../src/recording/recording.ts';
import { Run } from '../run/run.ts';
import { readSettings } from '../run/settings.ts';

const NODES: Readonly<Record<number, unknown>> = { 1: callerNode(sortedByCoin), 2: pushNode, 3: mergeNode, 4: rumorNode, 5: detectorNode, 6: suspiciousNode, 7: repairingNode, 8: clusterNode };

/** A run as it is on a slide with these attributes, with the reference. */
export function runOf(attributes: Readonly<Record<string, string>>): Run {
  const run = new Run(readSettings({ getAttribute: (name) => attributes[name] ?? null }), heightsSoFar);
  run.load(NODES[run.settings.step] as CreateNode);
  return run;
}

/** Pictures as somebody may put them on a slide, by their attributes. */
const PICTURES = {
  calls: { step: '1', view: 'calls', nodes: '10', rounds: '100', fanout: '3', seed: '5', writes: 'none', chooser: 'coin' },
  tell: { step: '2', nodes: '40', rounds: '20', fanout: '1', seed: '3', writes: 'none', tools: 'tell' },
  push: { step: '2', nodes: '200', rounds: '20', fanout: '1', seed: '4', theory: '' },
  values: { step: '2', view: 'values', nodes: '40', rounds: '20', fanout: '1', seed: '1', writes: '1:0:a 1:20:b' },
  decay: { step: '4', nodes: '100', rounds: '40', fanout: '1', k: '1', seed: '1', theory: '' },
  kill: { step: '5', view: 'beliefs', nodes: '24', rounds: '30', fanout: '2', k: '3', seed: '2', writes: 'none', kill: '17@3' },
  lossy: { step: '5', view: 'beliefs', nodes: '24', rounds: '20', fanout: '2', k: '3', seed: '4', loss: '0.05', proxies: '0', writes: 'none' },
  slow: { step: '6', view: 'beliefs', nodes: '40', rounds: '40', fanout: '2', k: '3', seed: '1', writes: 'none', slow: '17@5:600', node: '17' },
  deleted: { step: '7', view: 'values', nodes: '40', rounds: '45', fanout: '2', k: '3', seed: '1', writes: '1:0:a 8:0:', 'grace-rounds': '5', kill: '17@5', revive: '17@35' },
  sandbox: { step: '4', nodes: '100', rounds: '60', fanout: '1', k: '2', seed: '1', theory: '', tools: 'tell kill cut' },
} as const;

export type PictureName = keyof typeof PICTURES;

export function picture(name: PictureName, also: Readonly<Record<string, string>> = {}): Run {
  return runOf({ ...PICTURES[name], ...also });
}

/** Plays to the end; what has come of it. */
export function endOf(run: Run): Frame {
  run.seek(run.settings.rounds);
  return run.film!.frames.at(-1)!;
}

/** How the nodes of a run can look. */
export function looksOf(run: Run) {
  return sceneOf(run.film!, 0).categories.map((category) => lookOf(category));
}
