import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { ALL_STEPS, fileOf, REQUIRED_STEPS, standardScenario } from '../../course/content/steps.ts';
import type { CreateNode, Update } from '../../gossip/types.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { packRecording } from '../../recording/packed-motion.ts';
import type { RunFault } from '../jobs/job.ts';
import { recordRun } from './record-run.ts';
import { NODE } from '../jobs/node-runtime.ts';

type Push = { readonly type: 'push'; readonly updates: readonly Update[] };

/** Sends everything to one random node. It stands in for step code, which a spare process must not run. */
const createNode: CreateNode<Push> = ({ id, members, random }) => {
  const known = new Map<string, Update>();
  const write = (update: Update): void => void known.set(update.key, update);
  return {
    id,
    write,
    read: (key) => known.get(key),
    isHot: (key) => known.has(key),
    handle(event) {
      if (event.type === 'message') event.message.updates.forEach(write);
      if (event.type !== 'round' || known.size === 0) return [];
      const to = (id + 1 + random.int(members.length - 1)) % members.length;
      return [{ type: 'send', to, message: { type: 'push', updates: [...known.values()] } }];
    },
  };
};

/**
 * Does ahead of time what the learner would otherwise wait for, until `isNeeded` says that the request has arrived.
 * Compiling the steps takes longer than recording the first rounds, and a save changes only one of them. The sample
 * runs make V8 compile the simulator and the recorder.
 */
export async function warmUp(isNeeded: () => boolean): Promise<void> {
  const files = REQUIRED_STEPS.map((step) => pathToFileURL(join(ROOT, 'steps', fileOf(step))).href);
  // A file that does not compile is reported when a run loads it.
  await Promise.allSettled(files.map((file) => import(`${file}?precompile`)));
  const onRound = async (_: unknown, round: number): Promise<RunFault | undefined> => {
    // The request can arrive only while the event loop runs.
    await nextTurn();
    return isNeeded() ? { sentence: 'the warm-up was cut short', round } : undefined;
  };
  for (const step of ALL_STEPS.slice(1, 5)) {
    const request = { step: step.number, code: '', scenario: standardScenario(step), trace: false };
    const loadDemo = (): CreateNode => createNode as CreateNode;
    const recording = await recordRun(NODE, request, { loadDemo, motion: 'outline', onRound });
    if (isNeeded()) return;
    packRecording(recording);
  }
}
