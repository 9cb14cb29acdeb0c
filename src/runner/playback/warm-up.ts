import { ALL_STEPS, standardScenario } from '../../course/content/steps.ts';
import type { CreateNode, Update } from '../../gossip/types.ts';
import { packRecording } from '../../recording/packed-motion.ts';
import { recordRun } from './record-run.ts';

type Push = { readonly type: 'push'; readonly updates: readonly Update[] };

/** Sends everything to one random node. It stands in for step code, which a spare process must not read. */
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

/** Records a few runs, so that V8 has compiled the simulator and the recorder before the learner waits for them. */
export async function warmUp(): Promise<void> {
  for (const step of ALL_STEPS.slice(1, 5)) {
    const request = { step: step.number, code: '', scenario: standardScenario(step), trace: false };
    const loadDemo = (): CreateNode => createNode as CreateNode;
    packRecording(await recordRun(request, { loadDemo, motion: 'outline', onRound: () => undefined }));
  }
}
